package plots

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/frame"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// Band draws many signed values over the shaded band in which they should lie, such as a clock's offset and its promised
// bound. Values outside the band are drawn as crosses and counted in the caption.
type Band struct {
	// X and Y are columns of numbers. Durations are in milliseconds. A row whose Y is missing or NaN adds only to the band.
	X, Y string
	// By is the column that tells series apart; "" means that all rows are one. Each series has its own band.
	By string
	// Styles sets names and looks by value. It may be nil.
	Styles *Styles
	// Low and High are the columns with the edges of the band; "" for both is no band. A missing edge leaves a gap.
	Low, High string
	// Joined draws each series as a line. Rows with the same X keep their order, so that two of them make a step.
	Joined bool
	// BandName is what the legend and the caption call the band, without an article. Default "bound".
	BandName string
	// XLabel and YLabel stand at the axes, with units. Default the columns' names and units.
	XLabel, YLabel string
	Title          string
}

// Figure returns the chart of a frame. A column that is not there, a missing X, an infinite cell, Low above High, more
// series than can be told apart, and a frame with nothing to draw are errors.
func (o Band) Figure(f frame.Frame) (*Figure, error) {
	t, banded := tableOf("band", f).withStyles(o.Styles), o.Low != "" || o.High != ""
	if !t.set("X", o.X, "Y", o.Y) || banded && !t.set("Low", o.Low, "High", o.High) {
		return nil, t.err()
	}
	xs, ys, lows, highs := t.numbers(o.X), t.sparse(o.Y), t.sparse(o.Low), t.sparse(o.High)
	o.XLabel, o.YLabel, o.BandName = t.label(o.XLabel, o.X), t.label(o.YLabel, o.Y), cmp.Or(o.BandName, "bound")
	d := bandData{o: o, grouping: t.group(groupOptions{by: nonEmpty(o.By, nil), fallback: inWords(f, o.Y)})}
	if most := len(Paper().Series); len(d.colours) > most {
		t.fail("column %q has %d series: at most %d can be drawn in distinct styles", o.By, len(d.colours), most)
	}
	if err := t.err(); err != nil {
		return nil, err
	}
	d.bands = make([]bandSeries, len(d.colours))
	for _, s := range d.series {
		sortBy(s.rows, xs)
		for _, i := range s.rows {
			if lows[i] > highs[i] {
				t.fail("columns %q and %q, row %d: %v and %v: the lower limit must not exceed the upper limit",
					o.Low, o.High, i, lows[i], highs[i])
				return nil, t.err()
			}
			d.bands[s.colour].add(xs[i], ys[i], lows[i], highs[i])
		}
	}
	if !slices.ContainsFunc(d.bands, func(s bandSeries) bool { return s.points != nil || s.banded }) {
		t.fail("column %q: every cell is missing and there is no band; there is nothing to draw", o.Y)
		return nil, t.err()
	}
	describe := func(c *chart.Chart) (caption, alt string) {
		return d.verdict(), sentences("The y axis shows "+quotedLabel(c.Y), "The x axis shows "+quotedLabel(c.X),
			d.verdict(), d.ranges(c.Y))
	}
	return t.figure(chartBody{
		Chart: &chart.Chart{
			X:     chart.Axis{Label: o.XLabel, Values: xs},
			Y:     chart.Axis{Label: o.YLabel, Values: chart.Finite(slices.Concat(ys, lows, highs)), Grid: true},
			Marks: d.marks, Series: keysOf(d.colourValues), Aspect: 0.55,
		},
		grouping: d.grouping,
		columns:  t.columns(o.X, o.Y),
		subject:  yAgainstX(f, nonEmpty(o.By, nil), Facets{}),
		describe: describe,
	}, o.Title, Finish{})
}

// sparse returns the numbers of a column that may have gaps, which are NaN. The column "" is all gaps.
func (t *table) sparse(name string) []float64 {
	if name == "" {
		return slices.Repeat([]float64{math.NaN()}, t.f.Rows())
	}
	values := t.raw(name)
	if i := slices.IndexFunc(values, func(v float64) bool { return math.Abs(v) > chart.MaxValue }); i >= 0 {
		t.fail("column %q, row %d: is %v; must be missing or within ±%v", name, i, values[i], chart.MaxValue)
	}
	return values
}

// bandSeries is one series, from left to right.
type bandSeries struct {
	points, outside []chart.XY
	lows, highs     []chart.XY // NaN where the band has a gap
	banded          bool       // some row has a band
	bounded         int        // the number of points that have a band
}

func (s *bandSeries) add(x, y, low, high float64) {
	banded := low <= high // false for NaN
	if !banded {
		low, high = math.NaN(), math.NaN()
	}
	s.banded = s.banded || banded
	s.lows, s.highs = append(s.lows, chart.XY{X: x, Y: low}), append(s.highs, chart.XY{X: x, Y: high})
	if math.IsNaN(y) {
		return
	}
	s.points = append(s.points, chart.XY{X: x, Y: y})
	if banded {
		s.bounded++
		if y < low || y > high {
			s.outside = append(s.outside, chart.XY{X: x, Y: y})
		}
	}
}

type bandData struct {
	grouping
	o     Band
	bands []bandSeries // by colour
}

// marks adds the bands, their edges, the values and the crosses, in that order. Fills are opaque, so this keeps a wide
// band from hiding a narrow one.
func (d bandData) marks(pl *chart.Plot) {
	p, cross := pl.P, Style{Color: pl.P.Ink, Shape: Times}
	var edges, values, crosses []plot.Plotter
	var others chart.Legend
	for i, style := range d.colourStyles(pl) {
		s := d.bands[i]
		if s.banded {
			fill := canvas.Mix(p.Faint, p.Background, 0.4)
			edge := draw.LineStyle{Color: canvas.Mix(style.Color, p.Background, 0.5), Width: p.Hair}
			pl.Backdrop(chart.Band(s.lows, s.highs, fill))
			edges = append(edges, chart.Line(s.lows, edge), chart.Line(s.highs, edge))
			others.Add(d.o.BandName, chart.AreaThumb(Style{Color: fill}))
		}
		if joined := d.o.Joined && len(s.points) > 1; joined {
			values = append(values, chart.Line(s.points, canvas.LineStyle(style, p.Line)))
			pl.Legend.AddLine(d.colours[i], style, true, false)
			pl.NameLine(d.colours[i], s.points, style)
		} else if s.points != nil {
			values = append(values, chart.Markers(fine(p), s.points, canvas.WithMarker(style)))
			pl.Legend.AddMarker(d.colours[i], style)
		}
		if s.outside != nil {
			crosses = append(crosses, chart.Markers(p, s.outside, cross))
			others.Add("outside", chart.MarkThumb(cross))
		}
	}
	pl.Mark(slices.Concat(edges, values, crosses)...)
	pl.Legend = append(pl.Legend, others...)
}

// fine returns a renderer with small markers and thin lines, for thousands of points.
func fine(p *canvas.Renderer) *canvas.Renderer {
	fine := *p
	fine.Mark, fine.Line, fine.Thin = 0.45*p.Mark, p.Hair, p.Hair
	return &fine
}

// verdict counts the values outside the band.
func (d bandData) verdict() string {
	bounded, outside := 0, 0
	for _, s := range d.bands {
		bounded, outside = bounded+s.bounded, outside+len(s.outside)
	}
	if bounded == 0 {
		return ""
	}
	return fmt.Sprintf("%d of %s %s outside the %s",
		outside, counted(bounded, "value"), verb(outside, "lies", "lie"), canvas.PlainText(d.o.BandName))
}

// ranges says from where to where each series goes.
func (d bandData) ranges(axis chart.Axis) string {
	var parts []string
	for i, s := range d.bands {
		if _, _, low, high := chart.Extent(s.points); s.points != nil {
			extent := trend(inUnit(axis, []float64{low, high}), true)
			parts = append(parts, forName(d.colours[i])+"the value "+extent+unitSuffix(axis))
		}
	}
	return canvas.PlainText(sentences(parts...))
}
