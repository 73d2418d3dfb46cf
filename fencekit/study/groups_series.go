package study

import (
	"math"
	"slices"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/internal/serial"
	"fence/fencekit/nb"
	"fence/internal/sliceutil"
)

// One run's time series is no sample, since each row resembles the one before. This file finds the groups that are such
// series, and takes their intervals over batches of consecutive rows.

// allowingForSeries widens the intervals in t, the result of the summaries, for the groups whose rows are correlated
// in time.
func (g Groups) allowingForSeries(t Table, summaries []frame.Summary, grouped frame.Groups) Table {
	summaries = sliceutil.Where(summaries, func(s frame.Summary) bool {
		isOther := func(name string) bool { return !g.t.isPlainData(g.t.column(name)) }
		return g.hasInterval(s) && !slices.ContainsFunc(inputsOf(s), isOther)
	})
	hasRuns := slices.ContainsFunc(g.t.columns(), func(c frame.Column) bool { return c.Role().Kind == frame.RoleRun })
	if summaries == nil || hasRuns {
		return t
	}
	candidates := g.possibleClocks()
	if candidates == nil {
		return t
	}
	groups := sliceutil.Map(sliceutil.UpTo(grouped.Len()), grouped.Rows)
	if len(g.by) == 0 {
		groups = g.t.rowsByKey(nil)
	}
	clocks := g.clocks(candidates, groups)
	for _, s := range summaries {
		isOther := func(c clockColumn) bool { return !slices.Contains(inputsOf(s), c.column.Name) }
		if i := slices.IndexFunc(clocks, isOther); i >= 0 {
			t = g.withBatchedLimits(t, s, clocks[i], groups)
		}
	}
	return t
}

// A batching divides the correlated groups of a table into batches.
type batching struct {
	groups []int // the correlated ones, as rows of the summary
	// These have an element for each row of those groups.
	rows           []int
	group, batches []int64
}

// batchingOf tests each group for correlation. It leaves out the rows without a time or a value.
func batchingOf(groups [][]int, times, values []float64) (b batching) {
	var tester serial.Tester
	var points []serial.Point
	for i, rows := range groups {
		points = slices.Grow(points[:0], len(rows))
		for _, row := range rows {
			if math.Abs(times[row]+values[row]) <= math.MaxFloat64 { // both are finite
				points = append(points, serial.Point{Time: times[row], Value: values[row], Row: row})
			}
		}
		batches := tester.Batches(points)
		if batches == nil {
			continue
		}
		b.groups = append(b.groups, i)
		b.batches = append(b.batches, batches...)
		for _, p := range points {
			b.rows = append(b.rows, p.Row)
			b.group = append(b.group, int64(i))
		}
	}
	return b
}

// withBatchedLimits is allowingForSeries for one summary. It never narrows an interval, as a few batches can by chance.
func (g Groups) withBatchedLimits(t Table, s frame.Summary, c clockColumn, groups [][]int) Table {
	values := g.seriesOf(s)
	b := batchingOf(groups, c.times, values)
	if b.groups == nil {
		return t
	}
	const group, batch = "\x00group", "\x00batch" // no file has such names
	columns := []frame.Column{
		frame.Ints(group, b.group),
		frame.Ints(batch, b.batches).WithRole(frame.Role{Kind: frame.RoleRun}),
	}
	for _, name := range sliceutil.Distinct(inputsOf(s)) {
		columns = append(columns, withoutNotes(g.t.column(name), b.rows))
	}
	batched := nb.Must(nb.Must(nb.Must(frame.New(columns...)).GroupBy(group)).Summarise(s))

	names := batched.Columns()[1:] // the estimate and its limits
	lows, highs := t.column(names[1]).Floats(), t.column(names[2]).Floats()
	batchedLows, batchedHighs := nb.Must(batched.Column(names[1])), nb.Must(batched.Column(names[2]))
	least, most := rangeOfValues(g.t.column(inputsOf(s)[0]), values)
	isBatched := make([]bool, len(groups))
	for k, row := range b.groups {
		isBatched[row] = true
		lows[row] = min(lows[row], max(batchedLows.Float(k), least))
		highs[row] = max(highs[row], min(batchedHighs.Float(k), most))
	}
	t = t.withCells(names[1], lows).withCells(names[2], highs)

	for _, name := range names {
		column := t.column(name)
		column.Meta.Method += "; batch means where rows are correlated in time"
		t = t.withColumn(column)
	}
	words := g.t.column(inputsOf(s)[0]).Heading().Words
	text := "Where successive values of " + words + " are correlated, the interval is over batches of them"
	note := []frame.Note{{Kind: evidence.Batched, Text: text, InCaption: true}}
	t.f = t.f.WithNotes(func(row int) []frame.Note {
		if isBatched[row] {
			return note
		}
		return nil
	}, names...)
	return t
}

// seriesOf returns the values whose correlation matters for a summary: its column, or the quotients of its two.
func (g Groups) seriesOf(s frame.Summary) []float64 {
	inputs := inputsOf(s)
	values := g.t.column(inputs[0]).Floats()
	if len(inputs) > 1 {
		for row, divisor := range g.t.column(inputs[1]).Floats() {
			values[row] /= divisor
		}
	}
	return values
}

// rangeOfValues returns the range in which a summary of a column's values must lie.
func rangeOfValues(c frame.Column, values []float64) (least, most float64) {
	switch {
	case c.Kind() == frame.Bool:
		return 0, 1
	case slices.ContainsFunc(values, func(x float64) bool { return x < 0 }):
		return math.Inf(-1), math.Inf(1)
	}
	return 0, math.Inf(1)
}

// withCells replaces the numbers of a column of floats or durations. They are as [frame.Column.Floats] returns them.
func (t Table) withCells(name string, values []float64) Table {
	c := t.column(name)
	cells := frame.Floats(name, values)
	if c.Kind() == frame.Duration {
		cells = durationsOf(name, values)
	}
	t = t.withColumn(cells.WithMeta(c.Meta).WithRole(c.Role()).WithLabel(c.Label()))
	t.f = t.f.WithNotesFrom(c, name)
	return t
}

// durationsOf returns a column of durations, given in milliseconds. NaN and values out of range are missing.
func durationsOf(name string, milliseconds []float64) frame.Column {
	durations, missing := make([]time.Duration, len(milliseconds)), make([]bool, len(milliseconds))
	for row, ms := range milliseconds {
		ns := math.Round(ms * float64(time.Millisecond))
		if math.Abs(ns) < math.MaxInt64 {
			durations[row] = time.Duration(ns)
		} else {
			missing[row] = true
		}
	}
	return frame.Durations(name, durations).WithMissing(missing)
}
