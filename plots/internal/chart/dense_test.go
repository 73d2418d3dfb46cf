package chart

import (
	"bytes"
	"fmt"
	"image/color"
	"image/png"
	"math"
	"testing"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/dist"
	"fence/plots/internal/canvas"
)

// inkOf draws into an image, with or without direct access to its pixels. It returns the rows of darkness from 0 to 1.
func inkOf(t *testing.T, direct bool, painter func(*canvas.Renderer) Painter) (ink [][]float64) {
	t.Helper()
	p := &canvas.Renderer{Theme: canvas.Theme{Background: canvas.RGB(0xFFFFFF), Mark: 2.2, Thin: 0.6, Line: 1.2}}
	const width, height = 200, 150
	e := &canvas.PNG{DPI: 200, Compression: png.NoCompression}
	c, err := e.Open(p, width, height)
	if err != nil {
		t.Fatal(err)
	}
	if !direct {
		p.Raster = nil
	}
	pl := plot.New()
	pl.X.Min, pl.X.Max, pl.Y.Min, pl.Y.Max = 0, 1, 0, 1
	painter(p)(draw.Crop(draw.NewCanvas(c, width, height), 10, -10, 10, -10), pl)
	var file bytes.Buffer
	if err := e.Encode(&file, nil); err != nil {
		t.Fatal(err)
	}
	m, err := png.Decode(&file)
	if err != nil {
		t.Fatal(err)
	}
	for y := range m.Bounds().Dy() {
		ink = append(ink, make([]float64, m.Bounds().Dx()))
		for x := range ink[y] {
			ink[y][x] = 1 - float64(color.GrayModel.Convert(m.At(x, y)).(color.Gray).Y)/255
		}
	}
	return ink
}

// strays returns the ink of a picture, and the number of its dark pixels that have no ink within a pixel in the other.
func strays(picture, other [][]float64) (ink float64, n int) {
	for y := 1; y < len(picture)-1; y++ {
		for x := 1; x < len(picture[y])-1; x++ {
			near := 0.0
			for _, row := range other[y-1 : y+2] {
				near = max(near, row[x-1], row[x], row[x+1])
			}
			ink += picture[y][x]
			if picture[y][x] > 0.7 && near < 0.2 {
				n++
			}
		}
	}
	return ink, n
}

// checkAlike allows marks to move by a pixel, and their ink to differ by 5 %.
func checkAlike(t *testing.T, painter func(*canvas.Renderer) Painter) {
	t.Helper()
	fast, slow := inkOf(t, true, painter), inkOf(t, false, painter)
	got, added := strays(fast, slow)
	want, lost := strays(slow, fast)
	if added > 0 || lost > 0 || want == 0 || math.Abs(got-want) > 0.05*want {
		t.Errorf("ink %.0f, want %.0f; %d pixels are added and %d lost", got, want, added, lost)
	}
}

func TestDenseMarkersLookLikePaths(t *testing.T) {
	s := dist.NewStream(1, "plots/dense")
	points := make([]XY, manyPoints)
	for i := range points { // a dense core, single points, and some beyond the axes
		points[i] = XY{1.2*s.Float64() - 0.1, s.Exponential() / 5}
	}
	shapes := []canvas.Shape{canvas.Disc, canvas.Ring, canvas.Triangle, canvas.Plus, canvas.Star,
		canvas.Square.Hollow(2), canvas.Plus.Hollow(1)}
	for _, shape := range shapes {
		t.Run(fmt.Sprint(shape), func(t *testing.T) {
			checkAlike(t, func(p *canvas.Renderer) Painter {
				return Markers(p, points, canvas.Style{Color: canvas.RGB(0), Shape: shape})
			})
		})
	}
}

func TestDenseLinesLookLikePaths(t *testing.T) {
	s := dist.NewStream(2, "plots/dense")
	for _, c := range []struct {
		name  string
		n     int
		noise float64
	}{{"smooth", manyPoints, 0}, {"noisy", manyPoints, 0.05}, {"many in a column", 5 * manyPoints, 0.05}} {
		points := make([]XY, c.n)
		for i := range points {
			x := float64(i) / float64(c.n-1)
			points[i] = XY{x, 0.4 + 0.3*math.Sin(9*x) + c.noise*s.Exponential()}
		}
		points[c.n/5].Y, points[c.n/4].Y, points[c.n/2].Y = 1.5, 0.02, math.NaN() // two spikes and a gap
		t.Run(c.name, func(t *testing.T) {
			checkAlike(t, func(p *canvas.Renderer) Painter {
				return DenseLine(p, points, draw.LineStyle{Color: canvas.RGB(0), Width: vg.Points(1.2)})
			})
		})
	}
}
