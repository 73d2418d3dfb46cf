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

// addRunFigure adds the figure of a run to the page.
func (r *Report) addRunFigure(name string, f *plots.Figure, found *fencekit.Picked, postures ...lease.Posture) error {
	e := fencekit.Experiment{Seed: found.Seed, Trials: 1, Params: found.Params, Postures: postures}
	e.VariantOf(&r.asked)
	f.Width, f.Caption = plots.DoubleColumn, found.Why+" "+e.Describe()+"."
	return r.illustrate(name, f, views.OriginOf(&e, frame.Frame{}))
}

// illustrate adds a figure to the page, and records its origin.
func (r *Report) illustrate(name string, f *plots.Figure, from views.Origin) (err error) {
	from = from.WithCommand("", r.opt.Inputs) // Save adds the command
	f.DPI = r.opt.DPI
	f.Origin, err = from.Picture()
	r.origins = append(r.origins, namedOrigin{Figure: name, Origin: from})
	r.Page.Add(document.Figure{Name: name, Figure: f})
	return err
}

// illustrator draws the figures of a section from its experiment and its table.
type illustrator func(context.Context, *Report, *fencekit.Experiment, frame.Frame) error

// drawChart returns an illustrator that draws a chart of the section's table.
func drawChart(name string, chart func(frame.Frame) (*plots.Figure, error)) illustrator {
	return func(_ context.Context, r *Report, e *fencekit.Experiment, f frame.Frame) error {
		figure, err := chart(f)
		if err != nil {
			return err
		}
		return r.illustrate(name, figure, views.OriginOf(e, f))
	}
}

// drawWithAnswer is like drawChart, with the answer of a screen as the title.
func drawWithAnswer(name string, screen screens.Screen, chart func(frame.Frame) (*plots.Figure, error)) illustrator {
	return func(_ context.Context, r *Report, e *fencekit.Experiment, f frame.Frame) error {
		figure, err := chart(f)
		if err != nil {
			return err
		}
		figure.Title = screens.Title(screen, f, &e.Params)
		return r.illustrate(name, figure, views.OriginOf(e, f))
	}
}

// drawPhenomenon returns an illustrator that draws the run which shows a phenomenon best.
func drawPhenomenon(name, title string, p fencekit.Phenomenon) illustrator {
	return func(ctx context.Context, r *Report, _ *fencekit.Experiment, _ frame.Frame) error {
		found, err := r.pickRun(ctx, p)
		if err != nil {
			return r.ignoreNotSeen(err)
		}
		return r.addLanes(name, title, found, p.Posture())
	}
}

// drawAll returns an illustrator that calls several others in order.
func drawAll(each ...illustrator) illustrator {
	return func(ctx context.Context, r *Report, e *fencekit.Experiment, f frame.Frame) error {
		for _, draw := range each {
			if err := draw(ctx, r, e, f); err != nil {
				return err
			}
		}
		return nil
	}
}

// drawPauses draws the lengths of the pauses that were recorded on one machine.
func drawPauses(_ context.Context, r *Report, e *fencekit.Experiment, _ frame.Frame) error {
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

// drawDrift draws which clock errors a margin absorbs.
func drawDrift(ctx context.Context, r *Report, e *fencekit.Experiment, f frame.Frame) error {
	chart := plots.Drift{Lease: e.Params.Lease, Step: e.Params.Step}
	return drawWithAnswer("drift", screens.Drift, chart.Figure)(ctx, r, e, f)
}

// drawTrials draws how the damage is distributed over the trials.
func drawTrials(ctx context.Context, r *Report, e *fencekit.Experiment, _ frame.Frame) error {
	f, err := fencekit.Trials(ctx, *e)
	if err != nil {
		return err
	}
	return drawChart("trials", views.Distribution("", false))(ctx, r, e, f)
}

// drawDial draws the aborts and the remaining damage by margin, from more trials than the table has.
func drawDial(ctx context.Context, r *Report, e *fencekit.Experiment, _ frame.Frame) error {
	many := *e
	many.Trials = r.atMost(views.DialTrials)
	f, err := fencekit.MarginSweep(ctx, many, sweepspec.ShownMargins(e.Params.Lease))
	if err != nil {
		return err
	}
	if err := r.sweepMargins(ctx); err != nil {
		return err
	}
	swept := r.marginExperiment()
	swept.Postures = many.Postures
	chart := drawChart("margin", plots.Margin{Lease: e.Params.Lease}.Figure)
	if err := chart(ctx, r, &swept, r.intro.curves()); err != nil {
		return err
	}
	return drawChart("pareto", views.Pareto)(ctx, r, &many, f)
}
