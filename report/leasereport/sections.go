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

// sections returns the tables of the report in order. Each section changes the parameters that it is about.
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
		{"compare", "The postures side by side", with(150, nil), fencekit.Compare, views.Compare, describeCompare,
			drawAll(drawWithAnswer("compare", screens.Compare, plots.Postures{}.Figure), drawTrials, drawAbort)},
		{"postures", "All postures", with(150, all), fencekit.Compare, views.Compare, describePostures,
			drawWithAnswer("postures", screens.Compare, plots.Postures{}.Figure)},
		{"sources", "Each source of failure on its own", with(150, nil), fencekit.Sources, views.Sources,
			describeSources,
			drawWithAnswer("sources", screens.Sources, plots.Sources{}.Figure)},
		{"pauses", "Pauses alone: the window between check and send", with(150, only(lease.Pauses)), runPauseMargins,
			views.Margins, describePauses,
			drawAll(drawPhenomenon("window", "The window that no margin covers", fencekit.PauseWindow), drawPauses)},
		{"steps", "Clock steps alone: a step can fool the check", with(150, steps), runStepMargins, views.Steps,
			describeSteps,
			drawPhenomenon("cancelled", "A margin that a clock step cancels", fencekit.Cancelled)},
		{"delay", "Delay alone: a write in flight", with(150, delay), fencekit.Compare, views.Delay, describeDelay,
			drawPhenomenon("delay", "A write that the network delays past its lease", fencekit.WireDelay)},
		{"drift", "A margin absorbs drift, but not steps", with(fencekit.DriftTrials, sameRuns), runRateErrors,
			views.Drift, describeDrift, drawDrift},
		{"margin", "The expiry check by margin", with(80, nil), runMargins, views.Margins, describeMargin,
			drawDial},
		{"lease-margin", "Lease and margin together", with(40, checks), runLeaseMargins, views.LeaseMargins,
			describeLeases,
			drawChart("lease-margin", leaseMarginChart)},
		{"failover", "A lock service that fails over", with(150, fences), fencekit.Failover, views.Failover,
			describeFailover, drawAll(drawWithAnswer("failover", screens.Failover, plots.Failover{}.Figure),
				drawPhenomenon("same-token", "A token that is handed out twice", fencekit.SameToken))},
		{"failover-two-writes", "The cost of strict fencing with two writes per lease", with(150, twice),
			fencekit.Failover,
			views.Failover, describeStrict, nil},
		{"control", "The control", with(fencekit.ControlTrials, nil), fencekit.Control, views.Control, describeControl,
			nil},
		{"read-modify-write", "Sections that read, modify and write", with(150, reads), runFenceScopes, views.Scopes,
			describeScopes, nil},
		{"published", "Gaps and errors in the essay", with(lastMarginTrials, nil), runLastMargin, views.Margins,
			r.describePublished, nil},
	}
}

// runLeaseMargins runs leases and margins in every combination.
func runLeaseMargins(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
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

func runMargins(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
	return fencekit.MarginSweep(ctx, e, sweepspec.ShownMargins(e.Params.Lease))
}

// lastMarginTrials is enough trials to distinguish a rare event from an impossible one.
const lastMarginTrials = 20_000

// runLastMargin runs only the widest of the default margins.
func runLastMargin(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
	dial := fencekit.DefaultMargins()
	return fencekit.MarginSweep(ctx, e, dial[len(dial)-1:])
}

// runPauseMargins runs no margin, one just above gap and wire, and some wide ones.
func runPauseMargins(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
	above := e.Params.Gap + e.Params.WireOff.Max() + time.Millisecond
	wide := pageValues("pauses", "margin", e.Params.Lease)
	return fencekit.MarginSweep(ctx, e, sliceutil.Distinct(append([]time.Duration{0, above}, wide...)))
}

func runStepMargins(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
	return fencekit.Grid(ctx, e, fencekit.Axis{Name: "clock", Values: []string{"wall", "monotonic"}},
		pageAxis(&e, "steps", "margin"))
}

func runRateErrors(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
	return fencekit.Drift(ctx, e, fencekit.DefaultRates())
}

func runFenceScopes(ctx context.Context, e fencekit.Experiment) (frame.Frame, error) {
	return fencekit.Grid(ctx, e, fencekit.Axis{Name: "fence", Values: []string{"writes", "reads+writes"}})
}
