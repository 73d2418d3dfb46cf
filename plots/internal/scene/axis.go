package scene

import (
	"math"
	"slices"
	"strings"
	"time"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// timeUnit is a unit of a time axis, with the steps that look natural in it, where these are not 1, 2 and 5.
type timeUnit struct {
	seconds float64
	name    string
	steps   []float64
}

var timeUnits = []timeUnit{
	{1e-9, "ns", nil}, {1e-6, "µs", nil}, {1e-3, "ms", nil}, {1, "s", nil},
	{60, "min", []float64{1, 2, 5, 10, 15, 30, 60, 120}},
	{3600, "h", []float64{1, 2, 3, 6, 12, 24, 48, 96, 240}},
	{86400, "d", nil},
}

// unitOf returns the unit of an axis from low to high, in seconds: the largest of which it has three.
func unitOf(low, high float64) timeUnit {
	unit := timeUnits[0]
	for _, u := range timeUnits {
		if high-low >= 3*u.seconds {
			unit = u
		}
	}
	return unit
}

// UnitName returns the unit in which TimeTicks labels an axis from low to high seconds.
func UnitName(low, high float64) string { return unitOf(low, high).name }

// TimeTicks divides an axis of seconds into at most Parts steps, in a unit that suits its length.
type TimeTicks struct{ Parts int }

// Ticks implements plot.Ticker.
func (t TimeTicks) Ticks(low, high float64) []plot.Tick {
	unit := unitOf(low, high)
	low, high = low/unit.seconds, high/unit.seconds
	step, exponent := chart.NiceStep((high - low) / float64(max(t.Parts, 1)))
	for _, natural := range unit.steps {
		if natural >= (high-low)/float64(max(t.Parts, 1)) {
			step, exponent = natural, 0
			break
		}
	}
	var ticks []plot.Tick
	for _, x := range chart.Multiples(low, high, step, t.Parts+2) {
		if n := len(ticks); n == 0 || x*unit.seconds > ticks[n-1].Value { // far from the start of the run two may be one number
			ticks = append(ticks, plot.Tick{Value: x * unit.seconds, Label: numfmt.Fixed(x, max(0, -exponent))})
		}
	}
	return ticks
}

// mostEventTicks is how many events of an axis by order can have their time at a tick.
const mostEventTicks = 30

// clockTicks marks an axis with times as the log writes them: round times of day or, by order, those of the events.
type clockTicks struct{ *Window }

// Ticks implements plot.Ticker.
func (t clockTicks) Ticks(low, high float64) []plot.Tick {
	if t.ByOrder {
		return sliceutil.Map(chart.WholeTicks{Parts: mostEventTicks}.Ticks(low, high), func(x plot.Tick) plot.Tick {
			return plot.Tick{Value: x.Value, Label: t.log.Tick(t.log.Events[int(x.Value)].At.Round(time.Microsecond))}
		})
	}
	origin := t.log.Header.Origin
	shift := origin.OfDay().Seconds()
	ticks := TimeTicks{9}.Ticks(low+shift, high+shift) // with fewer parts a step could be 50 s
	at := func(x plot.Tick) time.Duration { return time.Duration(math.Round(x.Value*1e9)) - origin.OfDay() }
	return sliceutil.Map(ticks, func(x plot.Tick) plot.Tick {
		return plot.Tick{Value: at(x).Seconds(),
			Label: origin.Add(at(x)).Tick(at(ticks[min(1, len(ticks)-1)]) - at(ticks[0]))}
	})
}

// Axes labels the axes of a plot.
func (c *Chart) Axes(pl *plot.Plot) {
	low, high := c.w.limits()
	switch {
	case c.w.ByOrder && c.o.Incident:
		pl.X.Label.Text, pl.X.Tick.Marker = "events in order; time is not to scale", clockTicks{c.w}
	case c.w.ByOrder:
		pl.X.Label.Text, pl.X.Tick.Marker = "order of events", chart.WholeTicks{Parts: 8}
	case !c.w.log.Header.Origin.IsZero():
		pl.X.Label.Text, pl.X.Tick.Marker = "time, from "+c.w.When(c.w.From), clockTicks{c.w}
	default:
		pl.X.Label.Text, pl.X.Tick.Marker = "time ["+unitOf(low, high).name+"]", TimeTicks{8}
	}
	if c.o.ByOwnClocks {
		pl.X.Label.Text = "each clock's own " + pl.X.Label.Text
	}
	if c.o.TimeLabel != "" {
		pl.X.Label.Text = c.o.TimeLabel
		if c.w.log.Header.Origin.IsZero() {
			pl.X.Tick.Marker = ticksIn{c.o.TimeUnit, 8}
		}
	}
	if c.o.ticks != nil {
		pl.X.Tick.Marker = c.o.ticks
	}
	pl.X.Min, pl.X.Max = low, high
	pl.Y.Min, pl.Y.Max = 0, c.Units
	var names plot.ConstantTicks
	size := c.p.LabelSize
	isLong := func(l lane) bool { return c.p.TextStyle(size, c.p.Ink).Width(c.name(l)) > longestName*size }
	if slices.ContainsFunc(c.scene.lanes, isLong) { // two lines must fit a plain lane
		size = c.p.TickSize
	}
	for i, lane := range c.scene.lanes {
		y := lane.middle()
		if lane.shaded {
			y = onLine
		}
		name := c.wrapped(c.name(lane), size, 2, 0)
		names = append(names, plot.Tick{Value: c.bottoms[i] + lane.height*y, Label: name})
	}
	pl.Y.Tick.Marker, pl.Y.Tick.Length, pl.Y.LineStyle.Width = names, 0, 0
	pl.Y.Tick.Label.Color = c.p.Ink
	pl.Y.Tick.Label.Font.Size = size
	pl.Y.Padding = c.p.LabelSize / 3
}

// longestName is the width from which the name of a lane is wrapped, in font sizes.
const longestName = 9

// name returns the name of a lane.
func (c *Chart) name(l lane) string {
	if l.idle {
		return l.heading
	}
	return canvas.Literal(strings.TrimSuffix(c.o.Name(l.name)+" "+l.part, " "))
}

// wrapped breaks a long name into at most a number of lines. They may take up the given width, if that is more than
// usual.
func (c *Chart) wrapped(name string, size vg.Length, lines int, width vg.Length) string {
	width = max(width, longestName*c.p.LabelSize)
	return chart.WrapToLines(c.p, c.p.TextStyle(size, c.p.Ink), name, lines, width, max(1.4*width, 2*longestName*size))
}

// drawMore says at the right of the data how many events are not drawn.
func (c *Chart) drawMore(dc draw.Canvas) {
	if c.w.More == 0 {
		return
	}
	style := c.p.Bold(c.p.TickSize, c.p.Ink)
	txt := frame.Counted(c.w.More, "more event")
	if style.Width(txt) > dc.Size().Y {
		txt = "+" + numfmt.Fixed(float64(c.w.More), 0)
	}
	style.Rotation = math.Pi / 2
	style.XAlign = canvas.Center
	at := vg.Point{X: dc.Max.X + c.moreWidth() - 0.2*c.p.TickSize, Y: (dc.Min.Y + dc.Max.Y) / 2}
	c.p.Draw(dc, txt, style, at)
	line := draw.LineStyle{Color: c.p.Muted, Width: c.p.Thin, Dashes: []vg.Length{3 * c.p.Thin, 3 * c.p.Thin}}
	dc.StrokeLine2(line, dc.Max.X, dc.Min.Y, dc.Max.X, dc.Max.Y)
}

func (c *Chart) moreWidth() vg.Length { return 1.6 * c.p.TickSize }
