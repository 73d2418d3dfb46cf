package locks

import (
	"slices"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/trace"
)

// A recurrence is a fault that alternates with periods without it.
type recurrence struct {
	label        string // of its random streams
	every, lasts dist.Dist
	count        int // mostFaults if it recurs throughout a run with lead
}

// drawRecurring draws the periods of a fault that begin before until. A fault that recurs throughout a run starts at a
// random point of its cycle, so that clients do not fail together and its rate does not depend on lead. If its
// interval is 0, it never comes.
func (w *world) drawRecurring(r recurrence, until time.Duration) (periods []trace.Span) {
	isEndless := w.lead > 0 && r.count == mostFaults
	if r.count == 0 || isEndless && r.every.Max() == 0 {
		return nil
	}
	wait, length := w.draws(r.label+"-every", r.every), w.draws(r.label, r.lasts)
	var start time.Duration // of the draws that do not depend on the warm-up, so that all designs measure the same
	if isEndless {
		start = w.addedWarmUp()
	}
	at, downFor := wait(), time.Duration(0)
	if isEndless && !r.settlesWithin(w.lead/20) {
		phase := dist.NewStream(w.seed, r.label+" phase")
		down, up := r.lasts.MeanUpTo(longest), r.every.MeanUpTo(longest)
		if phase.Float64() < float64(down)/float64(down+up) {
			downFor = remainder(r.lasts, phase.Float64())
		} else {
			at = remainder(r.every, phase.Float64())
		}
	}
	periods = w.drawBefore(r, start, downFor, at)
	for at += start + downFor; at < until && len(periods) < r.count; at += wait() {
		period := trace.Span{From: at, To: at + length()}
		periods = append(periods, period)
		at = period.To
	}
	return periods
}

// drawBefore draws the periods of a fault backwards from start to time 0. At start, the fault goes on for downFor. If
// that is 0, it next comes after upFor.
func (w *world) drawBefore(r recurrence, start, downFor, upFor time.Duration) (periods []trace.Span) {
	if start == 0 && downFor == 0 {
		return nil
	}
	wait, length := w.draws(r.label+"-every before", r.every), w.draws(r.label+" before", r.lasts)
	at := start - spent(wait, upFor)
	if downFor > 0 {
		from := start - spent(length, downFor)
		periods, at = []trace.Span{{From: max(0, from), To: start + downFor}}, from-wait()
	}
	for ; at > 0 && len(periods) < r.count; at -= wait() {
		from := at - length()
		periods, at = append(periods, trace.Span{From: max(0, from), To: at}), from
	}
	slices.Reverse(periods)
	return periods
}

// spent draws how long a period has lasted if some time is left of it. Such a period is distributed like any that is at
// least that long.
func spent(period func() time.Duration, left time.Duration) time.Duration {
	for range 1000 {
		if length := period(); length >= left {
			return length - left
		}
	}
	return 0
}

// settlesWithin reports whether a run that starts without the fault has forgotten this after its warm-up.
func (r recurrence) settlesWithin(warmUp time.Duration) bool {
	return r.every.IsExponential() && r.lasts.MeanUpTo(warmUp) >= r.lasts.Mean()/10*9
}

// remainder returns the quantile q of the time that is left of a period when it is met at a random instant. The
// probability of at most x is MeanUpTo(x) divided by the mean.
func remainder(period dist.Dist, q float64) time.Duration {
	target := time.Duration(q * float64(period.MeanUpTo(longest)))
	low, high := time.Duration(0), min(period.Max(), longest)
	for high-low > 1 {
		if middle := low + (high-low)/2; period.MeanUpTo(middle) < target {
			low = middle
		} else {
			high = middle
		}
	}
	return high
}
