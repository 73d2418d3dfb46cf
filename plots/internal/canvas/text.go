package canvas

import (
	"image/color"
	"math"
	"strings"

	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/font/liberation"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Typeset returns a canvas whose FillString uses the renderer's typesetter. It lets gonum's own plotters draw text
// correctly in every format.
func (p *Renderer) Typeset(c draw.Canvas) draw.Canvas {
	return draw.Canvas{Canvas: letteredCanvas{c.Canvas, p.Typesetter}, Rectangle: c.Rectangle}
}

type letteredCanvas struct {
	vg.Canvas
	h Typesetter
}

// FillString implements vg.Canvas.
func (c letteredCanvas) FillString(f font.Face, at vg.Point, s string) {
	s = c.h.Key.Expand(c.h.Key.Substitute(Literal(s)), true)
	c.h.line(c.Canvas, s, f.Font, at, EmptyBounds(), func(letters []letter) { fill(c.Canvas, letters) })
}

// fonts holds the Liberation fonts. They have the widths of Arial and Times, so an SVG keeps its layout on a machine
// that has only those.
var fonts = font.NewCache(liberation.Collection())

var (
	sans  = font.Font{Typeface: "Liberation", Variant: "Sans"}
	serif = font.Font{Typeface: "Liberation", Variant: "Serif"}
)

// Typesetter is the text.Handler of all figures. It understands ^{…} for a superscript, _{…} for a subscript and \it{…}
// for italics. It fills the outlines of glyphs, unless an encoder asks for real text.
type Typesetter struct {
	// Key numbers the characters that the fonts lack. If it is nil, they are drawn as code points.
	Key *Key
	// Boxes collects the bounding box of every text that is drawn. It may be nil.
	Boxes *[]TextBox

	writer textWriter // if not nil, text is written as text instead of being filled as outlines
	stamps *Raster    // if not nil, horizontal and vertical text is stamped from cached bitmaps
}

// A textWriter is an encoder whose format stores real text.
type textWriter interface {
	// writeText draws a piece of a line in the font f, starting at a point on the piece's own baseline. The canvas is
	// the encoder's, or one that wraps it.
	writeText(c vg.Canvas, p piece, f font.Font, at vg.Point)
}

// TextBox is a text and the bounding box of its ink.
type TextBox struct {
	Text string
	vg.Rectangle
}

var _ text.Handler = Typesetter{}

// Cache implements text.Handler.
func (Typesetter) Cache() *font.Cache { return fonts }

// Extents implements text.Handler.
func (Typesetter) Extents(f font.Font) font.Extents {
	face := fonts.Lookup(f, f.Size)
	return face.Extents()
}

// Lines implements text.Handler.
func (Typesetter) Lines(s string) []string { return strings.Split(strings.TrimRight(s, "\n"), "\n") }

// Box implements text.Handler.
func (h Typesetter) Box(s string, f font.Font) (width, height, depth vg.Length) {
	face := fonts.Lookup(f, f.Size)
	extents := face.Extents()
	for _, p := range h.pieces(h.Key.Expand(h.Key.Substitute(s), false)) {
		width += p.width(f)
	}
	return width, extents.Ascent, extents.Descent
}

// Draw implements text.Handler.
func (h Typesetter) Draw(c vg.Canvas, txt string, sty text.Style, pt vg.Point) {
	if strings.TrimSpace(txt) == "" {
		return
	}
	txt = h.Key.Expand(h.Key.Substitute(txt), true)
	c.SetColor(sty.Color)
	c.Push()
	c.Translate(pt)
	if sty.Rotation != 0 {
		c.Rotate(sty.Rotation)
	}
	ink, set := EmptyBounds(), func(letters []letter) { fill(c, letters) }
	if area, ok := c.(*draw.Canvas); ok { // as gonum's axes pass it
		c = area.Canvas
	}
	_, isImage := Innermost(draw.Canvas{Canvas: c}).(*stableCanvas)
	col, _ := sty.Color.(color.NRGBA)
	turned := sty.Rotation == math.Pi/2
	if col.A == 0xff && isImage && h.stamps != nil && (turned || sty.Rotation == 0) {
		set = func(letters []letter) { h.stamps.letters(letters, pt, turned, col) }
	}
	lines, leading := h.Lines(txt), h.Extents(sty.Font).Height
	for i, line := range lines {
		width, _, _ := h.Box(line, sty.Font)
		at := vg.Point{ // on the baseline; Style.Rectangle, and with it gonum's axes, count from there too
			X: vg.Length(sty.XAlign) * width,
			Y: vg.Length(sty.YAlign)*sty.Height(txt) + vg.Length(len(lines)-1-i)*leading,
		}
		h.line(c, line, sty.Font, at, ink, set)
	}
	c.Pop()
	if h.Boxes != nil && !ink.IsEmpty() {
		*h.Boxes = append(*h.Boxes, TextBox{txt, ink.on(pt, sty.Rotation)})
	}
}

// line draws one line of text from a point on its baseline, and extends ink to cover it.
func (h Typesetter) line(c vg.Canvas, line string, f font.Font, at vg.Point, ink *Bounds, set func([]letter)) {
	for _, p := range h.pieces(line) {
		low := vg.Point{X: at.X, Y: at.Y + vg.Length(p.lift)*f.Size}
		letters := outlines(p.text, p.font(f), low, ink)
		if h.writer != nil {
			h.writer.writeText(c, p, f, low)
		} else {
			set(letters)
		}
		at.X += p.width(f)
	}
}

// pieces splits a line at its markup. Unless the viewer supplies the fonts, it also turns superscript characters that
// the fonts lack into raised text.
func (h Typesetter) pieces(line string) []piece {
	all := pieces(line)
	if h.Key != nil && h.Key.anyLetter || !strings.ContainsFunc(line, isLackingSuperscript) {
		return all
	}
	var split []piece
	for _, p := range all {
		split = append(split, p.raiseSuperscripts()...)
	}
	return split
}
