package chart

import (
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// manyPoints is the number of points from which a series is drawn into an image to the nearest pixel. Vector formats
// always get every point.
const manyPoints = 1000

// onePerCell returns the first of the points in each square of a grid over the data area. It overwrites the points.
func onePerCell(c draw.Canvas, points []vg.Point, side vg.Length) []vg.Point {
	columns, rows := int(c.Size().X/side)+2, int(c.Size().Y/side)+2
	isTaken, kept := make([]bool, max(columns, 0)*max(rows, 0)), points[:0]
	for _, at := range points {
		if !c.Contains(at) {
			continue
		}
		if cell := int((at.Y-c.Min.Y)/side)*columns + int((at.X-c.Min.X)/side); !isTaken[cell] {
			isTaken[cell], kept = true, append(kept, at)
		}
	}
	return kept
}
