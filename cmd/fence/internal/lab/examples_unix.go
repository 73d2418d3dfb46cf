//go:build unix

package lab

import (
	"cmp"
	"crypto/sha256"
	_ "embed" // the digests
	"encoding/json"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"fence"
)

// digestsFile, in a folder of examples, has a line from [digestLine] for each file as it was copied there.
const digestsFile = ".fence-digests"

// releasedDigests is the digestsFile of version 0.10.0, which wrote none.
//
//go:embed digests-0.10.0.txt
var releasedDigests string

// addExamples writes the notebooks, their data and the pages that they link to. It replaces the files of another
// version that the user has not edited, and returns how many files it has written.
func addExamples(dir string) (written int, err error) {
	recorded, _ := os.ReadFile(filepath.Join(dir, digestsFile)) // a new folder has none
	unedited, digests := cmp.Or(string(recorded), releasedDigests), ""
	add := func(from fs.FS, top, to string) error {
		return fs.WalkDir(from, top, func(name string, d fs.DirEntry, err error) error {
			if err != nil || d.IsDir() || path.Ext(name) == ".go" {
				return err
			}
			content, err := fs.ReadFile(from, name)
			if err != nil {
				return err
			}
			if path.Ext(name) == ".md" {
				content = relinked(name, content)
			}
			name = path.Join(to, strings.TrimPrefix(name, top+"/"))
			file, line := filepath.Join(dir, name), digestLine(name, content)
			digests += line
			isWritten, err := writeNew(file, content)
			if info, _ := os.Lstat(file); !isWritten && info != nil && info.Mode().IsRegular() {
				old, _ := os.ReadFile(file) // a file that cannot be read counts as edited
				if oldLine := digestLine(name, old); oldLine != line && strings.Contains(unedited, oldLine) {
					isWritten, err = true, replace(file, content)
				}
			}
			if isWritten {
				written++
			}
			return err
		})
	}
	err = cmp.Or(add(examples, "examples", ""), add(fence.Sources, "data", "data"), add(fence.Sources, "docs", "docs"))
	if err != nil {
		return written, err
	}
	return written, replace(filepath.Join(dir, digestsFile), []byte(digests))
}

// digestLine identifies a file of the examples. For a notebook, it ignores what running and saving it change: outputs,
// counts, metadata other than tags and types of slides, and the empty cell that Shift-Enter adds.
func digestLine(name string, content []byte) string {
	var notebook struct {
		Cells []struct {
			Type     string `json:"cell_type"`
			Source   any    // a text, or a list of its lines
			Metadata struct {
				Tags      []string
				Slideshow struct {
					Type string `json:"slide_type"`
				}
			}
		}
	}
	if path.Ext(name) == ".ipynb" && json.Unmarshal(content, &notebook) == nil {
		content = nil
		for _, c := range notebook.Cells {
			source, _ := c.Source.(string)
			if lines, ok := c.Source.([]any); ok {
				source = fmt.Sprint(lines...)
			}
			if source != "" {
				content = fmt.Appendf(content, "%q %q %q%s\n", c.Type, c.Metadata.Tags, source,
					c.Metadata.Slideshow.Type)
			}
		}
	}
	return fmt.Sprintf("%.8x %s\n", sha256.Sum256(content), name)
}
