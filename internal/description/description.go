// Package description decides what happens to the text file beside a picture when the picture is saved again.
//
// Users add their own sentences to that file, so it carries a checksum that shows whether they did. An unedited text is
// replaced. An edited one stays as long as the picture is the same. When the picture changes, it moves to another file,
// so that it is neither lost nor taken for a description of the new picture.
package description

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"fence/internal/input/infile"
	"fence/internal/lazyregexp"
)

// A File is a name with the content to write there.
type File struct {
	Name    string
	Content []byte
}

// An Update is what must be written with a picture. Commit its files in order, and the picture last.
type Update struct {
	Files  []File
	Remark string // says where an edited text has moved; "" if none has
}

// Plan returns the update for saving a picture, whose description is text and belongs in the file with the given name.
// read returns a file's present content, as [ReadFile] does.
func Plan(read func(name string) ([]byte, error), picture File, name, text string) (Update, error) {
	fresh := File{name, []byte(withChecksum(text))}
	stored, err := read(name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return Update{}, fmt.Errorf("cannot check the description for edits: %w", err)
	}
	if !IsEdited(stored) {
		return Update{Files: []File{fresh}}, nil
	}
	if old, err := read(picture.Name); err == nil && bytes.Equal(old, picture.Content) {
		return Update{}, nil
	}
	kept := File{nameForOld(read, name, stored), stored}
	remark := fmt.Sprintf("%s describes the new picture; its earlier text, which may have your edits, is now in %s",
		filepath.ToSlash(name), filepath.ToSlash(kept.Name))
	return Update{Files: []File{kept, fresh}, Remark: remark}, nil
}

// nameForOld returns the first of NAME.old.txt, NAME.old-2.txt and so on that holds no other text.
func nameForOld(read func(name string) ([]byte, error), name string, text []byte) string {
	stem := strings.TrimSuffix(name, ".txt") + ".old"
	candidate := stem + ".txt"
	for n := 2; ; n++ {
		other, err := read(candidate)
		isOccupied := errors.Is(err, fs.ErrPermission) || err == nil && !bytes.Equal(other, text)
		if !isOccupied {
			return candidate // writing it reports any other error
		}
		candidate = fmt.Sprintf("%s-%d.txt", stem, n)
	}
}

// ReadFile reads a file without making it an input of the command. Anything but a regular file counts as missing.
func ReadFile(name string) ([]byte, error) {
	if info, err := os.Stat(name); err != nil || !info.Mode().IsRegular() {
		return nil, fs.ErrNotExist // writing it reports the cause
	}
	file, err := infile.Inspect(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return io.ReadAll(file)
}

var checksumLine = lazyregexp.New(`(?m)^Checksum: ([0-9a-f]{8})\r?$`)

// IsEdited reports whether a stored description may have text of the user's: it is not empty, and has no checksum that
// matches.
func IsEdited(stored []byte) bool {
	text := string(stored)
	at := checksumLine.FindStringSubmatchIndex(text)
	if at == nil {
		return strings.TrimSpace(text) != ""
	}
	return checksum(text[:at[0]]+text[at[1]:]) != text[at[2]:at[3]]
}

// withChecksum adds a paragraph with the checksum to a text. A caption for LaTeX stays last.
func withChecksum(text string) string {
	end := strings.LastIndex(text, "\n\\caption{")
	if end < 0 {
		end = len(text)
	}
	return text[:end] + "\nChecksum: " + checksum(text) + "\n" + text[end:]
}

// checksum ignores the kind and amount of white space, which editors and git may change.
func checksum(text string) string {
	words := strings.Join(strings.Fields(text), " ")
	return fmt.Sprintf("%.4x", sha256.Sum256([]byte(words)))
}
