package leasereport

import (
	"cmp"
	"context"
	"slices"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/fencekit/sweepspec"
	"fence/internal/sliceutil"
	"fence/report/views"
)

// intro holds the results behind the first sections of index.html. All of them rest on the same number of trials.
type intro struct {
	margins  []time.Duration
	sweep    *views.View                   // from CompareMargins
	rates    *views.View                   // the same with rare sampling; nil if the sweep has enough damage
	faults   map[lease.Sources]*views.View // no fault and each fault alone, under unprotected, check and fencing
	failover *views.View                   // fencing with a lossy failover

	// Clients that read, modify and write, by the operations that the fence checks.
	rmw map[lease.FenceScope]*views.View

	// The example runs. Each is nil if no seed has one.
	race, repeated, lanes *example
	survivor              *example // a write that passes the largest margin and overwrites newer work
}

// experiment returns the experiment of the introduction.
func (r *Report) experiment() fencekit.Experiment {
	e := r.newExperiment()
	e.Seed = r.opt.Seed
	e.Workers = r.opt.Workers
	e.Trials = r.atMost(r.plannedTrials())
	e.Progress = r.opt.Progress
	return e
}

// plannedTrials returns the trials of the introduction. Long or crowded runs get fewer, so that the report takes about
// the same time with any parameters.
func (r *Report) plannedTrials() int {
	e, published := r.newExperiment(), lease.Default()
	effort := (e.WarmUp() + r.base.Horizon).Seconds() / published.Horizon.Seconds()
	effort *= float64(r.base.Clients) / float64(published.Clients) * float64(r.base.Writes)
	if r.base.EarlyRelease { // each margin needs a run of its own
		effort *= 10
	}
	const step = 100
	return max(step, int(views.DialTrials/max(effort, 1))/step*step)
}

func (r *Report) sweepMargins(ctx context.Context) error {
	e := r.experiment()
	e.Postures = []lease.Posture{lease.Check}
	r.intro.margins = union(sweepspec.SliderMargins(r.base.Lease), r.base.Margin)
	f, err := fencekit.CompareMargins(ctx, e, r.intro.margins)
	if err != nil {
		return err
	}
	r.intro.sweep = views.Of(f)
	return r.measureRates(ctx)
}

// introduce runs the experiments of the introduction, except the sweep of margins, which drawDial has run.
func (r *Report) introduce(ctx context.Context) error {
	in := &r.intro
	var errs []error
	compare := func(e fencekit.Experiment) *views.View {
		f, err := fencekit.Compare(ctx, dropImpossibleWarmUp(e))
		errs = append(errs, err)
		if err != nil {
			return nil
		}
		return views.Of(f)
	}
	in.faults = map[lease.Sources]*views.View{}
	for _, source := range append([]lease.Sources{lease.NoSources}, faults...) {
		e := r.experiment()
		e.Params.Sources, e.Params.Failover = source, lease.NoFailover
		switch source {
		case lease.NoSources:
			e.Postures = []lease.Posture{lease.Unprotected}
		case lease.Steps:
			e.Params.Margin = in.stepMargin(&r.base)
		}
		in.faults[source] = compare(e)
	}
	in.rmw = map[lease.FenceScope]*views.View{}
	for _, scope := range []lease.FenceScope{lease.OnWrites, lease.OnReadsAndWrites} {
		e := r.experiment()
		e.Params.ReadModifyWrite, e.Params.Fence = true, scope
		e.Postures = []lease.Posture{lease.Check, lease.Fencing}
		in.rmw[scope] = compare(e)
	}
	in.failover = compare(r.lossyExperiment())
	if err := cmp.Or(errs...); err != nil {
		return err
	}
	return r.findExamples(ctx)
}

func (r *Report) lossyExperiment() fencekit.Experiment {
	e := r.experiment()
	e.Params.Failover, e.Postures = lease.Lossy, []lease.Posture{lease.Fencing}
	return e
}

func (r *Report) findExamples(ctx context.Context) error {
	in := &r.intro
	lower := func(late, newer *lease.Write) bool { return late.Token < newer.Token }
	same := func(late, newer *lease.Write) bool { return late.Token == newer.Token }
	var errs [4]error
	in.race, errs[0] = findRace(ctx, r.experiment(), lower, lease.Unprotected, lease.Fencing)
	in.repeated, errs[1] = findRace(ctx, r.lossyExperiment(), same, lease.Fencing)
	if !r.base.EarlyRelease { // which gives each margin another run
		in.lanes, errs[2] = findLanes(ctx, r.marginExperiment(), in.largest())
	}
	if in.rates == nil && in.atMargin(len(in.margins)-1).harmful > 0 {
		in.survivor, errs[3] = findSurvivor(ctx, r.experiment(), in.largest())
	}
	return cmp.Or(errs[:]...)
}

// largest returns the last margin of the slider.
func (in *intro) largest() time.Duration { return in.margins[len(in.margins)-1] }

// nearest returns the index of the slider's margin that is closest to a duration.
func (in *intro) nearest(d time.Duration) int {
	distances := sliceutil.Map(in.margins, func(m time.Duration) time.Duration { return (m - d).Abs() })
	return slices.Index(distances, slices.Min(distances))
}

// stepMargin returns the margin with which clock steps are tried. Without a margin they have nothing to cancel.
func (in *intro) stepMargin(p *lease.Params) time.Duration {
	if p.Margin > 0 {
		return p.Margin
	}
	return in.margins[in.nearest(p.Lease/6)]
}
