package canvas

import (
	"encoding/binary"
	"image"
	"image/color"
	"slices"

	"git.sr.ht/~sbinet/gg"
	"github.com/golang/freetype/raster"
	"golang.org/x/image/math/fixed"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/vgimg"
)

// bandCanvas gives the same pixels as its Canvas, but fills translucent polygons faster. These are confidence bands:
// large areas over a plain background, for which the Canvas would blend every pixel separately.
type bandCanvas struct {
	*vgimg.Canvas
	context *gg.Context // the Canvas draws with it
	band    color.Color // the current colour, if it is known to be translucent

	rasterizer raster.Rasterizer // reused for its buffers
}

// SetColor implements vg.Canvas.
func (c *bandCanvas) SetColor(col color.Color) {
	c.Canvas.SetColor(col)
	c.band = nil
	if plain, ok := col.(color.NRGBA); ok && plain.A < 0xff {
		c.band = col
	}
}

// Pop implements vg.Canvas.
func (c *bandCanvas) Pop() {
	c.Canvas.Pop()
	c.band = nil
}

// Fill implements vg.Canvas.
func (c *bandCanvas) Fill(path vg.Path) {
	if c.band == nil || !isPolygon(path) {
		c.Canvas.Fill(path)
		return
	}
	pixel := func(at vg.Point) fixed.Point26_6 {
		x, y := c.context.TransformPoint(at.X.Dots(c.DPI()), at.Y.Dots(c.DPI()))
		return gg.Point{X: x, Y: y}.Fixed()
	}
	painter := runPainter{raster.NewRGBAPainter(c.Image().(*image.RGBA))}
	painter.SetColor(c.band)
	r := &c.rasterizer
	r.SetBounds(c.context.Width(), c.context.Height())
	r.UseNonZeroWinding = true
	r.Start(pixel(path[0].Pos))
	for _, step := range path[1 : len(path)-1] {
		r.Add1(pixel(step.Pos))
	}
	r.Add1(pixel(path[0].Pos))
	r.Rasterize(painter)
}

// isPolygon reports whether a path is one closed outline of straight lines.
func isPolygon(path vg.Path) bool {
	last := len(path) - 1
	return last > 2 && path[0].Type == vg.MoveComp && path[last].Type == vg.CloseComp &&
		!slices.ContainsFunc(path[1:last], func(step vg.PathComp) bool { return step.Type != vg.LineComp })
}

// runPainter blends only the first of a run of equal pixels, and copies the result to the others.
type runPainter struct{ *raster.RGBAPainter }

// Paint implements raster.Painter. The rasterizer has clipped the spans to the image.
func (p runPainter) Paint(spans []raster.Span, done bool) {
	for _, s := range spans {
		row := p.Image.Pix[s.Y*p.Image.Stride:]
		var before, after uint32
		for x := s.X0; x < s.X1; x++ {
			pixel := row[4*x:][:4]
			if own := binary.LittleEndian.Uint32(pixel); x == s.X0 || own != before {
				p.RGBAPainter.Paint([]raster.Span{{Y: s.Y, X0: x, X1: x + 1, Alpha: s.Alpha}}, done)
				before, after = own, binary.LittleEndian.Uint32(pixel)
			}
			binary.LittleEndian.PutUint32(pixel, after)
		}
	}
}
