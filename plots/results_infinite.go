package plots

import (
	"cmp"
	"math"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/arith"
	"fence/internal/sliceutil"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// An estimate may be infinite, as the time between events is if none was seen. No axis has a position for it, so it is
// drawn like a missing one: as the limit that remains, or else as a gap.

// The legend labels of such rows.
const (
	lowerLimitOnly = "lower limit only"
	infinite       = "no finite estimate"
	prevented      = "infinite (prevented)"
)

// hideInfinities makes the infinite cells of a column and of its limits missing, and returns the rows of the former.
// Empty names of limits mean the usual ones.
func (t *table) hideInfinities(column, low, high string) (rows []int) {
	for _, name := range []string{column, cmp.Or(low, column+"_low"), cmp.Or(high, column+"_high")} {
		c, err := t.f.Column(name)
		if err != nil || c.Kind() != frame.Float {
			continue
		}
		isInfinite := sliceutil.Map(c.Floats(), func(x float64) bool { return math.IsInf(x, 0) })
		if !slices.Contains(isInfinite, true) {
			continue
		}
		if name == column {
			rows = sliceutil.Where(sliceutil.UpTo(c.Len()), func(row int) bool { return isInfinite[row] })
		}
		t.f = frame.Must(t.f.With(c.WithMissing(isInfinite)))
	}
	return rows
}

// markInfinite gives the rows of hideInfinities their reason.
func (r *results) markInfinite(rows []int) {
	if rows == nil || r.reasons == nil {
		return
	}
	for _, row := range rows {
		r.reasons[row] = infinite
		if evidence.OfKind(r.column.Notes(row), evidence.Infinite) != nil {
			r.reasons[row] = prevented
		}
	}
	r.makeKeys()
}

// hasOnlyLowerLimit reports whether a row without a value has a lower limit that says something, and no upper one.
func (r *results) hasOnlyLowerLimit(row int) bool {
	return r.lows != nil && !r.searched && r.lows[row] > 0 && math.IsNaN(r.highs[row])
}

// lowerLimitOf returns the lower limit of a row in the unit of an axis. It rounds down, so that it stays a limit.
func (r *results) lowerLimitOf(a chart.Axis, row int) float64 {
	return -arith.RoundUp(-a.InUnit(r.lows[row]), 2)
}

// lowerLimitText formats the lower limit of a row for a bar or a cell.
func (r *results) lowerLimitText(a chart.Axis, row int) string {
	return "> " + numfmt.Compact(r.lowerLimitOf(a, row))
}
