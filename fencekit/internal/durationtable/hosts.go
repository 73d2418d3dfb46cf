package durationtable

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"fence/internal/input/table"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
)

// Labels are the cells of a column that names things.
type Labels struct {
	Column string
	Cells  []string
}

// HostName returns the name of the host in a cell, which may be empty.
func HostName(cell string) string { return cmp.Or(cell, "unnamed") }

const (
	// attributeWords in a heading show that a column describes the pauses, and not where they were.
	attributeWords = "type kind cause reason phase status state level severity priority category class thread " +
		"collector gc generation gen event action operation op trigger metric statistic unit date day weekday " +
		"message msg note notes comment comments remark remarks description details line"
	// amountWords in a heading show that small numbers are amounts.
	amountWords = "threads workers cpu cpus cores attempt attempts retries threshold age size heap hour month"
	// kindWords are in the names of collections and of other causes of pauses.
	kindWords = "gc young old full minor major mixed eden tenured gen generation scavenge mark marking remark sweep " +
		"cleanup compact compaction evacuation relocate concurrent degenerated cms parnew parallel serial g copy " +
		"allocation metadata ergonomics collection pause stw safepoint stall swap true false yes no"
)

func (c *column) namesSource() bool {
	const words = "pod host hostname instance node replica process pid server machine"
	return c.unit == 0 && c.called(words) && c.calledOnly(words+" name id")
}

// hosts returns the column that names the host of each row: the stated one, or of those with a known heading the one
// that names the most. It returns nil if there is none.
func (t *sheet) hosts() (best *column) {
	if t.header.HostColumn == NoHosts {
		return nil
	}
	if t.header.HostColumn != "" {
		return t.columnNamed(t.header.HostColumn)
	}
	most := 0
	for i := range t.columns {
		c := &t.columns[i]
		if !c.namesSource() || c.timed {
			continue
		}
		if n := len(sliceutil.Distinct(c.cells)); n > most {
			most = n
			best = c
		}
	}
	return best
}

// addHosts says which hosts the rows belong to, or else which columns may say so.
func (t *sheet) addHosts(out *Table) {
	if c := t.hosts(); c != nil {
		out.Hosts = Labels{c.name, sliceutil.Map(c.cells, HostName)}
		isOther := func(cell string) bool { return cell != c.cells[0] }
		if slices.ContainsFunc(c.cells, isOther) || t.header.Hosts != nil {
			return
		}
		out.Hosts.Cells = nil
	}
	for i := range t.columns {
		if c := &t.columns[i]; !c.timed && mayBeHosts(c.texts) {
			out.PossibleHosts = append(out.PossibleHosts, Labels{c.name, c.texts})
		}
	}
}

// digitsFirst matches the names of hosts that begin with a digit: an address, a container's id, or PID@HOST.
var digitsFirst = lazyregexp.New(`^(?:\d+(?:\.\d+){3}|\d+[a-f][\da-f]{6}|\d+@)`)

// hasUnknownLabels reports whether a column, by its heading and first cell, has labels whose meaning is not known.
func (t *sheet) hasUnknownLabels(c *column, first string) bool {
	if !t.Pauses || t.header.HostColumn != "" || c.unit != 0 || c.namesSource() || c.called(attributeWords) {
		return false
	}
	digits, rest := table.CutDigits(strings.TrimLeft(first, "+-"))
	switch {
	case digits == "":
		return !startsWithDate(first)
	case rest == "":
		return len(digits) <= 3 && !c.called(otherQuantities) && !c.called(kindWords) && !c.called(amountWords)
	}
	return digitsFirst.MatchString(first)
}

// areNumbered reports whether the keys count from 0 or 1, and are no flags.
func areNumbered(rows map[string]int) bool {
	first := 1
	if rows["0"] > 0 {
		first = 0
	}
	for i := range len(rows) {
		if rows[strconv.Itoa(first+i)] == 0 {
			return false
		}
	}
	return rows["2"] > 0
}

// mayBeHosts reports whether cells can be the names of several hosts: they repeat, most rows have one, and they are no
// kinds of collection.
func mayBeHosts(cells []string) bool {
	rows := map[string]int{}
	for _, cell := range cells {
		rows[cell]++
	}
	empty := rows[""]
	delete(rows, "")
	if len(rows) < 2 || 4*len(rows) > 3*len(cells) || 2*empty > len(cells) {
		return false
	}
	if table.IsNumber(cells[0]) && !digitsFirst.MatchString(cells[0]) {
		return areNumbered(rows)
	}
	stems := map[string]bool{}
	kinds := 0
	for _, name := range slices.Sorted(maps.Keys(rows)) {
		label := column{name: name}
		stems[strings.Join(label.words(), " ")] = true
		if label.called(kindWords) {
			kinds += rows[name]
		}
		if label.called("gen generation") {
			stems[name] = true // gen0 and gen1 are kinds, although they differ only in a number
		}
	}
	differInNumbers := len(stems) == 1 // as gc-worker-1 and gc-worker-2 are
	return differInNumbers || 2*kinds < len(cells)-empty
}
