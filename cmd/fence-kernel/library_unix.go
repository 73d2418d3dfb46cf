//go:build unix

package main

import (
	"go/token"
	"go/types"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"fence/cmd/fence-kernel/internal/cells"
)

// library implements cells.Library with the go command. It is safe for concurrent use.
type library struct {
	goPath string
	env    []string
	files  cellFiles

	mu    sync.Mutex
	paths []string // once they are known
}

// command returns a call of go in GoNB's workspace, which has the modules that the user has added.
func (l *library) command(args ...string) *exec.Cmd {
	cmd := exec.Command(l.goPath, args...)
	cmd.Env = append([]string{"GOGC=250"}, l.env...) // with buildEnv, the warm-up of an idle kernel would exceed 100 MB
	cmd.Dir = l.files.read(workspaceFile)
	if cmd.Dir == "" {
		cmd.Dir = filepath.Join(home(), "cell") // fence lab has made it like GoNB's
	}
	return cmd
}

func (l *library) Paths() []string {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.paths != nil {
		return l.paths
	}
	output, err := l.command("list", "-e", "-deps", "-f", "{{.ImportPath}}", "std", module+"/fencekit/study",
		"gonum.org/v1/gonum/stat/...", "gonum.org/v1/gonum/optimize").Output()
	if err != nil {
		return nil // it may have been interrupted, so the next request tries again
	}
	found := slices.DeleteFunc(strings.Fields(string(output)), func(path string) bool {
		isOurs := strings.HasPrefix(path, module+"/") // fence lab lists those that are meant for cells
		return isOurs || slices.Contains(strings.Split(path, "/"), "internal") || strings.HasPrefix(path, "vendor/")
	})
	// In reverse order, math/rand/v2 precedes crypto/rand, and text/template precedes html/template.
	slices.Sort(found)
	slices.Reverse(found)
	ours, _ := os.ReadFile(filepath.Join(home(), "packages")) // the goimports proxy reports if it is missing
	l.paths = strings.Fields(string(ours))
	for _, path := range found {
		if !slices.Contains(l.paths, path) {
			l.paths = append(l.paths, path)
		}
	}
	return l.paths
}

func (l *library) Importer(files *token.FileSet, paths []string) types.Importer {
	return exportImporter(files, findExports(l.command, l.files, paths, false, map[string]cells.Package{}))
}

func (l *library) Dir(path string) string {
	output, _ := l.command("list", "-find", "-f", "{{.Dir}}", "--", path).Output() // it is empty after an error
	return strings.TrimSuffix(string(output), "\n")
}

func (l *library) Settings(family string) []string {
	output, _ := exec.Command(filepath.Join(home(), "bin", "fence-settings"), family).Output() // as in Dir
	return strings.Fields(string(output))
}
