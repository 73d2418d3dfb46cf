//go:build unix

package main

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"fence/internal/notebook/cellserver"
)

// cellFiles is the kernel's private folder. Through two files in it, the relay, the go proxy and the program of the
// running cell exchange what GoNB does not pass on.
type cellFiles string

func (dir cellFiles) source() string { return filepath.Join(string(dir), "source") }
func (dir cellFiles) stage() string  { return filepath.Join(string(dir), "stage") }

// begin prepares the files for the next cell.
func (dir cellFiles) begin(cell cellSource) error {
	return errors.Join(os.WriteFile(dir.source(), []byte(cell), 0o600), os.WriteFile(dir.stage(), nil, 0o600))
}

// installGoProxy links this program into dir under the name go. It returns the folder to put first in GoNB's PATH.
func installGoProxy(dir string) (string, error) {
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	bin := filepath.Join(dir, "bin")
	if err := os.Mkdir(bin, 0o700); err != nil {
		return "", err
	}
	return bin, os.Symlink(self, filepath.Join(bin, "go"))
}

// goProxy runs the go command. If GoNB is building a cell, it builds the rewritten program. The goimports proxy cannot
// do the rewriting, because GoNB restores all declarations after goimports.
func goProxy(args []string) error {
	goPath, err := findRealGo()
	if err != nil {
		return err
	}
	if isCellBuild(args) {
		build := exec.Command(goPath, args...)
		build.Env = buildEnv(os.Environ())
		built, err := buildRewritten(build)
		if built || err != nil {
			return err
		}
		// Build the original, so that the compiler's errors are about the code that the user wrote.
	}
	return syscall.Exec(goPath, append([]string{goPath}, args...), os.Environ())
}

// buildEnv returns the environment for building a cell. The go command and the linker live for a second and need about
// 300 MB, so collecting their garbage only delays the cell. The limit is for the first build, which compiles large
// packages. The user's own settings come later, and take precedence.
func buildEnv(user []string) []string {
	return append([]string{"GOGC=off", "GOMEMLIMIT=512MiB"}, user...)
}

// findRealGo removes the proxy from PATH and returns the go command that it hid.
func findRealGo() (string, error) {
	path, err := os.Executable()
	if err != nil {
		return "", err
	}
	self, err := os.Stat(path)
	if err != nil {
		return "", err
	}
	dirs := slices.DeleteFunc(filepath.SplitList(os.Getenv("PATH")), func(dir string) bool {
		found, err := os.Stat(filepath.Join(dir, "go"))
		return err == nil && os.SameFile(found, self)
	})
	if err := os.Setenv("PATH", strings.Join(dirs, ":")); err != nil {
		return "", err
	}
	return exec.LookPath("go")
}

// isCellBuild reports whether args are those with which GoNB builds a cell, other than one with %test or %wasm.
func isCellBuild(args []string) bool {
	dir := os.Getenv("GONB_TMP_DIR")
	return len(args) >= 3 && slices.Equal(args[:3], []string{"build", "-o", filepath.Join(dir, filepath.Base(dir))})
}

// buildRewritten runs build while main.go in the current folder is rewritten, and reports whether it succeeded.
func buildRewritten(build *exec.Cmd) (built bool, err error) {
	files := cellFiles(filepath.Dir(os.Getenv(cellserver.KernelEnv)))
	cell, err := os.ReadFile(files.source())
	if err != nil {
		return false, err
	}
	original, err := os.ReadFile("main.go")
	if err != nil {
		return false, err
	}
	// A file that the user has added could use any variable, and that file's variables would be initialized only after
	// the cell has run.
	if all, _ := filepath.Glob("*.go"); len(all) > 1 {
		return false, nil
	}
	rewritten, err := rewrite(string(original), cellSource(cell), files.stage())
	if err != nil {
		return false, nil // the compiler reports the syntax error
	}
	if err := os.WriteFile("main.go", []byte(rewritten), 0o600); err != nil {
		return false, err
	}
	built = build.Run() == nil
	// GoNB quotes the file in error messages, and nb.Save identifies the cell by it.
	return built, os.WriteFile("main.go", original, 0o600)
}
