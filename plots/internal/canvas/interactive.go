package canvas

import (
	"math"
	"slices"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Tip is a text that appears when the reader points at an area, or near a point.
type Tip struct {
	vg.Rectangle
	Text string
}

// roundingCanvas rounds paths to a hundredth of a point, so that they compress well.
type roundingCanvas struct{ vg.Canvas }

// Stroke implements vg.Canvas.
func (c roundingCanvas) Stroke(path vg.Path) { c.Canvas.Stroke(roundPath(path)) }

// Fill implements vg.Canvas.
func (c roundingCanvas) Fill(path vg.Path) { c.Canvas.Fill(roundPath(path)) }

func roundPath(path vg.Path) vg.Path {
	path = slices.Clone(path)
	for i, step := range path {
		path[i].Pos = vg.Point{X: round(step.Pos.X, 100), Y: round(step.Pos.Y, 100)}
	}
	return path
}

func round(x vg.Length, perPoint float64) vg.Length {
	return vg.Length(math.Round(float64(denoise(x))*perPoint) / perPoint)
}

// SnapAll moves the positions of data to the nearest tenth of a point, if the canvas belongs to an interactive SVG. All
// corners of a marker then move by the same round amount between two states, which is stored once. A point inside the
// canvas stays inside it.
func SnapAll(c draw.Canvas, points []vg.Point) {
	if _, ok := Innermost(c).(roundingCanvas); !ok {
		return
	}
	for i, at := range points {
		if snapped := (vg.Point{X: round(at.X, 10), Y: round(at.Y, 10)}); c.Contains(snapped) == c.Contains(at) {
			points[i] = snapped
		}
	}
}

// Innermost returns the canvas of which c is a part.
func Innermost(c draw.Canvas) vg.Canvas {
	inner := c.Canvas
	for nested, ok := inner.(draw.Canvas); ok; nested, ok = inner.(draw.Canvas) {
		inner = nested.Canvas
	}
	return inner
}
