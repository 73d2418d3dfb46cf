package locks

import (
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
	at := wait()
	if isEndless && !r.settlesWithin(measuredTime(w.lead).From) {
		phase := dist.NewStream(w.seed, r.label+" phase")
		down, up := r.lasts.MeanUpTo(longest), r.every.MeanUpTo(longest)
		if phase.Float64() < float64(down)/float64(down+up) {
			periods = append(periods, trace.Span{To: remainder(r.lasts, phase.Float64())})
			at += periods[0].To
		} else {
			at = remainder(r.every, phase.Float64())
		}
	}
	for ; at < until && len(periods) < r.count; at += wait() {
		period := trace.Span{From: at, To: at + length()}
		periods = append(periods, period)
		at = period.To
	}
	return periods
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
