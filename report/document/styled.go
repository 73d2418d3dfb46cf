package document

import (
	"slices"
	"strings"

	"fence/internal/display"
	"fence/internal/sliceutil"
)

// Text is one line of text whose parts may differ in style.
type Text []Span

// A Span is a part of a [Text].
type Span struct {
	Text  string
	Style display.Style
}

// Styled returns a text in one style.
func Styled(text string, style display.Style) Text { return Text{{text, style}} }

func spaces(n int) Span { return Span{Text: strings.Repeat(" ", max(0, n))} }

func (t Text) escape() Text {
	return sliceutil.Map(t, func(s Span) Span { return Span{display.Line(s.Text), s.Style} })
}

func (t Text) width() (columns int) {
	for _, s := range t {
		columns += display.Width(s.Text)
	}
	return columns
}

// split divides the text after at most so many columns.
func (t Text) split(columns int) (head, tail Text) {
	for i, s := range t {
		fits := display.Head(s.Text, columns)
		if fits != s.Text {
			return append(t[:i:i], Span{fits, s.Style}), slices.Concat(Styled(s.Text[len(fits):], s.Style), t[i+1:])
		}
		columns -= display.Width(s.Text)
	}
	return t, nil
}

// cut shortens the text to so many columns, and marks the cut.
func (t Text) cut(columns int) Text {
	if t.width() <= columns {
		return t
	}
	head, _ := t.split(columns - 1)
	return append(head, Span{"…", head[len(head)-1].Style})
}

// units are the words that stay on the line of the number before them.
var units = []string{"%", "s", "ms", "µs", "min", "ppm"}

// words splits the text where a line may break. Each word but the first begins with its space.
func (t Text) words() []Text {
	words := []Text{nil}
	for _, s := range t {
		for i, word := range strings.Split(s.Text, " ") {
			if i > 0 {
				if !slices.Contains(units, strings.TrimRight(word, ".,;:)")) {
					words = append(words, nil)
				}
				words[len(words)-1] = append(words[len(words)-1], Span{" ", s.Style})
			}
			words[len(words)-1] = append(words[len(words)-1], Span{word, s.Style})
		}
	}
	return words
}

// hang wraps the text beside a prefix. A word that is longer than a line is broken.
func (t Text) hang(prefix Text, width int) (lines []Text) {
	if indent := (Text{spaces(4)}); prefix.width() > max(indent.width(), width-leastWrapped) {
		lines = prefix.hang(nil, width) // the text goes below a prefix that would leave it no room
		prefix = indent
	}
	room := max(2, width-prefix.width())
	var line Text
	flush := func() {
		lines = append(lines, slices.Concat(prefix, line))
		prefix, line = Text{spaces(prefix.width())}, nil
	}
	for _, word := range t.words() {
		if line.width() > 0 && line.width()+word.width() > room {
			flush()
			word = word[1:]
		}
		for word.width() > room {
			line, word = word.split(room)
			flush()
		}
		line = append(line, word...)
	}
	flush()
	return lines
}

// render returns an escaped text as it is written, without trailing spaces.
func (t Text) render(color bool) string {
	var b strings.Builder
	for i := 0; i < len(t); {
		style, run := t[i].Style, ""
		for ; i < len(t) && t[i].Style == style; i++ {
			run += t[i].Text
		}
		if color {
			run = style.Paint(run)
		}
		b.WriteString(run)
	}
	return strings.TrimRight(b.String(), " ")
}
