package steplayout

import (
	"slices"
	"strings"
	"unicode"

	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
)

// Block is wrapped text with its size.
type Block struct {
	lines []string
	Size  vg.Point
}

// NewBlock wraps texts to a width, preferably after the colon that ends a reason. If a text takes several lines,
// semicolons show where each text ends.
func NewBlock(style text.Style, width vg.Length, texts ...string) (b Block) {
	const mostLines = 8
	wraps := slices.ContainsFunc(texts, func(text string) bool {
		return style.Width(canvas.Literal(text)) > width && len(unbroken(text)) > 1
	})
	for i, whole := range texts {
		room := width
		if wraps && i < len(texts)-1 {
			whole += ";"
			room += style.Width(";")
		}
		parts := []string{whole}
		if style.Width(canvas.Literal(texts[i])) > width && width < 20*style.Font.Size {
			parts = strings.SplitAfterN(whole, ": ", 2)
		}
		for _, part := range parts {
			b.lines = append(b.lines, evenLines(style, room, unbroken(part))...)
		}
	}
	if len(b.lines) > mostLines {
		b.lines = append(b.lines[:mostLines-1], "…")
	}
	for _, line := range b.lines {
		b.Size = vg.Point{X: max(b.Size.X, style.Width(line)), Y: b.Size.Y + Leading*style.Font.Size}
	}
	return b
}

// NewParagraphs wraps each line of a text to a width. Unlike [NewBlock], it starts a new line where the text does.
func NewParagraphs(style text.Style, width vg.Length, paragraphs string) (b Block) {
	for line := range strings.Lines(paragraphs) {
		wrapped := NewBlock(style, width, strings.TrimSpace(line))
		b.lines = append(b.lines, wrapped.lines...)
		b.Size = vg.Point{X: max(b.Size.X, wrapped.Size.X), Y: b.Size.Y + wrapped.Size.Y}
	}
	return b
}

// unbroken returns the pieces of a text between which a line may end: its words, comparisons such as 8 < 12, and
// short tuples such as (T1, T2).
func unbroken(text string) (pieces []string) {
	const longest = 30
	joins := false
	for word := range strings.FieldsSeq(text) {
		word = canvas.Literal(display.Cut(word, longest))
		isSign := slices.Contains([]string{"<", ">", "=", "≤", "≥", "→"}, word)
		if last := len(pieces) - 1; (joins || isSign) && last >= 0 && display.Width(pieces[last]) < longest/2 {
			pieces[last] += " " + word
		} else {
			pieces = append(pieces, word)
		}
		piece := pieces[len(pieces)-1]
		joins = isSign || strings.Count(piece, "(") > strings.Count(piece, ")")
	}
	return pieces
}

// Leading is the distance between the lines of a block, in font sizes.
const Leading = 1.15

// evenLines wraps words into the fewest lines that fit width. For a label, it also balances their lengths.
func evenLines(style text.Style, width vg.Length, words []string) []string {
	widths, blank := sliceutil.Map(words, style.Width), style.Width("i i")-style.Width("ii")
	fill := func(width vg.Length) (lines []string) {
		var used vg.Length
		for i, w := range words {
			if used += blank + widths[i]; lines == nil || used > width {
				lines, used = append(lines, w), widths[i]
			} else {
				lines[len(lines)-1] += " " + w
			}
		}
		return lines
	}
	lines := fill(width)
	for len(lines) > 1 && width < 20*style.Font.Size && width > style.Font.Size && len(fill(width-2)) == len(lines) {
		width -= 2
	}
	return fill(width)
}

// Write draws the block, centred vertically on a point.
func (b Block) Write(p *canvas.Renderer, c draw.Canvas, style text.Style, at vg.Point, align text.XAlignment) {
	for i, line := range b.lines {
		y := at.Y + b.Size.Y/2 - (vg.Length(i)+0.5)*Leading*style.Font.Size
		p.Write(c, style, vg.Point{X: at.X, Y: y}, align, line)
	}
}

// The most lines that a label should have, and its greatest width in ems.
const (
	mostLabelLines = 3
	widestLabel    = 19
)

// labelShapes returns the ways to wrap the texts of a label. The first is for the given width in ems. Shapes with too
// many lines are returned only if there is no other.
func labelShapes(style text.Style, ems vg.Length, texts ...string) []Block {
	texts = joinShort(style, texts)
	shapes := []Block{NewBlock(style, ems*style.Font.Size, texts...)}
	var last Block
	for i, width := range []vg.Length{widestLabel, 16, 13, 10, 8, 6, 4.5} {
		width *= style.Font.Size
		if i > 0 && (last.Size.X <= width || len(last.lines) > mostLabelLines) { // wrapping is slow
			continue
		}
		last = NewBlock(style, width, texts...)
		if !slices.ContainsFunc(shapes, func(b Block) bool { return slices.Equal(b.lines, last.lines) }) {
			shapes = append(shapes, last)
		}
	}
	fewest := slices.Min(sliceutil.Map(shapes, func(b Block) int { return len(b.lines) }))
	return sliceutil.Where(shapes, func(b Block) bool { return len(b.lines) <= max(fewest, mostLabelLines) })
}

// joinShort joins neighbouring texts until a label has few enough lines. First every calculation joins the text before
// it, which it explains, and then the shortest pairs are joined.
func joinShort(style text.Style, texts []string) []string {
	if len(texts) <= mostLabelLines {
		return texts
	}
	texts = slices.Clone(texts)
	joined := func(i int) string { return texts[i-1] + "; " + texts[i] }
	width := func(i int) vg.Length { return style.Width(canvas.Literal(joined(i))) }
	widest := widestLabel * style.Font.Size
	for i := len(texts) - 1; i > 0; i-- {
		if isCalculation := !strings.ContainsFunc(texts[i], unicode.IsLetter); isCalculation && width(i) <= widest {
			texts = slices.Replace(texts, i-1, i+1, joined(i))
		}
	}
	for len(texts) > mostLabelLines {
		best := 1
		for i := 2; i < len(texts); i++ {
			if width(i) < width(best) {
				best = i
			}
		}
		if width(best) > widest {
			break
		}
		texts = slices.Replace(texts, best-1, best+1, joined(best))
	}
	return texts
}
