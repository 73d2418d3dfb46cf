package durationtable

import (
	"slices"
	"time"
)

// gauge leaves one duration for each value that a gauge held, if the rows are samples of one. Two signs must agree, since pauses
// too may come at even steps or be equally long.
func (t *sheet) gauge(c *column, out *Table) {
	step := evenStep(out.Stamps.At)
	named := c.called("max maximum last avg average mean median quantile percentile p gauge")
	// No gauge is sampled that often, but threads that stall together get such stamps.
	if step <= Tight && !named || c.durations == nil || t.header.StartColumn != "" {
		return
	}
	held := slices.Compact(slices.Clone(c.durations))
	repeats := 2*len(held) <= len(c.durations)
	mayOverlap := !t.Pauses && !c.called("pause pauses gc") && c.called(requestWords+" duration took delay work job")
	switch {
	case named && (step > 0 || repeats), !named && !mayOverlap && cannotFit(c.durations, out.Stamps):
	case t.Pauses && step > 0 && len(held) > 1 && len(held) < len(c.durations)-1 && !hasBurst(out.Stamps.At, step):
		t.note("the rows come every %v and several repeat the one before, but each counts as a pause; if they are samples of a gauge, put "+
			"the word gauge into the name of column %s", step, listed(c))
		return
	default:
		return
	}
	if slices.Max(held) > 0 {
		held = slices.DeleteFunc(held, func(d time.Duration) bool { return d == 0 })
	}
	out.IsGauge = true
	out.Durations, out.Stamps, out.Sampled = held, Stamps{}, time.Duration(len(c.durations))*step
	t.note("column %s is a sampled gauge, so consecutive equal values count once, which leaves %d of %d; a gauge "+
		"shows only one duration per window, whereas a log has them all", listed(c), len(held), len(c.durations))
}

// hasBurst reports whether three rows in a row come sooner than the usual step. The samples of a gauge never do,
// although a restart can make one step short.
func hasBurst(at []time.Duration, step time.Duration) bool {
	isShort := func(i int) bool { return (at[i] - at[i-1]).Abs() < step-step/10 }
	for i := 2; i < len(at); i++ {
		if isShort(i-1) && isShort(i) {
			return true
		}
	}
	return false
}

// cannotFit reports whether equal durations in a row are longer than the time between their stamps.
func cannotFit(durations []time.Duration, s Stamps) bool {
	for first, i := 0, 1; i < len(durations); i++ {
		if durations[i] != durations[first] {
			first = i
		} else if ((s.At[i]-s.At[first]).Abs()+s.Resolution)/time.Duration(i-first) < durations[i] {
			return true
		}
	}
	return false
}

// evenStep returns the step by which three in four of the first stamps follow each other, to a tenth, or 0.
func evenStep(at []time.Duration) time.Duration {
	var steps []time.Duration
	for i := 1; i < min(len(at), 1000); i++ {
		steps = append(steps, (at[i] - at[i-1]).Abs())
	}
	if len(steps) < 2 {
		return 0
	}
	slices.Sort(steps)
	step, rare := steps[len(steps)/2], len(steps)/8
	if steps[len(steps)-1-rare]-steps[rare] > step/10 || step > 24*time.Hour {
		return 0
	}
	return step
}
