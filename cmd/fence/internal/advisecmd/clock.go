package advisecmd

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/fencekit/clocksync/ntplog"
	"fence/fencekit/clocksync/ownclock"
	"fence/fencekit/logfile"
	"fence/fencekit/trace"
	"fence/plots"
	"fence/report/screens"
	"fence/report/views"
)

const everySample = "show every sample instead of the summary"

// Clock returns the command fence clock.
func Clock(a *cli.App) *cobra.Command {
	cmd := &cobra.Command{
		Use: "clock FILE", Short: "Show clock offsets, from chrony or ntpd logs or from message timestamps",
		Args: cmdline.OneFile,
		Long: `Clock shows how far clocks were off. From chrony, it reads the tracking, measurements and statistics
logs, and the output of "chronyc tracking". From ntpd, it reads loopstats and peerstats. It also reads logs of clock
steps from chrony, ntpd, NTPsec or ntpdate. A positive offset always means that the clock is ahead.

FILE may also be a trace or a log of messages. A message cannot arrive before it was sent, so its timestamps limit
how far each clock can be from a reference clock. If these limits contradict each other, a clock must have jumped.
The output then says in which interval it jumped, and by at least how much. For traces, --trust-status is on unless
you give --trust-status=false.

The table is a summary. CSV, JSON and pictures have every sample.`,
		Example: `  fence clock data/traces/checkout.otlp.json --reference checkout
  chronyc tracking | fence clock -
  journalctl -t chronyd -o short-iso | fence clock - -o offsets.png`,
	}
	var assumed ownclock.Assumptions
	flags := cmd.Flags()
	flags.StringVar(&assumed.Reference, "reference", "",
		"message logs: the `actor` whose clock is the reference (default: the busiest)")
	flags.Float64Var(&assumed.Drift, "drift", 200,
		"message logs: how far a clock may drift from the reference, in `ppm`")
	flags.DurationVar(&assumed.Resolution, "resolution", 0,
		"message logs: the resolution of the timestamps (default: what each host's timestamps show)")
	o := render.NewDrawableOutput(a, cmd, everySample)
	in := runinput.Add(o, cmd)
	in.TrustsStatus = true // else the very timestamps that are in doubt decide which calls had a reply
	cmd.RunE = o.RunE(func(args []string) error {
		return in.Open(args[0], func() error {
			r, err := readClocks(in, args[0], assumed)
			return clockReport(o, r, err)
		})
	})
	return cmd
}

// readClocks reads what is open as the log of a time daemon, or of messages.
func readClocks(in *runinput.Input, name string, assumed ownclock.Assumptions) (r ownclock.Report, err error) {
	if in.Is(logfile.Other) { // a daemon may speak late in the log of a system
		if _, err := in.File().Text(); err != nil {
			return r, err
		}
	}
	if !in.Is(logfile.ClockLog) {
		logs, err := in.Logs(name, false)
		if errors.Is(err, trace.ErrNotLog) {
			return r, fmt.Errorf("%w\nif the file is not a trace or a log of messages, it %w", err, ntplog.ErrUnknown)
		} else if err != nil {
			return r, err
		}
		if r, err = ownclock.OfMessages(logs[0], assumed); err != nil {
			err = fmt.Errorf("%s: %w", name, err)
			if in.Is(logfile.Jepsen) {
				err = in.SuggestCommand(runinput.WrongLog(err))
			}
		}
		return r, err
	}
	if in.Given("reference", "drift", "resolution", "trace", "trust-status", "allow-missing-parents",
		"timeline", "n", "set", "seed") {
		return r, fmt.Errorf("%s is a time daemon's log; "+
			"flags for message logs and traces, such as --reference, do not apply to it", name)
	}
	text, err := in.File().Text()
	if err != nil {
		return r, err
	}
	l, err := ntplog.Parse(string(text), name)
	if err != nil {
		return r, err
	}
	return ownclock.OfDaemon(l)
}

func clockReport(o *cli.Output, r ownclock.Report, err error) error {
	if err != nil {
		return err
	}
	o.App.Warn(r.Remarks...)
	switch {
	case cli.IsPicture(o.Format()):
		drawn, err := r.Drawable(len(plots.Paper().Series))
		if err != nil {
			return err
		}
		chart := plots.Band{X: "at_s", Y: "offset_ms", By: "series", XLabel: "time (s)", YLabel: "clock ahead by (ms)", Title: r.Title}
		if r.Bound != "" {
			chart.Low, chart.High, chart.BandName = "low_ms", "high_ms", r.Bound
		}
		return o.WritePicture(chart.Figure(drawn))
	case o.IsData():
		return render.Frame(o, r.Samples, nil)
	}
	shown := r.Summary
	if o.Flags().All {
		shown = r.Samples
	}
	return render.WithAnswer(o, func(*views.View) string { return screens.ClockAnswer(views.Of(r.Summary)) })(shown,
		nil)
}
