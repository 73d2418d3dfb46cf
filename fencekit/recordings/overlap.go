package recordings

import (
	"cmp"
	"slices"
	"time"

	"fence/fencekit/internal/durationtable"
	"fence/internal/arith"
	"fence/internal/sliceutil"
)

// uniteOverlaps unites the overlapping pauses of each process of a reading, and makes one remark on all.
func (r *reading) uniteOverlaps(resolution time.Duration) {
	processes := r.processes
	if processes == nil {
		processes = []*reading{r}
	}
	before, after := 0, 0
	for _, p := range processes {
		before += len(p.Durations)
		p.uniteOwnOverlaps(resolution)
		after += len(p.Durations)
	}
	if after < before {
		r.remark("pauses that overlap count once, which leaves %d of %d", after, before)
	}
}

// uniteOwnOverlaps replaces the pauses of a process that overlap by their union. Pauses that can follow each other if
// their stamps are off by the resolution stay apart, since rounding may be all that makes them overlap.
func (r *reading) uniteOwnOverlaps(resolution time.Duration) {
	if len(r.times.At) < 2 {
		return
	}
	// Time runs backward for stamps that mark ends, so that each pause begins at its stamp.
	direction := time.Duration(1)
	if r.side() == durationtable.End {
		direction = -1
	}
	start := func(i int) time.Duration { return direction * r.times.At[i] }

	// Pauses that do not overlap have the order of their stamps. Those with one stamp fit best with the longest last.
	order := sliceutil.UpTo(len(r.Durations))
	if direction < 0 {
		slices.Reverse(order)
	}
	slices.SortFunc(order, func(a, b int) int {
		return cmp.Or(cmp.Compare(start(a), start(b)), cmp.Compare(r.Durations[a], r.Durations[b]))
	})

	isAbsorbed := make([]bool, len(order))
	last := order[0]
	busy := r.Durations[last] // the least time after the previous stamp at which the pauses so far have ended
	for k, i := range order[1:] {
		busy = max(0, busy-(start(i)-start(order[k])))
		if busy <= resolution {
			last = i
			busy = arith.Plus(busy, r.Durations[i])
			continue
		}
		isAbsorbed[i] = true
		busy = max(busy, r.Durations[i])
		r.Durations[last] = max(r.Durations[last], arith.Plus(start(i)-start(last), r.Durations[i]))
	}

	r.Durations = withoutMarked(r.Durations, isAbsorbed)
	r.times.At = withoutMarked(r.times.At, isAbsorbed)
	r.dates = withoutMarked(r.dates, isAbsorbed)
}

// withoutMarked removes the marked values in place.
func withoutMarked(values []time.Duration, isMarked []bool) []time.Duration {
	kept := values[:0]
	for i, value := range values {
		if !isMarked[i] {
			kept = append(kept, value)
		}
	}
	return kept
}

// unpaddedResolution returns the resolution of a table's stamps without the zeros that an export appends, as in
// 10:03:07.000 or 10:03:00.
func unpaddedResolution(s durationtable.Stamps) time.Duration {
	const many = 8 // so many different stamps are not all round by chance
	step := time.Second
	if s.Resolution == time.Second {
		step = time.Minute
	}
	isFiner := func(at time.Duration) bool { return at%step != 0 }
	if slices.ContainsFunc(s.At, isFiner) || len(sliceutil.Distinct(s.At)) < many {
		return s.Resolution
	}
	return max(step, s.Resolution)
}
