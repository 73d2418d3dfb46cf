package plots

import (
	"cmp"
	"fmt"
	"math"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/captions"
	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// Intervals draws a line for each row of a frame: its name, an interval with its ends in figures, and dots that should lie inside. Each row
// has a scale of its own, the length of its interval, so that rows of different units stand below one another.
type Intervals struct {
	Name      string   // the column of the rows' names
	Low, High string   // the columns of the limits. Default low and high
	Dots      []string // columns of numbers, a mark for each; the first has its number beside it
	Title     string
}

// Figure returns the chart of a frame. A column that is not there, a limit or dot that is missing, a lower limit that is not below the
// upper one, more dots than can be told apart and a frame without rows are errors.
func (o Intervals) Figure(f frame.Frame) (*Figure, error) {
	t := tableOf("intervals", f)
	if !t.set("Name", o.Name) {
		return nil, t.err()
	}
	d := intervalRows{names: t.texts(o.Name), series: o.Dots, lows: t.numbers(cmp.Or(o.Low, "low")), highs: t.numbers(cmp.Or(o.High, "high"))}
	if len(o.Dots) == 0 || len(o.Dots) > mostSeries() {
		t.fail("Dots names %d columns: must name 1 to %d", len(o.Dots), mostSeries())
	}
	d.dots = sliceutil.Map(o.Dots, t.numbers)
	for i := range min(len(d.lows), len(d.highs)) {
		if d.lows[i] >= d.highs[i] {
			t.fail("row %d: interval from %v to %v: low must be less than high", i, d.lows[i], d.highs[i])
		}
	}
	if err := t.err(); err != nil {
		return nil, err
	}
	fig := newFigure(&chart.Custom{Build: d.build, PlotHeight: d.tall})
	fig.Title, fig.Caption, fig.Alt = o.Title, captionWith(captions.Of(f), ""), d.alt()
	return fig, nil
}

// intervalRows are the rows of such a chart, from the top down.
type intervalRows struct {
	names, series []string
	lows, highs   []float64
	dots          [][]float64 // by series
}

// at is where a value lies between the limits of its row, which are at 0 and 1.
func (d intervalRows) at(row int, value float64) float64 {
	return (value - d.lows[row]) / (d.highs[row] - d.lows[row])
}

func (d intervalRows) pitch(p *canvas.Renderer) vg.Length { return 2 * p.LabelSize }

func (d intervalRows) tall(p *canvas.Renderer, _ vg.Length) vg.Length {
	return vg.Length(len(d.names)) * d.pitch(p)
}

func (d intervalRows) build(p *canvas.Renderer, width vg.Length) (*plot.Plot, chart.Legend) {
	pl, styles := chart.NewPlot(p), seriesStyles(p, d.series)
	var names plot.ConstantTicks
	for i, name := range d.names {
		names = append(names, plot.Tick{Value: -float64(i),
			Label: canvas.Elide(p.TextStyle(p.LabelSize, p.Ink), name, 0.4*width)})
	}
	pl.Y.Tick.Marker, pl.Y.Tick.Length, pl.Y.LineStyle.Width = names, 0, 0
	pl.Y.Tick.Label.Font.Size, pl.Y.Tick.Label.Color = p.LabelSize, p.Ink
	pl.HideX()
	pl.Add(d.marks(p, styles))
	pl.X.Min, pl.X.Max = 0, 1
	for _, dots := range d.dots {
		for i, v := range dots {
			pl.X.Min, pl.X.Max = min(pl.X.Min, d.at(i, v)), max(pl.X.Max, d.at(i, v))
		}
	}
	room := (pl.X.Max - pl.X.Min) * 0.22 // for the figures at the ends
	pl.X.Min, pl.X.Max, pl.Y.Min, pl.Y.Max = pl.X.Min-room, pl.X.Max+room, 0.5-float64(len(d.names)), 0.5
	var l chart.Legend
	for i, name := range d.series {
		l.Add(inLease(name), chart.MarkThumb(styles[i]))
	}
	return pl, l
}

// marks draws the rows.
func (d intervalRows) marks(p *canvas.Renderer, styles []Style) chart.Painter {
	note := p.TextStyle(p.NoteSize, p.Muted)
	return func(c draw.Canvas, pl *plot.Plot) {
		x, y := pl.Transforms(&c)
		for i := range d.names {
			low, high, at := x(0), x(1), y(-float64(i))
			chart.Whisker{Low: 0, High: 1, At: at, Cap: p.Mark, Horizontal: true, Color: p.Muted}.Draw(p, c, pl)
			p.Write(c, note, vg.Point{X: low - p.NoteSize/2, Y: at}, canvas.Right, numfmt.Compact(d.lows[i]))
			p.Write(c, note, vg.Point{X: high + p.NoteSize/2, Y: at}, canvas.Left, numfmt.Compact(d.highs[i]))
			for k := len(d.dots) - 1; k >= 0; k-- { // the first on top
				s, v := styles[k], d.dots[k][i]
				place := vg.Point{X: x(d.at(i, v)), Y: at}
				canvas.DrawShape(s.Shape, c, place, p.Mark, p.Thin, s.Color)
				if k == 0 {
					p.Write(c, p.TextStyle(p.NoteSize, p.Ink), vg.Point{X: place.X, Y: at + 0.95*p.NoteSize},
						canvas.Center, numfmt.Compact(v))
				}
			}
		}
	}
}

// alt says how many dots lie inside, and names the others.
func (d intervalRows) alt() string {
	var out []string
	for k, dots := range d.dots {
		var outside []string
		for i, v := range dots {
			if where := d.at(i, v); math.IsNaN(where) || where < 0 || where > 1 {
				outside = append(outside,
					fmt.Sprintf("The value of “%s” is %s, outside the interval %s to %s", d.names[i], numfmt.Prose(v),
						numfmt.Prose(d.lows[i]), numfmt.Prose(d.highs[i])))
			}
		}
		out = append(out, forName(d.series[k])+fmt.Sprintf("the value is inside its interval in %d of %s",
			len(dots)-len(outside), counted(len(dots), "row")), sentences(outside...))
	}
	return canvas.PlainText("Each row shows an interval. " + sentences(out...))
}
