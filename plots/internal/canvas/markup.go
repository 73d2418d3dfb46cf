package canvas

import (
	"strings"

	xfont "golang.org/x/image/font"
	"gonum.org/v1/plot/font"
	"gonum.org/v1/plot/vg"

	"fence/internal/display"
)

// joiner, placed between ^, _ or \it and the brace, turns markup into plain text. It has no glyph.
const joiner = '\u2060'

// Literal escapes text from the user's data, such as the name of an actor, so that it is drawn on one line and without
// markup.
func Literal(s string) string {
	if !strings.ContainsFunc(s, func(r rune) bool { return r < ' ' || r >= '{' }) { // a log has thousands of such texts
		return s
	}
	return joined.Replace(Clean(lineBreaks.Replace(s)))
}

// lineBreaks joins the lines that spreadsheets allow in headings and cells.
var lineBreaks = strings.NewReplacer("\r\n", " ", "\n", " ")

var joined = strings.NewReplacer("^{", "^"+string(joiner)+"{", "_{", "_"+string(joiner)+"{", `\it{`,
	`\it`+string(joiner)+"{")

// Clean replaces control characters, which no format can store, with Go escapes.
func Clean(s string) string { return display.Lines(strings.ReplaceAll(s, string(joiner), "")) }

// piece is a run of text in one font on one baseline.
type piece struct {
	text   string
	scale  float64 // of the font's size
	lift   float64 // above the baseline, as a share of the font's size
	italic bool
}

// The size and the offsets of superscripts and subscripts, as fractions of the font size.
const (
	scriptScale = 0.7
	superLift   = 0.36
	subLift     = -0.16
)

// pieces splits a line at its markup.
func pieces(s string) (out []piece) {
	add := func(p piece) {
		if p.text != "" {
			out = append(out, p)
		}
	}
	done := 0
	if strings.Contains(s, "{") { // few texts have any, and all are measured often
		for _, at := range display.Markup.FindAllStringSubmatchIndex(s, -1) {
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

// PlainText removes markup, and undoes Literal.
func PlainText(s string) string {
	if strings.Contains(s, "{") {
		s = display.WithoutMarkup(s)
	}
	return strings.ReplaceAll(s, string(joiner), "")
}

func (p piece) font(f font.Font) font.Font {
	f.Size *= vg.Length(p.scale)
	if p.italic {
		f.Style = xfont.StyleItalic
	}
	return f
}
