package plots

import (
	"image/color"
	"math"
	"regexp"
	"strings"
	"sync"

	xfont "golang.org/x/image/font"
	"golang.org/x/image/font/sfnt"
	"golang.org/x/image/math/fixed"
	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/font/liberation"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"

	"fence/internal/display"
)

// fonts are the faces of all figures: Liberation, whose widths are those of Arial and Times, so that an SVG on a machine that
// has only those keeps its layout.
var fonts = font.NewCache(liberation.Collection())

var (
	sans  = font.Font{Typeface: "Liberation", Variant: "Sans"}
	serif = font.Font{Typeface: "Liberation", Variant: "Serif"}
)

// typesetter is the text handler of figures. Text has ^{…} for a superscript, _{…} for a subscript and \it{…} for italics.
// It fills the
// outlines of glyphs, so that every format shows the same text and none needs a font; for SVG it writes text.
type typesetter struct {
	asText bool
	key    *key
	// widths collects the width of every text that is written, if it is not nil.
	widths *[]vg.Length
	// boxes collects the ink of every text that is drawn, if it is not nil.
	boxes *[]TextBox
	// stamps takes level text as ready-made letters, if it is not nil.
	stamps *raster
}

var _ text.Handler = typesetter{}

// TextBox is a text in a figure and the rectangle that its ink takes up, in points from the lower left corner.
type TextBox struct {
	Text string
	vg.Rectangle
}

// joiner between a mark of a super- or subscript and its brace makes both plain text. It has no glyph.
const joiner = '\u2060'

// literal returns text from elsewhere, such as the name of an actor, so that it is shown as it is: on one line, and
// with nothing raised or lowered.
func literal(s string) string {
	return joined.Replace(display.Line(clean(s)))
}

var joined = strings.NewReplacer("^{", "^"+string(joiner)+"{", "_{", "_"+string(joiner)+"{", `\it{`, `\it`+string(joiner)+"{")

// Cache implements text.Handler.
func (typesetter) Cache() *font.Cache { return fonts }

// Extents implements text.Handler.
func (typesetter) Extents(f font.Font) font.Extents {
	face := fonts.Lookup(f, f.Size)
	return face.Extents()
}

// Lines implements text.Handler.
func (typesetter) Lines(s string) []string { return strings.Split(strings.TrimRight(s, "\n"), "\n") }

// clean writes what no format may carry as Go escapes.
func clean(s string) string { return display.Lines(strings.ReplaceAll(s, string(joiner), "")) }

// Box implements text.Handler.
func (h typesetter) Box(s string, f font.Font) (width, height, depth vg.Length) {
	face := fonts.Lookup(f, f.Size)
	extents := face.Extents()
	for _, p := range pieces(h.key.spelled(h.key.settable(s), false)) {
		width += p.width(f)
	}
	return width, extents.Ascent, extents.Descent
}

// piece is a stretch of text of one size on one line.
type piece struct {
	text   string
	scale  float64 // of the font's size
	lift   float64 // above the baseline, as a share of the font's size
	italic bool
}

// The sizes and places of super- and subscripts.
const (
	scriptScale = 0.7
	superLift   = 0.36
	subLift     = -0.16
)

// script is what is raised, lowered or in italics.
var script = regexp.MustCompile(`(?:[\^_]|\\it)\{([^}]*)\}`)

// pieces cuts a line into what is raised, what is lowered and the rest.
func pieces(s string) (out []piece) {
	add := func(p piece) {
		if p.text != "" {
			out = append(out, p)
		}
	}
	done := 0
	if strings.Contains(s, "{") { // few texts have any, and all are measured often
		for _, at := range script.FindAllStringSubmatchIndex(s, -1) {
			add(piece{text: strings.ReplaceAll(s[done:at[0]], string(joiner), ""), scale: 1})
			switch inner := s[at[2]:at[3]]; s[at[0]] {
			case '^':
				add(piece{text: inner, scale: scriptScale, lift: superLift})
			case '_':
				add(piece{text: inner, scale: scriptScale, lift: subLift})
			default:
				add(piece{text: inner, scale: 1, italic: true})
			}
			done = at[1]
		}
	}
	add(piece{text: strings.ReplaceAll(s[done:], string(joiner), ""), scale: 1})
	return out
}

// unmarked returns a text as plain text has it: x^2 for x^{2}, and v_max for v_{max}.
func unmarked(s string) string {
	var b strings.Builder
	for _, p := range pieces(s) {
		switch {
		case p.lift > 0:
			b.WriteByte('^')
		case p.lift < 0:
			b.WriteByte('_')
		}
		b.WriteString(p.text)
	}
	return b.String()
}

func (p piece) font(f font.Font) font.Font {
	f.Size *= vg.Length(p.scale)
	if p.italic {
		f.Style = xfont.StyleItalic
	}
	return f
}

// buffers keep what reading a font needs: it is large, and a figure measures its texts hundreds of times.
var buffers = sync.Pool{New: func() any { return new(sfnt.Buffer) }}

// spell goes along the glyphs of a text, with the place at which each begins, and returns the width of all, in units of the
// typeface. It is what gonum's Face.Width does, without a new buffer for each text.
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
	return vg.Points(float64(spell(p.text, face, nil))) * (face.Font.Size / vg.Points(float64(face.Face.UnitsPerEm())))
}

// Draw implements text.Handler.
func (h typesetter) Draw(c vg.Canvas, txt string, sty text.Style, pt vg.Point) {
	if strings.TrimSpace(txt) == "" {
		return
	}
	txt = h.key.spelled(h.key.settable(txt), true)
	c.SetColor(sty.Color)
	c.Push()
	c.Translate(pt)
	if sty.Rotation != 0 {
		c.Rotate(sty.Rotation)
	}
	ink, set := newInk(), func(letters []letter) { fill(c, letters) }
	if col, ok := sty.Color.(color.NRGBA); ok && col.A == 0xff && h.stamps != nil && sty.Rotation == 0 {
		set = func(letters []letter) { h.stamps.letters(letters, pt, col) }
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
	if h.boxes != nil && !ink.empty() {
		*h.boxes = append(*h.boxes, TextBox{txt, ink.on(pt, sty.Rotation)})
	}
}

// line draws one line from a point on its baseline, and adds its ink.
func (h typesetter) line(c vg.Canvas, line string, f font.Font, at vg.Point, ink *inkBox, set func([]letter)) {
	for _, p := range pieces(line) {
		low := vg.Point{X: at.X, Y: at.Y + vg.Length(p.lift)*f.Size}
		letters := outlines(p.text, p.font(f), low, ink)
		if h.asText {
			if h.widths != nil {
				*h.widths = append(*h.widths, p.width(f))
			}
			c.FillString(fonts.Lookup(p.font(f), p.font(f).Size), low, clean(p.text))
		} else {
			set(letters)
		}
		at.X += p.width(f)
	}
}

// letter is the outline of a letter about its origin, and where that is.
type letter struct {
	at vg.Point
	*glyphOutline
}

// fill fills letters. Each is drawn about its own origin, so that in formats that are compressed a letter that comes
// again costs next to nothing.
func fill(c vg.Canvas, letters []letter) {
	for _, l := range letters {
		c.Push()
		c.Translate(l.at)
		c.Fill(l.path)
		c.Pop()
	}
}

// outlines returns the outlines of a text from a point on its baseline, and adds them to ink.
func outlines(s string, f font.Font, at vg.Point, ink *inkBox) (letters []letter) {
	face := fonts.Lookup(f, f.Size)
	em := fixed.Int26_6(face.Face.UnitsPerEm())
	scale := float64(f.Size) / float64(em)
	letters = make([]letter, 0, len(s))
	spell(s, face, func(buffer *sfnt.Buffer, glyph sfnt.GlyphIndex, x fixed.Int26_6) {
		key := sizedGlyph{face.Face, glyph, f.Size}
		kept, ok := glyphs.Load(key)
		if !ok {
			made := &glyphOutline{ink: newInk()}
			if segments, err := face.Face.LoadGlyph(buffer, glyph, em, nil); err == nil {
				made.path = contour(segments, scale, made.ink)
			}
			kept, _ = glyphs.LoadOrStore(key, made)
		}
		if g := kept.(*glyphOutline); len(g.path) > 0 {
			origin := vg.Point{X: at.X + vg.Length(float64(x)*scale), Y: at.Y}
			ink.add(origin.Add(g.ink.Min))
			ink.add(origin.Add(g.ink.Max))
			letters = append(letters, letter{origin, g})
		}
	})
	return letters
}

// glyphs keeps a *glyphOutline for each sizedGlyph: a figure under a slider sets the same letters many times a second.
var glyphs sync.Map

type sizedGlyph struct {
	face  *sfnt.Font
	glyph sfnt.GlyphIndex
	size  vg.Length
}

type glyphOutline struct {
	path vg.Path
	ink  *inkBox
}

// hundredth rounds a length to a hundredth of a point, a quarter of what a printer at 1800 dots an inch can show.
func hundredth(x float64) vg.Length { return vg.Length(math.Round(100*x) / 100) }

// contour returns the outline of one glyph about its origin, and adds it to ink. TrueType has quadratic curves, which not
// every back-end draws right; they become the cubic ones that are equal to them.
func contour(segments sfnt.Segments, scale float64, ink *inkBox) vg.Path {
	on := func(p fixed.Point26_6) vg.Point {
		q := vg.Point{X: hundredth(float64(p.X) * scale), Y: hundredth(-float64(p.Y) * scale)}
		ink.add(q)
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
			path.CubeTo(toward(pen, control, 2./3), toward(end, control, 2./3), end)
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

func toward(a, b vg.Point, share vg.Length) vg.Point {
	return vg.Point{X: a.X + share*(b.X-a.X), Y: a.Y + share*(b.Y-a.Y)}
}

// inkBox is the smallest rectangle about the points added to it.
type inkBox struct{ vg.Rectangle }

func newInk() *inkBox {
	far := vg.Length(math.Inf(1))
	return &inkBox{rect(far, far, -far, -far)}
}

func (b *inkBox) add(p vg.Point) {
	b.Min = vg.Point{X: min(b.Min.X, p.X), Y: min(b.Min.Y, p.Y)}
	b.Max = vg.Point{X: max(b.Max.X, p.X), Y: max(b.Max.Y, p.Y)}
}

func (b *inkBox) empty() bool { return b.Max.X < b.Min.X }

// on returns the rectangle about the box turned about the origin and moved to pt.
func (b *inkBox) on(pt vg.Point, rotation float64) vg.Rectangle {
	sin, cos := math.Sincos(rotation)
	turned := newInk()
	for _, p := range []vg.Point{b.Min, {X: b.Max.X, Y: b.Min.Y}, b.Max, {X: b.Min.X, Y: b.Max.Y}} {
		turned.add(vg.Point{
			X: pt.X + p.X*vg.Length(cos) - p.Y*vg.Length(sin),
			Y: pt.Y + p.Y*vg.Length(cos) + p.X*vg.Length(sin),
		})
	}
	return turned.Rectangle
}
