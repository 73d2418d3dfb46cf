package chart

import (
	"image/color"
	"math"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/plots/internal/canvas"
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

// DenseLine is like Line, but is fast for a noisy line of many points. The rasteriser would need time in proportion to
// the square of the number of times that such a line crosses a row of pixels.
func DenseLine(p *canvas.Renderer, points []XY, style draw.LineStyle) Painter {
	exact := Line(points, style)
	if len(points) < manyPoints {
		return exact
	}
	return func(c draw.Canvas, pl *plot.Plot) {
		placer, isPlacer := canvas.Innermost(c).(*Placer)
		raster := p.RasterOf(c)
		switch {
		case canvas.Innermost(c) == canvas.Discard:
		case isPlacer:
			for _, line := range outlines(c, pl, points, style.Width) {
				for i := 1; i < len(line); i++ {
					placer.CoverLine(line[i-1], line[i], placer.Weight)
				}
			}
		case raster != nil:
			for _, line := range outlines(c, pl, points, p.Pixel) {
				strokeDense(c, raster, line, style)
			}
		default:
			exact(c, pl)
		}
	}
}

// outlines returns the visible parts of a line. Of the points in each column of some width, it keeps only the first,
// the lowest, the highest and the last, which cover the same area.
func outlines(c draw.Canvas, pl *plot.Plot, points []XY, width vg.Length) (lines [][]vg.Point) {
	for _, run := range runs(points) {
		on := Project(&c, pl, run)
		var kept []vg.Point
		for first := 0; first < len(on); {
			lowest, highest, last := first, first, first
			for last+1 < len(on) && math.Abs(float64(on[last+1].X-on[first].X)) < float64(width) {
				last++
				if on[last].Y < on[lowest].Y {
					lowest = last
				} else if on[last].Y > on[highest].Y {
					highest = last
				}
			}
			for _, i := range slices.Compact([]int{first, min(lowest, highest), max(lowest, highest), last}) {
				kept = append(kept, on[i])
			}
			first = last + 1
		}
		lines = append(lines, c.ClipLinesXY(kept)...)
	}
	return lines
}

// strokeDense draws a smooth line as one stroke, and a noisy one in pieces.
func strokeDense(c draw.Canvas, raster *canvas.Raster, line []vg.Point, style draw.LineStyle) {
	var length vg.Length
	for i := 1; i < len(line); i++ {
		length += distance(line[i-1], line[i])
	}
	ink, isPlain := style.Color.(color.NRGBA)
	switch {
	case length < 5*(c.Size().X+c.Size().Y):
		c.StrokeLines(style, line)
	case isPlain && ink.A == 0xff && len(style.Dashes) == 0:
		joint := raster.Sprite(canvas.Disc, style.Width/2, 0)
		for i := 1; i < len(line); i++ {
			raster.Line(line[i-1], line[i], style.Width, ink)
			raster.Stamp(joint, line[i], ink)
		}
	default:
		const piece = 20
		for from := 0; from < len(line)-1; from += piece {
			c.StrokeLines(style, line[from:min(from+piece+1, len(line))])
		}
	}
}
