package canvas

import (
	"math"
	"sync"

	xfont "golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/vg"

	"fence/internal/display"
)

// buffers caches the large buffers for reading fonts. A figure measures its texts hundreds of times.
var buffers = sync.Pool{New: func() any { return new(sfnt.Buffer) }}

// spell calls glyph with each glyph of a text and its offset, and returns the total width in font units. It matches
// gonum's Face.Width, but does not allocate a buffer.
func spell(s string, face font.Face, glyph func(*sfnt.Buffer, sfnt.GlyphIndex, fixed.Int26_6)) (width fixed.Int26_6) {
	buffer := buffers.Get().(*sfnt.Buffer)
	defer buffers.Put(buffer)
	em, before := fixed.Int26_6(face.Face.UnitsPerEm()), sfnt.GlyphIndex(0)
	for i, r := range s {
		next, err := face.Face.GlyphIndex(buffer, r)
		if err != nil {
			continue
		}
		if i > 0 {
			if kern, err := face.Face.Kern(buffer, before, next, em, xfont.HintingNone); err == nil {
				width += kern
			}
		}
		if glyph != nil {
			glyph(buffer, next, width)
		}
		if next == 0 { // in SVG, where another typeface stands in
			width += em * fixed.Int26_6(display.Width(string(r))) / 2
		} else if advance, err := face.Face.GlyphAdvance(buffer, next, em, xfont.HintingNone); err == nil {
			width += advance
		}
		before = next
	}
	return width
}

func (p piece) width(f font.Font) vg.Length {
	face := fonts.Lookup(p.font(f), p.font(f).Size)
	return vg.Points(float64(widths.of(p.text, face))) * (face.Font.Size / vg.Points(float64(face.Face.UnitsPerEm())))
}

// widths caches the widths of texts, because a layout measures each text many times.
var widths = widthCache{known: map[facedText]fixed.Int26_6{}}

type widthCache struct {
	mu    sync.Mutex
	known map[facedText]fixed.Int26_6
}

type facedText struct {
	face *sfnt.Font
	text string
}

// maxCachedWidths bounds the cache in a program that draws many figures.
const maxCachedWidths = 4096

// of returns the width of a text in font units.
func (c *widthCache) of(text string, face font.Face) fixed.Int26_6 {
	c.mu.Lock()
	defer c.mu.Unlock()
	key := facedText{face.Face, text}
	width, ok := c.known[key]
	if !ok {
		if len(c.known) == maxCachedWidths {
			clear(c.known)
		}
		width = spell(text, face, nil)
		c.known[key] = width
	}
	return width
}

// letter is a glyph outline and the position of its origin.
type letter struct {
	at vg.Point
	*glyphOutline
}

// fill draws letters. Each is drawn relative to its own origin, so that repeated letters compress well.
func fill(c vg.Canvas, letters []letter) {
	for _, l := range letters {
		c.Push()
		c.Translate(l.at)
		c.Fill(l.path)
		c.Pop()
	}
}

// outlines returns the letters of a text that starts at a point on its baseline, and extends ink to cover them.
func outlines(s string, f font.Font, at vg.Point, ink *Bounds) (letters []letter) {
	face := fonts.Lookup(f, f.Size)
	em := fixed.Int26_6(face.Face.UnitsPerEm())
	scale := float64(f.Size) / float64(em)
	letters = make([]letter, 0, len(s))
	spell(s, face, func(buffer *sfnt.Buffer, glyph sfnt.GlyphIndex, x fixed.Int26_6) {
		key := sizedGlyph{face.Face, glyph, f.Size}
		kept, ok := glyphs.Load(key)
		if !ok {
			made := &glyphOutline{ink: EmptyBounds()}
			if segments, err := face.Face.LoadGlyph(buffer, glyph, em, nil); err == nil {
				made.path = contour(segments, scale, made.ink)
			}
			kept, _ = glyphs.LoadOrStore(key, made)
		}
		if g := kept.(*glyphOutline); len(g.path) > 0 {
			origin := vg.Point{X: at.X + vg.Length(float64(x)*scale), Y: at.Y}
			ink.Extend(origin.Add(g.ink.Min))
			ink.Extend(origin.Add(g.ink.Max))
			letters = append(letters, letter{origin, g})
		}
	})
	return letters
}

// glyphs maps a sizedGlyph to its *glyphOutline. A figure under a slider draws the same letters many times a second.
var glyphs sync.Map

type sizedGlyph struct {
	face  *sfnt.Font
	glyph sfnt.GlyphIndex
	size  vg.Length
}

type glyphOutline struct {
	path vg.Path
	ink  *Bounds
}

// hundredth rounds a length to 0.01 pt, a quarter of a dot at 1800 dpi.
func hundredth(x float64) vg.Length { return vg.Length(math.Round(100*x) / 100) }

// contour returns the outline of a glyph, and extends ink to cover it. It converts TrueType's quadratic curves to cubic
// ones, because not every back-end draws quadratic curves correctly.
func contour(segments sfnt.Segments, scale float64, ink *Bounds) vg.Path {
	on := func(p fixed.Point26_6) vg.Point {
		q := vg.Point{X: hundredth(float64(p.X) * scale), Y: hundredth(-float64(p.Y) * scale)}
		ink.Extend(q)
		return q
	}
	path := make(vg.Path, 0, len(segments)+2)
	var pen vg.Point
	open := false
	for _, s := range segments {
		switch s.Op {
		case sfnt.SegmentOpMoveTo:
			if open {
				path.Close()
			}
			pen, open = on(s.Args[0]), true
			path.Move(pen)
		case sfnt.SegmentOpLineTo:
			pen = on(s.Args[0])
			path.Line(pen)
		case sfnt.SegmentOpQuadTo:
			control, end := on(s.Args[0]), on(s.Args[1])
			path.CubeTo(Toward(pen, control, 2./3), Toward(end, control, 2./3), end)
			pen = end
		case sfnt.SegmentOpCubeTo:
			first, second, end := on(s.Args[0]), on(s.Args[1]), on(s.Args[2])
			path.CubeTo(first, second, end)
			pen = end
		}
	}
	if open {
		path.Close()
	}
	return path
}
