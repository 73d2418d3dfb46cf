// Command record measures scheduling pauses and writes them as CSV, like "fence measure pauses".
//
// It is small and quick to build, for machines on which Fence is not installed. Package measure describes the method
// and its limits.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"
	"time"

	"fence/internal/measure"
	"fence/internal/outfile"
)

// Exit codes, the same as the fence command's.
const (
	exitOK          = 0
	exitFailed      = 1
	exitBadInput    = 2
	exitInterrupted = 130
)

// run returns the exit code, and the reason if that is not exitOK.
func run(ctx context.Context, args []string, stdout io.Writer) (int, error) {
	var s measure.Settings
	flags := flag.NewFlagSet("record", flag.ContinueOnError)
	flags.SetOutput(stdout)
	flags.DurationVar(&s.Duration, "for", 2*time.Minute, "how long to record")
	flags.DurationVar(&s.Interval, "interval", time.Millisecond, "the sleep to ask for")
	flags.DurationVar(&s.Threshold, "threshold", time.Millisecond, "the shortest delay to write down")
	flags.StringVar(&s.Load, "load", "not stated", "one line on what else the machine is doing")
	name := flags.String("o", "pauses.csv", "the file to write")
	switch err := flags.Parse(args); {
	case errors.Is(err, flag.ErrHelp):
		return exitOK, nil
	case err != nil:
		return exitBadInput, err
	case flags.NArg() > 0:
		return exitBadInput, fmt.Errorf("unexpected argument %q", flags.Arg(0))
	}
	file, err := outfile.Create(*name)
	if err != nil {
		return exitBadInput, err
	}
	defer file.Abort()
	r, err := measure.Pauses(ctx, s)
	if err != nil {
		return exitBadInput, err
	}
	if err := errors.Join(r.WriteCSV(file), file.Commit()); err != nil {
		return exitFailed, err
	}
	fmt.Fprintf(stdout, "%s: %v\n", *name, r)
	if ctx.Err() != nil {
		return exitInterrupted, errors.New("interrupted; kept what there was")
	}
	return exitOK, nil
}

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	code, err := run(ctx, os.Args[1:], os.Stdout)
	if stop(); err != nil {
		fmt.Fprintln(os.Stderr, "record:", err)
	}
	os.Exit(code)
}
