package recordings

import (
	"cmp"
	"slices"
	"time"

	"fence/fencekit/internal/durationtable"
)

// tight is a gap so short that a renewal hardly gets through it. Finer stamps than this show all gaps that matter.
const tight = durationtable.Tight

// order gives the stops their times, and sorts them.
func (r *reading) order(stops []Stop) {
	for i := range stops {
		stops[i].At = r.times.At[i]
	}
	sortByTime(stops)
	if r.side() == durationtable.End {
		for i := range stops {
			stops[i].At -= stops[i].Most
		}
		sortByTime(stops)
	}
	if r.times.Resolution > tight {
		r.closeGaps(stops)
	}
}

func sortByTime(stops []Stop) {
	if earlier := func(a, b Stop) int { return cmp.Compare(a.At, b.At) }; !slices.IsSortedFunc(stops, earlier) {
		slices.SortStableFunc(stops, earlier)
	}
}

// side returns the end of the durations that their stamps mark. If the file does not say, it settles on one.
func (r *reading) side() durationtable.Side {
	r.settleSide([]*reading{r})
	return r.times.Side
}

// settleSide decides which end the stamps mark, unless the file says so. The parts are the reading itself, or the hosts
// of a table. They share one decision, since they share the column.
func (r *reading) settleSide(parts []*reading) {
	if r.times.Side == durationtable.Either {
		r.times.Side = r.likelierSide(parts)
	}
	for _, p := range parts {
		p.times.Side = r.times.Side
	}
}

// countNeighbours adds, for each side, the stops that overlap the one before them, and those that follow it at once.
func (r *reading) countNeighbours(overlaps, near *[2]int) {
	stops := make([]Stop, len(r.Durations))
	for i, d := range r.Durations {
		stops[i] = Stop{At: r.times.At[i], Most: d}
	}
	sortByTime(stops)
	for i := 1; i < len(stops); i++ {
		for side, between := range [2]time.Duration{durationtable.Start: stops[i-1].Most,
			durationtable.End: stops[i].Most} {
			if gap := stops[i].At - stops[i-1].At - between; gap < -r.times.Resolution {
				overlaps[side]++
			} else if gap < r.times.Resolution+tight {
				near[side]++
			}
		}
	}
}

// likelierSide takes the stamps for starts or for ends, whichever makes fewer stops overlap. If that does not tell, it
// is whichever puts more of them back to back, which chance hardly does.
func (r *reading) likelierSide(parts []*reading) durationtable.Side {
	var overlaps, near [2]int
	for _, p := range parts {
		p.countNeighbours(&overlaps, &near)
	}
	side, why := durationtable.End, "since fewer overlap that way"
	if cmp.Or(overlaps[durationtable.End]-overlaps[durationtable.Start],
		near[durationtable.Start]-near[durationtable.End]) > 0 {
		side = durationtable.Start
	}
	if overlaps[durationtable.Start] == overlaps[durationtable.End] {
		why = "but this is a guess"
	}
	if r.times.Column != "" {
		why += "; to settle it, rename column " + r.times.Column + " to start or end"
	}
	r.assume("the timestamps are read as the %s of the %s, %s", []string{"starts", "ends"}[side], r.role, why)
	return side
}

// closeGaps puts stops back to back where coarse stamps do not prove a gap between them. A stamp says that its stop
// began within one resolution. That also bounds the whole series, so that short pauses, a few in each second, do not
// become one long stretch.
func (r *reading) closeGaps(stops []Stop) {
	resolution, moved := r.times.Resolution, 0
	var latest time.Duration // at which the series so far may have ended
	for i := range stops {
		s, begins := &stops[i], stops[i].At+resolution // at the latest
		if i > 0 {
			before := stops[i-1]
			if end := before.At + before.Most; s.At < latest+tight && end <= begins {
				if s.At > end {
					moved++
				}
				s.At, begins = end, min(begins, latest+tight)
			}
			s.At = max(s.At, before.At)
		}
		latest = begins + s.Most
	}
	if moved > 0 {
		r.assume("the timestamps have a resolution of %v, too coarse to show short gaps: "+
			"no gap is assumed before %d of the %s", resolution, moved, r.role)
	}
}
