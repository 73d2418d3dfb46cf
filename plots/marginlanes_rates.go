package plots

import (
	"image/color"
	"math"
	"slices"
	"strings"
	"time"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// The suffixes of the rates that the curves of a margin show.
const (
	perYear    = "_per_year"
	perMillion = "_per_million"
)

// rateCurves are the curves of a margin with their intervals: the share of aborted writes, and the rate of the damage.
type rateCurves struct {
	*marginCurves
	aborts, harm statedRate // at the chosen margin
	isYearly     bool       // harm is per year, and not per million writes
}

// newRateCurves reads a sweep. Its axes cover the rows of scale. An empty damage selects the column that suits a sweep
// of weighted trials.
func newRateCurves(sweep, scale frame.Frame, damage string, margin time.Duration) (r rateCurves, err error) {
	if r.marginCurves, err = readMarginCurves(sweep, margin, false); err != nil {
		return r, err
	}
	d := r.data
	r.damage = damage
	if damage == "" {
		r.damage = d.destroying().String() + perMillion
		if evidence.HasPace(sweep) {
			r.damage = d.destroying().String() + perYear
		}
	}
	r.isYearly = strings.HasSuffix(r.damage, perYear)
	aborts, harm := d.t.results(abortColumn, "", ""), d.t.results(r.damage, "", "")
	if aborts.lows == nil || harm.lows == nil {
		d.t.fail("columns %q and %q: both must have limits", abortColumn, r.damage)
	}
	if err := d.t.err(); err != nil {
		return r, err
	}
	aborts.joinsZeros = true
	r.aborts, r.harm = stateRate(&aborts, r.chosen), stateRate(&harm, r.chosen)
	r.hasRates = true
	r.panels = [2]marginPanel{
		r.ratePanel(&aborts, r.abortAxis(scale), checkInk),
		r.ratePanel(&harm, r.damageAxis(scale), harmInk),
	}
	r.writeHeadings()
	r.note = "Bands are " + harm.interval + "s"
	if harm.rowsOf(upperLimit, true, r.curve.rows) != nil || aborts.rowsOf(upperLimit, false, r.curve.rows) != nil {
		r.note += ". Where a rate has no estimate, an open triangle marks its upper limit"
	}
	return r, nil
}

// scaleLimits returns the cells of a column in the rows that the axes cover. It leaves out those of postures without a
// check, which have no curve.
func scaleLimits(scale frame.Frame, column string) (all []frame.Limits) {
	for row := range scale.Rows() {
		if posture, err := frame.Cell[string](scale, postureColumn, row); err != nil || hasCheck(posture) {
			all = append(all, scale.Limits(column, row))
		}
	}
	return all
}

// abortAxis returns a linear axis of percentages that is no longer than the curves need.
func (r rateCurves) abortAxis(scale frame.Frame) chart.Axis {
	most := 0.1 // a longer axis would magnify the limits of aborts that were never seen
	for _, x := range scaleLimits(scale, abortColumn) {
		if x.High > most {
			most = x.High
		}
	}
	ticks := costTicks(min(most, 90))
	for i, t := range ticks {
		ticks[i].Label = numfmt.Full(t.Value) + " %"
	}
	return chart.Axis{Values: []float64{0, ticks[len(ticks)-1].Value}, Ticks: ticks, Exact: true, Grid: true}
}

// damageAxis returns a logarithmic axis of whole decades. A rate per year is always seen beside once a year.
func (r rateCurves) damageAxis(scale frame.Frame) chart.Axis {
	var covered []float64
	hasZero := false
	for _, x := range scaleLimits(scale, r.damage) {
		hasZero = hasZero || x.High == 0
		covered = append(covered, x.High, x.Estimate)
		if x.Low > 0 { // one wide interval must not add decades without data
			covered = append(covered, max(x.Low, x.High/100))
		}
	}
	covered = sliceutil.Where(chart.Finite(covered), func(v float64) bool { return v > 0 })
	if r.isYearly || covered == nil {
		covered = append(covered, 0.8, 1.25)
	}
	low := int(math.Floor(math.Log10(slices.Min(covered))))
	high := max(low+1, int(math.Ceil(math.Log10(slices.Max(covered)))))
	a := chart.Axis{Log: true, Exact: true, Grid: true, Values: []float64{math.Pow10(low), math.Pow10(high)}}
	if hasZero {
		a.Values = append(a.Values, 0)
		a.Ticks = append(a.Ticks, plot.Tick{Value: 0, Label: "0"})
	}
	const mostSteps = 4
	stride := (high - low + mostSteps - 1) / mostSteps
	for exponent := low; exponent <= high; exponent++ {
		if exponent%stride == 0 {
			a.Ticks = append(a.Ticks, plot.Tick{Value: math.Pow10(exponent), Label: decadeLabel(exponent, low, high)})
		}
	}
	return a
}

// decadeLabel labels a power of ten on an axis between two others. All labels of an axis have the same form.
func decadeLabel(exponent, low, high int) string {
	switch {
	case exponent == 0:
		return "1"
	case low < -4 || high > 5:
		return numfmt.Power(math.Pow10(exponent), 1)
	case exponent > 0:
		return frame.Grouped(int64(math.Pow10(exponent)))
	}
	return numfmt.Fixed(math.Pow10(exponent), -exponent)
}

// ratePanel returns the panel of a column, without its heading.
func (r rateCurves) ratePanel(values *results, y chart.Axis, ink func(*canvas.Renderer) color.NRGBA) marginPanel {
	panel := marginPanel{ink: ink, y: y, chosen: values.height(r.chosen, y.Log)}
	panel.isLimit = values.kind(r.chosen, y.Log) == upperLimit
	panel.marks = func(pl *chart.Plot) {
		r.addBands(pl, values, y, ink(pl.P))
		if y.Log && r.isYearly {
			addOnceAYear(pl)
		}
		r.addEstimates(pl, values, y.Log, ink(pl.P))
	}
	return panel
}

// addBands adds the intervals. A row without an estimate has one only if its lower limit is above 0.
func (r rateCurves) addBands(pl *chart.Plot, values *results, y chart.Axis, ink color.NRGBA) {
	fill := canvas.Mix(pl.P.Background, ink, 0.2)
	var lows, highs []chart.XY
	flush := func() {
		if len(lows) == 1 { // a band would have no width
			pl.Backdrop(chart.Line(slices.Concat(lows, highs), draw.LineStyle{Color: fill, Width: 1.5 * pl.P.Mark}))
		} else if lows != nil {
			pl.Backdrop(chart.Band(lows, highs, fill))
		}
		lows, highs = nil, nil
	}
	for _, row := range r.curve.rows {
		low, high := values.lows[row], values.highs[row]
		if !(low > 0 || values.ys[row] > 0) || math.IsNaN(low+high) {
			flush()
			continue
		}
		lows = append(lows, chart.XY{X: r.data.xs[row], Y: max(low, y.Values[0])})
		highs = append(highs, chart.XY{X: r.data.xs[row], Y: high})
	}
	flush()
}

// addEstimates joins the estimates by a line. It marks each upper limit on its own, so that they form no curve.
func (r rateCurves) addEstimates(pl *chart.Plot, values *results, log bool, ink color.NRGBA) {
	p := pl.P
	for _, piece := range values.pieces(r.curve.rows, log) {
		points := pointsAt(r.data.xs, values.ys, piece)
		pl.Mark(chart.Line(points, draw.LineStyle{Color: ink, Width: 1.2 * p.Line}))
		if len(piece) == 1 {
			pl.Mark(chart.Markers(p, points, Style{Color: ink, Shape: Disc}))
		}
	}
	small := *p // twenty of them fit side by side
	small.Mark, small.Line = 0.55*p.Mark, 0.6*p.Line
	for _, row := range values.rowsOf(upperLimit, log, r.curve.rows) {
		at := chart.XY{X: r.data.xs[row], Y: values.highs[row]}
		pl.Mark(chart.UpperLimits(&small, []chart.Flag{{At: at, Color: ink}}))
	}
}

// addOnceAYear adds the line that readers compare the damage with.
func addOnceAYear(pl *chart.Plot) {
	p := pl.P
	ends := []chart.XY{{X: pl.X.Min, Y: 1}, {X: pl.X.Max, Y: 1}}
	pl.Mark(chart.Line(ends, canvas.LineStyle(Style{Color: p.Ink, Dash: []vg.Length{4.5, 2}}, p.Thin)))
	pl.Callout(chart.Callout{Wordings: []chart.Phrase{{Plain: yearMarks[0].label}}, Color: p.Ink,
		Place: chart.InLine, Anchor: ends})
}
