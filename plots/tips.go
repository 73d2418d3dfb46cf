package plots

import (
	"math"
	"strconv"
	"strings"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/internal/arith"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// A tip is the text that appears when the reader points at a mark of a figure with sliders.

// estimate is a value with its interval, whose limits are NaN if it has none.
type estimate struct{ value, low, high float64 }

// estimateAt returns the estimate in a row. The limits may be nil.
func estimateAt(values, lows, highs []float64, row int) estimate {
	if lows == nil {
		return estimate{values[row], math.NaN(), math.NaN()}
	}
	return estimate{values[row], lows[row], highs[row]}
}

// The significant digits of a tip. A value without an interval gets more, because nothing says that they are noise.
const (
	estimateDigits = 3
	exactDigits    = 6
	maxTipDigits   = 15
)

// tipNumber formats a number as plain text. It never rounds the whole part.
func tipNumber(x float64, digits int) string {
	rounded := arith.Round(x, digits)
	if size := math.Abs(x); x != 0 && !(size >= 1e-4 && size < 1e15) {
		return strings.ReplaceAll(strconv.FormatFloat(rounded, 'g', -1, 64), "-", numfmt.Minus)
	}
	_, fraction, _ := strings.Cut(strconv.FormatFloat(rounded, 'f', -1, 64), ".")
	return numfmt.Fixed(x, len(fraction))
}

// tip describes the estimate in the unit of an axis, with enough digits to tell the limits apart.
func (e estimate) tip(a chart.Axis, interval string) string {
	digits := estimateDigits
	format := func(v float64) string { return tipNumber(a.InUnit(v), digits) }
	switch {
	case math.IsNaN(e.value):
		return tipLine(a, "no value")
	case math.IsNaN(e.low + e.high):
		return tipLine(a, tipNumber(a.InUnit(e.value), exactDigits))
	}
	for digits < maxTipDigits && e.low < e.high && format(e.low) == format(e.high) {
		digits++
	}
	return tipLine(a, format(e.value)) + "\n" + interval + ": " + format(e.low) + " to " + format(e.high)
}

// positionTip describes the value of a parameter on an axis.
func positionTip(a chart.Axis, at float64) string {
	if a.Names != nil || a.Clock {
		return tipLine(a, a.Prose(at))
	}
	return tipLine(a, tipNumber(a.InUnit(at), exactDigits))
}

func tipLine(a chart.Axis, value string) string {
	return strings.TrimPrefix(a.Label+": "+value, ": ")
}

// tipText joins the lines of a tip that are not empty.
func tipText(lines ...string) string {
	return strings.Join(sliceutil.Where(lines, func(line string) bool { return line != "" }), "\n")
}

// tipName returns the heading of a series' tips, which is empty if there is only one series.
func (g grouping) tipName(s series) string {
	if g.unnamed {
		return ""
	}
	return g.legendName(s)
}

func (d *curvesData) addTips(pl *chart.Plot, s series) {
	x, y := pl.Axes()
	text := func(row int) string {
		along, across := "", positionTip(x, d.xs[row])
		if d.o.Along != "" { // x is a result
			along = inWords(d.f, d.o.Along) + ": " + d.along[row]
			across = estimateAt(d.xs, d.xLows, d.xHighs, row).tip(x, d.interval)
		}
		return tipText(d.tipName(s), along, across, d.tip(y, row))
	}
	pl.PointTips(d.positions(s.rows, y.Log), func(k int) string { return text(s.rows[k]) })
}

func (d *barsData) addTips(pl *chart.Plot) {
	x, y := pl.Axes()
	pl.Tips(func(c draw.Canvas) (tips []canvas.Tip) {
		d.eachSlot(pl, c, func(s series, row int, r vg.Rectangle) {
			r, _ = chart.Clip(c, r)
			if r.Min.Y > r.Max.Y { // a bar of height 0 keeps its tip
				return
			}
			text := tipText(d.tipName(s), positionTip(x, d.xs[row]), d.tip(y, row))
			tips = append(tips, canvas.Tip{Rectangle: r, Text: text})
		})
		return tips
	})
}

func (h *heatmap) addTips(pl *chart.Plot) {
	x, y := pl.Axes()
	pl.Tips(func(c draw.Canvas) (tips []canvas.Tip) {
		h.eachRow(pl, c, func(row int, r vg.Rectangle) {
			text := tipText(positionTip(x, h.at[row].X), positionTip(y, h.at[row].Y), h.tip(pl.Colors().Axis, row))
			tips = append(tips, canvas.Tip{Rectangle: r, Text: text})
		})
		return tips
	})
}

// tipShares are the quantiles at which a distribution has tips.
var tipShares = []float64{0.01, 0.05, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9, 0.95, 0.99, 0.999}

func (d ecdfData) addTips(pl *chart.Plot, g valueGroup) {
	x, _ := pl.Axes()
	shares := g.reached(tipShares)
	points := d.quantilePoints(g, shares)
	pl.PointTips(points, func(i int) string {
		quantile := quantileName(shares[i]) + " of " + counted(g.size(), "value")
		if g.omission.Omitted > 0 {
			quantile = quantileName(shares[i]) + "; " + g.omission.String() + ", so the curve is " + d.boundName()
		}
		value := g.quantileRange(shares[i]).text(x, func(v float64) string { return tipNumber(v, exactDigits) })
		return tipText(d.tipName(g.series), quantile, tipLine(x, value))
	})
}
