package document

import (
	"bufio"
	"cmp"
	"slices"
	"strings"

	"fence/internal/display"
)

// leastWrapped is the least room for a text that wraps.
const leastWrapped = 15

// textWriter writes text that is wrapped to a width.
type textWriter struct {
	*bufio.Writer
	width int
}

// writeText writes the parts with a blank line between them. It has no pictures.
func (d *Document) writeText(w *bufio.Writer, screen Screen) {
	t, between := textWriter{w, min(Wide, cmp.Or(screen.Width, Wide))}, ""
	for part := range flatten(screen.cut(d.Parts), true) {
		if _, ok := part.(Figure); ok {
			continue
		}
		t.WriteString(between)
		between = "\n"
		switch p := part.(type) {
		case Section:
			t.line("", string(p))
			t.WriteString(strings.Repeat("=", min(t.width, display.Width(string(p)))) + "\n")
			between = ""
		case Heading:
			t.line("", string(p))
			between = ""
		case Caption:
			t.lines(p.Text, p.Command)
		case Code:
			t.WriteString(display.Lines(string(p)))
		case List:
			t.lines(p.Title)
			for _, item := range p.Items {
				t.line("- ", item)
			}
		case grid:
			t.grid(p.Table)
		case Rows:
			t.lines(p.Title)
			if t.rows(p); p.More != "" {
				t.line("  ", p.More)
			}
		default:
			t.lines(paragraphs(part)...)
		}
	}
}

// cut returns the parts with their tables as the screen shows them. What is cut may need a note.
func (screen Screen) cut(parts []Part) []Part {
	parts = slices.Clone(parts)
	for i, part := range parts {
		if s, ok := part.(*Table); ok && s != nil {
			if s = s.escape(); s.Fit && screen.Terminal && len(s.Head) > 0 {
				s = s.fitWidth(cmp.Or(screen.Width, Wide))
			}
			if s.Clip > 0 {
				s.cut(slices.Repeat([]int{s.Clip}, len(s.Head)))
			}
			parts[i] = s
		}
	}
	return parts
}

// line writes an untrusted text after a trusted prefix.
func (t textWriter) line(prefix, text string) {
	t.WriteString(display.Hang(max(t.width, display.Width(prefix)+min(t.width, leastWrapped)), prefix, text))
}

func (t textWriter) lines(texts ...string) {
	for _, text := range dropEmpty(texts) {
		t.line("", text)
	}
}

// grid writes the cells of a table. Columns that do not fit beside the others come below, with the labels again.
func (t textWriter) grid(s *Table) {
	widths := s.widths()
	for i, lines := range s.blocks(widths, t.width) {
		if i > 0 {
			t.WriteByte('\n')
		}
		s.writeBlock(t.Writer, widths, lines)
	}
}

// rows writes a table row by row. The first rows set the widths and wrap their last column; a later row may widen a
// column. A short table that is too wide becomes a list.
func (t textWriter) rows(p Rows) {
	const fitted, widest = 1000, 40 // a longer cell moves only its own row
	if p.Hang != nil {
		for row := range p.All {
			t.line(p.Hang(row))
		}
		return
	}
	last, n := len(p.Head)-1, 0
	widths, prefix := make([]int, last), []byte("  ")
	fit := func(row []string, _ bool) bool {
		prefix = prefix[:2]
		for i, cell := range row[:last] {
			cell = cmp.Or(cell, "-")
			width := len(cell)
			if !isOrdinary(cell) {
				cell = display.Line(cell)
				width = display.Width(cell)
			}
			widths[i] = max(widths[i], min(widest, width))
			prefix = append(append(prefix, cell...), strings.Repeat(" ", 2+max(0, widths[i]-width))...)
		}
		n++
		return n < fitted
	}
	p.All(fit)
	long := n == fitted // it is for a file or a pager
	n = 0
	fit(p.Head, false)
	if display.Width(string(prefix))+leastWrapped > t.width && !long {
		for row := range p.All {
			t.line("- ", p.formatAsSentence(row))
		}
		return
	}
	t.line(string(prefix), p.Head[last])
	for row := range p.All {
		if fit(row, false) || !isOrdinary(row[last]) {
			t.line(string(prefix), row[last])
		} else {
			t.Write(append(append(prefix, row[last]...), '\n'))
		}
	}
}
