// Package infile opens the files that a user names as input, and keeps a command from overwriting them.
//
// An input can be named by an argument, a flag, a distribution, a glob, a folder or another file, so inspecting the
// command line cannot find them all. Every package therefore opens inputs with [Open], which reports them to the active
// guards. Package outfile consults its [Guard] before it creates or commits a file. Files are compared by identity, so
// links and different spellings of a path count as the same file.
//
// Guards are registered for the whole process, because many inputs are opened deep inside libraries, such as a
// recording named in a knob. A program without a guard, such as a notebook, may overwrite what it has read. Guards do
// not protect against shell redirections or other processes.
package infile

import (
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"slices"
	"sync"
)

var (
	mu     sync.Mutex // protects guards and their fields
	guards []*Guard
)

// Open opens an input for reading. If a guarded command is about to replace that file, the error is a *Conflict.
func Open(name string) (*os.File, error) {
	file, err := opener()(name)
	if err != nil {
		return nil, err
	}
	info, err := file.Stat()
	if err == nil {
		err = record(name, info)
	}
	if err != nil {
		file.Close()
		return nil, err
	}
	return file, nil
}

// Record treats a file as an input without opening it.
func Record(name string) error {
	info, err := os.Stat(name)
	if err != nil {
		return err
	}
	return record(name, info)
}

// RecordStdin treats the file that standard input is redirected from, if any, as an input.
// Call it before any output is begun.
func RecordStdin(stdin io.Reader) {
	file, ok := stdin.(*os.File)
	if !ok {
		return
	}
	if info, err := file.Stat(); err == nil {
		_ = record("standard input", info) // there is no output to conflict with yet
	}
}

// Inspect opens a file without recording it. It is only for finding out whether Fence wrote the file, since an earlier
// output may be replaced.
func Inspect(name string) (*os.File, error) { return os.Open(name) }

func record(name string, info fs.FileInfo) error {
	// Writing to a pipe, a terminal or an empty file destroys nothing.
	if !info.Mode().IsRegular() || info.Size() == 0 {
		return nil
	}
	mu.Lock()
	defer mu.Unlock()
	for _, g := range guards {
		g.inputs[name] = info
		if output, found := g.outputs.find(info); found {
			return &Conflict{Input: name, Output: output}
		}
	}
	return nil
}

// A Conflict is the error for an output that would replace an input.
type Conflict struct {
	Input, Output string // as they were named
}

func (c *Conflict) Error() string {
	if c.Input == c.Output {
		return fmt.Sprintf("%q is a file that this command reads, so it is not overwritten; name another output",
			c.Output)
	}
	return fmt.Sprintf("%q is a file that this command reads (as %s), so it is not overwritten; name another output",
		c.Output, c.Input)
}

// A Guard holds the inputs and outputs of one command. A nil Guard allows every output.
type Guard struct {
	inputs, outputs fileSet

	// These are nil unless ReplayPipes was called.
	pipes map[string]*pipe
	open  func(name string) (*os.File, error)
}

// NewGuard returns a guard that records every input until it is closed.
func NewGuard() *Guard {
	g := &Guard{inputs: fileSet{}, outputs: fileSet{}}
	mu.Lock()
	defer mu.Unlock()
	guards = append(guards, g)
	return g
}

// Close stops the recording.
func (g *Guard) Close() {
	mu.Lock()
	defer mu.Unlock()
	guards = slices.DeleteFunc(guards, func(other *Guard) bool { return other == g })
	for _, p := range g.pipes {
		p.file.Close()
	}
}

// Claim announces that the named file will be replaced. It returns a *Conflict if the file is an input. Otherwise
// [Open] refuses the file from then on, so that the command fails before it does its work.
func (g *Guard) Claim(name string) error {
	if g == nil {
		return nil
	}
	info, err := os.Stat(name)
	if err != nil {
		return nil // there is nothing to destroy
	}
	mu.Lock()
	defer mu.Unlock()
	if input, found := g.inputs.find(info); found {
		return &Conflict{Input: input, Output: name}
	}
	g.outputs[name] = info
	return nil
}

// Release withdraws the claim of a file that has been replaced or is left alone. The file system may give the
// identity of a replaced file to another one.
func (g *Guard) Release(name string) {
	if g != nil {
		mu.Lock()
		defer mu.Unlock()
		delete(g.outputs, name)
	}
}

// A fileSet has the identities of files by their names.
type fileSet map[string]fs.FileInfo

// find returns the first name, in sorted order, under which the set has a file.
func (s fileSet) find(file fs.FileInfo) (name string, found bool) {
	for _, name := range slices.Sorted(maps.Keys(s)) {
		if os.SameFile(s[name], file) {
			return name, true
		}
	}
	return "", false
}
