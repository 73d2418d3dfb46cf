package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"fence/fencekit/clocksync/ntplog"
	"fence/fencekit/clocksync/ownclock"
	"fence/fencekit/logfile"
	"fence/fencekit/trace"
	"fence/plots"
)

const everySample = "every sample instead of the summary"

func clockCommand(a *app) *cobra.Command {
	cmd := &cobra.Command{
		Use: "clock FILE", Short: "Show how wrong clocks were, from logs of chrony or ntpd, or from messages", Args: oneFile,
		Long: `FILE is chrony's tracking, measurements or statistics log, the output of chronyc tracking,
ntpd's loopstats or peerstats, or a log with the steps of chrony, ntpd, NTPsec or ntpdate.
A positive offset always means that the clock is ahead.

FILE may also be a trace or a log of messages. A message arrives after it was sent, which bounds each clock against a
reference. Where the bounds contradict each other, a clock jumped; you get the interval and the least size of the jump.
For traces --trust-status is on, unless you give --trust-status=false.

The table is a summary. CSV, JSON and pictures have every sample.`,
		Example: `  fence clock data/traces/checkout.otlp.json --reference checkout
  chronyc tracking | fence clock -
  journalctl -t chronyd -o short-iso | fence clock - -o offsets.png`,
	}
	var assumed ownclock.Assumptions
	flags := cmd.Flags()
	flags.StringVar(&assumed.Reference, "reference", "", "messages: the `actor` to compare with (default: the busiest)")
	flags.Float64Var(&assumed.Drift, "drift", 200, "messages: how many `ppm` a clock may drift against the reference")
	flags.DurationVar(&assumed.Resolution, "resolution", 0, "messages: the tick of the timestamps (default: their last digit, up to 1ms)")
	o := addDrawable(a, cmd, everySample)
	in := addInput(o, cmd)
	in.trusts = true // else the very timestamps that are in doubt decide which calls had a reply
	cmd.RunE = o.running(func(args []string) error {
		return in.open(args[0], func() error { return o.clockReport(in.clocks(args[0], assumed)) })
	})
	return cmd
}

// clocks reads what is open as the log of a time daemon, or of messages.
func (in *input) clocks(name string, assumed ownclock.Assumptions) (r ownclock.Report, err error) {
	if in.is(logfile.Other) { // a daemon may speak late in the log of a system
		if _, err := in.file.Text(); err != nil {
			return r, err
		}
	}
	if !in.is(logfile.ClockLog) {
		logs, err := in.logs(name, false)
		if errors.Is(err, trace.ErrNotLog) {
			return r, fmt.Errorf("%w\nif it is not a trace or a log of messages, it %w", err, ntplog.ErrUnknown)
		} else if err != nil {
			return r, err
		}
		if r, err = ownclock.OfMessages(logs[0], assumed); err != nil {
			err = fmt.Errorf("%s: %w", name, err)
			if in.is(logfile.Jepsen) {
				err = in.elsewhere(misfit{err})
			}
		}
		return r, err
	}
	if in.given("reference", "drift", "resolution", "trace", "trust-status", "allow-missing-parents",
		"timeline", "n", "set", "seed") {
		return r, fmt.Errorf("%s: is the log of a time daemon; flags for messages and traces must not be given", name)
	}
	text, err := in.file.Text()
	if err != nil {
		return r, err
	}
	l, err := ntplog.Parse(string(text), name)
	if err != nil {
		return r, err
	}
	return ownclock.OfDaemon(l)
}

func measureCommand(a *app) *cobra.Command {
	return group(&cobra.Command{
		Use: "measure", Short: "Measure this machine",
		Long:    "These commands watch the machine on which they run. They change nothing and use no network.",
		Example: "  fence measure clock -d 200ms",
	}, measureClockCommand(a), measurePausesCommand(a))
}

func measureClockCommand(a *app) *cobra.Command {
	cmd := &cobra.Command{
		Use: "clock", Short: "Watch this machine's clock for steps and drift", Args: noArgs,
		Long: `Steps show as jumps of the wall clock against the monotonic clock. Drift shows only if a time daemon corrects it: then the
wall clock gains on the raw oscillator (on Linux; elsewhere on the monotonic clock) as much as the oscillator is slow. How
far the clock is from true time cannot be seen without a reference; "fence clock" reads that from the daemon's log.

Ten minutes (-d 10m) cover several corrections. Ctrl-C ends the measurement and keeps what was measured.`,
		Example: "  fence measure clock -d 200ms -o clock.csv",
	}
	d := cmd.Flags().DurationP("duration", "d", 10*time.Second, "how long to measure")
	o := addDrawable(a, cmd, everySample)
	cmd.RunE = o.running(func([]string) error {
		ctx := a.ctx
		r, err := ownclock.Measure(ctx, ownclock.System(), *d, a.progress("seconds"))
		a.finished()
		if ctx.Err() != nil {
			a.say("interrupted; the result covers the time until then")
		}
		a.ctx = context.WithoutCancel(ctx) // a measurement cannot be repeated, so it is written all the same
		return cmp.Or(o.clockReport(r, err), ctx.Err())
	})
	return cmd
}

func (o *output) clockReport(r ownclock.Report, err error) error {
	if err != nil {
		return err
	}
	o.a.remarkEach(r.Remarks)
	switch {
	case isPicture(o.format):
		drawn, err := r.Drawable(len(plots.Paper().Series))
		if err != nil {
			return err
		}
		chart := plots.Band{X: "at_s", Y: "offset_ms", By: "series", XLabel: "time [s]", YLabel: "clock ahead by [ms]", Title: r.Title}
		if r.Bound != "" {
			chart.Low, chart.High, chart.BandName = "low_ms", "high_ms", r.Bound
		}
		return o.picture(chart.Figure(drawn))
	case o.all || o.isData():
		return o.table(r.Samples, nil)
	}
	return o.table(r.Summary, nil)
}
