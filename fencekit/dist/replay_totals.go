package dist

import (
	"math/bits"
	"time"

	"fence/internal/arith"
)

// Totals adds up the pauses of any stretch of a replay, in a time that does not grow with their number.
type Totals struct {
	timed *timeline
	sums  []time.Duration // sums[i] is the total length of the first i pauses
}

// Totals returns the totals of the replay. It returns nil for a probe and for a fitted tail, whose lengths are
// random, and if a total of stretches that last up to limit could overflow.
func (r Replay) Totals(limit time.Duration) *Totals {
	if r.probe != nil || r.source.IsFitted() {
		return nil
	}
	all := r.source.summary.totals.Get(func() *Totals {
		sums := make([]time.Duration, len(r.source.Durations)+1)
		for i, length := range r.source.Durations {
			sums[i+1] = arith.Plus(sums[i], length)
		}
		return &Totals{r.source.timed, sums}
	})
	laps := 2 + limit/r.source.timed.shortest
	if all.sums[len(all.sums)-1] >= unbounded/laps {
		return nil
	}
	return all
}

// Within returns the total length of the pauses that [Replay.Stretch] yields.
func (t *Totals) Within(start Start, running time.Duration) time.Duration {
	host := start.host
	if host == nil || start.at+running <= host.from { // the stretch ends before its first pause
		return 0
	}
	end := start.at + running
	total := -t.sums[start.next]
	if end > host.to {
		laps := (end - host.from) / host.lap()
		end -= laps * host.lap()
		total += laps * (t.sums[host.end] - t.sums[host.first])
	}
	return total + t.sums[t.timed.countBefore(end)]
}

// Stalls returns the distribution of the total pause in a stretch of about some running time, given that the stretch
// has a pause. The running time is rounded up to a power of two, so that the rows of a sweep share a few results.
func (r Replay) Stalls(running time.Duration) Dist {
	shift := bits.Len64(uint64(running))
	return r.source.summary.stalls.Get(shift, func() Dist {
		var totals []time.Duration
		at := r.source.timed.at
		for i, length := range r.source.Durations {
			if i == 0 || at[i]>>shift != at[i-1]>>shift {
				totals = append(totals, 0)
			}
			totals[len(totals)-1] = arith.Plus(totals[len(totals)-1], length)
		}
		return distOf(totals)
	})
}
