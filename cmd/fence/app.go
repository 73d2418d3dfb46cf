package main

import (
	"context"
	"fmt"
	"io"
	"strings"
	"sync/atomic"

	"fence/cmd/shell"
	"fence/fencekit/lease"
	"fence/fencekit/outfile"
	"fence/internal/input/infile"
	"fence/internal/present/document"
	"fence/internal/sliceutil"
)

// app is what a command runs in.
type app struct {
	ctx            context.Context
	args           []string
	stdin          io.Reader
	stdout, stderr io.Writer
	meter          *meter                // of the progress shown last
	running        atomic.Bool           // trials are
	printed        atomic.Bool           // something went to standard output
	unfinished     outfile.Tracker       // of what is half written
	observe        func(done, total int) // is told of progress in place of a terminal
	parts          func() lease.Parts    // of the engine that claims are checked on; nil is the engine's own
	most           int                   // trials of what is not asked for a number; 0 is as many as it takes
	dpi            int                   // of the report's figures as PNG; 0 is what plots has
	quiet          bool                  // no remarks and no progress
	strict         bool                  // an Unknown verdict has an exit code of its own

	inputs  *infile.Guard // records the files that the command reads
	outputs *outputs      // nil unless -o is given several times
}

// atMost bounds trials that nobody has asked for.
func (a *app) atMost(trials int) int {
	if a.most > 0 {
		return min(trials, a.most)
	}
	return trials
}

// say writes a line to standard error.
func (a *app) say(format string, args ...any) {
	line := shell.Brief(fmt.Sprintf(format, args...))
	if !a.outputs.isRepeat(line) {
		fmt.Fprintln(a.stderr, "fence:", line)
	}
}

// remark says something unless --quiet is given.
func (a *app) remark(format string, args ...any) {
	if !a.quiet {
		a.say(format, args...)
	}
}

// remarkEach makes a remark of each text.
func (a *app) remarkEach(texts []string) {
	for _, text := range texts {
		a.remark("%s", text)
	}
}

// command returns the command line as it was given.
func (a *app) command() string { return quotedCommand(a.args) }

// quotedCommand writes a command line, quoted for a shell.
func quotedCommand(args []string) string {
	return strings.Join(sliceutil.Map(append([]string{"fence"}, args...), shell.Quoted), " ")
}

// run is the whole program, apart from the process that it runs in. It returns the exit code.
func (a *app) run() int {
	defer a.unfinished.ProtectInputs()()
	a.inputs = infile.NewGuard()
	defer a.inputs.Close()
	infile.RecordStdin(a.stdin)
	return a.exit(a.execute())
}

// open opens a file to read, or standard input for "-".
func (a *app) open(name string) (io.ReadCloser, error) {
	if name == "-" {
		return io.NopCloser(a.stdin), nil
	}
	f, err := infile.Open(name)
	if err != nil {
		return nil, err
	}
	if info, err := f.Stat(); err == nil && info.IsDir() {
		f.Close()
		return nil, fmt.Errorf("%s: is a directory", name)
	}
	return f, nil
}

// screen describes standard output.
func (a *app) screen() document.Screen {
	return document.Screen{Width: a.width(), Terminal: shell.IsTerminal(a.stdout), Color: shell.HasColor(a.stdout)}
}

// width is how wide a map on standard output may be: as wide as the terminal, if it is one.
func (a *app) width() int { return shell.Columns(a.stdout, document.Wide) }

// columns is the width of the terminal that standard output is, or 100.
func (a *app) columns() int { return shell.Columns(a.stdout, 100) }
