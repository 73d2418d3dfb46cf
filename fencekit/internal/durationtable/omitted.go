package durationtable

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/internal/arith"
	"fence/internal/input/duration"
	"fence/internal/input/table"
	"fence/internal/input/timestamp"
	"fence/internal/sliceutil"
)

// An Omission is a part of a table that may hold durations and was not counted. Package dist exports the same fields.
type Omission struct {
	What, Remedy   string
	Longest        time.Duration
	BarsSimulation bool
}

// Tight is a gap between two stops that is too short for a renewal to get through.
const Tight = 50 * time.Millisecond

// durationWords name a column of durations even if it has no unit.
const durationWords = "pause duration took elapsed latency stall outage downtime runtime stw " +
	"pauses paused stalled suspended freeze frozen hiccup"

// otherQuantities show that a column with such a word holds something else about the durations.
const otherQuantities = countWords + " num no index seq pct percent ratio rate per bytes kb mb gb " +
	"type kind cause reason name code status level"

// findLongUnits looks at names such as duration_min, whose last word is a unit only in context: beside duration_max it
// means the minimum. Jobs and outages are counted in such units. Pauses hardly are, so there the unit is only a doubt.
func (t *sheet) findLongUnits() {
	isStatistic := func(c column) bool { return c.called("max avg mean median") }
	hasStatistic := slices.ContainsFunc(t.columns, isStatistic)
	for i := range t.columns {
		c := &t.columns[i]
		words := c.words()
		if c.unit != 0 || len(words) < 2 || c.called(otherQuantities) || !c.namesDurations && c.holds() != durations {
			continue
		}
		last := words[len(words)-1]
		unit := duration.Unit(last)
		if unit <= time.Second || last == "min" && !isStatistic(*c) && hasStatistic {
			continue
		}
		c.longUnit, c.namesDurations = unit, true
		if last == "min" && c.called("duration took elapsed runtime outage downtime") && !c.called("pause gc") {
			c.unit, c.timed = unit, true
			t.note("column %s is read as minutes", listed(c))
		}
	}
}

// A lateValue is a duration in a row from the first unreadable cell of its column on.
type lateValue struct {
	row    int
	length time.Duration
}

// addLate reads a cell of a column that cannot be used as a whole. Its other cells may still show a long pause.
func (t *sheet) addLate(c *column, text string) {
	if t.Column != "" || !strings.ContainsAny(text, "123456789") {
		return
	}
	if c.namesDurations && strings.Contains(text, ":") {
		if s, err := timestamp.Parse(text); err == nil && s.Has == timestamp.ClockOnly { // a length such as 00:15:00
			c.late = sliceutil.Push(c.late, lateValue{len(t.lines), s.Wall.Sub(s.Wall.Truncate(duration.Day))})
			return
		}
	}
	if c.cells != nil && !c.timed {
		return
	}
	if !c.timed && (text[0] > '9' || !c.namesDurations && !hasUnit(text)) {
		return
	}
	length, err := t.duration(c.at, text)
	if err != nil && c.unit == 0 && table.IsNumber(text) {
		length, _ = t.number(c, text, max(c.longUnit, time.Second)) // a unit that is left out is at most a second
	}
	if length == 0 && err != nil {
		length = Unbounded
	}
	c.late = sliceutil.Push(c.late, lateValue{len(t.lines), length})
}

// values returns a duration for each row: 0 for an empty cell, and Unbounded for an unreadable number.
func (c *column) values(rows int) []time.Duration {
	if c.err == nil {
		return c.durations
	}
	all := make([]time.Duration, rows)
	copy(all, c.durations)
	for _, v := range c.late {
		all[v.row] = v.length
	}
	return all
}

// omissions lists what the table may say about longer durations than the column that is used.
func (t *sheet) omissions(used *column, stamps Stamps) []Omission {
	all := t.suspects(used)
	if t.lines == nil {
		return all
	}
	if t.isAmbiguous(used) {
		all = append(all, Omission{
			What: fmt.Sprintf("%s has numbers such as %q in column %s, which are read as decimals but may have a "+
				"thousands separator",
				t.name, used.spelling.groupable, listed(used)),
			Remedy:  "write them without thousands separators, or with more or fewer than three decimal places",
			Longest: thousandfold(slices.Max(used.durations)),
		})
	}
	all = slices.Concat(all, t.dateOmissions(used, stamps), t.otherUnits(used), t.summaries(used), t.spills(used))
	if t.Column != "" {
		return all
	}
	if used.namesSetting() && len(t.columns) > 1 {
		all = append(all, Omission{
			What:    fmt.Sprintf("%s is read using column %s, which looks like a setting", t.name, listed(used)),
			Remedy:  "name the column of durations, as in " + FileText(t.name, used.name),
			Longest: Unbounded,
		})
	}
	for _, c := range t.rivals(used) {
		values := c.values(len(t.lines))
		if t.isAmbiguous(c) {
			values = sliceutil.Map(values, thousandfold)
		}
		longest := t.longestBeyond(values, used.durations, stamps, c.precision)
		if longest == 0 {
			continue
		}
		remedy := "give " + FileText(t.name, c.name) + " to count that instead"
		if c.isTotal {
			remedy = "add a column with the increments of that running total"
		} else if c.err != nil {
			remedy = "put a duration with a unit in each of its cells and " + remedy
		}
		all = append(all, Omission{
			What:    fmt.Sprintf("%s is read using column %s, and %s is not counted", t.name, listed(used), listed(c)),
			Remedy:  remedy + ", or " + FileText(t.name, used.name) + " to confirm the choice",
			Longest: longest,
		})
	}
	return all
}

func thousandfold(d time.Duration) time.Duration { return 1000 * min(d, Unbounded/1000) }

// rivals returns the unused columns that may hold the wanted durations.
func (t *sheet) rivals(used *column) []*column {
	var all []*column
	for i := range t.columns {
		c := &t.columns[i]
		if c == used || c == t.counted || !c.timed && c.late == nil {
			continue
		}
		whole := &column{name: c.name, durations: c.values(len(t.lines))}
		holds := whole.holds()
		if slices.Contains(whole.durations, Unbounded) { // an unreadable cell is no time since 1970
			holds = (&column{name: c.name}).holds()
		}
		switch {
		case c.isRunningTime(holds):
		case whole.namesSetting() && whole.isSteady():
		case holds == times && t.mayBeTimes(whole.durations, used, c.unit):
		case holds == times || !whole.accumulates(used):
			all = append(all, c)
		case whole.isTotalOfStops():
			all = append(all, &column{name: c.name, durations: whole.steps(), isTotal: true})
		}
	}
	if c := t.difference(t.order); c != nil && c.name != used.name && !c.isWindow {
		all = append(all, c)
	}
	return all
}

// isRunningTime reports whether the name says that the process ran during these durations, as between two pauses.
// It did not run while it reached a safepoint, or during a long gap between heartbeats.
func (c *column) isRunningTime(holds content) bool {
	if c.called("ttsp heartbeat heartbeats keepalive tick renew renewal") && !c.called("count number id") {
		return false
	}
	return holds == others || c.called("between") || c.called("since") && c.called("last prev previous")
}

// namesSetting reports whether the name is that of a configured limit, and not of something that was measured.
func (c *column) namesSetting() bool {
	return c.called("timeout limit threshold ttl lease budget deadline target slo sla") && c.holds() != durations
}

// isSteady reports whether the values can be those of a setting: they repeat, and most are near the largest.
func (c *column) isSteady() bool {
	sorted := slices.Sorted(slices.Values(c.durations))
	lowerMedian, largest := sorted[(len(sorted)-1)/2], sorted[len(sorted)-1]
	return lowerMedian >= largest/4 && len(slices.Compact(sorted)) <= (len(c.durations)+1)/2
}

// mayBeTimes reports whether values can be the times of the used durations. Times are in order, or else spread over
// their range, whereas durations are mostly short with a few long ones. And the pauses of a process do not overlap.
func (t *sheet) mayBeTimes(values []time.Duration, used *column, unit time.Duration) bool {
	if slices.Min(values) > 10*duration.Year {
		return true
	}
	rises, falls, overlaps := 0, 0, 0
	for i := 1; i < len(values); i++ {
		step := values[i] - values[i-1]
		if step > 0 {
			rises++
		} else if step < 0 {
			falls++
		}
		if step != 0 && step.Abs() < min(used.durations[i], used.durations[i-1])-unit {
			overlaps++
		}
	}
	if t.Pauses && overlaps > 0 && 2*overlaps >= len(values)-1 {
		return false
	}
	if 10*min(rises, falls) <= max(rises, falls) { // a few steps back are restarts
		return true
	}
	sorted := slices.Sorted(slices.Values(values))
	least, median, largest := sorted[0], sorted[len(sorted)/2], sorted[len(sorted)-1]
	return median-least >= (largest-least)/8 && (&column{durations: values}).spans(used)
}

// accumulates reports whether the column is a clock or a running total, with the rows oldest or newest first.
func (c *column) accumulates(used *column) bool {
	backward := &column{name: c.name, durations: slices.Clone(c.durations)}
	slices.Reverse(backward.durations)
	rises := max(c.rises(), backward.rises())
	if c.called("cumulative ygct fgct gct") {
		return true
	}
	if 2*rises < len(c.durations) || !c.spans(used) {
		return false
	}
	if c.holds() == total {
		return true
	}
	// A few durations may well be in order by chance, and then one step is most of their range.
	even := 2*slices.Max(c.steps()) <= slices.Max(c.durations)-slices.Min(c.durations)
	return rises >= max(4, int(c.holds())) && (even || rises >= int(durations))
}

// isTotalOfStops reports whether the name of a growing column is that of a sum of pauses, and not of a clock.
func (c *column) isTotalOfStops() bool {
	return c.called("ygct fgct gct") ||
		c.called("total sum cumulative") && c.called("pause pauses gc stw stopped stall")
}

// steps returns by how much a running total grew with each row, in whichever direction the rows are sorted.
func (c *column) steps() []time.Duration {
	all := make([]time.Duration, len(c.durations))
	falling := c.rises() == 0
	for i := 1; i < len(all); i++ {
		step := c.durations[i] - c.durations[i-1]
		if falling {
			all[i-1] = max(0, -step)
		} else {
			all[i] = max(0, step)
		}
	}
	return all
}

// longestBeyond returns the longest of the other durations that exceed the used ones of their rows by more than
// their precision. Stops that come back to back count as one.
func (t *sheet) longestBeyond(other, used []time.Duration, stamps Stamps, precision time.Duration) time.Duration {
	rows := sliceutil.UpTo(len(used))
	timed := stamps.At != nil && (t.Pauses || t.MayBeEmpty)
	if timed {
		slices.SortStableFunc(rows, func(a, b int) int { return cmp.Compare(stamps.At[a], stamps.At[b]) })
	}
	var longest, stretch, previous time.Duration
	exceeds := false
	for k, i := range rows {
		length := max(other[i], used[i])
		reach := max(length, previous)
		if !timed || k == 0 || stamps.At[i]-stamps.At[rows[k-1]]-min(stamps.Resolution, reach)-Tight > reach {
			stretch, exceeds = 0, false
		}
		stretch = arith.Plus(stretch, length)
		exceeds = exceeds || other[i]-precision > used[i]+used[i]/100 // one column may be the other, rounded
		if exceeds {
			longest = max(longest, stretch)
		}
		previous = length
	}
	return longest
}

// startAndEnd returns the columns with the two ends of each duration. Both are nil unless the table has both.
func (t *sheet) startAndEnd() (start, end *column) {
	find := func(side Side) *column {
		for i := range t.columns {
			if c := &t.columns[i]; c.cells != nil && c.mayBeStamps(c.cells[0]) && c.side() == side {
				return c
			}
		}
		return nil
	}
	start, end = find(Start), find(End)
	if start == nil && end == nil {
		return nil, nil
	}
	start, end = cmp.Or(start, find(Either)), cmp.Or(end, find(Either))
	if start == nil || end == nil {
		return nil, nil
	}
	return start, end
}

// difference returns the time from a column of starts to a column of ends as a column named END-START, or nil.
func (t *sheet) difference(order timestamp.Order) *column {
	start, end := t.startAndEnd()
	if start == nil {
		return nil
	}
	starts, _ := t.stampsIn(start, order) // without stamps there is no difference
	ends, _ := t.stampsIn(end, order)
	if starts.At == nil || ends.At == nil {
		return nil
	}
	c := &column{at: -1, name: end.name + "-" + start.name, precision: max(starts.Resolution, ends.Resolution)}
	for i, at := range starts.At {
		if ends.At[i] < at {
			return nil
		}
		c.durations = append(c.durations, ends.At[i]-at)
	}
	// The rows of an aggregated export are windows of one length, each beginning where another ends.
	c.isWindow = slices.Min(c.durations) == slices.Max(c.durations) &&
		(slices.Contains(starts.At, ends.At[0]) || slices.Contains(ends.At, starts.At[0]))
	return c
}

// A spelling records how the numbers of a column are written.
type spelling struct {
	groupable string // the first one such as 18,000 or 18.000, whose mark may separate thousands
	padded    bool   // such a number ends in 0
	bare      bool   // a whole number above 0 has no mark
	decided   bool   // a number shows that the mark does not separate thousands
}

func (s *spelling) add(number string) {
	if s.decided {
		return
	}
	whole, rest := table.CutDigits(number)
	switch {
	case rest == "" && len(whole) <= 3:
		s.bare = s.bare || whole != "0"
	case len(rest) == 4 && whole != "" && len(whole) <= 3 && whole[0] != '0' && (rest[0] == '.' || rest[0] == ','):
		s.groupable = cmp.Or(s.groupable, number)
		s.padded = s.padded || rest[3] == '0'
	default:
		s.decided = true
	}
}

// isAmbiguous reports whether the decimals of a column may be thousands. A program that pads 18 to 18.000 would pad
// 250 too.
func (t *sheet) isAmbiguous(c *column) bool {
	s := c.spelling
	if s.decided || s.groupable == "" {
		return false
	}
	mark := s.groupable[len(s.groupable)-4]
	if !t.rows.IsDecimalMark(c.at, mark) {
		return false
	}
	return s.padded && s.bare && c.unit < time.Second || t.rows.IsUnproven(c.at)
}
