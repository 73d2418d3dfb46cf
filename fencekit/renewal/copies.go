package renewal

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/recordings"
	"fence/internal/lists"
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
	return all, lists.Distinct(remarks)
}

// merge returns two recordings as one, if they show the same process at the same time.
func merge(a, b recordings.Stops) (both recordings.Stops, overlap bool) {
	switch {
	case len(a.Stops) == 0 || len(b.Stops) == 0: // calm processes look alike, so it takes the same first date or name
		same := a.Origin != 0 && a.Origin == b.Origin || a.Name != "" && a.Name == b.Name
		both, overlap = a, same && len(a.Stops) == len(b.Stops) && a.Over == b.Over
	case a.Timed && b.Timed:
		both, overlap = splice(a, b)
	default:
		both, overlap = a, a.Over == b.Over && len(a.Stops) == len(b.Stops) && slices.Equal(byLength(a), byLength(b))
	}
	both.Doubt = cmp.Or(a.Doubt, b.Doubt)
	both.Remarks = lists.Distinct(slices.Concat(a.Remarks, b.Remarks))
	both.Omitted = slices.Concat(a.Omitted, b.Omitted)
	return both, overlap
}

// byLength returns the stops without their times and order.
func byLength(s recordings.Stops) []recordings.Stop {
	all := lists.Map(s.Stops, func(p recordings.Stop) recordings.Stop {
		p.At = 0
		return p
	})
	slices.SortFunc(all, func(p, q recordings.Stop) int {
		return cmp.Or(cmp.Compare(p.Most, q.Most), cmp.Compare(p.Count, q.Count))
	})
	return all
}

// splice merges recordings of which one begins within the other, with the same stops at the same times from there on.
func splice(a, b recordings.Stops) (recordings.Stops, bool) {
	if b.Origin < a.Origin || b.Origin == a.Origin && len(b.Stops) > len(a.Stops) {
		a, b = b, a
	}
	const drift = time.Second // times that are sums of gaps differ a little by where the sum began
	shift := b.Origin - a.Origin
	same := func(p, q recordings.Stop) bool {
		return p.Most == q.Most && p.Least == q.Least && p.Count == q.Count && (p.At-q.At-shift).Abs() <= drift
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
		a.Over = max(lists.Plus(a.Over, a.Stops[len(a.Stops)-1].At-last), b.Over)
		return a, true
	}
	return a, false
}
