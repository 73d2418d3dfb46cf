package sheet

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"fence/internal/lists"
	"fence/internal/timestamp"
)

// RewriteDates is the remedy for dates that cannot be read.
const RewriteDates = "write each time like 2026-12-24 12:03:04"

// dateOmissions lists what the dates that are unreadable, or readable in another order, may hide.
func (t *sheet) dateOmissions(used *column, stamps Stamps) []Omission {
	var all []Omission
	if t.Column == "" || used.precision > 0 {
		if what, longest := t.hiddenDifference(); longest > 0 {
			all = append(all, Omission{What: what, Remedy: RewriteDates, Longest: longest})
		}
	}
	if stamps.At != nil || stamps.Unread == "" || !t.Pauses && !t.MayBeEmpty {
		return all
	}
	for i := range t.columns {
		c := &t.columns[i]
		if c == used || c.cells == nil || !c.mayBeStamps(c.cells[0]) {
			continue
		}
		if longest := t.hiddenStretch(c, used.durations); longest > slices.Max(used.durations) {
			const what = "%s has times in column %s that cannot be used, so stops that came back to back count singly"
			o := Omission{What: fmt.Sprintf(what, t.name, listed(c)), Remedy: RewriteDates, Longest: longest}
			return append(all, o)
		}
	}
	return all
}

// hiddenDifference returns the longest time from start to end that the dates may mean beyond what was read, or 0.
func (t *sheet) hiddenDifference() (what string, longest time.Duration) {
	start, end := t.startAndEnd()
	if start == nil {
		return "", 0
	}
	read := t.difference(t.order)
	if read == nil {
		for _, c := range []*column{start, end} {
			_, err := t.stampsIn(c, t.order)
			if bad, ok := errors.AsType[*timestamp.DateError](err); ok {
				return fmt.Sprintf("%s has the unreadable date %q in column %s", t.name, bad.Text, listed(c)), Unbounded
			}
		}
		read = &column{durations: []time.Duration{0}}
	}
	for _, order := range t.otherOrders {
		if other := t.difference(order); other != nil && !slices.Equal(other.durations, read.durations) {
			longest = max(longest, slices.Max(other.durations))
		}
	}
	const format = "%s has dates that fit several orders, which changes the time from %s to %s"
	return fmt.Sprintf(format, t.name, listed(start), listed(end)), longest
}

// hiddenStretch returns how long the stops may be in a row, given a column of which only some cells have a readable
// time. It returns 0 if no cell has a time of day, since such a column says nothing about short gaps.
func (t *sheet) hiddenStretch(c *column, lengths []time.Duration) time.Duration {
	type stop struct{ at, length, resolution time.Duration }
	var placed []stop
	var total, unplaced time.Duration
	hasClock := false
	for i, cell := range c.cells {
		s, _, _, err := t.order.Find(cell)
		hasClock = hasClock || err != timestamp.ErrNone
		total = lists.Plus(total, lengths[i])
		if err == nil {
			placed = append(placed, stop{time.Duration(s.UTC().UnixNano()), lengths[i], s.Step})
		} else {
			unplaced = lists.Plus(unplaced, lengths[i])
		}
	}
	if !hasClock {
		return 0
	}
	slices.SortFunc(placed, func(a, b stop) int { return cmp.Compare(a.at, b.at) })
	var longest, stretch time.Duration
	for i, s := range placed {
		if i > 0 && s.at-placed[i-1].at-s.resolution-Tight > max(s.length, placed[i-1].length) {
			stretch = 0
		}
		stretch = lists.Plus(stretch, s.length)
		longest = max(longest, stretch)
	}
	if unplaced > 0 { // such stops may fill the gap between two stretches
		longest = lists.Plus(lists.Plus(longest, longest), unplaced)
	}
	return min(longest, total)
}
