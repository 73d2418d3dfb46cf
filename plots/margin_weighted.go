package plots

import (
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// This file reads a frame of weighted trials for Margin, and adds the marks that only such a frame gets.

// The suffixes of a counter's columns in a frame of weighted trials.
const (
	perWrite      = "_per_write"
	weightedLimit = perWrite + "_high"
	basisSuffix   = "_basis"
)

// isWeighted reports whether a frame holds the rates of weighted trials.
func isWeighted(t *table) bool {
	return slices.ContainsFunc(t.f.Columns(), func(name string) bool {
		counter, ok := strings.CutSuffix(name, basisSuffix)
		return ok && t.f.Has(counter+perWrite)
	})
}

// tooWide is the basis of a rate that has enough hits, but only limits; see [evidence.HasOnlyLimits].
const tooWide = "too wide an interval"

// bases returns what the limits of a weighted rate rest on, by row, or nil for any other column.
func (t *table) bases(column string) (bases []string) {
	counter, _, isRate := strings.Cut(column, "_per_")
	c, err := t.f.Column(counter + basisSuffix)
	if !isRate || err != nil {
		return nil
	}
	bases = make([]string, c.Len())
	for row := range bases {
		if !c.Missing(row) {
			bases[row] = canvas.Literal(c.Text(row))
		}
		if bases[row] == evidence.Estimated && math.IsNaN(t.f.Float(column, row)) {
			bases[row] = tooWide
		}
	}
	return bases
}

// isRate reports whether a panel shows damage from weighted trials.
func (d *marginData) isRate(q *quantity) bool { return d.weighted && q != d.panels[0] }

// isLimit reports whether the value of a row is only an upper limit.
func (q *quantity) isLimit(row int) bool { return q.limitOnly != nil && q.limitOnly[row] }

// estimates returns the values, with NaN in place of upper limits.
func (q *quantity) estimates() []float64 {
	values := slices.Clone(q.values)
	for row := range values {
		if q.isLimit(row) {
			values[row] = math.NaN()
		}
	}
	return values
}

// readWeighted reads a column in which a row may have limits but no estimate.
func (d *marginData) readWeighted(q *quantity, name string) {
	t := d.t
	if !t.f.Has(name+"_low") || !t.f.Has(name+"_high") {
		q.values = t.numbers(name)
		return
	}
	q.values = t.sparse(name)
	q.lows, q.highs = t.limits(name, "", "", q.values)
	if t.errs != nil {
		return
	}
	q.limitOnly = make([]bool, len(q.values))
	for row, v := range q.values {
		if !math.IsNaN(v) {
			continue
		}
		if math.IsNaN(q.highs[row]) {
			t.fail("column %q, row %d: has neither an estimate nor an upper limit; run more trials", name, row)
			return
		}
		q.values[row], q.limitOnly[row] = q.highs[row], true
	}
	counter, _, _ := strings.Cut(name, "_per_")
	q.perWrite = name == counter+perWrite
	q.bases = t.bases(name)
	if perYear := counter + "_per_year"; t.f.Has(perYear+"_high") && evidence.HasPace(t.f) {
		q.yearly, q.yearlyHighs = t.rateRatio(name, perYear), t.raw(perYear+"_high")
	}
}

// rateRatio returns the common ratio of two rates of one counter, or 0 if there is none. It compares their upper limits
// only if no row has an estimate, since the limits of a rate per year are wider by a factor that differs between rows.
func (t *table) rateRatio(a, b string) float64 {
	if t.f.Has(a) && t.f.Has(b) && slices.ContainsFunc(t.sparse(b), func(v float64) bool { return v > 0 }) {
		return commonRatio(t.sparse(a), t.sparse(b))
	}
	return commonRatio(t.raw(a+"_high"), t.raw(b+"_high"))
}

// commonRatio returns the ratio of two columns if it is the same within 5 % in all rows that have one, and otherwise 0.
func commonRatio(as, bs []float64) float64 {
	var ratios []float64
	for row, b := range bs {
		if as[row] > 0 && b > 0 {
			ratios = append(ratios, as[row]/b)
		}
	}
	if ratios == nil || slices.Max(ratios) > 1.05*slices.Min(ratios) {
		return 0
	}
	return ratios[0]
}

// ratesDiffer reports whether the frame has different rates for two counters.
func (d *marginData) ratesDiffer(a, b lease.Counter) bool {
	first, second := a.String()+weightedLimit, b.String()+weightedLimit
	return d.t.f.Has(first) && d.t.f.Has(second) && slices.Compare(d.t.raw(first), d.t.raw(second)) != 0
}

// weightedHarm returns a counter per attempted write.
func (d *marginData) weightedHarm(k lease.Counter, what string) *quantity {
	name := k.String() + perWrite
	q := d.column("Damage:", name)
	q.what, q.unit = "share of "+what, ""
	d.t.loggable(name, true, q.values)
	return q
}

// weightedDropped returns the percentage of writes that are aborted or refused. Its limits are the sums of theirs.
func (d *marginData) weightedDropped() *quantity {
	q := d.column("Cost:", abortColumn)
	name := lease.Refused.String() + perWrite
	if !d.t.f.Has(name) {
		return q
	}
	refused := d.column("Cost:", name)
	if q.limitOnly == nil || refused.limitOnly == nil || d.t.errs != nil {
		return q
	}
	q.what, q.unit, q.ofAttempts = "writes stopped", "% of all attempts", true
	for row := range q.values {
		estimate, unknown := q.split(row)
		refusals, unknownRefusals := refused.split(row)
		estimate += float64(100 * refusals)
		unknown += float64(100 * unknownRefusals)
		q.lows[row] += float64(100 * refused.lows[row])
		q.highs[row] = min(q.highs[row]+float64(100*refused.highs[row]), 100)
		// A part without an estimate is ignored if it could hardly change the two digits that are shown.
		q.values[row], q.limitOnly[row] = estimate, unknown > estimate/20
		if q.limitOnly[row] {
			q.values[row] = q.highs[row]
		}
	}
	return q
}

// split returns the value of a row as an estimate or as an upper limit. The other result is 0.
func (q *quantity) split(row int) (estimate, limit float64) {
	if q.isLimit(row) {
		return 0, q.values[row]
	}
	return q.values[row], 0
}

// rateHeight returns the least height of a damage panel, in label sizes. The panels share the height of two.
func (d *marginData) rateHeight() float64 { return max(46/float64(len(d.panels)), 13) }

// rateAxis makes an axis logarithmic and at least a decade and a half long, with space below the data for labelZeros.
// Unless the user has set the axis, it gets as many ticks as suit the height of the panel.
func (d *marginData) rateAxis(a chart.Axis, q *quantity, automatic bool) chart.Axis {
	a.Log, a.Headroom = true, 0.04
	a.Lows = sliceutil.Where(a.Lows, func(v float64) bool { return v > 0 }) // an upper limit has no band down to 0
	least, most := chart.LeastPositive(a.Values), slices.Max(a.Values)
	if !automatic || slices.Contains(a.Values, 0) || least < 1e-100 || most > 1e100 {
		return a
	}
	low := math.Log10(min(least, max(chart.LeastPositive(a.Lows), least/10)))
	high := math.Log10(slices.Max(slices.Concat(a.Values, chart.Finite(a.Include))))
	missing := max(0, 1.5-(high-low))
	low, high = low-missing/2, high+missing/2

	line := 1.3 * (high - low) / (d.rateHeight() - 3) // the decades that a line of text covers
	stride := math.Ceil((high - low) / (0.35 * d.rateHeight()))
	first := stride * math.Ceil((low-line)/stride)
	low, high = min(low-line/2, first), high+0.8*line
	for exponent := first; exponent <= high; exponent += stride {
		tick := plot.Tick{Value: math.Pow10(int(exponent))}
		if q.inPercent() {
			tick.Label = numfmt.Full(100*tick.Value) + " %"
		}
		a.Ticks = append(a.Ticks, tick)
	}
	low -= line * (0.01 + float64(len(d.zeroLines(q))))
	a.From, a.To = math.Pow(10, low), math.Pow(10, high)
	return a
}

// costTicks returns three ticks from 0 that cover the values, which is as many as the small cost panel has space for.
func costTicks(most float64) []plot.Tick {
	step, _ := chart.NiceStep(1.1 * most / 2)
	return []plot.Tick{{Value: 0}, {Value: step}, {Value: 2 * step}}
}

// A yearMark is a rate that is marked in the damage panels.
type yearMark struct {
	years float64 // between two events
	label string
}

var yearMarks = []yearMark{{1, "once a year"}, {1e3, "once in 1,000 years"}, {1e6, "once in a million years"}}

// yearMarks returns the marks that lie within the axis of a panel.
func (q *quantity) yearMarks() (marks []yearMark) {
	if q.yearly == 0 || !q.chart.Y.Log {
		return nil
	}
	_, high := q.chart.Y.Range(true)
	for _, m := range yearMarks {
		if at := q.yearly / m.years; at < high && !q.chart.Y.HidesAny([]float64{at}) {
			marks = append(marks, m)
		}
	}
	return marks
}

// labelYears adds the year marks of a panel.
func labelYears(pl *chart.Plot, q *quantity) {
	for _, m := range q.yearMarks() {
		at := q.yearly / m.years
		place, anchor := chart.AtHeight, []chart.XY{{X: pl.X.Min, Y: at}}
		if m.years == 1 { // readers look for where a curve crosses it
			place, anchor = chart.InLine, append(anchor, chart.XY{X: pl.X.Max, Y: at})
			pl.Add(chart.Line(anchor, draw.LineStyle{Color: pl.P.Muted, Width: pl.P.Hair}))
		}
		pl.Callout(chart.Callout{Wordings: []chart.Phrase{{Plain: m.label}}, Color: pl.P.Muted, Place: place,
			Anchor: anchor, Optional: true, Small: true})
	}
}

// zeroLines returns the lines that are 0 at every margin.
func (d *marginData) zeroLines(q *quantity) []*protection { return sliceutil.Where(d.lines, q.isZero) }

// labelZeros lists the lines that are 0 at every margin, with the reason, at the bottom of a panel.
func (d *marginData) labelZeros(pl *chart.Plot, q *quantity) {
	p, lines := pl.P, d.zeroLines(q)
	pl.Write(func(c draw.Canvas) (texts []chart.Text) {
		for i, line := range slices.Backward(lines) {
			ink, name := d.style(p, line).Color, canvas.Clip(d.nameOf(line), 20)
			at := vg.Point{X: c.Min.X, Y: c.Min.Y + (1.2*vg.Length(len(lines)-i)-1)*p.LabelSize}
			bold, plain := p.Bold(p.LabelSize, ink), p.TextStyle(p.LabelSize, ink)
			texts = append(texts, chart.Text{Text: name, Style: bold, At: at, Align: canvas.Left})
			at.X += bold.Width(name + " ")
			value := q.weightedWords(line.rows[0])[0]
			texts = append(texts, chart.Text{Text: value, Style: plain, At: at, Align: canvas.Left})
		}
		return texts
	})
}
