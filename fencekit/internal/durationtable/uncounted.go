package durationtable

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/internal/arith"
	"fence/internal/input/table"
	"fence/internal/sliceutil"
)

// suspects reports the lines that look like rows but were not read as rows. For each cause it names the line with the
// longest duration, and adds up all durations, since they may have come back to back.
func (t *sheet) suspects(used *column) []Omission {
	suspects := t.rows.Suspects()
	if suspects == nil {
		return nil
	}
	candidates := t.mayHoldDurations(used)
	var byCause [table.AsFooter + 1]Omission
	var longest [len(byCause)]time.Duration
	for _, s := range suspects {
		o, length := &byCause[s.Cause], max(t.longestIn(s, candidates), t.longestLoose(s.Loose, candidates))
		o.Longest = arith.Plus(o.Longest, length)
		if length > longest[s.Cause] {
			longest[s.Cause] = length
			o.What = t.name + ": " + s.Problem()
			o.Remedy = s.Remedy()
			o.BarsSimulation = true
		}
	}
	return sliceutil.Where(byCause[:], func(o Omission) bool { return o.Longest > 0 })
}

// mayHoldDurations returns the used column, and the rivals that its rows are compared with.
func (t *sheet) mayHoldDurations(used *column) []*column {
	if t.Column != "" || t.lines == nil {
		return []*column{used}
	}
	rivals := slices.DeleteFunc(t.rivals(used), func(c *column) bool { return c.isTotal || c.at < 0 })
	return append(rivals, used)
}

// longestIn returns the longest duration that a line has in some columns. A number that cannot be read may be any
// length, except in a title or a footer, which often have dates and counts.
func (t *sheet) longestIn(s table.Suspect, columns []*column) (longest time.Duration) {
	var unreadable time.Duration
	if s.Cause == table.InQuotes || s.Cause == table.AsComment {
		unreadable = Unbounded
	}
	for _, c := range columns {
		if c.at < 0 { // the time from start to end
			longest = max(longest, cmp.Or(t.startToEnd(s), unreadable))
			continue
		}
		cell := strings.TrimLeft(s.Cells[c.at], "# ")
		length, err := t.duration(c.at, cell)
		if err != nil && (strings.ContainsAny(cell, "123456789") || isInfinity(cell)) {
			length = unreadable
		}
		longest = max(longest, length)
	}
	return longest
}

// startToEnd returns the time between the two dates of a line, or 0 if they cannot be read.
func (t *sheet) startToEnd(s table.Suspect) time.Duration {
	start, end := t.startAndEnd()
	from, fromStep, _ := readDate(s.Cells[start.at], t.order)
	to, toStep, _ := readDate(s.Cells[end.at], t.order)
	if fromStep == 0 || toStep == 0 {
		return 0
	}
	return max(to-from, 1)
}

// longestLoose returns the longest duration that any field of a line would be in some columns.
func (t *sheet) longestLoose(fields []string, columns []*column) (longest time.Duration) {
	tried := map[time.Duration]bool{} // a column reads a number as any other column with its unit does
	for _, c := range columns {
		if c.at < 0 || tried[c.unit] {
			continue
		}
		tried[c.unit] = true
		for _, field := range fields {
			if c.at == 0 {
				field = strings.TrimLeft(field, "#")
			}
			if length, err := t.duration(c.at, field); err == nil {
				longest = max(longest, length)
			}
		}
	}
	return longest
}

// A spill collects the signs that a thousands separator has split the numbers of a column, as in 18,000 without quotes.
type spill struct {
	rows        int           // in which the next cell has exactly three digits
	leadingZero bool          // one of those begins with 0
	otherNumber bool          // a next cell is a number of another length
	longest     time.Duration // of the rejoined numbers
}

// addSpill looks at a cell of a column with a unit, and at the cell after it.
func (t *sheet) addSpill(c *column, text, next string) {
	if _, rest := table.CutDigits(next); next == "" || rest != "" {
		return
	}
	if len(next) != 3 {
		c.spill.otherNumber = true
		return
	}
	c.spill.rows++
	c.spill.leadingZero = c.spill.leadingZero || next[0] == '0'
	if _, rest := table.CutDigits(text); text != "" && rest == "" && len(text) <= 3 {
		length, _ := parseCount(text+next, c.unit)
		c.spill.longest = max(c.spill.longest, length)
	}
}

// spills reports numbers whose last three digits seem to have moved into the next column.
func (t *sheet) spills(used *column) []Omission {
	s := used.spill
	if s.longest == 0 || s.otherNumber {
		return nil
	}
	next := &t.columns[used.at+1]
	if !next.called("note notes comment comments remark remarks description") &&
		(!s.leadingZero || s.rows == len(t.lines)) {
		return nil
	}
	return []Omission{{
		What: fmt.Sprintf("%s has groups of three digits in column %s, which may have been split off the numbers "+
			"in column %s",
			t.name, listed(next), listed(used)),
		Remedy:  "write the numbers without thousands separators",
		Longest: s.longest,
	}}
}
