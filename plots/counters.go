package plots

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/internal/colname"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/numfmt"
)

// counterColumn is a column of means, with their intervals.
type counterColumn struct {
	name, label string
	values      []barValue // by row
	unit        string
	perTrial    bool // the values are means per trial, so they can share an axis with others
}

// A counterPanel has the values of one counter.
type counterPanel struct {
	groups []counterGroup
}

type counterGroup struct {
	label  string
	values []barValue // one for each series
}

// A barValue is a mean and its limits, which are NaN if it has none. The zero value stands for a missing row.
type barValue struct {
	mean, low, high float64
	there           bool
}

// end returns where the bar and its interval end.
func (v barValue) end() float64 {
	if math.IsNaN(v.high) {
		return v.mean
	}
	return max(v.mean, v.high)
}

// text returns the number beside a bar.
func (v barValue) text() string {
	if !v.there {
		return "–"
	}
	return numfmt.Compact(v.mean)
}

const perTrial = "_per_trial"

// counter reads the mean per trial of a counter if the frame has such a column, and otherwise the column itself. A sum
// over trials without an interval is divided by the column trials.
func (t *table) counter(name string) counterColumn {
	column := name
	if t.f.Has(name + perTrial) {
		column = name + perTrial
	}
	label := inWords(t.f, strings.TrimSuffix(name, perTrial))
	c := counterColumn{name: name, label: label, values: sliceutil.Map(t.raw(column), func(v float64) barValue {
		return barValue{v, math.NaN(), math.NaN(), true}
	})}
	if c.values == nil {
		return c
	}
	col, _ := t.f.Column(column) // it was read
	c.unit = canvas.Literal(colname.Stated(col.Meta.Unit))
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
		c.unit = strings.TrimSpace(c.unit + " per trial")
		c.perTrial = true
	}
	t.countable(column, c.values)
	return c
}

// countable checks that means are finite, not negative and within their limits.
func (t *table) countable(column string, values []barValue) {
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
func (t *table) counters(names []string) (counters []counterColumn, unit string) {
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

// seriesBy reads the column that distinguishes the bars of a group.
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

// panelsOf returns a panel for each counter, with a value for each series in each group.
func panelsOf(counters []counterColumn, groups, series []string, at map[[2]string]int) []counterPanel {
	var panels []counterPanel
	for _, c := range counters {
		var panel counterPanel
		for _, group := range groups {
			g := counterGroup{label: group}
			for _, name := range series {
				v := barValue{}
				if row, ok := at[[2]string{group, name}]; ok {
					v = c.values[row]
				}
				g.values = append(g.values, v)
			}
			panel.groups = append(panel.groups, g)
		}
		panels = append(panels, panel)
	}
	return panels
}

// limited says whether a value has an interval.
func (v barValue) limited() bool {
	return v.there && !math.IsNaN(v.low) && !math.IsNaN(v.high) && !v.isExactZero()
}

// isExactZero reports whether a value is 0 by construction.
func (v barValue) isExactZero() bool { return v.there && v.mean == 0 && v.low == 0 && v.high == 0 }

// spelled writes a value with its interval; of what was not seen, with what it may still be.
func (v barValue) spelled() string {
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
