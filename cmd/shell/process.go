// Package shell holds the command-line behaviour that this module's programs share: starting up, handling interrupts,
// formatting help and errors, and finding the terminal's width. [Run] is the entry point.
//
// The package is not for use by programs outside this module.
package shell

import (
	"context"
	"os"
	"os/signal"
	"syscall"
	"time"

	"fence/cmd/shell/internal/memlimit"
)

// patience is how long an interrupted program may take to stop in good order: a trial, or a library, cannot be cut short.
const patience = 800 * time.Millisecond

// Run runs a program as the whole of a process, and ends it with the exit code that the program returns. An interrupt
// ends the context. A program that does not stop then has giveUp called, which has to end the process.
// The further signals end the context too, unless they are ignored, as SIGHUP is under nohup.
// Under a memory limit, the program runs in a child process; see package memlimit.
func Run(program func(context.Context) int, giveUp func(), further ...os.Signal) {
	if memlimit.Supervise() {
		further = append(further, syscall.SIGTERM)
	}
	run(program, giveUp, further)
}

// Record is [Run] for a program that measures its own process and saves the result when it is interrupted. It never
// runs as a child, which a signal that stops the process would miss. A repeated interrupt does not end it at once,
// because timeout sends its signal twice: to the process, and then to its group.
func Record(program func(context.Context) int, giveUp func(), further ...os.Signal) {
	run(program, giveUp, append(further, os.Interrupt, syscall.SIGTERM))
}

func run(program func(context.Context) int, giveUp func(), further []os.Signal) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	for _, s := range further {
		if !signal.Ignored(s) {
			ctx, _ = signal.NotifyContext(ctx, s) // caught to the end: a terminal that closes may send SIGHUP twice
		}
	}
	context.AfterFunc(ctx, func() {
		stop() // a second signal ends the program at once
		time.Sleep(patience)
		giveUp()
	})
	os.Exit(program(ctx))
}
