package views

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/report/document"
)

// GridRates returns the table of a grid with a baseline or a precision. It shows rates and not sums, because rows may
// differ in their number of trials. The rates are those that f displays. If differences is true, each rate per trial is
// followed by its difference to the baseline.
func GridRates(f frame.Frame, axes []string, differences bool) *document.Table {
	has := f.Has
	measures := sliceutil.Where(f.Shown(), func(name string) bool { return has(name + "_low") })
	var names []string
	for _, name := range append(measures, "work_destroyed_per_trial") {
		names = append(names, name)
		if counter, ok := strings.CutSuffix(name, "_per_trial"); ok && differences {
			names = append(names, counter+"_diff")
		}
	}
	var figures []figure
	if has("precise") {
		figures = append(figures, plainFigure("trials"))
		if slices.Contains(f.Shown(), "trials_paired") {
			figures = append(figures, optionalFigure(f, "trials_paired"))
		}
		figures = append(figures, optionalFigure(f, "precise"))
	}
	for _, name := range sliceutil.Where(sliceutil.Distinct(names), has) {
		if name != "abort_pct" {
			figures = append(figures, figureOf(name, (*View).rate))
		}
	}
	s := list(strings.Join(axes, " ")+" posture", append(figures, shareFigure("abort_pct"))...)(f)
	s.Legend = legend([]figure{plainFigure("work_destroyed")})
	note := "Brackets show 95 % confidence intervals."
	compared := sliceutil.Where(names, func(name string) bool { return strings.HasSuffix(name, "_diff") })
	hasOtherUnit := func(name string) bool { return !has(strings.TrimSuffix(name, "_diff") + "_per_trial") }
	if compared != nil && !slices.ContainsFunc(compared, hasOtherUnit) {
		note += " A difference is the change per trial, compared with the baseline."
	}
	if s.Notes != nil { // a single trial has no intervals
		s.Notes = []string{note}
	}
	return s
}

// optionalFigure is like plainFigure, but writes a dash where the column of f is missing.
func optionalFigure(f frame.Frame, name string) figure {
	column := frame.Must(f.Column(name))
	return figureOf(name, func(v *View, name string, i int) string {
		if column.Missing(i) {
			return "-"
		}
		return v.Plain(name, i)
	})
}

// rate writes a rate and its interval with three significant digits, however small it is.
func (v *View) rate(name string, i int) string {
	write := func(x float64) string {
		if math.Abs(x) >= 100 {
			return Short(x)
		}
		return strconv.FormatFloat(x, 'g', 3, 64)
	}
	return v.withInterval(name, i, write)
}
