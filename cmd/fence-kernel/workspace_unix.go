//go:build unix

package main

import (
	"debug/buildinfo"
	"errors"
	"fmt"
	"go/version"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
)

// restoreWorkspace adds Fence to the go.work in the current folder, if the user has replaced or removed that file.
// GoNB's recipe for a local module does so. Errors are left for the build to report.
func (b builder) restoreWorkspace() {
	source := b.files.read(sourceFile)
	text, err := os.ReadFile("go.work")
	switch {
	case errors.Is(err, fs.ErrNotExist):
		_ = b.command("work", "init", ".", source).Run()
	case strings.Contains(string(text), source+"\n"), strings.Contains(string(text), source+"\"\n"):
	case b.command("list", "-m", module).Run() != nil: // the user may have chosen another copy of Fence
		_ = b.command("work", "use", source).Run()
	}
}

// resolveFolders makes the folders that exist only beside the notebook absolute. GoNB runs !* in a folder of its own.
func resolveFolders(folders []string) {
	for i, folder := range folders {
		if _, err := os.Stat(folder); err != nil && !filepath.IsAbs(folder) && !strings.HasPrefix(folder, "-") {
			folders[i] = filepath.Join(os.Getenv("GONB_DIR"), folder)
		}
	}
}

// checkGoVersion returns an error if the go command is of a later release than this program, whose type checker may
// then be unable to read compiled packages.
func checkGoVersion(goPath string) error {
	built, err := buildinfo.ReadFile(goPath) // it fails for a wrapper script
	if err != nil || version.Compare(version.Lang(built.GoVersion), version.Lang(runtime.Version())) <= 0 {
		return nil
	}
	return fmt.Errorf("this kernel was built with %s, but Go is now %s; run fence lab again, or fence lab "+
		"--install-kernel if you use your own Jupyter, and restart the kernel", runtime.Version(), built.GoVersion)
}

// findGo returns the go command in a folder, or else the one on PATH, which cells then use too. A package manager may
// have removed the folder in an upgrade.
func findGo(folder string) string {
	path, err := exec.LookPath(folder + "/go")
	if err != nil {
		return "go"
	}
	return path
}
