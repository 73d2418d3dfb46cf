//go:build unix

package lab

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"

	"fence/internal/janitor"
)

// installation installs a program into a folder in the user's cache. Neither conda's nor Python's environments can be
// moved, so the folder is filled in place, and a marker beside it says that it is incomplete.
type installation struct {
	name     string // of the program
	with     string // the installer
	folder   string
	commands [][]string // the last one shows that the program starts
}

func markerOf(folder string) string { return folder + ".incomplete" }

// isComplete reports whether no installation into a folder is running, or has been killed.
func isComplete(folder string) bool {
	_, err := os.Stat(markerOf(folder))
	return err != nil
}

// condaInstallation returns the installation of a package from conda-forge, or nil if there is no installer for it.
func condaInstallation(name, folder, pkg string, trial ...string) *installation {
	for _, tool := range []string{"micromamba", "conda"} {
		if _, err := exec.LookPath(tool); err == nil {
			create := []string{tool, "create", "-y", "-p", folder, "--override-channels", "-c", "conda-forge", pkg}
			return &installation{name, tool, folder, [][]string{create, trial}}
		}
	}
	return nil
}

// jupyterFolder returns where a Jupyter of a kind is installed. Its name is that of the package.
func (l *lab) jupyterFolder(kind string) string {
	if kind == "notebook" {
		return filepath.Join(l.cache, "notebook")
	}
	return filepath.Join(l.cache, "jupyterlab")
}

// jupyterInstallation returns the installation of Jupyter, or nil if there is neither conda nor Python.
func (l *lab) jupyterInstallation() *installation {
	name, folder := "JupyterLab", l.jupyterFolder(l.Jupyter)
	if l.Jupyter == "notebook" {
		name = "Jupyter Notebook"
	}
	pkg := filepath.Base(folder)
	trial := []string{filepath.Join(folder, "bin", "jupyter-"+cmp.Or(l.Jupyter, "lab")), "--version"}
	if conda := condaInstallation(name, folder, pkg, trial...); conda != nil {
		return conda
	}
	if _, err := exec.LookPath("python3"); err != nil {
		return nil
	}
	return &installation{name, "pip", folder, [][]string{{"python3", "-m", "venv", folder},
		{filepath.Join(folder, "bin", "python"), "-m", "pip", "install", "--no-input", "--no-user", pkg}, trial}}
}

// agrees asks the user whether to install a program.
func (l *lab) agrees(in *installation) bool {
	if l.Answers == nil {
		return false
	}
	fmt.Fprintf(l.Messages, "fence: %s is missing. Install it with %s into %s? [y/N] ", in.name, in.with, in.folder)
	answers := make(chan string, 1)
	go func() {
		answer, _ := bufio.NewReader(l.Answers).ReadString('\n') // the end of the input is a no
		answers <- strings.ToLower(strings.TrimSpace(answer))
	}()
	select {
	case answer := <-answers:
		return slices.Contains([]string{"y", "yes"}, answer)
	case <-l.ctx.Done():
		fmt.Fprintln(l.Messages)
		return false
	}
}

// installProgram runs an installation, unless another process has just completed it. After an error, nothing of it is
// left.
func (l *lab) installProgram(in *installation, find func() error) error {
	lock, err := l.lock(l.cache)
	if err != nil {
		return err
	}
	defer lock.Close()
	if find() == nil || l.ctx.Err() != nil { // after an interrupt, find fails even for a good installation
		return l.ctx.Err()
	}
	marker := markerOf(in.folder)
	if err := cmp.Or(os.MkdirAll(marker, 0o777), os.RemoveAll(in.folder)); err != nil {
		return err
	}
	l.say("installing %s with %s into %s", in.name, in.with, in.folder)
	if err = l.runInstaller(in, filepath.Join(marker, "downloads")); err != nil {
		if err := os.Rename(in.folder, filepath.Join(marker, "failed")); err != nil && !errors.Is(err, os.ErrNotExist) {
			return err // the marker stays
		}
	}
	return cmp.Or(err, l.discard(marker))
}

// discard removes a folder. That may take longer than an interrupted program is allowed to go on, so the
// folder is moved aside, and a janitor finishes the removal.
func (l *lab) discard(folder string) error {
	trash := fmt.Sprint(folder, ".", os.Getpid())
	j, err := janitor.Start(trash)
	if err != nil {
		return err
	}
	defer j.Lifeline.Close()
	if err := os.Rename(folder, trash); err != nil || l.ctx.Err() != nil {
		return err
	}
	return os.RemoveAll(trash)
}

// runInstaller runs the commands of an installation, whose output shows the progress. They write their other files into
// scratch, and none of their processes outlives the call.
func (l *lab) runInstaller(in *installation, scratch string) error {
	if err := os.MkdirAll(scratch, 0o777); err != nil {
		return err
	}
	j, err := janitor.Start(scratch)
	if err != nil {
		return err
	}
	defer j.Lifeline.Close()
	kill := func() error { return syscall.Kill(-j.Group, syscall.SIGKILL) }
	defer kill()
	for _, args := range in.commands {
		cmd := command(l.ctx, args[0], args[1:]...)
		cmd.Env = append(os.Environ(), "TMPDIR="+scratch, "PIP_NO_CACHE_DIR=1", "CONDA_PKGS_DIRS="+scratch,
			"CONDA_REGISTER_ENVS=false", "MAMBA_REGISTER_ENVS=false")
		cmd.Stdout, cmd.Stderr, cmd.Cancel = l.Messages, l.Messages, kill
		j.Adopt(cmd)
		if err := cmd.Run(); l.ctx.Err() != nil {
			return errors.New("interrupted")
		} else if err != nil {
			return fmt.Errorf("%s: %w", filepath.Base(args[0]), err)
		}
	}
	return nil
}
