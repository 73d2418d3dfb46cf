package store

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// processFile holds the [Process].
const processFile = "process"

// Process holds what Go cells, %cd and %env have changed in the surroundings of all later cells and commands. GoNB's
// own folder and environment never change.
type Process struct {
	Dir string
	// Env holds "=" and the value by name, or "" for a variable that has been removed.
	Env map[string]string
	// BuildEnv is the part that %env has set. Only it applies to the kernel's builds, which os.Setenv must not break.
	BuildEnv  map[string]string
	LogPrefix *string
	LogFlags  *int
}

// ReadProcess reads the process in the kernel's folder.
func ReadProcess(folder string) (*Process, error) {
	p, err := read[Process](filepath.Join(folder, processFile))
	if errors.Is(err, fs.ErrNotExist) {
		return &Process{Env: map[string]string{}, BuildEnv: map[string]string{}}, nil
	}
	return p, err
}

// Write writes the process to the kernel's folder.
func (p *Process) Write(folder string) error { return write(filepath.Join(folder, processFile), p) }

// Enter gives the calling process the folder and the environment.
func (p *Process) Enter() error {
	Setenv(p.Env)
	if p.Dir == "" {
		return nil
	}
	if err := os.Chdir(p.Dir); err != nil {
		return fmt.Errorf("%w; choose another folder with %%cd", err)
	}
	return nil
}

// Setenv applies variables in the form of [Process.Env].
func Setenv(variables map[string]string) {
	for name, entry := range variables {
		if value, isSet := strings.CutPrefix(entry, "="); isSet {
			os.Setenv(name, value)
		} else {
			os.Unsetenv(name)
		}
	}
}

// Fail makes the running cell count as failed, and adds a line to the reason. It does not end the process.
func Fail(folder, reason string) {
	f, err := os.OpenFile(filepath.Join(folder, FailureFile), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	_, writeErr := f.WriteString(reason + "\n")
	if cmp.Or(err, writeErr, f.Close()) != nil { // on a full disk, the empty file still fails the cell
		fmt.Fprintln(os.Stderr, reason)
	}
}
