package teachcmd

import (
	"context"
	"time"

	"github.com/spf13/cobra"

	"fence/cmd/fence/internal/cli"
	"fence/cmd/fence/internal/cmdline"
	"fence/cmd/fence/internal/render"
	"fence/cmd/fence/internal/runinput"
	"fence/fencekit/clocksync"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/plots"
	"fence/report/screens"
)

// Time returns the command fence time.
func Time(a *cli.App) *cobra.Command {
	all := []*cobra.Command{
		bandCommand(a, "offsets",
			"Show each clock's offset from true time, and its error bound",
			clocksync.Offsets, plots.Band{Title: "How far each clock is from true time", X: "time_s",
				Y: "offset_ms", By: "clock", Joined: true, BandName: "guaranteed bound",
				XLabel: "time (s)", YLabel: "offset from true time (ms)"}),
		bandCommand(a, "wedge", "Show how a measured offset's error depends on the round trip",
			clocksync.Samples, plots.Band{Title: "How the error depends on the round trip", X: "delay_ms",
				Y: "error_ms", BandName: "wedge ± d/2", XLabel: "round trip d (ms)",
				YLabel: "error θ − true offset (ms)"}),
		errorsCommand(a),
	}
	lesson := func(name, question string, run func(context.Context) (frame.Frame, error)) *cobra.Command {
		cmd := tableCommand(a, name, question, screens.TimeAnswer(name),
			func() (frame.Frame, error) { return run(a.Ctx) })
		all = append(all, cmd)
		return cmd
	}
	var apart, skew time.Duration
	var drift, speed, distance float64
	fs := lesson("precision", "How precise is each method, and does it misorder events?",
		func(ctx context.Context) (frame.Frame, error) { return clocksync.Precision(ctx, apart) }).Flags()
	fs.DurationVar(&apart, "apart", 5*time.Millisecond, "the time between the two events to be ordered")
	fs = lesson("seismic", "Which method is precise enough to locate an earthquake?",
		func(ctx context.Context) (frame.Frame, error) { return clocksync.Seismic(ctx, speed, distance) }).Flags()
	fs.Float64Var(&speed, "speed", 10, "the speed of the seismic wave, in `km/s`")
	fs.Float64Var(&distance, "distance", 1, "the largest acceptable error of the position, in `km`")
	fs = lesson("resync", "How often must clocks be resynchronised for a given skew?",
		func(ctx context.Context) (frame.Frame, error) { return clocksync.Resynchronise(ctx, skew, drift) }).Flags()
	fs.DurationVar(&skew, "skew", time.Millisecond, "the largest acceptable difference between two clocks")
	fs.Float64Var(&drift, "drift", 1, "the largest rate error of a clock, in `ppm`")
	for _, l := range clocksync.Lessons {
		lesson(l.Name, l.Question, l.Run)
	}
	return cmdline.Group(&cobra.Command{
		Use: "time", Short: "Answer classic questions about physical clocks by simulation",
		Long: `Each of these commands answers one question about clocks. "fence run --list clocksync" names the algorithms that
synchronise them, and "fence costs clocksync" compares their errors.`,
		Example: `  fence time offsets clocksync/cristian-best -n 1 -o offsets.png
  fence time resync --skew 10ms --drift 50
  fence time elapsed`,
	}, all...)
}

func bandCommand(a *cli.App, name, question string, rows func(*trace.Log) (frame.Frame, error),
	chart plots.Band) *cobra.Command {
	chart.Low, chart.High = "low_ms", "high_ms"
	cmd := &cobra.Command{Use: name + " LOG", Short: question,
		Long:    question + ".\nA picture is clearest with -n 1, and can show up to 10 clocks.",
		Example: "  fence time " + name + " clocksync/ntp -n 1 -o ntp.png"}
	return runinput.OnLog(a, cmd, func(o *cli.Output, l *trace.Log) error {
		f, err := rows(l)
		if err == nil && cli.IsPicture(o.Format()) {
			if algorithm, _, _ := clocksync.Family.Logged(l.Header); algorithm != "" {
				chart.Title += " with the algorithm " + algorithm
			}
			return o.WritePicture(chart.Figure(f))
		}
		return render.WithAnswer(o, screens.TimeAnswer(cmd.Name()))(f, err)
	})
}

func errorsCommand(a *cli.App) *cobra.Command {
	cmd := &cobra.Command{Use: "errors",
		Short: "Show the error distribution of each synchronisation method", Args: cmdline.NoArgs}
	o := render.NewDrawableOutput(a, cmd, "show every machine")
	cmd.RunE = o.RunE(func([]string) error {
		f, err := clocksync.Errors(a.Ctx)
		if err == nil && cli.IsPicture(o.Format()) {
			return o.WritePicture(plots.ECDF{Title: "The errors of all methods",
				Column: "error_ms", By: "method", LogX: true, Quantiles: []float64{}, XLabel: "error (ms)"}.Figure(f))
		}
		if err == nil && o.WantsBrief() {
			return o.WriteBrief(screens.ClockErrors(f))
		}
		return render.WithAnswer(o, screens.TimeAnswer(cmd.Name()))(f, err)
	})
	return cmd
}
