package plots

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// dots returns the chart on axes that Figure.With draws in place of bars. Released programs set a logarithmic
// scale, limits, lines and notes on these figures, in units per trial. A table of bars has no axis for them.
func (o groupChart) dots(groups, series []string, rows map[[2]string]int) (*Figure, error) {
	t := tableOf(o.t.chart, o.t.f)
	counters, unit := t.counters(o.onAxes)
	if err := t.err(); err != nil {
		return nil, err
	}
	by := inWords(t.f, o.group)
	dots := dotChart{series: series, panels: panelsOf(counters, groups, series, rows), unit: unit}
	if o.group == "" {
		by, groups = "counter", dots.turn()
	}
	if len(dots.panels) == 1 && dots.panels[0].title != "" && unit != dots.panels[0].title {
		dots.unit = joinNames(dots.panels[0].title, unit) // a single panel has no heading
	}
	what := fmt.Sprintf("%s show “%s”. They are grouped by %s (%s). Each group has a dot for %s",
		dots.what(), unit, by, strings.Join(groups, ", "), textutil.Join(series, "and"))
	return t.figure(chartBody{
		Chart:   dots.chart(),
		columns: []frame.Column{computed(unit), frame.Strings(by, dots.panels[0].names())},
		points:  dots.points(),
		describe: func(c *chart.Chart) (caption, alt string) {
			return whiskerSentences(counters, dots, c.X), dots.alt(what, c.X.Log)
		},
		subject: func(c *chart.Chart) subject { return subject{canvas.PlainText(axisWords(c.X)), " by " + by} },
	}, o.title, Finish{})
}

// dotChart is the validated data of a chart of counters: rows of dots with their intervals. Each group has a dot for
// each series. Horizontal intervals leave space for names and values even in a narrow column.
type dotChart struct {
	series []string
	panels []dotPanel
	unit   string // at the axis of values
}

type dotPanel struct {
	title  string
	groups []dotGroup
}

type dotGroup struct {
	label string
	dots  []dotValue // one a series
}

// dotValue is a mean and its interval, NaN where there is none; one that is not there belongs to no row.
type dotValue struct {
	mean, low, high float64
	there           bool
}

// end is where a bar and its interval end.
func (v dotValue) end() float64 {
	if math.IsNaN(v.high) {
		return v.mean
	}
	return max(v.mean, v.high)
}

// decadesFrom is the ratio of the largest to the smallest positive mean above which the axis is logarithmic.
const decadesFrom = 30

// chart returns the description of the chart, with a facet for each panel.
func (b dotChart) chart() *chart.Chart {
	x := chart.Axis{Label: b.unit, Values: []float64{0}, Grid: true}
	for _, v := range b.values() {
		x.Values, x.Include = append(x.Values, v.mean), append(x.Include, v.end())
	}
	x.Log = slices.Max(x.Values) > decadesFrom*chart.LeastPositive(x.Values)
	c := &chart.Chart{X: x, Y: chart.Axis{Names: b.panels[0].names()}, Marks: b.marks, Series: b.series}
	c.RowHeight = func(p *canvas.Renderer, _ vg.Length) vg.Length {
		// A group needs a line of text for each dot, or two lines for its name.
		return max((dotPitch*vg.Length(len(b.series))+groupGap)*p.NoteSize, 2.4*p.LabelSize)
	}
	if len(b.panels) > 1 {
		c.Facets = chart.Facets{MinWidth: 22, Names: sliceutil.Map(b.panels, dotPanel.names)}
		c.Facets.Columns = sliceutil.Map(b.panels, func(panel dotPanel) string { return panel.title })
	}
	return c
}

// The distance between the dots of a group, and the extra distance between groups, in note sizes.
const (
	dotPitch = 1.15
	groupGap = 0.9
)

// names returns the names of the groups from the bottom up, as the y axis has them.
func (panel dotPanel) names() []string {
	names := sliceutil.Map(panel.groups, func(g dotGroup) string { return g.label })
	slices.Reverse(names)
	return names
}

// points returns the position of each dot.
func (b dotChart) points() (points []chart.XY) {
	for _, panel := range b.panels {
		for i, g := range panel.groups {
			for _, v := range g.dots {
				if v.there {
					points = append(points, chart.XY{X: v.mean, Y: float64(len(panel.groups) - 1 - i)})
				}
			}
		}
	}
	return points
}

// marks adds the dots of one panel. Each has a faint line from zero, its interval, and its value to the right.
func (b dotChart) marks(pl *chart.Plot) {
	p, styles, note := pl.P, sharedStyles(pl, b.series), pl.P.TextStyle(pl.P.NoteSize, pl.P.Ink)
	pl.Mark(chart.Painter(func(c draw.Canvas, inner *plot.Plot) {
		x, _ := inner.Transforms(&c)
		b.eachDot(pl, c, func(v dotValue, series int, y, pitch vg.Length) {
			style, at := styles[series], vg.Point{X: x(v.mean), Y: y}
			if v.there && at.X >= c.Min.X {
				faint := draw.LineStyle{Color: p.Faint, Width: p.Thin}
				c.StrokeLine2(faint, max(x(0), c.Min.X), y, min(at.X, c.Max.X), y)
			}
			if v.limited() {
				w := chart.Whisker{Low: v.low, High: v.high, At: y, Horizontal: true, Color: style.Color}
				w.Cap = min(p.Mark, pitch/4)
				w.Draw(p, c, inner)
			}
			if v.there && c.Contains(at) {
				canvas.DrawShape(style.Shape, c, at, min(p.Mark, pitch/3), p.Thin, style.Color)
			}
		})
	}))
	pl.Write(func(c draw.Canvas) (texts []chart.Text) {
		x, _ := pl.Transforms(&c)
		b.eachDot(pl, c, func(v dotValue, _ int, y, pitch vg.Length) {
			end := min(max(x(v.mean)+p.Mark, x(v.end()), c.Min.X), c.Max.X)
			if pitch >= 0.9*p.NoteSize {
				at := vg.Point{X: end + p.NoteSize/2, Y: y}
				texts = append(texts, chart.Text{Text: v.text(), Style: note, At: at})
			}
		})
		return texts
	})
	var widest vg.Length
	for _, v := range b.values() {
		widest = max(widest, note.Width(v.text()))
	}
	pl.ReserveRight(widest + p.NoteSize/2)
	for i, name := range b.series {
		pl.Legend.AddMarker(name, styles[i])
	}
}

// eachDot calls a function with each value of a plot's panel, the height of its dot and the distance to the next.
func (b dotChart) eachDot(pl *chart.Plot, c draw.Canvas, visit func(v dotValue, series int, y, pitch vg.Length)) {
	groups, n, size := b.panels[pl.Facet].groups, vg.Length(len(b.series)), pl.P.NoteSize
	for i, group := range groups {
		cell, shown := pl.Cell(c, chart.XY{Y: float64(len(groups) - 1 - i)})
		if !shown {
			continue
		}
		height := cell.Size().Y
		pitch := min((height-min(groupGap*size, height/3))/n, 2*dotPitch*size)
		top := cell.Min.Y + height/2 + pitch*n/2
		for k, v := range group.dots {
			visit(v, k, top-(vg.Length(k)+0.5)*pitch, pitch)
		}
	}
}

// text is what stands beside a bar.
func (v dotValue) text() string {
	if !v.there {
		return "–"
	}
	return numfmt.Compact(v.mean)
}

// alt says what the dots show: every value where they are few, and otherwise what to see first.
func (b dotChart) alt(what string, log bool) string {
	if log {
		what += ". The axis is logarithmic, with an extra position for zero"
	}
	what += "."
	if len(b.values()) > mostSpelled/2 {
		return what + " " + b.lead() + "."
	}
	for _, panel := range b.panels {
		what = sentences(what, panel.values(b.series))
	}
	return what
}
