package fencekit

import (
	"context"
	"slices"

	"fence/fencekit/interval"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/sweep"
)

// This file chooses between plain and rare sampling for a sweep of margins.

// leastDestroyed is the number of destroyed writes from which plain trials give a curve, and not a staircase.
const leastDestroyed = 30

// The pilot runs the trials of a sweep in parts, and stops as soon as the answer is clear.
const (
	pilotParts     = 8
	mostPilotParts = 4
)

// ChooseSampling returns the sampling that suits a sweep of margins. The arguments are those of [Grid], and e.Trials is
// the number of plain trials. Without an axis of margins, e.Params.Margin is the smallest margin.
//
// The result is [RareSampling] if plain trials would see fewer than about 30 destroyed writes at the smallest margin,
// under some posture with a check and for some values of the other axes. A row does not count if its posture prevents
// the damage, if it has one client, or if it has only default faults, and they are too short to do any.
//
// The result is [PlainSampling] if any combination cannot use rare sampling. An experiment keeps rare sampling, and
// whichever sampling [Experiment.Set] has given it.
//
// The choice runs an eighth of the plain trials at one margin, and at most half of them if the count is near 30. It
// depends on the seed, but not on the workers. If ctx is cancelled, the error is an [*Interrupted].
func ChooseSampling(ctx context.Context, e Experiment, axes ...Axis) (Sampling, error) {
	if e.isRare() || e.keepsSampling {
		return e.Sampling, nil
	}
	e.Progress = nil
	e.OnHorizon = func(HorizonCheck) {} // the sweep itself reports it
	e.ChooseSources(namesOf(axes)...)
	d, err := newDesign(e, GridOptions{}, axes)
	if err != nil {
		return PlainSampling, err
	}
	if slices.ContainsFunc(d.combinations, Experiment.refusesRare) {
		return PlainSampling, nil
	}
	if err := d.settle(ctx, &e); err != nil {
		return PlainSampling, err
	}
	// Leases are usually listed in ascending order, so the last combination is the likeliest to decide.
	for _, one := range slices.Backward(d.atSmallestMargin()) {
		isScarce, err := one.seesLittleDamage(ctx)
		if err != nil {
			return PlainSampling, e.interrupted(ctx, 0, err)
		}
		if isScarce {
			return RareSampling, nil
		}
	}
	return PlainSampling, nil
}

// refusesRare reports whether the experiment would be invalid with rare sampling.
func (e Experiment) refusesRare() bool {
	e.Sampling = RareSampling
	return e.validateSampling() != nil
}

// atSmallestMargin returns one combination for each setting of the other axes.
func (d *design) atSmallestMargin() (smallest []Experiment) {
	for c, best := range d.combinations {
		if d.margin.with(c, 0) != c {
			continue
		}
		for value := range d.margin.values {
			if other := &d.combinations[d.margin.with(c, value)]; other.Params.Margin < best.Params.Margin {
				best = *other
			}
		}
		smallest = append(smallest, best)
	}
	return smallest
}

// seesLittleDamage reports whether the trials of a settled experiment would see too few destroyed writes under some
// posture with a check.
func (e Experiment) seesLittleDamage(ctx context.Context) (bool, error) {
	e.Postures = sliceutil.Where(e.Postures, func(p lease.Posture) bool {
		return p.Check && !p.Prevents(&e.Params, lease.WorkDestroyed)
	})
	// The essay's experiments with harmless faults are about other counters. For the user's own, rare sampling shows
	// that they are harmless, where plain trials give only an upper limit.
	isHarmlessEssay := !e.hasOwnFault() && !canBeOvertaken(&e.Params)
	if len(e.Postures) == 0 || e.Params.Clients == 1 || isHarmlessEssay {
		return false, nil
	}
	planned := float64(e.Trials)
	e.Trials = (e.Trials + pilotParts - 1) / pilotParts
	totals := make([]lease.Tally, len(e.Postures))
	for part := 1; ; part++ {
		pilot := &design{combinations: []Experiment{e}}
		rows, _, err := newRunner(pilot, []int{0}).run(ctx, sweep.Options{Workers: e.Workers})
		if err != nil {
			return false, err
		}
		hasEnough := true
		for i := range totals {
			t := &totals[i]
			t.Merge(rows[i].sums)
			rate := interval.Rate(t.Sum[lease.WorkDestroyed], t.Squares[lease.WorkDestroyed], int(t.Trials), Level)
			if part == mostPilotParts {
				rate.Low = rate.Estimate
				rate.High = rate.Estimate
			}
			if float64(rate.High*planned) < leastDestroyed {
				return true, nil
			}
			hasEnough = hasEnough && float64(rate.Low*planned) >= leastDestroyed
		}
		if hasEnough {
			return false, nil
		}
		e.Seed += uint64(e.Trials)
	}
}
