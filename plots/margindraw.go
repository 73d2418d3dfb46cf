package plots

import (
	"cmp"
	"image/color"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// body returns the panels with the user's settings, and reports the settings that cannot be drawn.
func (d *marginData) body() chart.Body {
	g := chart.Panels{Columns: 1, ShareX: true, StackedHeight: d.panelHeight}
	add := func(c *chart.Chart, title, subtitle string) {
		g.Bodies, g.Titles, g.Subtitles = append(g.Bodies, c), append(g.Titles, title), append(g.Subtitles, subtitle)
	}
	for i, q := range d.panels {
		c := chart.Chart{X: d.xAxis(), Y: d.yAxis(q), Frameless: true}
		c.Marks = func(pl *chart.Plot) { d.drawPanel(pl, q) }
		q.chart = d.t.finished(c, d.settings(i))
		if d.t.errs != nil { // the next panel would repeat those of the x axis
			return nil
		}
		add(q.chart, q.title, q.heading())
	}
	d.x = d.panels[0].chart.X
	for _, q := range d.panels[1:] {
		d.x.Share(q.chart.X)
	}
	if len(d.Wild) > 0 {
		add(landmarkChart(d.x, d.Wild), "In use:", "margins of real systems, on other leases")
	}
	return g
}

// panelHeight keeps a panel high enough for its labels, and makes it higher in a wide figure.
func (d *marginData) panelHeight(p *canvas.Renderer, panel int, width vg.Length) vg.Length {
	if panel == len(d.panels) {
		return landmarkHeight(p, len(d.Wild))
	}
	crowd := vg.Length(2*(len(d.curves())-1) + max(0, len(d.references())-2))
	switch {
	case d.allZero(d.panels[panel]):
		return (4.5 + crowd) * p.LabelSize
	case d.weighted && panel == 0:
		return max(0.13*width, 6.5*p.LabelSize) + crowd*p.LabelSize
	case d.weighted:
		return vg.Length(d.rateHeight())*max(width/52, p.LabelSize) + crowd*p.LabelSize
	}
	return max(0.27*width, 12*p.LabelSize) + crowd*p.LabelSize
}

// settings returns the user's settings for a panel.
func (d *marginData) settings(panel int) Finish {
	f := d.Lower
	switch {
	case panel == 0:
		f = d.Upper
	case panel > 1:
		f.Notes, f.Over = nil, nil
	}
	f.X, f.Legend = d.Lower.X, d.Lower.Legend
	f.X.Label = cmp.Or(f.X.Label, d.XLabel)
	f.Y.Label = "" // it is in the heading
	if f.Legend == OnLines {
		f.Legend = Outside // for the overlays
	}
	return f
}

// hasDefaultX reports whether the x axis shows the margin under its default label.
func (d *marginData) hasDefaultX() bool {
	return d.X == marginColumn && d.XLabel == "" && d.Lower.X.Label == ""
}

func (d *marginData) xAxis() chart.Axis {
	first, last := d.span()
	a := chart.Axis{Label: Label(d.t.f, d.X), Values: []float64{first, last}, Exact: first < last}
	if first > 0 && first < last/2 {
		a.Values[0] = 0
	}
	if !d.hasDefaultX() {
		return a
	}
	a.Label = "safety margin of the check (ms)"
	if last >= 1000 {
		a.Label, a.Unit = "safety margin of the check (s)", 1000
	}
	if d.Lease > 0 {
		a.Label += ", on a lease of " + timetext.Exact(d.Lease)
	}
	return a
}

func (d *marginData) allZero(q *quantity) bool {
	return !slices.ContainsFunc(d.drawnValues(q), func(v float64) bool { return v != 0 })
}

// drawn returns those of the lines that a panel draws. For weighted trials, the small cost panel has only the curves,
// and a damage panel has no position for a line that is 0 throughout; see labelZeros.
func (d *marginData) drawn(lines []*protection, q *quantity) []*protection {
	return sliceutil.Where(lines, func(line *protection) bool {
		if d.isRate(q) {
			return !q.isZero(line)
		}
		return !d.weighted || !line.reference
	})
}

// drawnValues returns the values of the lines that a panel draws.
func (d *marginData) drawnValues(q *quantity) (values []float64) {
	for _, line := range d.drawn(d.lines, q) {
		values = append(values, valuesAt(q.values, line.rows)...)
	}
	return values
}

func (d *marginData) yAxis(q *quantity) chart.Axis {
	automatic := d.settings(slices.Index(d.panels, q)).Y.isZero()
	if d.allZero(q) && automatic { // there is no scale to show
		return chart.Axis{Values: []float64{-1, 1}, Exact: true, Ticks: []plot.Tick{{Value: 0}}}
	}
	var lows, highs []float64
	for _, c := range d.banded(q) {
		lows = append(lows, heights(d.points(c, q.lows))...)
		highs = append(highs, heights(d.points(c, q.highs))...)
	}
	values := d.drawnValues(q)
	if values == nil {
		values = q.values
	}
	a := intervalAxis("", values, lows, highs, true)
	if d.isRate(q) {
		return d.rateAxis(a, q, automatic)
	}
	if q != d.panels[0] {
		a.Log, a.Headroom = true, 0.08
		if least := slices.Min(values); least > 0 { // space for a label below the lowest value
			a.Include = append(a.Include, least/1.8)
		}
		return a
	}
	a.Auxiliary, a.Exact, a.Headroom = []float64{0}, !d.allZero(q), 0.1
	if q.percent && slices.Max(values) > 70 && automatic {
		a.Ticks = []plot.Tick{{Value: 0}, {Value: 50}, {Value: 100}}
	} else if d.weighted && automatic && slices.Min(values) >= 0 && slices.Max(values) > 0 {
		a.Ticks = costTicks(slices.Max(values))
	}
	if slices.Min(values) >= 0 {
		a.Unsigned, a.Footroom = true, 0.04
	}
	return a
}

// banded returns the curves that have a band. One that says "0 at every margin" has none.
func (d *marginData) banded(q *quantity) []*protection {
	return sliceutil.Where(d.drawn(d.curves(), q), func(c *protection) bool {
		return q.lows != nil && !d.allZero(q) && !d.staysAtZero(c, q)
	})
}

// results returns a quantity as one curve draws it: without limits, if that curve has no band.
func (d *marginData) results(c *protection, q *quantity) *results {
	if !slices.Contains(d.banded(q), c) {
		return &results{ys: q.values}
	}
	return &results{ys: q.estimates(), lows: q.lows, highs: q.highs}
}

// position returns where a reading is drawn.
func (d *marginData) position(c *protection, q *quantity, r reading, log bool) chart.XY {
	if r.row >= 0 {
		r.Y = d.results(c, q).height(r.row, log)
	}
	return r.XY
}

// nameAnchor returns the points beside which a curve is named: its longest stretch, or else its upper limits.
func (d *marginData) nameAnchor(c *protection, q *quantity, log bool) []chart.XY {
	r, rows := d.results(c, q), c.rows
	if pieces := r.pieces(c.rows, log); pieces != nil {
		rows = slices.MaxFunc(pieces, func(a, b []int) int { return len(a) - len(b) })
	}
	return pointsAt(d.xs, r.heights(log), rows)
}

// hasUpperLimits reports whether a panel draws rows without events as upper limits.
func (d *marginData) hasUpperLimits() bool {
	for _, q := range d.panels[1:] {
		for _, c := range d.banded(q) {
			if d.results(c, q).rowsOf(upperLimit, true, c.rows) != nil {
				return true
			}
		}
	}
	return false
}

// named reports whether the lines carry their names, as they do unless the user asked for a legend or for none.
func (d *marginData) named() bool { return d.Lower.Legend == "" || d.Lower.Legend == OnLines }

// drawPanel adds the marks of a panel from back to front, and then its labels.
func (d *marginData) drawPanel(pl *chart.Plot, q *quantity) {
	p := pl.P
	_, y := pl.Axes()
	pl.ReserveRight(1.3 * p.Mark)
	if d.waste != nil && q == d.panels[0] {
		pl.Backdrop(chart.Band(d.waste.late, d.waste.aborted, wasteFill(p)))
	}
	d.drawBands(pl, q)
	if d.Chosen != nil {
		d.drawChosen(pl, q)
	}
	var flagged flags
	curves, width := d.drawn(d.curves(), q), 1.3*p.Line
	if d.isRate(q) { // a steep line would cover its band
		width = 0.9 * p.Line
	}
	for _, c := range curves {
		r, style := d.results(c, q), d.style(p, c)
		for _, piece := range r.pieces(c.rows, y.Log) {
			points := pointsAt(d.xs, q.values, piece)
			pl.Mark(chart.Line(points, canvas.LineStyle(style, width)))
			if len(piece) == 1 && len(c.rows) > 1 { // filled markers are for the labelled points
				pl.Mark(chart.HollowMarkers(p, points, style))
			}
		}
		for _, row := range r.rowsOf(upperLimit, y.Log, c.rows) {
			flagged.add(r, row, y.Log, chart.Flag{At: chart.XY{X: d.xs[row]}, Color: style.Color})
		}
	}
	for _, r := range d.drawn(d.references(), q) {
		ends, style := d.across(r, q), d.style(p, r)
		pl.Mark(chart.Line(ends, canvas.LineStyle(style, p.Line)))
		if q.isLimit(r.rows[0]) {
			flagged.limits = append(flagged.limits,
				chart.Flag{At: ends[0], Color: style.Color}, chart.Flag{At: ends[1], Color: style.Color})
		}
	}
	pl.Mark(chart.UpperLimits(p, flagged.limits))
	for _, c := range curves {
		for _, r := range d.readings(c, q) {
			if at := d.position(c, q, r, y.Log); at == r.XY && !r.limitOnly { // an upper limit has its own mark
				pl.Mark(chart.Markers(p, []chart.XY{at}, d.style(p, c)))
			}
		}
	}
	for _, line := range d.lines {
		if !d.named() && line.name != "" {
			pl.Legend.AddLine(d.nameOf(line), d.style(p, line), true, false)
		}
	}
	d.addLabels(pl, q)
}

// drawChosen adds the vertical line at the chosen margin. In a panel of rates it ends at the first curve, because the
// year marks need the space below.
func (d *marginData) drawChosen(pl *chart.Plot, q *quantity) {
	x, style := milliseconds(*d.Chosen), draw.LineStyle{Color: pl.P.Muted, Width: pl.P.Thin}
	if r, ok := d.read(d.curves()[0], q, x); ok && d.isRate(q) && r.Y > 0 {
		pl.Mark(chart.Line([]chart.XY{{X: x, Y: pl.Y.Max}, r.XY}, style))
		return
	}
	pl.Mark(chart.VerticalLine(x, style))
}

// drawBands adds the intervals of the curves.
func (d *marginData) drawBands(pl *chart.Plot, q *quantity) {
	p := pl.P
	_, y := pl.Axes()
	for _, c := range d.banded(q) {
		tint := d.style(p, c).Color
		if len(d.curves()) == 1 && !d.weighted { // purple is the colour of the wasted writes
			tint = p.Muted
		}
		fill := chart.BandFill(p, tint)
		if len(d.curves()) == 1 && d.weighted {
			fill = wasteFill(p)
		}
		for _, piece := range d.results(c, q).pieces(c.rows, y.Log) {
			lows, highs := pointsAt(d.xs, q.lows, piece), pointsAt(d.xs, q.highs, piece)
			if len(piece) == 1 { // a band would have no width
				bar := draw.LineStyle{Color: canvas.Mix(p.Background, tint, 0.35), Width: 1.5 * p.Mark}
				pl.Backdrop(chart.Line(slices.Concat(lows, highs), bar))
			} else {
				pl.Backdrop(chart.Band(lows, highs, fill))
			}
		}
	}
}

// across returns the ends of a reference line.
func (d *marginData) across(r *protection, q *quantity) []chart.XY {
	low, high := d.x.Range(false)
	return []chart.XY{{X: low, Y: q.values[r.rows[0]]}, {X: high, Y: q.values[r.rows[0]]}}
}

// readings returns the points of a curve that get a marker and a value: the chosen margin and both ends.
func (d *marginData) readings(c *protection, q *quantity) (out []reading) {
	xs := []float64{d.xs[c.rows[len(c.rows)-1]], d.xs[c.rows[0]]}
	if d.Chosen != nil {
		xs = slices.Insert(xs, 0, milliseconds(*d.Chosen))
	}
	for i, x := range xs {
		if r, ok := d.read(c, q, x); ok && !slices.Contains(xs[:i], x) {
			out = append(out, r)
		}
	}
	return out
}

// addLabels adds the labels of a panel. Those with the fewest good positions come first.
func (d *marginData) addLabels(pl *chart.Plot, q *quantity) {
	p := pl.P
	_, y := pl.Axes()
	add := func(line *protection, place chart.Placement, anchor []chart.XY, wordings []chart.Phrase) {
		if len(wordings) > 0 {
			pl.Callout(chart.Callout{Wordings: wordings, Color: d.style(p, line).Color, Place: place, Anchor: anchor})
		}
	}
	if d.allZero(q) && (d.named() && len(d.lines) > 1 || d.isRate(q)) {
		anchor := d.across(d.curves()[0], q)
		pl.Callout(chart.Callout{Wordings: d.nothingWords(q), Color: p.Ink, Place: chart.InLine, Anchor: anchor})
		return
	}
	if d.named() {
		d.labelReferences(pl, q)
	}
	if d.isRate(q) {
		labelYears(pl, q)
		d.labelZeros(pl, q)
	}
	curves := d.drawn(d.curves(), q)
	for _, c := range curves {
		for _, r := range d.readings(c, q) {
			add(c, chart.AtPoint, []chart.XY{d.position(c, q, r, y.Log)}, d.readingWords(c, q, r))
		}
	}
	if w := d.waste; w != nil && q == d.panels[0] {
		add(d.line(lease.Check), chart.InArea, outlineBetween(w.late, w.aborted), d.wasteWords())
	}
	for _, c := range curves {
		if d.named() {
			add(c, chart.BesideLine, d.nameAnchor(c, q, y.Log), d.curveWords(c, q))
		}
	}
	if d.Chosen != nil && q == d.panels[0] && !d.chosenIsOnACurve() {
		d.labelUnmeasured(pl)
	}
}

func outlineBetween(lower, upper []chart.XY) []chart.XY {
	outline := slices.Concat(lower, upper)
	slices.Reverse(outline[:len(lower)])
	return outline
}

// labelReferences names the reference lines. Those that coincide share a label.
func (d *marginData) labelReferences(pl *chart.Plot, q *quantity) {
	references := d.drawn(d.references(), q)
	for _, r := range references {
		same := sliceutil.Where(references, func(other *protection) bool {
			return q.values[other.rows[0]] == q.values[r.rows[0]]
		})
		c := chart.Callout{Wordings: d.referenceWords(same, q), Place: chart.InLine, Anchor: d.across(r, q)}
		c.Color = d.style(pl.P, r).Color
		if len(same) > 1 {
			c.Color = pl.P.Muted
		}
		if r == same[0] {
			pl.Callout(c)
		}
	}
}

func (d *marginData) chosenIsOnACurve() bool {
	return slices.ContainsFunc(d.curves(), func(c *protection) bool {
		_, ok := d.read(c, d.panels[0], milliseconds(*d.Chosen))
		return ok
	})
}

// labelUnmeasured says, at the nearest edge of the panel, that there are no values at the chosen margin.
func (d *marginData) labelUnmeasured(pl *chart.Plot) {
	x, text := milliseconds(*d.Chosen), "chosen "+timetext.Exact(*d.Chosen)+": not measured"
	switch {
	case x > pl.X.Max:
		x, text = pl.X.Max, text+" →"
	case x < pl.X.Min:
		x, text = pl.X.Min, "← "+text
	}
	at := chart.XY{X: x, Y: (pl.Y.Min + pl.Y.Max) / 2}
	pl.Callout(chart.Callout{Wordings: []chart.Phrase{{Plain: text}}, Color: pl.P.Ink, Anchor: []chart.XY{at}})
}

// style returns the style of a line, which is the same in all panels. No protection is vermilion, fencing is
// green, and the check is purple.
func (d *marginData) style(p *canvas.Renderer, line *protection) Style {
	switch line.name {
	case lease.Unprotected.Name:
		return Style{Color: harmInk(p), Shape: Disc, Dash: []vg.Length{1, 1.4}}
	case lease.Fencing.Name:
		return Style{Color: fenceInk(p), Shape: Disc, Dash: []vg.Length{4.5, 2}}
	case lease.Check.Name:
		return Style{Color: checkInk(p), Shape: Disc}
	}
	styles := []Style{
		{Color: checkInk(p), Shape: Disc},
		{Color: p.Series[0].Color, Shape: Square, Dash: []vg.Length{4, 1.2, 1, 1.2}},
		{Color: p.Muted, Shape: Diamond, Dash: []vg.Length{2, 1}},
		{Color: timeInk(p), Shape: Triangle, Dash: []vg.Length{8, 1.5}},
		{Color: p.Ink, Shape: Plus, Dash: []vg.Length{4, 1, 1, 1, 1, 1}},
	}
	next := 0
	if _, builtIn := lookOfPosture(line.name); builtIn || line.reference || d.line(lease.Check) != nil {
		next = 1
	}
	for _, other := range d.lines[:slices.Index(d.lines, line)] {
		if !slices.Contains([]string{lease.Unprotected.Name, lease.Fencing.Name, lease.Check.Name}, other.name) {
			next++
		}
	}
	style := styles[next%len(styles)]
	if look, builtIn := lookOfPosture(line.name); builtIn {
		style.Color = look.ink(p)
	}
	return style
}

// wasteFill is the colour of a margin, and of the good writes that it aborts.
func wasteFill(p *canvas.Renderer) color.NRGBA {
	return canvas.Mix(p.Background, p.Series[3].Color, 0.27)
}
