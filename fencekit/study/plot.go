package study

import (
	"cmp"
	"fmt"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/sweepspec"
	"fence/internal/colname"
	"fence/plots"
)

// Plot returns a figure of column y against column x, with confidence intervals if the table has them. Each combination
// of the other varied parameters gets its own curve; [Figure.By] chooses which parameter selects the colour.
//
// If x is a parameter, the points are joined from left to right. If x is a result, they are joined in the order of the
// last numeric parameter that varies, so a curve may bend back; [Figure.Along] chooses another. If x holds names, such
// as algorithms, Plot draws points without lines. Timestamps get a time axis, as do Unix times in a column with a
// name such as timestamp or unix_ms, unless Along, LogX or Over needs their numbers.
// A sweep with rows=100ms gives [Figure.Steps].
//
// A line breaks at a row without a value. In a sweep, a mark above the data says why, such as "not reached" in a result
// of [Table.Least]. In your own data, the caption counts such rows, and a line also breaks at a gap in regular samples.
// The baseline of a difference is drawn as 0. A ring marks a mean that leaves out runs or trials. For rows without
// events, see [Figure.LogY].
//
// If the table declares no numeric parameter, the points are joined from left to right, unless x turns back from row to
// row while an earlier column keeps rising. Then Plot follows that column, says so in the caption, and warns on saving.
// It never follows a column whose name says that it only numbers the rows, such as run or id.
func (t Table) Plot(x, y string) Figure {
	t = t.asking(x, y).withNumbers(x)
	var unixTimes frame.Column
	if stamps, ok := t.column(x).FormatUnixTimes(); ok {
		unixTimes = t.column(x)
		t = t.withColumn(stamps)
	}
	f := t.xy(x, y).styled()
	f.unixTimes = unixTimes
	f.kind, f.chart = "a plot", curveChart
	f.can = hasAxes | hasSeries | hasFacets | hasIntervals | hasPoints
	_, f.x.isClock = f.x.column.TimeAxis()
	f.x.wrapped = f.x.isClock // the chart adds the day and the zone to the label
	f.steps = evidence.StepEnds(t.f, f.x.column.Name) != ""
	return f
}

// Along joins the points of each curve in the order of a column, instead of from left to right.
func (f Figure) Along(column string) Figure {
	return f.with("Along", hasPoints, func(f *Figure) {
		f.withNumericX()
		if named(f.x.column) {
			fail("Along: %s holds names, so the points are not joined; use By to tell them apart", f.x.column.Name)
		}
		f.along = f.t.column(column).Name
	})
}

// LabelPoints writes next to each point its value of the column that the curve follows; see [Figure.Along]. If values
// are given, such as "0s" and "1s", it labels only those points. A label that would hide something is left out;
// the description lists it, and [Figure.Save] warns.
func (f Figure) LabelPoints(values ...any) Figure {
	return f.with("LabelPoints", hasPoints, func(f *Figure) { f.labelPoints, f.labelsAt = true, values })
}

// Points leaves out the lines between the points.
func (f Figure) Points() Figure {
	return f.with("Points", hasPoints, func(f *Figure) { f.points = true })
}

// Steps joins the points as a staircase: each value holds until the next x.
func (f Figure) Steps() Figure {
	return f.with("Steps", hasPoints, func(f *Figure) { f.steps = true })
}

const mostLabels = 300

func curves(f Figure) (*plots.Figure, error) {
	x, y := f.x.column.Name, f.y.column.Name
	order := f.order()
	along, by := order.along, slices.Concat(f.by, order.split)
	if err := f.t.checkSeries(by); err != nil {
		return nil, err
	}
	if f.labelPoints && f.labelsAt == nil && f.t.Len() > mostLabels {
		return nil, fmt.Errorf("study: LabelPoints: the table has %s, but a figure has room for at most %d labels; "+
			"name the values to label", frame.Counted(f.t.Len(), "row"), mostLabels)
	}
	needed := x
	if along != "" { // x is a result, and the curve breaks at a row that lacks it
		needed = along
	}
	t, err := f.rowsToDraw(needed, y, by)
	if err != nil {
		return nil, err
	}
	if order.remark != "" && !f.points {
		t = t.noting(order.remark)
	}
	chart := plots.Curves{X: x, Y: y, Along: along, Names: f.names, Facets: f.facets, Steps: f.steps,
		Styles: f.chartStyles()}
	chart.LogX, chart.LogY = f.finish.X.Log, f.finish.Y.Log
	if len(by) > 0 {
		chart.By, chart.AndBy = by[0], by[1:]
	}
	chart.Joined = !f.points && t.canJoin(slices.Concat([]string{cmp.Or(along, x)}, by, f.facetColumns()), y)
	chart.Bands = f.intervals == "bands" || f.intervals == "" && chart.Joined && !f.x.hasNames() && along == ""
	if f.labelPoints {
		chart.Labels = cmp.Or(along, x)
		chart.LabelsAt, err = t.labelPositions(chart.Labels, f.labelsAt)
		if err != nil {
			return nil, err
		}
	}
	return chart.Figure(f.captioned(t, by[:min(1, len(by))]...))
}

// canJoin reports whether the keys give each point its own place on a curve. Without declared parameters, a few repeats
// are chance, as among timestamps. Many show a grid, which other columns may divide into curves.
func (t Table) canJoin(keys []string, y string) bool {
	repeats := t.f.Rows() - t.combinations(keys...)
	if repeats == 0 || t.parameters != nil {
		return repeats == 0
	}
	return 10*repeats < t.f.Rows() || t.combinations(slices.Concat(keys, t.possibleParameters(y))...) == t.f.Rows()
}

// possibleParameters guesses the parameters of a table that declares none. They are the columns that come before the
// given result or hold names, and in which some value repeats.
func (t Table) possibleParameters(result string) (names []string) {
	last := slices.Index(t.f.Columns(), result)
	for i, name := range t.f.Columns() {
		if (i < last || named(t.column(name))) && t.combinations(name) < t.f.Rows() {
			names = append(names, name)
		}
	}
	return names
}

// labelPositions converts the arguments of LabelPoints to those of [plots.Curves.LabelsAt].
func (t Table) labelPositions(column string, values []any) (positions []float64, err error) {
	c := t.column(column)
	for _, v := range values {
		rows, err := sweepspec.FindRows(c, colname.Bare(column), fmt.Sprint(v))
		switch {
		case err != nil:
			return nil, fmt.Errorf("study: LabelPoints: %w", err)
		case named(c):
			positions = append(positions, number("LabelPoints", c, v))
		default:
			positions = append(positions, c.Float(rows[0]))
		}
	}
	return positions, nil
}
