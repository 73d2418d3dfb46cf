package recordings

import (
	"cmp"
	"time"

	"fence/fencekit/internal/durationtable"
	"fence/internal/arith"
)

// useSafepointGaps takes the running time and the times of the pauses from "Time since last". Those gaps include the
// stalls, so a log with stalls goes by its stamps.
func (j *jvm) useSafepointGaps() {
	if j.runs != nil && j.runs[0].from-j.since[0] < time.Second {
		j.runs[0].numbered = true
		j.runs[0].started = true
	}
	var between time.Duration
	for _, d := range j.since {
		between = arith.Plus(between, d)
	}
	switch {
	case j.stalls == nil:
		j.useGaps(j.countGaps(between))
	case j.times.At == nil && j.Recorded == 0:
		for _, e := range j.stalls {
			between = max(0, between-e.length)
		}
		j.Recorded = between
	}
}

// countGaps takes the running time from the sum of the gaps, which is exact. But a gap also counts from a safepoint
// whose line was filtered out, so the stamps count if they show clearly more.
func (j *jvm) countGaps(between time.Duration) (filtered bool) {
	covered := j.clocks.length()
	if j.runs != nil {
		var all span
		var sum time.Duration // the runs may be those of processes of very different ages
		for _, r := range j.runs {
			all.add(r.from)
			all.add(r.to)
			sum = arith.Plus(sum, r.length())
		}
		covered = max(covered, min(all.length(), sum))
	}
	stamped := j.without(covered)
	filtered = stamped-time.Second > arith.Plus(between, between/10)
	if j.Recorded == 0 && filtered {
		j.Recorded = stamped
		j.remark("the running time is %.1f s according to the timestamps, although the safepoints cover only %.1f "+
			"s, as in a filtered log: if the JVM did not run all that time, %s",
			stamped.Seconds(), between.Seconds(), advice)
	}
	j.Recorded = cmp.Or(j.Recorded, between)
	return filtered
}

// useGaps takes the times from "Time since last" too, except where the stamps show that lines are missing.
func (j *jvm) useGaps(filtered bool) {
	if len(j.since) != len(j.Durations) { // logs of several versions
		return
	}
	stamps, doubt := j.times.At, j.times.Resolution
	if !filtered {
		doubt += time.Second // a line may be stamped late
	}
	ends := make([]time.Duration, len(j.since))
	for i, gap := range j.since {
		if i == 0 && stamps != nil {
			ends[0] = stamps[0]
			continue
		}
		if stamps != nil {
			if shown := stamps[i] - j.Durations[i] - stamps[i-1]; shown > gap+doubt {
				gap = shown
			}
		}
		ends[i] = arith.Plus(ends[max(0, i-1)], arith.Plus(gap, j.Durations[i]))
	}
	j.times = durationtable.Stamps{At: ends, Side: durationtable.End}
}
