// Command fence-live runs Fence's experiments on real servers, to confirm the results of the simulations. It supports
// etcd, Redis, PostgreSQL and SQLite, on Linux only.
//
// It is a separate module and program because the rest of Fence does not need the clients for these servers.
//
// The exit code is 0 on success, 1 on a finding, 2 on bad input, 3 if something was not tested or not decided
// (unless --strict=false), and 130 if the program is interrupted.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"strings"
	"syscall"
	"time"

	"fence/cmd/shell"
	"fence/internal/usererr"
	"fence/live/backend"
)

// The exit codes.
const (
	exitFine        = 0
	exitFinding     = 1
	exitBadInput    = 2
	exitUntested    = 3 // unless --strict=false
	exitInterrupted = 130
)

// errFinding ends a command that has already printed what it found.
var errFinding = errors.New("a finding")

// errUntested ends a command that has already printed what it could not test or decide.
var errUntested = errors.New("not tested")

func main() {
	var spaces backend.Ledger
	shell.Run(func(ctx context.Context) int {
		context.AfterFunc(ctx, func() {
			signal.Ignore(syscall.SIGPIPE) // Ctrl-C also ends a program that reads our output
			nameSpaces(os.Stderr, &spaces, "removing %s; a second Ctrl-C would leave it behind")
		})
		return run(ctx, &spaces, os.Args[1:], os.Stdout, os.Stderr)
	}, func() {
		time.Sleep(10 * time.Second)
		if len(spaces.Left()) > 0 { // on somebody's server; our own servers go with this process
			time.Sleep(50 * time.Second)
		}
		nameSpaces(os.Stderr, &spaces, spaceLeft)
		os.Exit(exitInterrupted)
	}, syscall.SIGHUP)
}

const spaceLeft = "%s was left behind; please remove it"

func nameSpaces(w io.Writer, spaces *backend.Ledger, format string) {
	for _, space := range spaces.Left() {
		fmt.Fprintln(w, "fence-live:", fmt.Sprintf(format, space))
	}
}

// run is the whole program, apart from the process that it runs in. It returns the exit code.
func run(ctx context.Context, spaces *backend.Ledger, args []string, stdout, stderr io.Writer) int {
	defer nameSpaces(stderr, spaces, spaceLeft)
	ctx, stop := protectInputs(ctx)
	defer stop()
	root := newRoot(spaces)
	root.AddCommand(experiments()...)
	root.CompletionOptions.DisableDefaultCmd = true
	shell.Prepare(root, args, stdout, stderr)
	switch err := root.ExecuteContext(ctx); {
	case err == nil:
		return exitFine
	case ctx.Err() != nil:
		fmt.Fprintln(stderr, "fence-live: interrupted")
		return exitInterrupted
	case errors.Is(err, errFinding):
		return exitFinding
	case errors.Is(err, errUntested):
		return exitUntested
	default:
		fmt.Fprintln(stderr, "fence-live:", strings.ReplaceAll(backend.Redact(usererr.Plain(err)), "\n", "; "))
		return exitBadInput
	}
}
