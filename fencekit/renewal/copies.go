package renewal

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/recordings"
	"fence/internal/arith"
	"fence/internal/input/duration"
	"fence/internal/sliceutil"
)

// distinct returns one recording for each process. A recording that repeats or continues an earlier one is merged into
// it, since the same time observed twice is no more evidence. The remarks say which were merged.
func distinct(given []recordings.Stops) (all []recordings.Stops, remarks []string) {
	for _, file := range given {
		processes := file.Processes
		if processes == nil {
			processes = []recordings.Stops{file}
		}
		var added []recordings.Stops // the processes of one file differ by their names
		for _, s := range processes {
			s.Fitted = file.Fitted
			s.AsFit = file.AsFit
			all = slices.DeleteFunc(all, func(other recordings.Stops) bool {
				both, overlap := merge(other, s)
				if overlap {
					const remark = "%s repeats %s in whole or in part; what they share counts once"
					remarks = append(remarks, fmt.Sprintf(remark, s.Name, other.Name))
					s = both
				}
				return overlap
			})
			added = append(added, s)
		}
		all = append(all, added...)
	}
	return all, sliceutil.Distinct(remarks)
}

// merge returns two recordings as one, if they show the same process at the same time.
func merge(a, b recordings.Stops) (both recordings.Stops, overlap bool) {
	switch {
	case len(a.Stops) == 0 || len(b.Stops) == 0:
		// Recordings without stops have nothing to compare, so a copy must have the same first date or file name.
		same := a.Origin != 0 && a.Origin == b.Origin || a.Name != "" && a.Name == b.Name
		both, overlap = a, same && len(a.Stops) == len(b.Stops) && a.Over == b.Over
	case a.Timed && b.Timed:
		if both, overlap = splice(a, b); !overlap {
			both, overlap = unite(a, b)
		}
	default:
		both, overlap = fuller(a, b)
	}
	both.Fitted = a.Fitted || b.Fitted
	both.Doubt = cmp.Or(a.Doubt, b.Doubt)
	both.Remarks = sliceutil.Distinct(slices.Concat(a.Remarks, b.Remarks))
	both.Omitted = slices.Concat(a.Omitted, b.Omitted)
	return both, overlap
}

// fuller returns the recording with more stops, if the other is a copy by their lengths alone: it has the same stops in
// any order, or in the same order with a few missing.
func fuller(a, b recordings.Stops) (recordings.Stops, bool) {
	if len(a.Stops) == len(b.Stops) {
		sorted := byLength(a)
		varied := sorted[0].Most != sorted[len(sorted)-1].Most // otherwise processes may be alike by chance
		same := (varied || a.Over == b.Over) && slices.Equal(sorted, byLength(b))
		a.Over = min(a.Over, b.Over)
		return a, same
	}
	if len(a.Stops) < len(b.Stops) {
		a, b = b, a
	}
	matched, skipped := 0, 0
	for _, p := range a.Stops {
		if matched == len(b.Stops) {
			break
		}
		if sameLength(p, b.Stops[matched]) {
			matched++
		} else {
			skipped++
		}
	}
	const fewestLengths = 3
	return a, matched == len(b.Stops) && 3*skipped <= matched && len(slices.Compact(byLength(b))) >= fewestLengths
}

func sameLength(p, q recordings.Stop) bool {
	return p.Most == q.Most && p.Least == q.Least && p.Count == q.Count
}

// byLength returns the stops without their times and order.
func byLength(s recordings.Stops) []recordings.Stop {
	all := sliceutil.Map(s.Stops, func(p recordings.Stop) recordings.Stop {
		p.At = 0
		return p
	})
	slices.SortFunc(all, func(p, q recordings.Stop) int {
		return cmp.Or(cmp.Compare(p.Most, q.Most), cmp.Compare(p.Count, q.Count))
	})
	return all
}

// drift is by how much two copies may disagree on the time of a stop: a sum of gaps depends on where it began.
const drift = time.Second

// splice merges recordings of which one begins within the other, with the same stops at the same times from there on.
func splice(a, b recordings.Stops) (recordings.Stops, bool) {
	if b.Origin < a.Origin || b.Origin == a.Origin && len(b.Stops) > len(a.Stops) {
		a, b = b, a
	}
	shift := b.Origin - a.Origin
	same := func(p, q recordings.Stop) bool {
		return sameLength(p, q) && (p.At-q.At-shift).Abs() <= drift
	}
	// How the first stop is read may depend on the one before it, which only a has.
	for _, rest := range [][]recordings.Stop{b.Stops, b.Stops[min(1, len(b.Stops)-1):]} {
		if len(rest) < len(b.Stops) && shift == 0 {
			break
		}
		first := slices.IndexFunc(a.Stops, func(p recordings.Stop) bool { return same(p, rest[0]) })
		shared := min(len(a.Stops)-first, len(rest))
		if first < 0 || !slices.EqualFunc(a.Stops[first:first+shared], rest[:shared], same) {
			continue
		}
		last, offset := a.Stops[len(a.Stops)-1].At, a.Stops[first].At-rest[0].At
		a.Stops = slices.Clone(a.Stops)
		for _, q := range rest[shared:] {
			q.At += offset
			a.Stops = append(a.Stops, q)
		}
		if len(rest) < len(b.Stops) {
			skipped := b.Stops[0]
			skipped.At += offset
			a.Stops = insertIfMissing(a.Stops, skipped)
		}
		a.Over = max(arith.Plus(a.Over, a.Stops[len(a.Stops)-1].At-last), b.Over)
		return a, true
	}
	return a, false
}

// insertIfMissing inserts q in the order of time, unless it overlaps a stop that is about as long or longer.
func insertIfMissing(stops []recordings.Stop, q recordings.Stop) []recordings.Stop {
	overlaps := func(p recordings.Stop) bool { return p.At-q.At-drift <= q.Most && q.At-p.At-drift <= p.Most }
	covers := func(p recordings.Stop) bool { return overlaps(p) && p.Most >= q.Most-drift }
	if slices.ContainsFunc(stops, covers) {
		return stops
	}
	return slices.Insert(stops, sliceutil.Count(stops, func(p recordings.Stop) bool { return p.At <= q.At }), q)
}

// unite merges recordings that have mostly the same stops at the same times while both ran, as copies do when lines
// are missing from either. The result has the stops of both.
func unite(a, b recordings.Stops) (recordings.Stops, bool) {
	if b.Origin < a.Origin {
		a, b = b, a
	}
	shift, last := b.Origin-a.Origin, a.Stops[len(a.Stops)-1].At
	var added []recordings.Stop
	shared, during := 0, 0 // of b's stops: those that a has too, and those up to a's last
	rest := a.Stops
	for _, q := range b.Stops {
		q.At = arith.Plus(q.At, shift)
		if q.At <= last+drift {
			during++
		}
		for len(rest) > 0 && rest[0].At < q.At-drift {
			rest = rest[1:]
		}
		if i := indexOfCopy(rest, q); i >= 0 {
			rest = rest[i+1:]
			shared++
		} else {
			added = append(added, q)
		}
	}
	from, to := shift-drift, arith.Plus(b.Stops[len(b.Stops)-1].At, arith.Plus(shift, drift))
	ofA := sliceutil.Count(a.Stops, func(p recordings.Stop) bool { return from <= p.At && p.At <= to })
	if isDated := a.Origin > 10*duration.Year; isDated { // unlike uptimes, dates hardly agree by chance
		during = min(during, ofA)
	} else {
		during = max(during, ofA)
	}
	if shared < 2 || 3*shared < 2*during {
		return a, false
	}
	a.Stops = slices.Concat(a.Stops, added)
	slices.SortStableFunc(a.Stops, func(p, q recordings.Stop) int { return cmp.Compare(p.At, q.At) })
	a.Over = max(arith.Plus(a.Over, a.Stops[len(a.Stops)-1].At-last), b.Over)
	return a, true
}

// indexOfCopy returns the index of the stop that repeats q among the first few, or -1. Lengths in whole milliseconds
// are often equal by chance, so their times must be equal too.
func indexOfCopy(stops []recordings.Stop, q recordings.Stop) int {
	const few = 64 // keeps the search linear where many stops have one time
	tolerance := drift
	if q.Most%time.Millisecond == 0 {
		tolerance = 0
	}
	for i, p := range stops[:min(len(stops), few)] {
		if p.At > q.At+tolerance {
			break
		}
		if sameLength(p, q) && p.At >= q.At-tolerance {
			return i
		}
	}
	return -1
}
