package chart

import (
	"image/color"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/numfmt"
)

// ColorScale maps values to the theme's colour ramp. The core draws it as a bar to the right of the data. It uses the
// label, limits, ticks, unit and Log of its Axis. Values beyond the limits get the colours of the ends.
type ColorScale struct {
	Axis
	// Levels are marked on the bar. They are the levels of contour lines.
	Levels []float64
	// Hatched is true if some cells have a pattern on the background colour. Contours must be visible there too.
	Hatched bool
}

// Span returns the values of the first and the last colour. Zero has no colour on a logarithmic scale. If no value has
// a colour, low is greater than high.
func (s *ColorScale) Span() (low, high float64) {
	low, high = math.Inf(1), math.Inf(-1)
	for _, v := range Finite(slices.Concat(s.Values, s.Include, s.ticked())) {
		if !s.Log || v > 0 {
			low, high = min(low, v), max(high, v)
		}
	}
	if !s.Log && low < high {
		low, high = s.roundOutwards(low, high)
	}
	from, to := s.Limits()
	if from > 0 || !s.Log && from <= 0 {
		low, high = from, max(high, from)
	}
	if !math.IsNaN(to) {
		low, high = min(low, to), to
	}
	return low, high
}

// roundOutwards widens the range of a linear scale. It starts at zero if the values are near it, and each end moves to
// a tick if one is close.
func (s *ColorScale) roundOutwards(low, high float64) (float64, float64) {
	if low > 0 && low < high/5 {
		low = 0
	}
	step, _ := NiceStep(s.InUnit(high-low) / 6)
	step *= s.unit()
	if below := math.Floor(low/step+1e-9) * step; low-below < step/2 {
		low = min(low, below)
	}
	if above := math.Ceil(high/step-1e-9) * step; above-high < step/2 {
		high = max(high, above)
	}
	return low, high
}

// inkAt returns the colour of a contour line and its label. A line also crosses cells that are darker than its level,
// so it turns light a little before text would.
func (s *ColorScale) inkAt(p *canvas.Renderer, level float64) color.NRGBA {
	if s.Hatched {
		return p.Series[1].Color
	}
	return p.TextColorOn(p.Ramp(min(1, s.Normalizer()(level)+0.2)))
}

// Normalizer returns a function that maps a value to its position on the ramp, from 0 to 1.
func (s *ColorScale) Normalizer() func(float64) float64 {
	low, high := s.Span()
	return func(v float64) float64 {
		switch {
		case low >= high && v == low:
			return 0.5
		case v <= low:
			return 0
		case v >= high:
			return 1
		case s.Log:
			return math.Log(v/low) / math.Log(high/low)
		}
		return (v - low) / (high - low)
	}
}

// Colors returns the colour scale, with the user's settings.
func (pl *Plot) Colors() *ColorScale { return pl.chart.Colors }

// colorBar is a colour scale prepared for one drawing.
type colorBar struct {
	*ColorScale
	p         *canvas.Renderer
	low, high float64
	ticks     []plot.Tick
}

// newColorBar returns nil if there is no scale, or if no value has a colour.
func newColorBar(p *canvas.Renderer, s *ColorScale) *colorBar {
	if s == nil {
		return nil
	}
	b := &colorBar{ColorScale: s, p: p}
	b.low, b.high = s.Span()
	axis := plot.Axis{Min: b.low, Max: b.high}
	if s.Log {
		axis.Scale = plainLog{}
	}
	switch {
	case b.low > b.high:
		return nil
	case b.low == b.high:
		b.ticks = []plot.Tick{{Value: b.low, Label: numfmt.Compact(s.InUnit(b.low))}}
	default:
		b.ticks = labelled(&axis, s.tickers(&axis, true)[0])
		if s.Ticks == nil && len(s.Levels) > 0 {
			b.ticks = b.withLevels()
		}
	}
	return b
}

// withLevels returns ticks at the levels of the contours, and at a few round values that are not close to one.
func (b *colorBar) withLevels() []plot.Tick {
	ticks := b.ticks
	if !b.Log {
		ticks = inUnits{LinearTicks{6}, b.unit()}.Ticks(b.low, b.high)
	}
	position := b.Normalizer()
	levels := sliceutil.Where(b.Levels, func(v float64) bool { return v >= b.low && v <= b.high })
	values := slices.Clone(levels)
	for _, t := range ticks {
		near := func(level float64) bool { return math.Abs(position(level)-position(t.Value)) < 0.1 }
		if !slices.ContainsFunc(levels, near) {
			values = append(values, t.Value)
		}
	}
	slices.Sort(values)
	return b.ticksAt(slices.Compact(values)).Ticks(b.low, b.high)
}

// The gap before the bar and its thickness, in label sizes.
const (
	barGap       = 0.6
	barThickness = 0.9
)

// ticksEnd returns the distance from the data to the right end of the tick labels.
func (b *colorBar) ticksEnd() vg.Length {
	style := b.p.TextStyle(b.p.TickSize, b.p.Ink)
	widest := sliceutil.MaxOf(b.ticks, func(t plot.Tick) vg.Length { return style.Width(t.Label) })
	return (barGap+barThickness)*b.p.LabelSize + 0.6*b.p.TickSize + widest
}

// width returns the space that the bar needs to the right of data of a height.
func (b *colorBar) width(height vg.Length) vg.Length {
	if b == nil {
		return 0
	}
	return b.ticksEnd() + b.p.LabelSize/2 + blockHeight(b.p.LabelSize, b.label(height))
}

func (b *colorBar) label(height vg.Length) string {
	return WrapName(b.p, b.p.TextStyle(b.p.LabelSize, b.p.Ink), b.Label, max(height, 8*b.p.LabelSize))
}

// draw draws the bar to the right of an area, over its whole height.
func (b *colorBar) draw(c draw.Canvas) {
	p, position := b.p, b.Normalizer()
	left := c.Max.X + barGap*p.LabelSize
	bar := draw.Canvas{Canvas: c.Canvas, Rectangle: canvas.Rect(left, c.Min.Y, left+barThickness*p.LabelSize, c.Max.Y)}
	bar.Rectangle = b.drawEnds(bar)
	const steps = 64
	for i := range steps {
		// Each step extends under the following ones, so that no seam shows.
		c.SetColor(p.Ramp((float64(i) + 0.5) / steps))
		c.Fill(canvas.Rect(bar.Min.X, bar.Y(float64(i)/steps), bar.Max.X, bar.Max.Y).Path())
	}
	canvas.StrokePath(c, bar.Rectangle.Path(), p.Ink, p.Hair)
	for _, level := range b.Levels {
		if y := bar.Y(position(level)); level >= b.low && level <= b.high {
			canvas.StrokePath(c, canvas.Segment(nil, bar.Min.X, y, bar.Max.X, y), b.inkAt(p, level), p.Thin)
		}
	}
	last := vg.Length(math.Inf(-1))
	for _, t := range b.ticks {
		y := bar.Y(position(t.Value))
		canvas.StrokePath(c, canvas.Segment(nil, bar.Max.X, y, bar.Max.X+p.TickSize/3, y), p.Ink, p.Thin)
		if y-last >= 1.3*p.TickSize {
			at := vg.Point{X: bar.Max.X + 0.6*p.TickSize, Y: y}
			p.Write(c, p.TextStyle(p.TickSize, p.Ink), at, canvas.Left, t.Label)
			last = y
		}
	}
	at := vg.Point{X: c.Max.X + b.ticksEnd() + p.LabelSize/2, Y: c.Center().Y}
	writeBlock(p, c, p.TextStyle(p.LabelSize, p.Ink), at, math.Pi/2, b.label(c.Size().Y))
}

// drawEnds draws a pointed end where values lie beyond the limits, and returns the rest of the bar.
func (b *colorBar) drawEnds(bar draw.Canvas) vg.Rectangle {
	tip := func(base, point vg.Length, share float64) {
		corners := []vg.Point{{X: bar.Min.X, Y: base}, {X: bar.Center().X, Y: point}, {X: bar.Max.X, Y: base}}
		bar.FillPolygon(b.p.Ramp(share), corners)
		bar.StrokeLines(draw.LineStyle{Color: b.p.Ink, Width: b.p.Hair}, corners)
	}
	rest, length := bar.Rectangle, 0.8*bar.Size().X
	if slices.ContainsFunc(b.Values, func(v float64) bool { return v < b.low && (v > 0 || !b.Log) }) {
		rest.Min.Y += length
		tip(rest.Min.Y, bar.Min.Y, 0)
	}
	if slices.ContainsFunc(b.Values, func(v float64) bool { return v > b.high }) {
		rest.Max.Y -= length
		tip(rest.Max.Y, bar.Max.Y, 1)
	}
	return rest
}

// addColorBar adds the colour bar of a chart without facets, if it has one.
func (pl *Plot) addColorBar() {
	pl.bar = newColorBar(pl.P, pl.chart.Colors)
	if pl.bar != nil {
		pl.Add(colorBarPlotter{pl})
	}
}

// colorBarPlotter draws the colour bar of a plot, and reserves the space for it.
type colorBarPlotter struct{ pl *Plot }

// Plot implements plot.Plotter.
func (b colorBarPlotter) Plot(c draw.Canvas, _ *plot.Plot) { b.pl.bar.draw(c) }

// GlyphBoxes implements plot.GlyphBoxer. A tick label at the top of the bar extends above the data.
func (b colorBarPlotter) GlyphBoxes(*plot.Plot) []plot.GlyphBox {
	box := canvas.Rect(0, 0, b.pl.bar.width(b.pl.dataHeight), b.pl.P.TickSize/3)
	return []plot.GlyphBox{{X: 1, Y: 1, Rectangle: box}}
}

// blockHeight returns the height of a text from the top of its capitals to its last descender.
func blockHeight(size vg.Length, text string) vg.Length {
	if text == "" {
		return 0
	}
	return size * (0.95 + 1.1*vg.Length(strings.Count(text, "\n")))
}

// writeBlock draws centred lines of text, rotated by an angle. The middle of the block's top edge is at the point.
func writeBlock(p *canvas.Renderer, c vg.Canvas, style text.Style, at vg.Point, angle float64, s string) {
	sin, cos := math.Sincos(angle)
	down := vg.Point{X: vg.Length(sin), Y: vg.Length(-cos)}
	style.Rotation, style.XAlign = angle, draw.XCenter
	for i, line := range strings.Split(s, "\n") {
		p.Draw(c, line, style, at.Add(down.Scale(style.Font.Size*(0.73+1.1*vg.Length(i)))))
	}
}
