package leasereport

import (
	"context"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/fencekit/sweepspec"
	"fence/internal/sliceutil"
	"fence/plots"
	"fence/report/screens"
	"fence/report/views"
)

// sections are the tables of the report, in order; each section changes what it is about.
func (r *Report) sections() []section {
	with := func(trials int, change func(e *fencekit.Experiment)) func() fencekit.Experiment {
		return func() fencekit.Experiment {
			e := r.newExperiment()
			e.Trials = trials
			if change != nil {
				change(&e)
			}
			return e
		}
	}
	all := func(e *fencekit.Experiment) { e.Postures = lease.Postures() }
	checks := func(e *fencekit.Experiment) { e.Postures = []lease.Posture{lease.Check} }
	fences := func(e *fencekit.Experiment) { e.Postures = []lease.Posture{lease.Fencing, lease.Strict} }
	twice := func(e *fencekit.Experiment) { fences(e); e.Params.Writes = 2 }
	reads := func(e *fencekit.Experiment) {
		e.Postures = []lease.Posture{lease.Unprotected, lease.Check, lease.Fencing, lease.Strict}
		e.Params.ReadModifyWrite = true
	}
	only := func(source lease.Sources) func(*fencekit.Experiment) {
		return func(e *fencekit.Experiment) { e.Params.Sources = source }
	}
	steps := func(e *fencekit.Experiment) {
		e.Params.Sources, e.Postures = lease.Steps, []lease.Posture{lease.Check}
	}
	sameRuns := func(e *fencekit.Experiment) { e.Params.EarlyRelease = false } // which Drift requires
	delay := func(e *fencekit.Experiment) { e.Params.Sources, e.Postures = lease.Delay, lease.Postures() }
	return []section{
		{"compare", "The postures side by side", with(150, nil), fencekit.Compare, views.Compare, saysCompare,
			drawn(answered("compare", screens.Compare, plots.Postures{}.Figure), drawnTrials, drawnAbort)},
		{"postures", "All postures", with(150, all), fencekit.Compare, views.Compare, saysPostures,
			answered("postures", screens.Compare, plots.Postures{}.Figure)},
		{"sources", "Each source of failure on its own", with(150, nil), fencekit.Sources, views.Sources, saysSources,
			answered("sources", screens.Sources, plots.Sources{}.Figure)},
		{"pauses", "Pauses alone: the window between check and send", with(150, only(lease.Pauses)), pauseMargins,
			views.Margins, saysPauses,
			drawn(shows("window", "The window that no margin covers", fencekit.PauseWindow), drawnPauses)},
		{"steps", "Clock steps alone: a step can fool the check", with(150, steps), stepMargins, views.Steps, saysSteps,
			shows("cancelled", "A margin that a clock step cancels", fencekit.Cancelled)},
		{"delay", "Delay alone: a write in flight", with(150, delay), fencekit.Compare, views.Delay, saysDelay,
			shows("delay", "A write that the network delays past its lease", fencekit.WireDelay)},
		{"drift", "A margin absorbs drift, but not steps", with(fencekit.DriftTrials, sameRuns), rateErrors,
			views.Drift, saysDrift, drawnDrift},
		{"margin", "The expiry check by margin", with(80, nil), margins, views.Margins, saysMargin,
			drawnDial},
		{"lease-margin", "Lease and margin together", with(40, checks), leaseMargins, views.LeaseMargins, saysLeases,
			charted("lease-margin", leaseMarginChart)},
		{"failover", "A lock service that fails over", with(150, fences), fencekit.Failover, views.Failover,
			saysFailover, drawn(answered("failover", screens.Failover, plots.Failover{}.Figure),
				shows("same-token", "A token that is handed out twice", fencekit.SameToken))},
		{"failover-two-writes", "The cost of strict fencing with two writes per lease", with(150, twice),
			fencekit.Failover,
			views.Failover, saysStrict, nil},
		{"control", "The control", with(fencekit.ControlTrials, nil), fencekit.Control, views.Control, saysControl, nil},
		{"read-modify-write", "Sections that read, modify and write", with(150, reads), fenceScopes, views.Scopes,
			saysScopes, nil},
		{"published", "Gaps and errors in the essay", with(lastMarginTrials, nil), lastMargin, views.Margins,
			r.saysPublished, nil},
	}
}

// leaseMargins runs leases and margins in every combination.
func leaseMargins(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
	return fencekit.Grid(ctx, e, pageAxis(&e, "lease-margin", "lease"), pageAxis(&e, "lease-margin", "margin"))
}

// leaseMarginChart draws what a margin costs, by lease.
func leaseMarginChart(f frame.Frame) (*plots.Figure, error) {
	chart := plots.Heatmap{X: "margin_ms", Y: "lease_ms", Value: "abort_pct", Title: "What a margin costs, by lease"}
	figure, err := chart.Figure(evidence.WithoutCaveats(f))
	if err == nil {
		figure.AddCaveats(evidence.Facts(evidence.CaveatsOfShown(f, []string{chart.Value})))
	}
	return figure, err
}

func margins(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
	return fencekit.MarginSweep(ctx, e, sweepspec.ShownMargins(e.Params.Lease))
}

// lastMarginTrials are enough to tell a rare event from one that cannot be.
const lastMarginTrials = 20_000

// lastMargin judges at the last margin of the dial alone.
func lastMargin(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
	dial := fencekit.DefaultMargins()
	return fencekit.MarginSweep(ctx, e, dial[len(dial)-1:])
}

// pauseMargins judges at no margin, at one just above gap and wire, and at wide ones.
func pauseMargins(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
	above := e.Params.Gap + e.Params.WireOff.Max() + time.Millisecond
	wide := pageValues("pauses", "margin", e.Params.Lease)
	return fencekit.MarginSweep(ctx, e, sliceutil.Distinct(append([]time.Duration{0, above}, wide...)))
}

func stepMargins(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
	return fencekit.Grid(ctx, e, fencekit.Axis{Name: "clock", Values: []string{"wall", "monotonic"}},
		pageAxis(&e, "steps", "margin"))
}

func rateErrors(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
	return fencekit.Drift(ctx, e, fencekit.DefaultRates())
}

func fenceScopes(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
	return fencekit.Grid(ctx, e, fencekit.Axis{Name: "fence", Values: []string{"writes", "reads+writes"}})
}
