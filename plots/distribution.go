package plots

import (
	"errors"
	"math"
	"slices"
	"sort"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/interval"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// valueGroup is the values of one series, in ascending order.
type valueGroup struct {
	series
	sorted   []float64
	omission evidence.Omission // the rows without a value, which may lie anywhere
}

// size returns the number of rows, with or without a value.
func (g valueGroup) size() int { return len(g.sorted) + int(g.omission.Omitted) }

// valueShare returns the share of the rows that have a value.
func (g valueGroup) valueShare() float64 { return float64(len(g.sorted)) / float64(g.size()) }

// reached returns those of the shares that the curve of the group reaches.
func (g valueGroup) reached(shares []float64) []float64 {
	return sliceutil.Where(shares, func(share float64) bool { return share <= g.valueShare() })
}

// groupsOf reads the values of a column with a function such as t.numbers, and divides them into series.
func (t *table) groupsOf(column string, read func(string) []float64, options groupOptions) (grouping, []valueGroup) {
	if !t.set("Column", column) {
		return grouping{}, nil
	}
	values := read(column)
	options.fallback = canvas.Literal(column)
	g := t.group(options)
	if t.errs != nil {
		return g, nil
	}
	t.checkGrouping(g, options)
	var causes []string
	noun := evidence.RowNoun(t.f)
	if slices.ContainsFunc(values, math.IsNaN) {
		causes = evidence.RunCauses(t.f)
	}
	return g, sliceutil.Map(g.series, func(s series) valueGroup {
		group := valueGroup{series: s, sorted: sortedValues(chart.Finite(valuesAt(values, s.rows)))}
		if missing := sliceutil.Where(s.rows, func(row int) bool { return math.IsNaN(values[row]) }); missing != nil {
			why := sliceutil.Distinct(sliceutil.Map(missing, func(row int) string { return causes[row] }))
			group.omission = evidence.Omission{
				Omitted: int64(len(missing)), Total: int64(len(s.rows)), Noun: noun, Causes: why,
			}
		}
		return group
	})
}

// landmarks returns the values of the groups that decide the range of an axis: the ends and the least positive one.
func landmarks(groups []valueGroup) (values []float64) {
	for _, g := range groups {
		if len(g.sorted) == 0 {
			continue
		}
		positive := sort.Search(len(g.sorted)-1, func(i int) bool { return g.sorted[i] > 0 })
		values = append(values, g.sorted[0], g.sorted[positive], g.sorted[len(g.sorted)-1])
	}
	return values
}

// telling returns the column that tells groups apart: the one given, or postures where there are several.
func (t *table) telling(by string, pooled bool) string {
	switch {
	case by != "" && pooled:
		t.fail("by = %q and pooled: only one of the two may be given", by)
	case by == "" && !pooled && t.f.Has(postureColumn) && len(sliceutil.Distinct(t.texts(postureColumn))) > 1:
		return postureColumn
	}
	return by
}

// quantile returns the smallest value that so large a share of a group is known not to exceed, or NaN if too few rows
// have a value.
func (g valueGroup) quantile(share float64) float64 { return g.quantileRange(share).high }

// A valueRange holds the limits of a number that is not known exactly. A limit is NaN if there is none.
type valueRange struct{ low, high float64 }

// quantileRange returns the range in which a quantile lies, whatever the missing values are. It is lowest if they are
// all below the known values, and highest if they are all above.
func (g valueGroup) quantileRange(share float64) valueRange {
	n := float64(g.size())
	rank := max(0, int(share*n)-2) // not above the place, whatever is rounded
	for float64(rank+1)/n < share && rank < g.size()-1 {
		rank++
	}
	at := func(i int) float64 {
		if i < 0 || i >= len(g.sorted) {
			return math.NaN()
		}
		if share == 0.5 && g.size()%2 == 0 { // as frame.Median does; the step at one half passes through that value
			if i+1 == len(g.sorted) {
				return math.NaN()
			}
			return interval.Between(g.sorted[i], g.sorted[i+1], 0.5)
		}
		return g.sorted[i]
	}
	return valueRange{at(rank - int(g.omission.Omitted)), at(rank)}
}

// text describes the range in the unit of an axis. It is one number only if both limits are equal.
func (r valueRange) text(axis chart.Axis, format func(float64) string) string {
	low, high := axis.InUnit(r.low), axis.InUnit(r.high)
	switch {
	case math.IsNaN(low) && math.IsNaN(high):
		return "unknown"
	case math.IsNaN(high):
		return "at least " + format(low)
	case math.IsNaN(low):
		return "at most " + format(high)
	case low == high:
		return format(low)
	}
	from, to := format(low), format(high)
	if from == to {
		from, to = numfmt.Apart(low, high)
	}
	return "between " + from + " and " + to
}

// quantileText describes a quantile for a sentence.
func (g valueGroup) quantileText(share float64, axis chart.Axis) string {
	return g.quantileRange(share).text(axis, numfmt.Prose)
}

// rangeSentence gives the size and the range of a group that has values.
func (g valueGroup) rangeSentence(axis chart.Axis) string {
	n := len(g.sorted)
	return "The series “" + g.name + "” has " + counted(n, "value") + ", from " + axis.Prose(g.sorted[0]) + " to " +
		axis.Prose(g.sorted[n-1])
}

// medians gives the median of each group, or their range if there are many.
func medians(groups []valueGroup, axis chart.Axis) string {
	median := func(g valueGroup) string { return g.quantileText(0.5, axis) }
	if len(groups) == 1 {
		return "The median is " + median(groups[0])
	}
	if len(groups) <= mostSeries() {
		return canvas.PlainText("The median is " + byGroup(groups, median))
	}
	all := valueRange{math.Inf(1), math.Inf(-1)}
	for _, g := range groups {
		r := g.quantileRange(0.5)
		all = valueRange{min(all.low, r.low), max(all.high, r.high)} // NaN if a group lacks the limit
	}
	return "The medians are " + all.text(axis, numfmt.Prose)
}

// byGroup lists a number for each group, in a form that stays readable if the names contain numbers or commas too.
func byGroup(groups []valueGroup, number func(valueGroup) string) string {
	if len(sliceutil.Distinct(sliceutil.Map(groups, number))) == 1 {
		return number(groups[0]) + " in each group"
	}
	item := func(g valueGroup) string { return number(g) + " for “" + g.name + "”" }
	return textutil.Join(sliceutil.Map(groups, item), "and")
}

// checkNoLineNames refuses the legend position OnLines, which names each line at its right end.
func checkNoLineNames(c *chart.Chart) error {
	if c.Legend == chart.OnLines {
		return errors.New(`legend = "lines": the lines of a distribution all end at the same height, ` +
			"so names there would not identify them; use inside, outside or a corner")
	}
	return nil
}

// sizes says how many values the series have, unless each has one for every trial of its setting.
func sizes(groups []valueGroup, f frame.Frame) string {
	counts := sliceutil.Map(withValues(groups), func(g valueGroup) int { return len(g.sorted) })
	least, most := slices.Min(counts), slices.Max(counts)
	trials := evidence.FindNotes(f, evidence.Trials)
	switch {
	case least < most:
		return "The series have " + frame.Grouped(int64(least)) + " to " + frame.Counted(most, "value")
	case len(trials) == 1 && int(trials[0].Value) == most:
		return ""
	}
	return verb(len(counts), "The series has ", "Each series has ") + frame.Counted(most, "value")
}

// allSorted returns the values of all groups in rising order. Merging them is faster than sorting again.
func allSorted(groups []valueGroup) []float64 {
	if len(groups) == 1 {
		return groups[0].sorted
	}
	a, b := allSorted(groups[:len(groups)/2]), allSorted(groups[len(groups)/2:])
	all := make([]float64, 0, len(a)+len(b))
	for len(a) > 0 && len(b) > 0 {
		if b[0] < a[0] {
			a, b = b, a
		}
		all, a = append(all, a[0]), a[1:]
	}
	return append(append(all, a...), b...)
}
