package main

import (
	"context"
	"errors"
	"time"

	"github.com/spf13/cobra"

	"fence/cmd/shell"
	"fence/fencekit/measure"
)

func measurePausesCommand(a *app) *cobra.Command {
	cmd := &cobra.Command{
		Use: "pauses", Short: "Record how long threads are paused on this machine", Args: noArgs,
		Long: `One thread repeatedly sleeps for a millisecond and records how late it wakes up. This detects pauses
caused by the scheduler, a container's CPU limit or a virtual machine, but not by another process's garbage collector.
Run it where your service runs, under its usual load, for an hour (-d 1h) or a day.

The result is a CSV file for "fence advise --pauses" and --pause 'file(...)'. Without -o it goes to standard output,
or, if that is a terminal, to pauses-DATE-TIME.csv. Ctrl-C ends the recording and keeps what was recorded.`,
		Example: "  fence measure pauses -d 200ms -o mine.csv",
	}
	var s measure.Settings
	fs := cmd.Flags()
	fs.DurationVarP(&s.Duration, "duration", "d", time.Minute, "how long to record")
	fs.DurationVar(&s.Threshold, "threshold", time.Millisecond, "the shortest delay that counts as a pause")
	fs.DurationVar(&s.Interval, "interval", time.Millisecond, "how long the thread sleeps between measurements")
	fs.StringVar(&s.Load, "load", "not stated",
		"a one-line note on what else the machine is doing, to be stored in the file")
	o := addOutput(a, cmd, "csv")
	fs.Lookup("output").Usage = "write to this `file`"
	cmd.PreRun = func(*cobra.Command, []string) {
		if !o.named() && shell.IsTerminal(a.stdout) { // an hour's recording must not scroll away
			o.file = time.Now().Format("pauses-20060102-150405.csv")
		}
	}
	cmd.RunE = o.running(func([]string) error { return o.recordPauses(s) })
	return cmd
}

func (o *output) recordPauses(s measure.Settings) error {
	ctx := o.a.ctx
	s.Progress = o.a.progress("seconds")
	r, err := measure.Pauses(ctx, s)
	if o.a.finished(); err != nil {
		return err
	}
	o.a.ctx = context.WithoutCancel(ctx) // a measurement cannot be repeated, so it is written all the same
	if err := errors.Join(r.WriteCSV(o.w), o.commitAlone()); err != nil {
		return err
	}
	if ctx.Err() != nil {
		o.a.say("interrupted; the recording covers the time until then")
	}
	o.a.remark("%v", r)
	name := "FILE"
	if o.isFile() {
		name = o.file
	}
	if r.Pauses != nil {
		o.a.remark("to see whether your lease holds: fence advise --pauses %q", name)
	}
	return ctx.Err()
}
