package screens

import (
	"math"
	"slices"

	"fence/fencekit/frame"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
	"fence/report/views"
)

// differences reads a column of paired differences, of a grid or of costs.
type differences struct {
	*views.View
	column     string
	axis       string // the column in which a row differs from its baseline
	baseline   int    // the first row that is a baseline
	isBaseline func(row int) bool
}

func differencesOf(v *views.View, column string) differences {
	role := frame.Must(v.Column(column)).Role()
	labels := frame.Must(v.Column(role.BaselineColumn))
	d := differences{View: v, column: column, axis: role.BaselineColumn}
	d.isBaseline = func(row int) bool { return labels.Text(row) == role.BaselineCell }
	d.baseline = max(0, slices.IndexFunc(v.RowsWhere(), d.isBaseline))
	return d
}

func (d differences) of(row int) frame.Limits {
	return d.Frame.Limits(d.column, row)
}

// addColumns adds the difference and its interval to a listing of some rows.
func (d differences) addColumns(l *document.Listing, rows []int) {
	signed := func(x float64) string {
		if x > 0 {
			return "+" + formatThreeDigits(x)
		}
		return formatThreeDigits(x)
	}
	l.Columns = append(l.Columns, document.Column{Head: "difference"}, document.Column{Head: "95 %"})
	for k, i := range rows {
		cells := []document.Cell{{Text: "baseline", Style: display.Dim}, {}}
		if !d.isBaseline(i) {
			cells = estimateCells(d.of(i), signed)
		}
		l.Rows[k] = append(l.Rows[k], cells...)
	}
}

// answer counts the rows whose interval lies below or above zero. Samples is "trials" or "runs".
func (d differences) answer(rows []int, name, baseline, samples string) (answer, detail string) {
	rows = sliceutil.Where(rows, func(i int) bool { return !math.IsNaN(d.of(i).Estimate) || !math.IsNaN(d.of(i).High) })
	if rows == nil {
		return sentence("no row can be compared with %s in %q.", baseline, name), ""
	}
	lower := sliceutil.Count(rows, func(i int) bool { return d.of(i).High < 0 })
	higher := sliceutil.Count(rows, func(i int) bool { return d.of(i).Low > 0 })
	var parts []string
	if lower > 0 {
		parts = append(parts, "lower in "+frame.Counted(lower, "row"))
	}
	if higher > 0 {
		parts = append(parts, "higher in "+frame.Counted(higher, "row"))
	}
	if parts == nil {
		if slices.ContainsFunc(rows, func(i int) bool { return d.of(i).Estimate != 0 }) {
			return sentence("there are too few %s to tell whether %q changes.", samples, name),
				sentence("the baseline is %s. Try a larger --%s.", baseline, samples)
		}
		return sentence("in these %s, no row differs from %s in %q.", samples, baseline, name), ""
	}
	if rest := len(rows) - lower - higher; rest > 0 {
		detail = sentence("there is no clear difference in %s.", frame.Counted(rest, "other row"))
	}
	return sentence("against %s, %q is %s.", baseline, name, textutil.Join(parts, "and")), detail
}
