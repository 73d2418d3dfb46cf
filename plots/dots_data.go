package plots

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/internal/colname"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// dotCounter is a column of means, with their intervals.
type dotCounter struct {
	name, label  string
	values       []dotValue // by row
	unit, method string
	perTrial     bool // the values are means per trial, so they can share an axis with others
}

const perTrial = "_per_trial"

// counter reads the mean per trial of a counter if the frame has such a column, and otherwise the column itself. A sum
// over trials without an interval is divided by the column trials.
func (t *table) counter(name string) dotCounter {
	column := name
	if t.f.Has(name + perTrial) {
		column = name + perTrial
	}
	label := inWords(t.f, strings.TrimSuffix(name, perTrial))
	c := dotCounter{name: name, label: label, values: sliceutil.Map(t.raw(column), func(v float64) dotValue {
		return dotValue{v, math.NaN(), math.NaN(), true}
	})}
	if c.values == nil {
		return c
	}
	col, _ := t.f.Column(column) // it was read
	c.unit, c.method = canvas.Literal(colname.Stated(col.Meta.Unit)), canvas.Literal(col.Meta.Method)
	c.perTrial = strings.HasSuffix(column, perTrial)
	switch {
	case t.f.Has(column+"_low") && t.f.Has(column+"_high"):
		lows, highs := t.raw(column+"_low"), t.raw(column+"_high")
		for i := range min(len(lows), len(highs)) {
			c.values[i].low, c.values[i].high = lows[i], highs[i]
		}
	case t.f.Has("trials") && !strings.Contains(c.unit, "%") && !c.perTrial:
		for i, n := range t.numbers("trials") {
			c.values[i].mean /= n
		}
		c.unit, c.method = strings.TrimSpace(c.unit+" per trial"), ""
		c.perTrial = true
	}
	t.countable(column, c.values)
	return c
}

// countable checks that means are finite, not negative and within their limits.
func (t *table) countable(column string, values []dotValue) {
	for i, v := range values {
		switch {
		case math.IsNaN(v.mean) || math.IsInf(v.mean, 0):
			t.fail("column %q, row %d: is %v; must be a finite number in every row", column, i, v.mean)
		case v.mean < 0:
			t.fail("column %q, row %d: is %v; must be 0 or more, since the axis begins at 0", column, i, v.mean)
		case v.low > v.mean || v.high < v.mean || math.IsInf(v.high, 0):
			t.fail("column %q, row %d: is %v with limits %v and %v; the limits must be finite and contain the value",
				column, i, v.mean, v.low, v.high)
		default:
			continue
		}
		return
	}
}

// counters reads several, which must have one unit, and returns what the axis says.
func (t *table) counters(names []string) (counters []dotCounter, unit string) {
	for i, name := range names {
		if slices.Contains(names[:i], name) {
			t.fail("counter %q is listed twice", name)
		}
		counters = append(counters, t.counter(name))
	}
	if len(counters) == 0 {
		t.fail("no counters given: must name at least one")
		return nil, ""
	}
	unit = counters[0].unit
	for _, c := range counters[1:] {
		switch {
		case c.unit == unit || c.values == nil:
		case c.perTrial && counters[0].perTrial:
			unit = "per trial"
		default:
			t.fail("%q is in %q and %q in %q: counters share one axis, so they must have the same unit",
				counters[0].name,
				counters[0].unit, c.name, c.unit)
		}
	}
	if unit == "" && len(counters) == 1 {
		unit = counters[0].label
	}
	return counters, unit
}

// seriesBy reads the column that distinguishes the dots of a group.
func (t *table) seriesBy(column string) (of, names []string) {
	of = t.valueNames(column)
	names = sliceutil.Distinct(of)
	if len(names) > mostSeries() {
		t.fail("column %q has %d values: at most %d can be drawn in distinct styles", column, len(names), mostSeries())
	}
	return of, names
}

// places numbers rows by group and series. Two rows of one place are an error that names both.
func (t *table) places(groups, series []string, keys ...string) map[[2]string]int {
	at := make(map[[2]string]int, len(groups))
	for i := range min(len(groups), len(series)) {
		key := [2]string{groups[i], series[i]}
		if first, double := at[key]; double {
			t.fail("rows %d and %d both have %s; select one with Where, or name another column",
				first, i, keyText(keys, key))
			break
		}
		at[key] = i
	}
	return at
}

// keyText writes the key of a row: the columns that have a name, and the values there.
func keyText(keys []string, values [2]string) string {
	var parts []string
	for i, key := range keys {
		if key != "" {
			parts = append(parts, key+" "+values[i])
		}
	}
	return strings.Join(parts, ", ")
}

// panelsOf returns a panel for each counter, with a dot for each series in each group.
func panelsOf(counters []dotCounter, groups, series []string, at map[[2]string]int) []dotPanel {
	var panels []dotPanel
	for _, c := range counters {
		panel := dotPanel{title: c.label}
		for _, group := range groups {
			g := dotGroup{label: group}
			for _, name := range series {
				v := dotValue{}
				if row, ok := at[[2]string{group, name}]; ok {
					v = c.values[row]
				}
				g.dots = append(g.dots, v)
			}
			panel.groups = append(panel.groups, g)
		}
		panels = append(panels, panel)
	}
	return panels
}

// turn makes panels of one group each the groups of one panel, and returns their names.
func (b *dotChart) turn() (names []string) {
	var one dotPanel
	for _, panel := range b.panels {
		names = append(names, panel.title)
		one.groups = append(one.groups, dotGroup{panel.title, panel.groups[0].dots})
	}
	b.panels = []dotPanel{one}
	return names
}

// lead lists the values of the worst group, which is destroyed work if the chart has it.
func (b dotChart) lead() string {
	text := ""
	for _, panel := range b.panels {
		g := panel.groups[len(panel.groups)-1]
		if panel.title == "" { // its groups are counters, the worst first
			g = panel.groups[0]
		}
		for _, other := range panel.groups {
			if other.label == inLease("work_destroyed") {
				g = other
			}
		}
		if text != "" && panel.title != inLease("work_destroyed") {
			continue
		}
		var values []string
		for i, v := range g.dots {
			values = append(values, v.text()+" under "+b.series[i])
		}
		text = forName(joinNames(panel.title, g.label)) + "the value is " + textutil.Join(values, "and")
	}
	return text
}

// whiskerSentences says what the whiskers of a chart of counters are.
func whiskerSentences(counters []dotCounter, dots dotChart, axis chart.Axis) string {
	method, without := "", []string{}
	for _, c := range counters {
		if !slices.ContainsFunc(c.values, dotValue.limited) {
			without = append(without, c.label)
		} else if method == "" && c.method != "" {
			method = c.method
		}
	}
	if method != "" {
		method = "The whiskers are computed as follows: " + method
	}
	lacking := ""
	if len(without) > 0 && len(without) < len(counters) {
		lacking = "These have no whiskers: " + strings.Join(without, ", ")
	}
	lows := sliceutil.Map(sliceutil.Where(dots.values(), dotValue.limited), func(v dotValue) float64 { return v.low })
	return sentences(method, lacking, openSentence(axis, lows))
}

// limited says whether a value has an interval.
func (v dotValue) limited() bool {
	return v.there && !math.IsNaN(v.low) && !math.IsNaN(v.high) && !v.isExactZero()
}

// isExactZero reports whether a value is 0 by construction.
func (v dotValue) isExactZero() bool { return v.there && v.mean == 0 && v.low == 0 && v.high == 0 }

// what names the dots at the head of a description.
func (b dotChart) what() string {
	if slices.ContainsFunc(b.values(), dotValue.limited) {
		return "Dots with intervals"
	}
	return "Dots"
}

// values returns all that are there, and a place for each that is not.
func (b dotChart) values() (all []dotValue) {
	for _, panel := range b.panels {
		for _, g := range panel.groups {
			all = append(all, g.dots...)
		}
	}
	return all
}

// values writes every value of a panel as a sentence.
func (panel dotPanel) values(series []string) string {
	var parts []string
	for _, g := range panel.groups {
		for i, v := range g.dots {
			parts = append(parts, forName(joinNames(panel.title, g.label))+"the value is "+v.spelled()+" under "+
				series[i])
		}
	}
	return sentences(parts...)
}

// spelled writes a value with its interval; of what was not seen, with what it may still be.
func (v dotValue) spelled() string {
	switch {
	case !v.there:
		return "missing"
	case !v.limited():
		return numfmt.Prose(v.mean)
	case v.mean == 0:
		return "0 (up to " + numfmt.Prose(v.high) + ")"
	}
	return fmt.Sprintf("%s (%s to %s)", numfmt.Prose(v.mean), numfmt.Prose(v.low), numfmt.Prose(v.high))
}
