package testenv

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// FilesWith returns the name and an excerpt of each file in a folder that contains an ASCII word. It also finds the
// word in UTF-16, plain or in hexadecimal, as the metadata of a PDF has it.
func FilesWith(t *testing.T, folder, word string) (found []string) {
	t.Helper()
	wide := strings.Join(strings.Split(word, ""), "\x00")
	err := filepath.WalkDir(folder, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(path)
		for _, form := range []string{word, wide, fmt.Sprintf("%x", wide), fmt.Sprintf("%X", wide)} {
			if at := strings.Index(string(content), form); at >= 0 {
				found = append(found, fmt.Sprintf("%s: %q", path, content[max(0, at-60):at+len(form)]))
				break
			}
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}
