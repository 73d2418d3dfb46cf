//go:build unix

package lab

import (
	"bytes"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"fence"
)

// directive returns the word behind a keyword of a go.mod, such as module or go.
func directive(mod []byte, keyword string) string {
	for line := range strings.Lines(string(mod)) {
		if words := strings.Fields(line); len(words) > 1 && words[0] == keyword {
			return words[1]
		}
	}
	return ""
}

// ours is directive for this program's own module.
func ours(keyword string) string {
	mod, _ := fence.Sources.ReadFile("go.mod") // it is embedded
	return directive(mod, keyword)
}

// filesOf returns the files of a module that a build may need, by their names.
func filesOf(module fs.FS) (map[string][]byte, error) {
	files := map[string][]byte{}
	return files, fs.WalkDir(module, ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && !strings.HasSuffix(name, "_test.go") && !strings.HasPrefix(name, "docs/") {
			files[name], err = fs.ReadFile(module, name)
		}
		return err
	})
}

// unpack makes a folder hold this program's sources. Those of another version, or damaged ones, are replaced.
func unpack(dir string) error {
	files, err := filesOf(fence.Sources)
	if err != nil {
		return err
	}
	if there, err := filesOf(os.DirFS(dir)); err == nil && maps.EqualFunc(files, there, bytes.Equal) {
		return nil
	}
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	for name, content := range files {
		if _, err := writeNew(filepath.Join(dir, name), content); err != nil {
			return err
		}
	}
	return nil
}

// notForCells names the folders whose packages a cell gets only by an import of its own. Two families have an
// sqlitestore. The other packages are public only because Fence's figures or commands need them, and their names would
// get in the way of a user's own.
var notForCells = []string{"internal", "testdata", "sqlitestore",
	"captions", "evidence", "export", "families", "lesson", "papertable", "sweepspec"}

// importable returns the packages that a cell need not import itself.
func importable(source string) ([]string, error) {
	module := ours("module")
	packages := []string{module + "/plots", module + "/player", module + "/report", module + "/data"}
	err := fs.WalkDir(os.DirFS(source), "fencekit", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case slices.Contains(notForCells, d.Name()):
			return fs.SkipDir
		case path.Ext(name) == ".go" && !strings.HasSuffix(name, "_test.go"):
			packages = append(packages, module+"/"+path.Dir(name))
		}
		return nil
	})
	slices.Sort(packages)
	return slices.Compact(packages), err
}

// isHeavy reports whether a package takes a minute to build with what it imports: Arrow, Parquet or SQLite. No example needs one.
func isHeavy(pkg string) bool {
	return slices.Contains([]string{"arrowio", "parquetio", "sqlio"}, path.Base(pkg))
}
