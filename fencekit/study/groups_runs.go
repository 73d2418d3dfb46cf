package study

import (
	"math"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/internal/means"
	"fence/fencekit/nb"
	"fence/internal/colname"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// The user's own data are often summarised twice: first each run, and then the runs. The limits of a run do not show
// how much the runs differ, so the second step takes each run as one measurement.

// isOwn reports whether a column comes from the user's data, and not from a simulation.
func (t Table) isOwn(c frame.Column) bool {
	hasTrials := evidence.OfKind(notesIn(c), evidence.Trials) != nil
	return !hasTrials && (!t.isSimulated() || isJoined(c))
}

// isPlainData reports whether a column holds plain values of the user's.
func (t Table) isPlainData(c frame.Column) bool { return c.Role().Kind == "" && t.isOwn(c) }

// isOwnSummary reports whether each cell of a column summarises a group of the user's rows, or is derived from such
// cells.
func (t Table) isOwnSummary(c frame.Column) bool {
	isSummary := c.Role().Kind == frame.RoleObserved || evidence.OfKind(notesIn(c), evidence.OwnSummary) != nil
	return isSummary && !isParameter(c) && t.isOwn(c)
}

// markingOwnSummaries marks the results in t, a summary, that come from the user's own rows. A role would not do, since
// a quantile without an interval has none, and a derived column has that of any estimate.
func (g Groups) markingOwnSummaries(t Table) Table {
	var names []string
	for _, c := range t.columns()[len(g.by):] {
		if (c.Role().Kind == "" || c.Role().Kind == frame.RoleObserved) && g.t.isOwn(c) {
			names = append(names, c.Name)
		}
	}
	return t.asOwnSummaries(names...)
}

func (t Table) asOwnSummaries(names ...string) Table {
	if names != nil {
		t.f = t.f.WithSameNotes([]frame.Note{{Kind: evidence.OwnSummary}}, names...)
	}
	return t
}

// isOverRuns reports whether the cells of a column count as one measurement each. If every group has only one estimate,
// nothing was repeated, and that estimate keeps its limits.
func (g Groups) isOverRuns(c frame.Column) bool {
	if c.Role().Limit || named(c) || !g.t.isOwnSummary(c) {
		return false
	}
	groups := g.t.combinations(g.by...)
	if g.hasCopies(c) {
		return g.t.combinations(append(slices.Clone(g.by), c.Name)...) > groups
	}
	return g.t.f.Rows() > groups
}

// takingAsMeasurements removes the roles and the limits of some columns.
func (g Groups) takingAsMeasurements(names []string) Groups {
	for _, c := range sliceutil.Map(sliceutil.Distinct(names), g.t.column) {
		if low, high, ok := g.t.limitsOf(c); ok {
			g.t.f = nb.Must(g.t.f.Drop(low.Name, high.Name))
		}
		g.t = g.t.withPlainValues(c)
	}
	return g
}

// withPlainValues removes the role of a summary of own rows, so that package frame takes its cells as measurements.
func (t Table) withPlainValues(c frame.Column) Table {
	return t.withColumn(c.WithRole(frame.Role{})).asOwnSummaries(c.Name)
}

// withLimitsOverRuns completes the interval in t, the result of Mean, of a column for which isOverRuns holds.
func (g Groups) withLimitsOverRuns(t Table, c frame.Column) Table {
	low, high, ok := t.limitsOf(t.column(c.Name))
	ownLow, ownHigh, hasOwn := g.t.limitsOf(c)
	if !ok || !hasOwn {
		return t
	}
	lows, highs := low.Floats(), high.Floats()
	ownLows, ownHighs := ownLow.Floats(), ownHigh.Floats()
	isShare := c.Unit() == "fraction" && !slices.ContainsFunc(ownHighs, func(x float64) bool { return x > 1 })
	for i, rows := range g.t.rowsByKey(g.by) {
		if lows[i] == highs[i] { // runs that agree by chance prove no more than one of them
			lows[i] = sumAt(ownLows, rows) / float64(len(rows))
			highs[i] = sumAt(ownHighs, rows) / float64(len(rows))
		}
		if isShare {
			highs[i] = min(highs[i], 1)
		}
	}
	return t.withCells(low.Name, lows).withCells(high.Name, highs)
}

// withLimitsOverEachKey widens the interval in t, the result of Mean, if the rows of a group differ in several
// parameters. The hosts of one run, for example, share that run's error. So the interval is at least as wide as that
// over the means for the values of each parameter.
func (g Groups) withLimitsOverEachKey(t Table, c frame.Column) Table {
	keys := g.over()
	low, high, ok := t.limitsOf(t.column(c.Name))
	if !ok || len(keys) < 2 {
		return t
	}
	values, estimates := c.Floats(), t.column(c.Name).Floats()
	least, most := rangeOfValues(c, values)
	lows, highs := low.Floats(), high.Floats()
	for _, key := range sliceutil.Map(keys, g.t.column) {
		for i, rows := range g.t.rowsByKey(g.by) {
			margin := marginOverMeans(values, rows, key)
			lows[i] = min(lows[i], max(least, estimates[i]-margin))
			highs[i] = max(highs[i], min(most, estimates[i]+margin))
		}
	}
	return t.withCells(low.Name, lows).withCells(high.Name, highs)
}

// marginOverMeans returns half the width of Student's interval over the mean of some rows for each value of a key. It
// returns 0 if the key has only one value.
func marginOverMeans(values []float64, rows []int, key frame.Column) float64 {
	rows = sliceutil.Where(rows, func(row int) bool { return !math.IsNaN(values[row]) })
	byValue := sliceutil.GroupBy(rows, key.Text)
	var sums means.Sums
	for _, value := range sliceutil.Distinct(sliceutil.Map(rows, key.Text)) {
		sums.Add(sumAt(values, byValue[value]) / float64(len(byValue[value])))
	}
	if sums.N < 2 {
		return 0
	}
	v := sums.Mean(means.Number, 0.95)
	return (v.High - v.Low) / 2
}

// notingRuns says what the intervals in t, a summary of the user's own summaries, are over.
func (g Groups) notingRuns(t Table, summaries []frame.Summary) Table {
	inputs := sliceutil.Map(inputsOf(sliceutil.Where(summaries, g.hasInterval)...), g.t.column)
	if !slices.ContainsFunc(inputs, g.t.isOwnSummary) || g.over() == nil {
		return t
	}
	over := sliceutil.Map(g.over(), colname.Bare)
	return t.noting("intervals come from the spread between the values of " + textutil.Join(over, "and"))
}
