package advisecmd

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/shell"
	"fence/internal/measure"
)

func measurePausesCommand(a *cli.App) *cobra.Command {
	cmd := &cobra.Command{
		Use: "pauses", Short: "Record how long threads are paused on this machine", Args: cmdline.NoArgs,
		Long: `One thread repeatedly sleeps for a millisecond and records how late it wakes up. This detects pauses
caused by the scheduler, a container's CPU limit or a virtual machine. It does not detect garbage collection in
another process. Run it where your service runs, under its usual load, for an hour (-d 1h) or a day.

The result is a CSV file for "fence advise --pauses" and --pause 'file(...)'. Without -o it goes to standard output.
On a terminal it is saved as pauses-DATE-TIME.csv instead. Ctrl-C ends the recording and keeps what was recorded.`,
		Example: "  fence measure pauses -d 200ms -o mine.csv",
	}
	var s measure.Settings
	fs := cmd.Flags()
	fs.DurationVarP(&s.Duration, "duration", "d", time.Minute, "how long to record")
	fs.DurationVar(&s.Threshold, "threshold", time.Millisecond, "the shortest delay that counts as a pause")
	fs.DurationVar(&s.Interval, "interval", time.Millisecond, "how long the thread sleeps between measurements")
	fs.StringVar(&s.Load, "load", "not stated",
		"a one-line note on what else the machine is doing, to be stored in the file")
	o := cli.NewOutput(a, cmd, "csv")
	fs.Lookup("output").Usage = "write to this `file`"
	cmd.PreRun = func(*cobra.Command, []string) {
		if !fs.Changed("output") && shell.IsTerminal(a.Stdout) { // an hour's recording must not scroll away
			_ = fs.Set("output", time.Now().Format("pauses-20060102-150405.csv")) // it accepts any text
		}
	}
	cmd.RunE = o.RunE(func([]string) error { return recordPauses(o, s) })
	return cmd
}

func recordPauses(o *cli.Output, s measure.Settings) error {
	ctx := o.App.Ctx
	s.Progress = o.App.Progress("seconds")
	r, err := measure.Pauses(ctx, s)
	if o.App.EndProgress(); err != nil {
		return err
	}
	o.App.Ctx = context.WithoutCancel(ctx) // a measurement cannot be repeated, so it is written all the same
	if err := o.WriteFunc(r.WriteCSV); err != nil {
		return err
	}
	if ctx.Err() != nil {
		o.App.Say("interrupted; the recording covers the time until then")
	}
	o.App.Remark("%v", r)
	name := "FILE"
	if o.IsFile() {
		name = o.Flags().File
	}
	if r.Pauses != nil {
		o.App.Remark("to see whether your lease holds: fence advise --pauses %q", name)
	}
	return ctx.Err()
}
