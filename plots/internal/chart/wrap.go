package chart

import (
	"strings"

	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"

	"fence/plots/internal/canvas"
)

// breakAfter holds the punctuation after which a word may be broken.
const breakAfter = "(+-/_,"

// breakLine breaks a text that is too wide into the two most equal lines. It breaks at a space or, if that is not
// enough, after punctuation. The result may still be too wide.
func breakLine(style text.Style, s string, width vg.Length) string {
	best, least := s, style.Width(s)
	for _, breaks := range []string{" ", breakAfter} {
		if least <= width || len(s) > 200 || strings.Contains(s, "\n") {
			break
		}
		for i := 1; i < len(s)-1; i++ {
			head, tail := s[:i+1], s[i+1:]
			inMarkup := tail[0] == '{' || strings.Count(head, "{") > strings.Count(head, "}")
			if !strings.Contains(breaks, s[i:i+1]) || inMarkup {
				continue
			}
			two := strings.TrimRight(head, " ") + "\n" + strings.TrimLeft(tail, " ")
			if w := style.Width(two); w <= least {
				best, least = two, w
			}
		}
	}
	return best
}

// mostNameLines is the number of lines beyond which a text is no name, and would leave no space for the data.
const mostNameLines = 8

// wrap breaks a text into lines of at most a width. Two lines are made as equal as possible.
func wrap(p *canvas.Renderer, style text.Style, s string, width vg.Length) string {
	if two := breakLine(style, s, width); style.Width(two) <= width {
		return two
	}
	return strings.Join(p.WrapIn(style, s, width), "\n")
}

// WrapName breaks a name into lines of at most a width. It shortens only a text of more than mostNameLines lines.
func WrapName(p *canvas.Renderer, style text.Style, name string, width vg.Length) string {
	if wrapped := wrap(p, style, name, width); lineCount(wrapped) <= mostNameLines {
		return wrapped
	}
	return canvas.Elide(style, name, width)
}

// WrapToLines is like WrapName for at most a number of lines. They are as wide as least or, if that takes too many or
// breaks a word, up to most.
func WrapToLines(p *canvas.Renderer, style text.Style, name string, lines int, least, most vg.Length) string {
	lines = min(max(1, lines), mostNameLines)
	for width := max(least, style.Width(name)/vg.Length(lines)); width < most; width += style.Font.Size {
		if wrapped := wrap(p, style, name, width); lineCount(wrapped) <= lines && !splitsWord(name, wrapped) {
			return wrapped
		}
	}
	all := strings.Split(wrap(p, style, name, most), "\n")
	if len(all) > lines { // the data would have no space left
		all[lines-1] = canvas.ElidePart(style, name, strings.Join(all[lines-1:], " "), most)
		all = all[:lines]
	}
	return strings.Join(all, "\n")
}

func lineCount(s string) int { return 1 + strings.Count(s, "\n") }

// splitsWord reports whether a line of a wrapped name ends between two letters of a word.
func splitsWord(name, wrapped string) bool {
	lines := strings.Split(wrapped, "\n")
	for i, line := range lines[:len(lines)-1] {
		if strings.TrimRight(line, breakAfter) == line && strings.Contains(name, line+lines[i+1]) {
			return true
		}
	}
	return false
}

// WriteLines is like [canvas.Renderer.Write] for any number of lines, which it centres vertically on the point.
func WriteLines(p *canvas.Renderer, c vg.Canvas, style text.Style, at vg.Point, lines string) {
	at.Y += extraHeight(style.Font.Size, lines) / 2
	for line := range strings.SplitSeq(lines, "\n") {
		p.Write(c, style, at, canvas.Left, line)
		at.Y -= linePitch * style.Font.Size
	}
}

// linePitch is the distance between the lines of a name, in font sizes.
const linePitch = 1.15

// extraHeight returns how much higher some lines are than one.
func extraHeight(size vg.Length, lines string) vg.Length {
	return vg.Length(lineCount(lines)-1) * linePitch * size
}

// wrapLabel breaks an axis label into as few lines of a width as possible.
func wrapLabel(p *canvas.Renderer, label string, width vg.Length) string {
	style := p.TextStyle(p.LabelSize, p.Ink)
	if two := breakLine(style, label, width); style.Width(two) <= width || strings.Contains(label, "\n") {
		return two
	}
	return strings.Join(p.Wrap(p.LabelSize, label, width), "\n")
}
