package plots

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// Sky draws the satellites in view beside the fixes that they give, with the predicted error ellipse, on equal axes.
type Sky struct{ Title string }

// Figure returns the chart of the frames of a gps.Result. The sky has the columns azimuth and elevation in degrees, and
// status; the fixes have east_m, north_m and status; the ellipse has east_m and north_m.
func (o Sky) Figure(sky, fixes, ellipse frame.Frame) (*Figure, error) {
	s, f, e := tableOf("sky: satellites", sky), tableOf("sky: fixes", fixes), tableOf("sky: ellipse", ellipse)
	d := skyData{
		satellites: s.pairs("azimuth", "elevation"), honesty: s.texts("status"),
		fixes: f.pairs("east_m", "north_m"), verdicts: f.texts("status"), ellipse: e.pairs("east_m", "north_m"),
	}
	if i := slices.IndexFunc(d.satellites, func(q chart.XY) bool { return q.Y < 0 || q.Y > 90 }); i >= 0 {
		s.fail(`column "elevation", row %d: is %v; must be within [0, 90]`, i, d.satellites[i].Y)
	}
	if err := errors.Join(s.err(), f.err(), e.err()); err != nil {
		return nil, err
	}
	fig := newFigure(squares{d.above, d.ground})
	fig.Title = cmp.Or(o.Title, "Where the satellites are, and how far the computed positions scatter")
	fig.widen(DoubleColumn)
	fig.Caption = sentences(fixes.Caption(), sky.Caption(),
		"The rings in the sky plot mark the horizon and elevations of 30° and 60°")
	west, east, south, north := chart.Extent(d.fixes)
	fig.Alt = sentences(fmt.Sprintf("The sky plot shows %s. The computed positions (fixes) lie %s m east of "+
		"the receiver. "+
		"They lie %s m north of it",
		counted(sky.Rows(), "satellite"), rangeText(west, east, ""), rangeText(south, north, "")), fixes.Caption())
	return fig, nil
}

// pairs returns two columns of numbers as points.
func (t *table) pairs(x, y string) []chart.XY {
	xs, ys := t.numbers(x), t.numbers(y)
	return pointsAt(xs, ys, sliceutil.UpTo(min(len(xs), len(ys))))
}

type skyData struct {
	satellites, fixes, ellipse []chart.XY
	honesty, verdicts          []string
}

// above draws the sky as a map, with the zenith in the middle, so that its directions are those of the fixes.
func (d skyData) above(p *canvas.Renderer) (*plot.Plot, chart.Legend) {
	onMap := func(q chart.XY) chart.XY {
		east, north := math.Sincos(q.X * math.Pi / 180)
		return chart.XY{X: (90 - q.Y) * east, Y: (90 - q.Y) * north}
	}
	pl := chart.NewPlot(p)
	pl.HideAxes()
	for _, elevation := range []float64{0, 30, 60} {
		ring := sliceutil.Map(sliceutil.UpTo(73), func(i int) chart.XY {
			return onMap(chart.XY{X: 5 * float64(i), Y: elevation})
		})
		pl.Add(chart.Line(ring, draw.LineStyle{Color: p.Muted, Width: p.Hair}))
	}
	pl.Add(chart.Painter(func(c draw.Canvas, pl *plot.Plot) {
		for i, at := range chart.Project(&c, pl, []chart.XY{{Y: 98}, {X: 98}, {Y: -98}, {X: -98}}) {
			p.Write(c, p.TextStyle(p.TickSize, p.Muted), at, canvas.Center, "NESW"[i:i+1])
		}
	}))
	l := byStatus(p, pl, sliceutil.Map(d.satellites, onMap), d.honesty, " satellite", "honest", "lying")
	pl.X.Min, pl.X.Max, pl.Y.Min, pl.Y.Max = -105, 105, -105, 105
	return pl, l
}

func (d skyData) ground(p *canvas.Renderer) (*plot.Plot, chart.Legend) {
	pl, ink := chart.NewPlot(p), Style{Color: p.Ink, Shape: Plus}
	pl.X.Label.Text, pl.Y.Label.Text = "error east [m]", "error north [m]"
	pl.Add(chart.Grid(p))
	l := byStatus(fine(p), pl, d.fixes, d.verdicts, " fix", "accepted", "rejected", "repaired")
	pl.Add(chart.Line(d.ellipse, canvas.LineStyle(ink, p.Line)), chart.Markers(p, []chart.XY{{}}, ink))
	pl.X.Min, pl.X.Max, pl.Y.Min, pl.Y.Max = chart.Extent(slices.Concat(d.fixes, d.ellipse, []chart.XY{{}}))
	l.Add("predicted 95 %", chart.LineThumb(ink, false))
	l.Add("true position", chart.MarkThumb(ink))
	half := cmp.Or(0.54*max(pl.X.Max-pl.X.Min, pl.Y.Max-pl.Y.Min), 1)
	for _, axis := range []*plot.Axis{&pl.X, &pl.Y} {
		middle := (axis.Min + axis.Max) / 2
		axis.Min, axis.Max = middle-half, middle+half
	}
	return pl, l
}

// byStatus adds points with a style for each status. The usual statuses keep their styles from figure to figure.
func byStatus(p *canvas.Renderer, pl *plot.Plot, points []chart.XY, statuses []string, noun string,
	usual ...string) (l chart.Legend) {
	groups := map[string][]chart.XY{}
	for i, status := range statuses {
		groups[status] = append(groups[status], points[i])
	}
	for i, status := range sliceutil.Distinct(append(usual, statuses...)) {
		if style := p.Series[i%len(p.Series)]; groups[status] != nil {
			pl.Add(chart.Markers(p, groups[status], style))
			l.Add(status+noun, chart.MarkThumb(style))
		}
	}
	return l
}

// squares is a body of two plots whose data areas are square: side by side if there is room, or else one above the other.
type squares [2]func(*canvas.Renderer) (*plot.Plot, chart.Legend)

func (squares) tiles(p *canvas.Renderer, width vg.Length) draw.Tiles {
	if width < 2*narrowest*p.LabelSize {
		return draw.Tiles{Rows: 2, Cols: 1}
	}
	return draw.Tiles{Rows: 1, Cols: 2}
}

func (s squares) Height(p *canvas.Renderer, width vg.Length) vg.Length {
	tiles := s.tiles(p, width)
	return vg.Length(tiles.Rows) * (0.8*width/vg.Length(tiles.Cols) + 3*p.LabelSize)
}

func (s squares) Draw(p *canvas.Renderer, c draw.Canvas) {
	tiles := s.tiles(p, c.Size().X)
	for i, build := range s {
		pl, l := build(p)
		tile := chart.DrawOutside(p, l, tiles.At(c, i%tiles.Cols, i/tiles.Cols), nil)
		size := pl.DataCanvas(tile).Size()
		across, down := max(0, size.X-size.Y)/2, max(0, size.Y-size.X)/2
		tile = draw.Crop(tile, across, -across, down, -down)
		fitted := chart.Wrap(p, pl)
		fitted.Fit(tile)
		fitted.Draw(tile)
	}
}
