//go:build unix

package main

import (
	"cmp"
	"encoding/json"
	"fmt"
	"go/token"
	"go/types"
	"go/version"
	"maps"
	"os"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"syscall"
	"time"

	"fence/cmd/fence-kernel/internal/cells"
	"fence/cmd/fence-kernel/internal/shortcut"
	"fence/internal/input/infile"
	"fence/internal/outfile"
)

// unlinked are the packages of Fence whose names the runner lacks. The first three take minutes to compile. The
// functions of audit give other answers in a program that has all families.
var unlinked = []string{"arrowio", "parquetio", "sqlio", "audit"}

// linkedPackages returns the packages whose names the runner has, given those that cells import automatically.
func linkedPackages(importable []string) []string {
	linked := slices.DeleteFunc(importable, func(p string) bool { return slices.Contains(unlinked, path.Base(p)) })
	return append(linked, "fmt", "strings", "time", module+"/cmd/fence-kernel/keep", module+"/cmd/fence-kernel/stay")
}

// linkRunner links the runner for the module in source, unless it is up to date. settings are those of [cellSettings].
func linkRunner(goPath, source string, settings []string) error {
	b := builder{goPath: goPath, files: runnerFiles()}
	if err := os.MkdirAll(string(b.files), 0o777); err != nil {
		return err
	}
	folder, err := os.Open(string(b.files))
	if err != nil {
		return err
	}
	defer folder.Close()
	_ = syscall.Flock(int(folder.Fd()), syscall.LOCK_EX) // some file systems have no locks

	// This program changes with the release of Go, the libraries and the settings of the compiler.
	self, _ := infile.Sum(filepath.Join(home(), "bin", "fence-kernel"))
	r := runner{Kernel: fmt.Sprintf("%x %q %q", self, source, settings)}
	var old runner
	_ = b.files.readJSON(descriptionFile, &old) // the first start finds none
	if _, err := os.Stat(b.files.path(old.Digest)); err == nil && old.Kernel == r.Kernel && old.Sources.AreUnchanged() {
		r = old
		if !r.Sources.Restamp() {
			return nil
		}
	} else if err := enterWorkspace(b.files, source, settings); err != nil {
		return err
	} else if err := r.link(b); err != nil {
		return err
	}
	description, _ := json.Marshal(r) // texts cannot fail
	if err := outfile.WriteFile(b.files.path(descriptionFile), description); err != nil {
		return err
	}
	if old.Digest != "" && old.Digest != r.Digest {
		os.Remove(b.files.path(old.Digest)) // a running kernel has its own copy
	}
	return nil
}

// enterWorkspace makes a folder a workspace like that of GoNB, and gives this process the surroundings of a cell.
func enterWorkspace(dir cellFiles, source string, settings []string) error {
	for _, setting := range settings {
		name, value, _ := strings.Cut(setting, "=")
		os.Setenv(name, value)
	}
	release := strings.TrimPrefix(version.Lang(runtime.Version()), "go") + ".0"
	return cmp.Or(os.Chdir(string(dir)), dir.write("go.mod", "module runner\n\ngo "+release+"\n"),
		dir.write("go.work", fmt.Sprintf("go %s\n\nuse .\nuse %q\n", release, source)))
}

// link completes the description, and links the runner unless its packages are unchanged.
func (r *runner) link(b builder) error {
	begun := time.Now()
	importable, err := os.ReadFile(filepath.Join(home(), "packages"))
	if err != nil {
		return err
	}
	r.Linked = linkedPackages(strings.Fields(string(importable)))
	var exports map[string]string
	_, r.Runtime = b.compiled("runtime")
	exports, r.Digest = b.compiled(r.paths()...)
	if _, err := os.Stat(b.files.path(r.Digest)); err != nil {
		if err := r.build(b, exports); err != nil {
			return err
		}
	}
	// After an error the sources count as changed, until the next start.
	r.Sources, _ = shortcut.NoteSources(slices.Collect(maps.Keys(exports)), begun)
	return nil
}

func (r runner) build(b builder, exports map[string]string) error {
	importer := exportImporter(token.NewFileSet(), exports)
	var linked []*types.Package
	for _, path := range r.Linked {
		pkg, err := importer.Import(path)
		if err != nil {
			return err
		}
		linked = append(linked, pkg)
	}
	if err := b.files.write("main.go", cells.RunnerSource(linked)); err != nil {
		return err
	}
	defer os.Remove(b.files.path("main.go")) // in a checkout, gofmt would find it
	build := b.command("build", "-o", b.files.path(runnerFile))
	build.Stderr = os.Stderr
	if err := build.Run(); err != nil {
		return err
	}
	return os.Rename(b.files.path(runnerFile), b.files.path(r.Digest))
}
