//go:build unix

package main

import (
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// exportImporter returns an importer that reads the compiler's export data from Go's build cache.
func exportImporter(files *token.FileSet, exports map[string]string) types.Importer {
	return importer.ForCompiler(files, "gc", func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) })
}

// sharedImporter implements cells.Environment.Import. A cell is checked several times, but reads each package once.
func sharedImporter(goCommand func(args ...string) *exec.Cmd, dir cellFiles) func([]string, bool) types.Importer {
	exports := map[string]string{}
	var shared types.Importer
	return func(paths []string, fresh bool) types.Importer {
		maps.Copy(exports, findExports(goCommand, dir, paths, fresh))
		if shared == nil || fresh {
			shared = exportImporter(token.NewFileSet(), exports)
		}
		return shared
	}
}

// findExports returns the files with the export data of packages. Asking the go command takes a tenth of a second, so
// the answers are cached for later cells. If fresh is true, it ignores that cache.
func findExports(goCommand func(args ...string) *exec.Cmd, dir cellFiles, paths []string, fresh bool,
) map[string]string {
	exports := map[string]string{}
	if !fresh {
		_ = dir.readJSON(exportsFile, &exports) // the first cell finds none
	}
	missing := slices.DeleteFunc(slices.Clone(paths), func(path string) bool {
		_, err := os.Stat(exports[path])
		return err == nil || path == "unsafe"
	})
	if len(missing) > 0 {
		args := []string{"list", "-e", "-export", "-deps", "-f", "{{.ImportPath}} {{.Export}}", "--"}
		output, _ := goCommand(append(args, missing...)...).Output() // the build reports what is missing or broken
		for line := range strings.Lines(string(output)) {
			path, file, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
			exports[path] = file
		}
		_ = dir.writeJSON(exportsFile, exports) // without it the next cell asks again
	}
	return exports
}
