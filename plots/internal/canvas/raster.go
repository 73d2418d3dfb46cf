package canvas

import (
	"bytes"
	"image"
	"image/color"
	"math"
	"sync"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/vgimg"
)

// Raster draws rectangles, lines and markers directly into the pixels of an image. It is ten times faster than the
// canvas, which matters for charts with thousands of them. Colours must be opaque.
type Raster struct {
	m   *image.RGBA
	dpi int
}

// dots returns a length in pixels.
func (r *Raster) dots(x vg.Length) float64 { return x.Dots(float64(r.dpi)) }

// Rect fills a rectangle, with antialiased edges.
func (r *Raster) Rect(b vg.Rectangle, c color.NRGBA) {
	width, height := r.m.Rect.Dx(), r.m.Rect.Dy()
	left, right := max(0, r.dots(b.Min.X)), min(float64(width), r.dots(b.Max.X))
	top, bottom := max(0, float64(height)-r.dots(b.Max.Y)), min(float64(height), float64(height)-r.dots(b.Min.Y))
	if left >= right || top >= bottom {
		return
	}
	whole := -1 // a row that is covered in full height, to copy from
	for y := int(top); y < int(math.Ceil(bottom)); y++ {
		row := r.m.Pix[y*r.m.Stride:][:4*width]
		share := min(bottom, float64(y+1)) - max(top, float64(y))
		if inner := coverRow(row, left, right, share, c, whole < 0 || share < 1); share == 1 {
			if whole >= 0 {
				copy(inner, r.m.Pix[whole*r.m.Stride:][4*int(math.Ceil(left)):])
			}
			whole = y
		}
	}
}

// Columns fills rectangles that share their top and bottom edges. It is faster than calling Rect for each, because it
// copies rows that repeat.
func (r *Raster) Columns(all []vg.Rectangle, c color.NRGBA) {
	width, height := r.m.Rect.Dx(), float64(r.m.Rect.Dy())
	top, bottom := max(0, height-r.dots(all[0].Max.Y)), min(height, height-r.dots(all[0].Min.Y))
	end := 0 // of what is compared: a legend to the right makes every row another
	for _, b := range all {
		end = max(end, 4*min(width, int(math.Ceil(r.dots(b.Max.X)))))
	}
	var before, after []byte // of the last row that was covered in full height
	for y := int(top); y < int(math.Ceil(bottom)); y++ {
		row := r.m.Pix[y*r.m.Stride:][:4*width]
		share := min(bottom, float64(y+1)) - max(top, float64(y))
		if share == 1 {
			if bytes.Equal(row[:end], before) {
				copy(row, after)
				continue
			}
			before, after = append(before[:0], row[:end]...), row[:end]
		}
		for _, b := range all {
			if left, right := max(0, r.dots(b.Min.X)), min(float64(width), r.dots(b.Max.X)); left < right {
				coverRow(row, left, right, share, c, true)
			}
		}
	}
}

// coverRow blends a colour into part of a row, and returns the pixels that are completely inside that part. It changes
// those only if fill is set.
func coverRow(row []byte, left, right, share float64, c color.NRGBA, fill bool) []byte {
	first, last := int(math.Ceil(left)), int(right) // whole pixels are from first to before last
	if first > last {                               // all within one pixel
		cover(row[4*last:], c, share*(right-left))
		return nil
	}
	if edge := float64(first) - left; edge > 0 {
		cover(row[4*(first-1):], c, share*edge)
	}
	if edge := right - float64(last); edge > 0 {
		cover(row[4*last:], c, share*edge)
	}
	inner := row[4*first : 4*last]
	if fill && len(inner) > 0 {
		if share < 1 {
			for i := 0; i < len(inner); i += 4 {
				cover(inner[i:], c, share)
			}
			return inner
		}
		inner[0], inner[1], inner[2], inner[3] = c.R, c.G, c.B, 0xff
		for n := 4; n < len(inner); n *= 2 {
			copy(inner[n:], inner[:n])
		}
	}
	return inner
}

// cover blends a colour into an opaque pixel, with a coverage from 0 to 1.
func cover(pixel []byte, c color.NRGBA, share float64) {
	blend(pixel, c, uint32(share*255+(0.5+nudge)))
}

// blend is like cover, with a coverage from 0 to 255.
func blend(pixel []byte, c color.NRGBA, alpha uint32) {
	rest := 255 - alpha
	pixel[0] = uint8((uint32(pixel[0])*rest + uint32(c.R)*alpha + 127) / 255)
	pixel[1] = uint8((uint32(pixel[1])*rest + uint32(c.G)*alpha + 127) / 255)
	pixel[2] = uint8((uint32(pixel[2])*rest + uint32(c.B)*alpha + 127) / 255)
}

// Sprite is the coverage mask of a marker or a letter, without its empty border. Its origin is the point at which it is
// stamped.
type Sprite struct{ image.Alpha }

// Sprite renders a marker once, for use with Stamp.
func (r *Raster) Sprite(s Shape, radius, width vg.Length) *Sprite {
	return r.spriteOf(2*radius+width, func(c vg.Canvas, middle vg.Point) {
		DrawShape(s, c, middle, radius, width, color.White)
	})
}

// PolygonSprite is like Sprite, for a polygon whose corners are given relative to the point at which it is stamped.
func (r *Raster) PolygonSprite(corners []vg.Point) *Sprite {
	var reach vg.Length
	for _, p := range corners {
		reach = max(reach, p.X, -p.X, p.Y, -p.Y)
	}
	return r.spriteOf(reach, func(c vg.Canvas, middle vg.Point) {
		c.Translate(middle)
		(&draw.Canvas{Canvas: c}).FillPolygon(color.White, corners)
	})
}

// spriteOf returns the mask of what paint draws in white within reach of the centre.
func (r *Raster) spriteOf(reach vg.Length, paint func(c vg.Canvas, middle vg.Point)) *Sprite {
	half := int(math.Ceil(r.dots(reach))) + 1
	side := vg.Length(2*half) * vg.Inch / vg.Length(r.dpi)
	c := vgimg.NewWith(vgimg.UseWH(side, side), vgimg.UseDPI(r.dpi), vgimg.UseBackgroundColor(color.Black))
	paint(&stableCanvas{Canvas: c, offset: nudge}, vg.Point{X: side / 2, Y: side / 2})
	m, mask := c.Image().(*image.RGBA), image.NewAlpha(image.Rect(-half, -half, half, half))
	var ink image.Rectangle
	for i := range mask.Pix {
		if mask.Pix[i] = m.Pix[4*i]; mask.Pix[i] > 0 {
			x, y := i%mask.Stride-half, i/mask.Stride-half
			ink = ink.Union(image.Rect(x, y, x+1, y+1))
		}
	}
	return &Sprite{*mask.SubImage(ink).(*image.Alpha)}
}

// Stamp draws a sprite at the nearest pixel.
func (r *Raster) Stamp(s *Sprite, at vg.Point, c color.NRGBA) {
	origin := image.Pt(int(math.Round(r.dots(at.X)+nudge)), int(math.Round(float64(r.m.Rect.Dy())-r.dots(at.Y)+nudge)))
	area := s.Rect.Add(origin).Intersect(r.m.Rect)
	for y := area.Min.Y; y < area.Max.Y; y++ {
		row := r.m.Pix[r.m.PixOffset(area.Min.X, y):]
		for x, alpha := range s.Pix[s.PixOffset(area.Min.X-origin.X, y-origin.Y):][:area.Dx()] {
			switch alpha {
			case 0:
			case 255:
				pixel := row[4*x:][:3]
				pixel[0], pixel[1], pixel[2] = c.R, c.G, c.B
			default:
				blend(row[4*x:], c, uint32(alpha))
			}
		}
	}
}

// letterSprites maps a placedLetter to its *Sprite.
var letterSprites sync.Map

// placedLetter is a glyph at a resolution, with an offset in quarters of a pixel.
type placedLetter struct {
	outline   *glyphOutline
	dpi, x, y int
	turned    bool // it reads upwards
}

// letters stamps letters at the nearest quarter of a pixel. Filling their outlines takes a third of a picture's time.
func (r *Raster) letters(letters []letter, from vg.Point, turned bool, col color.NRGBA) {
	quarter := vg.Inch / vg.Length(4*r.dpi)
	for _, l := range letters {
		if turned {
			l.at = vg.Point{X: -l.at.Y, Y: l.at.X}
		}
		x := int(math.Round(float64((from.X+l.at.X)/quarter) + nudge))
		y := int(math.Round(float64((from.Y+l.at.Y)/quarter) + nudge))
		key := placedLetter{l.glyphOutline, r.dpi, x & 3, y & 3, turned}
		s, ok := letterSprites.Load(key)
		if !ok {
			reach := max(-l.ink.Min.X, -l.ink.Min.Y, l.ink.Max.X, l.ink.Max.Y)
			s, _ = letterSprites.LoadOrStore(key, r.spriteOf(reach, func(c vg.Canvas, middle vg.Point) {
				c.SetColor(color.White)
				c.Translate(middle.Add(vg.Point{X: vg.Length(key.x) * quarter, Y: vg.Length(key.y) * quarter}))
				if turned {
					c.Rotate(math.Pi / 2)
				}
				c.Fill(l.path)
			}))
		}
		r.Stamp(s.(*Sprite), vg.Point{X: vg.Length(x-key.x) * quarter, Y: vg.Length(y-key.y) * quarter}, col)
	}
}

// Line draws a straight line.
func (r *Raster) Line(a, b vg.Point, width vg.Length, c color.NRGBA) {
	height := float64(r.m.Rect.Dy())
	x0, y0, x1, y1 := r.dots(a.X), height-r.dots(a.Y), r.dots(b.X), height-r.dots(b.Y)
	w := r.dots(width)
	if math.Abs(y1-y0)+nudge >= math.Abs(x1-x0) {
		r.along(y0, y1, x0, x1, w, r.m.Stride, 4, r.m.Rect.Dy(), r.m.Rect.Dx(), c)
	} else {
		r.along(x0, x1, y0, y1, w, 4, r.m.Stride, r.m.Rect.Dx(), r.m.Rect.Dy(), c)
	}
}

// along draws a line from (u0, v0) to (u1, v1), where u is the axis along which it is longer. stepU and stepV are the
// byte strides of the axes, and countU and countV their lengths in pixels.
func (r *Raster) along(u0, u1, v0, v1, width float64, stepU, stepV, countU, countV int, c color.NRGBA) {
	if u0 > u1 {
		u0, u1, v0, v1 = u1, u0, v1, v0
	}
	if u0 == u1 {
		return
	}
	slope := (v1 - v0) / (u1 - u0)
	half := width / 2 * math.Sqrt(1+slope*slope)
	for u := max(0, int(u0)); u < min(countU, int(math.Ceil(u1))); u++ {
		from, to := max(u0, float64(u)), min(u1, float64(u+1))
		middle := v0 + ((from+to)/2-u0)*slope
		low, high := max(0, middle-half), min(float64(countV), middle+half)
		for v := int(low); v < int(math.Ceil(high)); v++ {
			share := (min(high, float64(v+1)) - max(low, float64(v))) * (to - from)
			if share > 0 {
				cover(r.m.Pix[u*stepU+v*stepV:], c, share)
			}
		}
	}
}

// RasterOf returns p.Raster if c is the image itself, and nil if c only measures or records what is drawn.
func (p *Renderer) RasterOf(c draw.Canvas) *Raster {
	if _, isImage := Innermost(c).(*stableCanvas); isImage {
		return p.Raster
	}
	return nil
}
