package plots

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/colname"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// legend says what is simulated and what is a formula. The series have their names beside them.
func (d costsData) legend(pl *chart.Plot) (l chart.Legend) {
	p := pl.P
	_, y := pl.Axes()
	grey, simulated := Style{Color: p.Muted, Shape: Disc}, "simulated"
	if d.hasWhiskers(y.Log) {
		simulated += ", with " + d.limits
	}
	l.Add(simulated, func(p *canvas.Renderer, c vg.Canvas, r vg.Rectangle) {
		if middle := (r.Min.Y + r.Max.Y) / 2; d.o.X != "" {
			canvas.StrokePath(c, canvas.Segment(nil, r.Min.X, middle, r.Max.X, middle), p.Muted, p.Thin)
		}
		chart.MarkThumb(grey)(p, c, r)
	})
	if d.hasFormulas() {
		l.Add("formula", func(p *canvas.Renderer, c vg.Canvas, r vg.Rectangle) {
			middle := r.Min.Add(r.Max).Scale(0.5)
			if d.o.X == "" {
				formulaLine(p, c, grey, stub(middle, 0, 2*p.Mark))
				return
			}
			formulaLine(p, c, grey, stub(middle, r.Size().X/2, 0))
		})
	}
	if d.hasLimits(y.Log) {
		l.Add(noEvent, chart.LimitThumb(p.Muted))
	}
	if d.hasDiamonds(y.Log) {
		l.Add(evidence.NoneSeen, chart.UnseenThumb(p.Muted))
	}
	if d.gaps() != nil {
		l.Add(evidence.NoValue, chart.GapThumb(Style{Color: p.Muted, Shape: gapShapes[0]}))
	}
	if trouble := d.trouble(); trouble != "" {
		l.Add("some runs "+trouble, chart.RingThumb)
	}
	return l
}

// stub returns a line that reaches so far to both sides of a point.
func stub(at vg.Point, x, y vg.Length) []vg.Point {
	return []vg.Point{{X: at.X - x, Y: at.Y - y}, {X: at.X + x, Y: at.Y + y}}
}

// formulaLine is wide and pale, so that measurements which agree with it can be seen on it.
func formulaLine(p *canvas.Renderer, c vg.Canvas, s Style, through []vg.Point) {
	dc := draw.Canvas{Canvas: c}
	dc.StrokeLines(formulaStyle(p, s), through)
}

func formulaStyle(p *canvas.Renderer, s Style) draw.LineStyle {
	return draw.LineStyle{Color: canvas.Mix(p.Background, s.Color, 0.3), Width: 3.5 * p.Line}
}

// linesBody returns the chart over X.
func (d costsData) linesBody(t *table) chartBody {
	x := chart.Axis{Label: d.o.XLabel, Values: append(d.xs(), d.gaps()...), TicksAtValues: true}
	return chartBody{
		Chart:     &chart.Chart{X: x, Y: d.measureAxis(), Marks: d.lines, Series: d.names(), MinHeight: d.linesHeight},
		columns:   t.columns(d.o.X, d.o.Measure),
		points:    costSeries{points: d.points()}.drawn(false),
		logPoints: costSeries{points: d.points()}.drawn(true),
	}
}

// lines adds the formulas, the intervals and the measurements, in that order, so that no measurement is hidden.
func (d costsData) lines(pl *chart.Plot) {
	p, styles := pl.P, d.styles(pl.P, pl.Series)
	for i, s := range d.series {
		pl.Backdrop(s.formula(p, styles[i]))
	}
	for i, s := range d.series {
		s.addIntervals(pl, styles[i])
	}
	addCostFlags(pl, d.series, styles)
	for i, s := range d.series {
		s.addMeans(pl, styles[i], 0.7*p.Line)
	}
	d.addLabels(pl, styles)
	pl.Legend = d.legend(pl)
}

func (s costSeries) addIntervals(pl *chart.Plot, style Style) {
	_, y := pl.Axes()
	wide := s.where(func(q costPoint) bool { return q.low < q.high && !q.isLimit(y.Log) })
	pale := canvas.Mix(pl.P.Background, style.Color, 0.5)
	pl.Mark(chart.Whiskers(pl.P, wide.along(costPoint.lower), wide.along(costPoint.upper), pale))
}

func (s costSeries) addMeans(pl *chart.Plot, style Style, width vg.Length) {
	_, y := pl.Axes()
	means := s.where(func(q costPoint) bool { return !q.isFlag(y.Log) }).drawn(y.Log)
	pl.Mark(chart.Line(s.line(y.Log), canvas.LineStyle(style, width)), chart.Markers(pl.P, means, style))
	pl.Mark(chart.Rings(pl.P, s.where(costPoint.partial).drawn(y.Log)))
}

// addCostFlags adds the marks of the gaps and the upper limits.
func addCostFlags(pl *chart.Plot, all []costSeries, styles []Style) {
	_, y := pl.Axes()
	var flagged flags
	for i, s := range all {
		for _, x := range s.gaps {
			flag := chart.Flag{At: chart.XY{X: x}, Color: styles[i].Color, Shape: gapShapes[0]}
			flagged.gaps = append(flagged.gaps, flag)
		}
		for _, at := range s.where(func(q costPoint) bool { return q.isLimit(y.Log) }).drawn(y.Log) {
			flagged.limits = append(flagged.limits, chart.Flag{At: at, Color: styles[i].Color})
		}
		for _, at := range s.where(func(q costPoint) bool { return q.unseen && !q.isLimit(y.Log) }).drawn(y.Log) {
			flagged.limits = append(flagged.limits, chart.Flag{At: at, Color: styles[i].Color, Shape: chart.Unseen})
		}
	}
	if flagged.gaps != nil {
		pl.ReserveGapStrip()
	}
	pl.Mark(chart.Gaps(pl.P, flagged.gaps), chart.UpperLimits(pl.P, flagged.limits))
}

// labelLine is the distance between the lines of a label, in tick sizes.
const labelLine = 1.2

// addLabels adds the names and formulas to the right of the data, each joined to the end of its line.
func (d costsData) addLabels(pl *chart.Plot, styles []Style) {
	p := pl.P
	_, axis := pl.Axes()
	indent := 2.6 * p.TickSize
	for _, s := range d.series {
		lines, _ := d.label(p, s)
		for _, line := range lines {
			pl.ReserveRight(indent + p.Bold(p.TickSize, p.Ink).Width(line))
		}
	}
	heights := sliceutil.Map(d.series, func(s costSeries) vg.Length { return d.labelHeight(p, s) })
	pl.Add(chart.Painter(func(c draw.Canvas, inner *plot.Plot) {
		ends := sliceutil.Map(d.series, func(s costSeries) vg.Point {
			visible := sliceutil.Where(chart.Project(&c, inner, s.drawn(axis.Log)), c.Contains)
			if visible == nil || d.endsEarly(s) { // at the height of its last point, the line would seem to go on
				return vg.Point{X: c.Max.X + indent, Y: c.Min.Y}
			}
			return visible[len(visible)-1]
		})
		wanted := sliceutil.Map(ends, func(end vg.Point) vg.Length { return end.Y })
		for i, y := range chart.Stack(wanted, heights, c.Min.Y, c.Max.Y) {
			mark := vg.Point{X: c.Max.X + indent - 0.8*p.TickSize, Y: y}
			leader := draw.LineStyle{Color: styles[i].Color, Width: p.Hair, Dashes: []vg.Length{p.Thin, 2 * p.Thin}}
			if c.Contains(ends[i]) {
				c.StrokeLines(leader, []vg.Point{ends[i], {X: c.Max.X, Y: ends[i].Y}, mark})
			}
			canvas.DrawShape(styles[i].Shape, c, mark, 0.8*p.Mark, p.Thin, styles[i].Color)
			lines, formulaAt := d.label(p, d.series[i])
			for k, line := range lines {
				style := p.TextStyle(p.TickSize, p.Ink)
				if k >= formulaAt {
					style = p.Bold(p.TickSize, canvas.Mix(styles[i].Color, p.Ink, 0.2))
				}
				above := (vg.Length(len(lines)-1)/2 - vg.Length(k)) * labelLine * p.TickSize
				p.Write(c, style, vg.Point{X: c.Max.X + indent, Y: y + above}, canvas.Left, line)
			}
		}
	}))
}

// styles gives a name the colour that it has in other panels. When colours run out, they come again with other shapes.
func (d costsData) styles(p *canvas.Renderer, known []string) []Style {
	all := sliceutil.Distinct(slices.Concat(known, d.names()))
	return sliceutil.Map(d.names(), func(name string) Style {
		i, n := slices.Index(all, name), len(p.Series)
		return Style{Color: p.Series[i%n].Color, Shape: p.Series[(i+3*(i/n))%n].Shape}
	})
}

// formula draws the formula where there is one: a short line where it is known for one point alone.
func (s costSeries) formula(p *canvas.Renderer, style Style) chart.Painter {
	return func(c draw.Canvas, pl *plot.Plot) {
		var piece []chart.XY
		for _, q := range append(s.along(costPoint.predicted), chart.XY{X: 0, Y: math.NaN()}) {
			if !math.IsNaN(q.Y) && !math.IsInf(q.Y, 0) {
				piece = append(piece, q)
				continue
			}
			if line := chart.Project(&c, pl, piece); len(line) == 1 && c.Contains(line[0]) {
				formulaLine(p, c, style, stub(line[0], 3*p.Mark, 0))
			} else if len(line) > 1 {
				chart.Line(piece, formulaStyle(p, style))(c, pl)
			}
			piece = nil
		}
	}
}

// label returns the lines of the text at a series: its names, and from line formulaAt on its formulas.
func (d costsData) label(p *canvas.Renderer, s costSeries) (lines []string, formulaAt int) {
	_, unit := colname.Split(Label(d.f, d.o.X)) // the axis may show another
	unit = strings.TrimRight(" "+unit, " ")
	lines = packed(p, strings.SplitAfter(s.name(), ", "))
	if d.endsEarly(s) {
		lines = append(lines, "(no value beyond "+numfmt.Prose(s.points[len(s.points)-1].x)+unit+")")
	}
	if s.written == nil {
		return lines, len(lines)
	}
	pieces := strings.SplitAfter(strings.Join(s.written, " or "), "+")
	known := sliceutil.Where(s.points, func(q costPoint) bool { return !math.IsNaN(q.formula) })
	if len(known) < len(s.points) {
		pieces = append(pieces, " at "+inWords(d.f, d.o.X)+" "+rangeText(known[0].x, known[len(known)-1].x, "")+unit)
	}
	return append(lines, packed(p, pieces)...), len(lines)
}

// packed fills the lines of a label with pieces, and breaks a piece only if it is too long for a line.
func packed(p *canvas.Renderer, pieces []string) (lines []string) {
	style, width := p.TextStyle(p.TickSize, p.Ink), 20*p.TickSize
	for _, line := range display.Fill(pieces, "", width, style.Width) {
		for _, part := range p.Wrap(p.TickSize, line, 1.15*width) { // wrap measures bold type
			lines = append(lines, canvas.Elide(style, part, 1.15*width))
		}
	}
	return lines
}

func (d costsData) endsEarly(s costSeries) bool {
	return s.points[len(s.points)-1].x < slices.Max(d.xs())
}

func (d costsData) labelHeight(p *canvas.Renderer, s costSeries) vg.Length {
	lines, _ := d.label(p, s)
	return vg.Length(len(lines))*labelLine*p.TickSize + p.TickSize/4
}

func (d costsData) linesHeight(p *canvas.Renderer) vg.Length {
	labels := 4 * p.LabelSize // the horizontal axis
	for _, s := range d.series {
		labels += d.labelHeight(p, s)
	}
	return max(labels, 23*p.LabelSize)
}

// dotsBody returns the chart with a row for each algorithm, the cheapest at the top.
func (d costsData) dotsBody(t *table) chartBody {
	rows := slices.Clone(d.series)
	slices.SortStableFunc(rows, func(a, b costSeries) int { return cmp.Compare(a.points[0].y, b.points[0].y) })
	slices.Reverse(rows)
	names := sliceutil.Map(rows, costSeries.name)
	b := chartBody{
		Chart: &chart.Chart{
			X:         d.measureAxis(),
			Y:         chart.Axis{Names: names, Grid: true},
			Marks:     func(pl *chart.Plot) { d.dots(pl, rows) },
			RowHeight: func(p *canvas.Renderer, _ vg.Length) vg.Length { return 1.6 * p.LabelSize },
		},
		columns: append(t.columns(d.o.Measure), frame.Strings("algorithm", names)),
	}
	for i, s := range rows {
		b.points = append(b.points, chart.XY{X: s.points[0].y, Y: float64(i)})
	}
	return b
}

// dots adds a dot for each row, with its value to the right of the data.
func (d costsData) dots(pl *chart.Plot, rows []costSeries) {
	p, style := pl.P, Style{Color: pl.P.Series[0].Color, Shape: Disc}
	x, _ := pl.Axes()
	for i, s := range rows {
		q := s.points[0]
		at := func(x float64) []chart.XY { return []chart.XY{{X: x, Y: float64(i)}} }
		pl.Backdrop(chart.Painter(func(c draw.Canvas, inner *plot.Plot) {
			if formula := chart.Project(&c, inner, at(q.formula))[0]; !math.IsNaN(q.formula) && c.Contains(formula) {
				formulaLine(p, c, style, stub(formula, 0, 2*p.Mark))
			}
		}))
		if q.low < q.high {
			pl.Mark(chart.Whiskers(p, at(q.low), at(q.high), style.Color))
		}
		if q.unseen {
			pl.Mark(chart.UpperLimits(p, []chart.Flag{{At: at(0)[0], Color: style.Color, Shape: chart.Unseen}}))
		} else {
			pl.Mark(chart.Markers(p, at(q.y), style))
		}
		if q.partial() {
			pl.Mark(chart.Rings(p, at(q.y)))
		}
		text := p.TextStyle(p.TickSize, p.Ink)
		value := canvas.Elide(text, s.value(x), 0.3*pl.Width)
		pl.ReserveRight(p.TickSize + text.Width(value))
		pl.Write(func(c draw.Canvas) []chart.Text {
			at := vg.Point{X: c.Max.X + p.TickSize, Y: c.Y(pl.Y.Norm(float64(i)))}
			if !c.ContainsY(at.Y) {
				return nil
			}
			return []chart.Text{{Text: value, Style: text, At: at}}
		})
	}
	pl.Legend = d.legend(pl)
}

// value returns the text beside a dot, in the unit of the axis.
func (s costSeries) value(a chart.Axis) string {
	q := s.points[0]
	mean, formula := s.trend(a), a.Prose(q.formula)
	switch {
	case math.IsNaN(q.formula):
		return mean
	case s.written == nil || s.written[0] == formula:
		return mean + "; formula " + formula
	}
	return mean + "; formula " + s.written[0] + " = " + formula
}
