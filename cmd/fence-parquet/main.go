// Command fence-parquet turns tables into one another's forms: CSV, JSON, Parquet and Arrow IPC files.
//
// The problem: results are kept and queried by other programs, which read Parquet and Arrow, with types, gaps and
// units. The libraries for both take longer to build than all of fence. They are therefore in a program of their own
// beside it, which reads what fence writes.
//
// It exits with 0 when all is well, 2 on bad input, and 130 when it is interrupted. What is not promised: a file must
// fit into memory, a few times over.
package main

import (
	"context"
	"os"

	"fence/cmd/shell"
	"fence/internal/infile"
)

func main() { runProcess(new(app)) }

// runProcess runs the program as the whole of a process, and ends it.
func runProcess(a *app) {
	a.args, a.stdin, a.stdout, a.stderr = os.Args[1:], os.Stdin, os.Stdout, os.Stderr
	shell.Run(func(ctx context.Context) int {
		a.ctx = ctx
		return a.run()
	}, a.giveUp)
}

// The exit codes.
const (
	exitFine        = 0
	exitBadInput    = 2
	exitInterrupted = 130
)

// run is the whole program, apart from the process that it runs in. It returns the exit code.
func (a *app) run() int {
	defer a.unfinished.ProtectInputs()()
	infile.RecordStdin(a.stdin)
	return a.exit(newRoot(a).ExecuteContext(a.ctx))
}

// giveUp ends a program that does not stop, and leaves nothing half written behind.
func (a *app) giveUp() {
	a.unfinished.Abort()
	a.say("interrupted; nothing was written")
	os.Exit(exitInterrupted)
}
