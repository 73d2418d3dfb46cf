package views

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/colname"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots"
)

// curve draws the column over a single numeric axis, with a curve for each posture.
func (h Heat) curve(f frame.Frame) (*plots.Figure, error) {
	f, err := withLimitsOfTotal(f, h.Column)
	if err != nil {
		return nil, err
	}
	v, axis := Of(f), h.Axes[0]
	chart := plots.Curves{X: axis, Y: h.Column, By: "posture", Joined: true, LogY: h.Log, Title: h.curveTitle(v)}
	if len(sliceutil.Distinct(v.texts["posture"])) == 1 {
		chart.By = "" // the title names it
	}
	if values := v.floatsOf(h.Column); !h.Log && !strings.Contains(h.Column, "_diff") &&
		slices.ContainsFunc(values, func(y float64) bool { return y > 0 }) {
		chart.Finish.Y = plots.Axis{From: 0, To: math.NaN()} // so that a fall looks as large as it is
	}
	return ForPaper(chart.Figure(f))
}

// floatsOf is like Numbers, but returns nil if there is no such column of numbers.
func (v *View) floatsOf(name string) []float64 {
	if v.ints[name] == nil && v.floats[name] == nil {
		return nil
	}
	return v.Numbers(name)
}

// withLimitsOfTotal adds the interval that the table shows beside a total, if the column is one.
func withLimitsOfTotal(f frame.Frame, column string) (frame.Frame, error) {
	v := Of(f)
	if v.ints[column] == nil || v.floats[column+"_per_trial_low"] == nil {
		return f, nil
	}
	for _, limit := range []string{"_low", "_high"} {
		totals := sliceutil.Map(v.RowsWhere(), func(row int) float64 {
			return v.Number(column+"_per_trial"+limit, row) * v.Number("trials", row)
		})
		for row, total := range v.Numbers(column) { // rounding must not put a limit on the wrong side
			if limit == "_low" {
				totals[row] = min(totals[row], total)
			} else {
				totals[row] = max(totals[row], total)
			}
		}
		role := frame.Must(f.Column(column + "_per_trial" + limit)).Role()
		var err error
		if f, err = f.With(frame.Floats(column+limit, totals).WithRole(role)); err != nil {
			return f, err
		}
	}
	return f, nil
}

// curveTitle names what is drawn, and adds the trend of the first posture that has one.
func (h Heat) curveTitle(v *View) string {
	what, unit := colname.Split(plots.Label(v.Frame, h.Column))
	title := textutil.Capitalize(what) + " by " + inWords(v.Frame, h.Axes[0])
	names, withoutTrend := sliceutil.Distinct(v.texts["posture"]), title
	if len(names) == 1 {
		withoutTrend += " with " + lease.PostureNamed(names[0]).Phrase()
	}
	switch {
	case strings.HasSuffix(h.Column, "_per_trial"):
		unit = ""
	case strings.HasPrefix(unit, "%"):
		unit = " %"
	case v.ints[h.Column] != nil && slices.Min(v.Numbers("trials")) == slices.Max(v.Numbers("trials")):
		unit = ""
	default:
		return withoutTrend
	}
	for _, posture := range names {
		rows := v.RowsWhere("posture", posture)
		if trend := h.trend(v, rows); trend != "" && !fencekit.HasRareRates(v.Frame) {
			return title + ": " + trend + unit + " with " + lease.PostureNamed(posture).Phrase()
		}
	}
	return withoutTrend
}

// trend describes the values of some rows along the axis, if they go one way and the intervals at the two ends are
// apart. Otherwise it returns "".
func (h Heat) trend(v *View, rows []int) string {
	lows, highs, xs := v.floats[h.Column+"_low"], v.floats[h.Column+"_high"], v.Numbers(h.Axes[0])
	if lows == nil || highs == nil {
		return ""
	}
	slices.SortStableFunc(rows, func(a, b int) int { return cmp.Compare(xs[a], xs[b]) })
	values := sliceutil.Map(rows, func(row int) float64 { return v.Number(h.Column, row) })
	first, last, way := rows[0], rows[len(rows)-1], ""
	switch {
	case highs[first] < lows[last]:
		way = "a rise"
	case lows[first] > highs[last]:
		way = "a fall"
		slices.Reverse(values)
	}
	if way == "" || !slices.IsSorted(values) || slices.ContainsFunc(values, math.IsNaN) {
		return ""
	}
	return way + " from " + v.Plain(h.Column, first) + " to " + v.Plain(h.Column, last)
}
