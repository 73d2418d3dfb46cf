package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"fence/cmd/shell"
	"fence/fencekit"
	"fence/fencekit/audit"
	"fence/fencekit/lease"
	"fence/internal/display"
	"fence/internal/input/infile"
	"fence/internal/outfile"
)

// The exit codes.
const (
	ExitFine        = 0
	ExitFound       = 1 // a claim fails, or an audit finds something
	ExitBadInput    = 2
	ExitUnknown     = 3 // unless --strict=false
	ExitInterrupted = 130
)

// ErrFound gives exit code 1. A command returns it if it has worked, and has found a violation or a failed claim.
var ErrFound = errors.New("found something")

// errUnknown ends a command that found nothing, and could not decide.
var errUnknown = errors.New("a verdict is unknown")

// exit says what went wrong and returns the exit code.
func (a *App) exit(err error) int {
	var stopped *fencekit.Interrupted
	switch {
	case err == nil:
		return ExitFine
	case errors.Is(err, ErrFound):
		return ExitFound
	case errors.Is(err, errUnknown):
		return ExitUnknown
	case errors.As(err, &stopped), errors.Is(err, context.Canceled), errors.Is(err, outfile.ErrStopped):
		return ExitInterrupted // the command has said how far it came
	}
	for _, line := range shell.Messages(unwritten(err)) {
		a.Say("%s", spellings.Replace(line))
	}
	if hinted, is := errors.AsType[*hintedError](err); is {
		for _, line := range hinted.hint {
			fmt.Fprintln(a.Stderr, display.Line(line))
		}
	}
	return ExitBadInput
}

// A hintedError is followed by lines without the prefix "fence:", so that a command in them can be copied.
type hintedError struct {
	error
	hint []string
}

// spellings are lengths of time that nobody can read as they are.
var spellings = strings.NewReplacer(time.Duration(math.MaxInt64).String(), "292 years",
	lease.Longest.String(), "80,063h (nine years)", (lease.Longest / 1000).String(), "80h")

// unwritten puts an error of a file or folder to be written into the words of the command line.
func unwritten(err error) error {
	if conflict, ok := errors.AsType[*infile.Conflict](err); ok {
		return conflict
	}
	var e *outfile.Error
	switch {
	case !errors.As(err, &e):
		return err
	case errors.Is(e, outfile.ErrFolder):
		return fmt.Errorf("output = %q: %w", e.Name, e.Err)
	case errors.Is(e, outfile.ErrFile):
		return fmt.Errorf("output = %q: %s %w", e.Name, cmp.Or(e.Path, e.Name), e.Err)
	}
	return fmt.Errorf("output = %q: cannot be written: %w", e.Name, e.Err)
}

// Abort removes unfinished files and exits. It is for a command that has not returned after an interrupt.
func (a *App) Abort() {
	a.unfinished.Abort()
	within := ""
	if a.running.Load() {
		within = " within a trial"
	}
	written := "nothing was written"
	if a.printed.Load() {
		written = "the printed output is incomplete"
	}
	a.Say("interrupted%s; %s", within, written)
	os.Exit(ExitInterrupted)
}

// WithHint returns an error that is printed with further lines, such as a command to copy.
func WithHint(err error, lines []string) error { return &hintedError{err, lines} }

// AddStrict adds the flag --strict. Its help names the given verdict, such as "the first verdict".
func (a *App) AddStrict(cmd *cobra.Command, verdict string) {
	cmd.Flags().BoolVar(&a.strict, "strict", true,
		"exit with code 3 if "+verdict+" is Unknown; with --strict=false, exit with 0")
}

// CheckStrict returns the error for exit code 3 if the verdict is Unknown, unless --strict=false. Call it only if there
// are no findings. It prints the verdict unless the output has shown it.
func (o *Output) CheckStrict(shown bool, v audit.Verdict) error {
	if !o.App.strict || v.Outcome != audit.Unknown {
		return nil
	}
	if !shown {
		o.App.Remark("%s", v)
	}
	return errUnknown
}
