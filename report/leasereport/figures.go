package leasereport

import (
	"bytes"
	"context"

	"fence/data"
	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/sweepspec"
	"fence/plots"
	"fence/report/document"
	"fence/report/screens"
	"fence/report/views"
)

// figure puts a figure of a run on the page.
func (r *Report) figure(name string, f *plots.Figure, found *fencekit.Picked, postures ...lease.Posture) error {
	e := fencekit.Experiment{Seed: found.Seed, Trials: 1, Params: found.Params, Postures: postures}
	f.Width, f.Caption = plots.DoubleColumn, found.Why+" "+e.Describe()+"."
	return r.illustrate(name, f, views.OriginOf(&e, frame.Frame{}))
}

// illustrate puts a figure on the page and notes what made it.
func (r *Report) illustrate(name string, f *plots.Figure, from views.Origin) (err error) {
	from = from.By("", r.opt.Inputs) // Save adds the command
	f.DPI = r.opt.DPI
	f.Origin, err = from.Picture()
	r.origins = append(r.origins, madeOrigin{Figure: name, Origin: from})
	r.Page.Add(document.Figure{Name: name, Figure: f})
	return err
}

// illustrator draws the figures of a section from its experiment and its table.
type illustrator func(context.Context, *Report, *fencekit.Experiment, frame.Frame) error

// charted is what draws the figure of a section from its table.
func charted(name string, chart func(frame.Frame) (*plots.Figure, error)) illustrator {
	return func(_ context.Context, r *Report, e *fencekit.Experiment, f frame.Frame) error {
		figure, err := chart(f)
		if err != nil {
			return err
		}
		return r.illustrate(name, figure, views.OriginOf(e, f))
	}
}

// answered is like charted, with the answer of a screen as the title.
func answered(name string, screen screens.Screen, chart func(frame.Frame) (*plots.Figure, error)) illustrator {
	return func(_ context.Context, r *Report, e *fencekit.Experiment, f frame.Frame) error {
		figure, err := chart(f)
		if err != nil {
			return err
		}
		figure.Title = screens.Title(screen, f, &e.Params)
		return r.illustrate(name, figure, views.OriginOf(e, f))
	}
}

// shows is what draws the run that shows a phenomenon best.
func shows(name, title string, p fencekit.Phenomenon) illustrator {
	return func(ctx context.Context, r *Report, _ *fencekit.Experiment, _ frame.Frame) error {
		found, err := r.pickRun(ctx, p)
		if err != nil {
			return r.unseen(err)
		}
		return r.window(name, title, found, p.Posture())
	}
}

// drawn draws one after another.
func drawn(each ...illustrator) illustrator {
	return func(ctx context.Context, r *Report, e *fencekit.Experiment, f frame.Frame) error {
		for _, draw := range each {
			if err := draw(ctx, r, e, f); err != nil {
				return err
			}
		}
		return nil
	}
}

// drawnPauses draws how long the pauses are that were recorded on one machine.
func drawnPauses(_ context.Context, r *Report, e *fencekit.Experiment, _ frame.Frame) error {
	f, err := frame.ReadCSV(bytes.NewReader(data.Pauses))
	if err != nil {
		return err
	}
	n := frame.Grouped(int64(f.Rows()))
	f = f.WithCaption(n + " pauses of 4 ms or more of one busy machine, data/pauses.csv")
	figure, err := plots.ECDF{Column: "pause_ms", LogX: true, Survival: true, XLabel: "pause (ms)",
		Title: "Pauses of a busy machine"}.Figure(f)
	if err != nil {
		return err
	}
	return r.illustrate("pauses-measured", figure, views.OriginOf(e, frame.Frame{}))
}

// drawnDrift draws which clock errors a margin absorbs.
func drawnDrift(ctx context.Context, r *Report, e *fencekit.Experiment, f frame.Frame) error {
	chart := plots.Drift{Lease: e.Params.Lease, Step: e.Params.Step}
	return answered("drift", screens.Drift, chart.Figure)(ctx, r, e, f)
}

// drawnTrials draws how the damage is distributed over the trials.
func drawnTrials(ctx context.Context, r *Report, e *fencekit.Experiment, _ frame.Frame) error {
	f, err := fencekit.Trials(ctx, *e)
	if err != nil {
		return err
	}
	return charted("trials", views.Distribution("", false))(ctx, r, e, f)
}

// drawnDial draws what a margin costs and leaves, from more trials than the table has.
func drawnDial(ctx context.Context, r *Report, e *fencekit.Experiment, _ frame.Frame) error {
	many := *e
	many.Trials = r.atMost(views.DialTrials)
	f, err := fencekit.MarginSweep(ctx, many, sweepspec.ShownMargins(e.Params.Lease))
	if err != nil {
		return err
	}
	if err := r.sweepMargins(ctx); err != nil {
		return err
	}
	swept := r.experiment()
	swept.Postures = many.Postures
	chart := charted("margin", plots.Margin{Lease: e.Params.Lease}.Figure)
	if err := chart(ctx, r, &swept, r.intro.sweep.Frame); err != nil {
		return err
	}
	return charted("pareto", views.Pareto)(ctx, r, &many, f)
}
