//go:build unix

package main

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"go/importer"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"slices"

	"fence/cmd/fence-kernel/internal/cells"
)

// exportImporter returns an importer that reads the compiler's export data from Go's build cache.
func exportImporter(files *token.FileSet, exports map[string]string) types.Importer {
	return importer.ForCompiler(files, "gc", func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) })
}

// sharedImporter implements cells.Environment.Import. A cell is checked several times, but reads each package once.
func (b builder) sharedImporter(own map[string]cells.Package) func([]string, bool) types.Importer {
	exports := map[string]string{}
	asked := map[string]bool{}
	var shared types.Importer
	return func(paths []string, fresh bool) types.Importer {
		paths = slices.DeleteFunc(slices.Clone(paths), func(path string) bool { return asked[path] && !fresh })
		maps.Copy(exports, findExports(b.command, b.files, paths, fresh, own))
		for _, path := range paths {
			asked[path] = true
		}
		if shared == nil || fresh {
			shared = exportImporter(token.NewFileSet(), exports)
		}
		return shared
	}
}

// findExports returns the files with the export data of packages. Asking the go command takes a tenth of a second, so
// the answers are cached for later cells, except for the user's own packages, which may be edited at any time. If fresh
// is true, it ignores that cache. It adds the user's packages to own.
func findExports(goCommand func(args ...string) *exec.Cmd, dir cellFiles, paths []string, fresh bool,
	own map[string]cells.Package) map[string]string {
	exports := map[string]string{}
	if !fresh {
		_ = dir.readJSON(exportsFile, &exports) // the first cell finds none
	}
	missing := slices.DeleteFunc(slices.Clone(paths), func(path string) bool {
		_, err := os.Stat(exports[path])
		return err == nil || path == "unsafe"
	})
	if len(missing) == 0 {
		return exports
	}
	args := []string{"list", "-e", "-export", "-deps", "-json=ImportPath,Name,Dir,GoFiles,EmbedFiles,Deps,Export,Module",
		"--"}
	output, _ := goCommand(append(args, missing...)...).Output() // the build reports what is missing or broken
	editable := map[string]string{}
	for listed := json.NewDecoder(bytes.NewReader(output)); ; {
		var p struct {
			cells.Package
			Export string
			Module struct {
				Path    string
				Main    bool
				Replace *struct{ Version string } // a folder has none
			}
		}
		if listed.Decode(&p) != nil {
			break
		}
		if p.Module.Path == module || !p.Module.Main && (p.Module.Replace == nil || p.Module.Replace.Version != "") {
			exports[p.ImportPath] = p.Export
		} else {
			editable[p.ImportPath], own[p.ImportPath] = p.Export, p.Package
		}
	}
	_ = dir.writeJSON(exportsFile, exports) // without it the next cell asks again
	maps.Copy(exports, editable)
	return exports
}

// forgetOldExports empties the cache of [findExports] if the module files in the current folder have changed since the
// last cell, as they do when go get upgrades a package.
func forgetOldExports(dir cellFiles) {
	requirements, _ := os.ReadFile("go.mod") // the build reports a missing file
	workspace, _ := os.ReadFile("go.work")
	now := fmt.Sprintf("%x", sha256.Sum256(append(requirements, workspace...)))
	before := dir.read(modulesFile)
	if before != "" && before != now {
		os.Remove(dir.path(exportsFile))
	}
	_ = dir.write(modulesFile, now) // if the disk is full, the cell fails anyway
}
