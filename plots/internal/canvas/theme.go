package canvas

import (
	"cmp"
	"image/color"
	"math"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/internal/sliceutil"
)

// Theme, Style and Roles repeat the declarations in package plots, where users find their documentation. The compiler
// keeps the copies equal: Style and Roles are aliases of identical struct types, and plots converts its Theme to this
// one.

// Theme holds the sizes and colours of a figure.
type Theme struct {
	Name                                     string
	Width                                    vg.Length
	Captioned                                bool
	Background, Ink, Muted, Faint, Wash      color.NRGBA
	Series                                   []Style
	Roles                                    Roles
	Ramp                                     func(share float64) color.NRGBA
	Serif                                    bool
	TitleSize, LabelSize, TickSize, NoteSize vg.Length
	Line, Thin, Hair, Mark, Gap              vg.Length
}

// Style is the appearance of one series.
type Style = struct {
	Name        string
	Color, Fill color.NRGBA
	Dash        []vg.Length
	Shape       Shape
	Hatch       Hatch
	Width       vg.Length
}

// Roles holds the styles that have the same meaning in every diagram.
type Roles = struct {
	Lease, Belief, Bare, Stopped, Step, Check, Abort, Applied, Unlocked, Refused, Highest Style
	Message, Lost, Section, Leader, Crashed, Other                                        Style
}

// LineStyle returns the line of a style, given its default width. Its dashes scale with the width.
func LineStyle(s Style, width vg.Length) draw.LineStyle {
	width = cmp.Or(s.Width, width)
	dashes := sliceutil.Map(s.Dash, func(d vg.Length) vg.Length { return d * width })
	return draw.LineStyle{Color: s.Color, Width: width, Dashes: dashes}
}

// RGB returns the opaque colour 0xRRGGBB.
func RGB(hex uint32) color.NRGBA {
	return color.NRGBA{R: uint8(hex >> 16), G: uint8(hex >> 8), B: uint8(hex), A: 0xff}
}

// Mix interpolates between two colours: share 0 gives a, and 1 gives b.
func Mix(a, b color.NRGBA, share float64) color.NRGBA {
	between := func(x, y uint8) uint8 { return uint8(float64(x) + share*(float64(y)-float64(x)) + 0.5 + nudge) }
	return color.NRGBA{R: between(a.R, b.R), G: between(a.G, b.G), B: between(a.B, b.B), A: 0xff}
}

// TextColorOn returns a text colour that is readable on the given fill. It prefers the ink and the background of the
// theme, and falls back to black or white if neither has the contrast of 4.5 that WCAG 2 requires.
func (p *Renderer) TextColorOn(on color.NRGBA) color.NRGBA {
	best := p.Ink
	for _, c := range []color.NRGBA{p.Background, RGB(0x000000), RGB(0xFFFFFF)} {
		if Contrast(best, on) >= 4.5 {
			break
		}
		if Contrast(c, on) > Contrast(best, on) {
			best = c
		}
	}
	return best
}

// Contrast returns the WCAG 2 contrast ratio of two colours, from 1 to 21.
func Contrast(a, b color.NRGBA) float64 {
	x, y := luminance(a), luminance(b)
	return (max(x, y) + 0.05) / (min(x, y) + 0.05)
}

// luminance returns the relative luminance of an sRGB colour, from 0 to 1.
func luminance(c color.NRGBA) float64 {
	return 0.2126*linear(c.R) + 0.7152*linear(c.G) + 0.0722*linear(c.B)
}

func linear(v uint8) float64 {
	x := float64(v) / 255
	if x <= 0.04045 {
		return x / 12.92
	}
	return math.Pow((x+0.055)/1.055, 2.4)
}
