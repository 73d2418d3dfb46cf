package main

import (
	"bufio"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"fence/cmd/shell"
	"fence/fencekit/frame"
	"fence/internal/display"
	"fence/internal/lists"
)

// sheet is a table for people: cells are text, labels stand on the left, names may have several words.
type sheet struct {
	title   string   // a headline, in Markdown alone; "" for none
	caption []string // a paragraph each
	command string   // the caption that Markdown shows as code
	head    []string
	rows    [][]string
	labels  int // columns at the left that say what a row is about, and are repeated when the sheet is cut
	notes   []string
	legend  string // what the names mean, below the notes
	drawing string // as it is, below everything else; "" for none
	clip    int    // the longest cell on a screen, in characters; 0 for any length

	gives *giving // of rows that say much: how they come to fit a terminal; nil where columns that do not fit come below
	lines [][]int // the columns of each line of a row; nil for one line
}

// screen is how wide a sheet may be.
const screen = shell.Screen

// lead adds a label before all columns.
func (s *sheet) lead(name string, cell func(row int) string) {
	s.head = slices.Insert(s.head, 0, name)
	for i := range s.rows {
		s.rows[i] = slices.Insert(s.rows[i], 0, cell(i))
	}
	s.labels++
	if s.gives != nil {
		s.gives.below++
		for i := range s.gives.first {
			s.gives.first[i]++
		}
	}
}

// text writes the sheet for a screen. Columns that do not fit beside the others come below, with the labels again.
func (s *sheet) text(w io.Writer, width int) error {
	s = s.printable()
	if s.clip > 0 {
		s.cut(slices.Repeat([]int{s.clip}, len(s.head)))
	}
	b := bufio.NewWriter(w)
	for _, c := range s.caption {
		b.WriteString(wrapped(c, width))
	}
	widths := s.widths()
	for _, lines := range s.blocks(widths, width) {
		b.WriteByte('\n')
		s.block(b, widths, lines)
	}
	if len(s.notes) > 0 {
		b.WriteByte('\n')
	}
	for _, n := range s.notes {
		b.WriteString(wrapped(n, width))
	}
	if s.legend != "" {
		b.WriteString("\n" + wrapped(s.legend, width))
	}
	if s.drawing != "" {
		b.WriteString("\n" + s.drawing)
	}
	return b.Flush()
}

// blocks returns the columns of each line of a row, for each block of the table.
func (s *sheet) blocks(widths []int, width int) (all [][][]int) {
	columns := lists.UpTo(len(s.head))
	switch {
	case s.lines != nil:
		return [][][]int{s.lines}
	case s.gives != nil || s.labels == len(s.head):
		return [][][]int{{columns}}
	}
	labels := columns[:s.labels:s.labels]
	for from := s.labels; from < len(s.head); {
		to := from + 1
		for to < len(s.head) && across(widths, append(labels, columns[from:to+1]...)) <= width {
			to++
		}
		all = append(all, [][]int{append(labels, columns[from:to]...)})
		from = to
	}
	return all
}

// drawn writes the captions and the drawing.
func (s *sheet) drawn(w io.Writer, width int) error {
	var b strings.Builder
	for _, c := range s.caption {
		b.WriteString(wrapped(c, width))
	}
	_, err := io.WriteString(w, b.String()+"\n"+s.drawing)
	return err
}

// printable is the sheet with what would disturb a line, or move a terminal's cursor, written as Go escapes.
func (s *sheet) printable() *sheet {
	plain := *s
	plain.caption, plain.notes, plain.head = printables(s.caption), printables(s.notes), printables(s.head)
	plain.drawing = display.Lines(s.drawing)
	plain.rows = make([][]string, len(s.rows))
	for i, row := range s.rows {
		plain.rows[i] = printables(row)
	}
	return &plain
}

func printables(texts []string) []string { return lists.Map(texts, display.Line) }

// figured is a cell that holds a number, or nothing where a number could be.
var figured = regexp.MustCompile(`^(?:[<>]?[-−]?[0-9][0-9,]*(?:\.[0-9]+)?(?:e[-+]?[0-9]+)?|[-–]|)$`)

// numeric says whether every cell holds a number, such as the margins that say what the rows are about.
func numeric(cells ...string) bool {
	return slices.ContainsFunc(cells, func(c string) bool { return strings.ContainsAny(c, "0123456789") }) &&
		!slices.ContainsFunc(cells, func(c string) bool { return !figured.MatchString(c) })
}

// right says of each column whether it is aligned to the right: figures, and labels that are numbers.
func (s *sheet) right() []bool {
	out := make([]bool, len(s.head))
	for i := range out {
		cells := lists.Map(s.rows, func(r []string) string { return r[i] })
		out[i] = i >= s.labels || numeric(cells...)
	}
	return out
}

// widths returns how wide each column has to be: its widest cell, and the longest word of its name.
func (s *sheet) widths() []int {
	widths := make([]int, len(s.head))
	for i, name := range s.head {
		for word := range strings.FieldsSeq(name) {
			widths[i] = max(widths[i], display.Width(word))
		}
		for _, r := range s.rows {
			widths[i] = max(widths[i], display.Width(r[i]))
		}
	}
	return widths
}

// indent is how far the second line of a row stands to the right.
const indent = 6

// block writes a block of the table, whose rows have a line or two.
func (s *sheet) block(b *bufio.Writer, widths []int, lines [][]int) {
	right := s.right()
	for k, cols := range lines {
		names, high := make([][]string, len(s.head)), 0
		for _, i := range cols {
			names[i] = shell.Lines(s.head[i], widths[i])
			high = max(high, len(names[i]))
		}
		for h := range high {
			line(b, k*indent, widths, right, cols, func(i int) string {
				if k := h - (high - len(names[i])); k >= 0 {
					return names[i][k]
				}
				return ""
			})
		}
	}
	for _, r := range s.rows {
		for k, cols := range lines {
			line(b, k*indent, widths, right, cols, func(i int) string { return r[i] })
		}
	}
}

// line writes the cells of some columns below one another's.
func line(b *bufio.Writer, from int, widths []int, right []bool, cols []int, cell func(i int) string) {
	l := strings.Repeat(" ", from)
	for k, i := range cols {
		text := cell(i)
		pad := display.Padding(text, widths[i])
		if k > 0 {
			l += "  "
		}
		if right[i] {
			l += pad + text
		} else {
			l += text + pad
		}
	}
	b.WriteString(strings.TrimRight(l, " ") + "\n")
}

// wrapped breaks a text between words into lines of at most a width, as far as its words allow. Control characters are escaped.
func wrapped(text string, width int) string {
	return strings.Join(shell.Lines(display.Line(text), width), "\n") + "\n"
}

// frame is the sheet as a frame of strings, its figures aligned to the right.
func (s *sheet) frame() (frame.Frame, error) {
	cols, right := make([]frame.Column, len(s.head)), s.right()
	for i, name := range s.head {
		cells := lists.Map(s.rows, func(r []string) string { return r[i] })
		if name == "" {
			name = " "
		}
		if cols[i] = frame.Strings(name, cells); right[i] {
			cols[i] = cols[i].AlignedRight()
		}
	}
	return frame.New(cols...)
}

// paragraph returns a text as one line of Markdown. One line makes no table, so that "a || b" can stay readable.
func paragraph(text string) string {
	return strings.ReplaceAll(display.Paragraphs(display.Line(text)), `\|`, "|")
}

// markdown writes the sheet as a table of Markdown, captions as paragraphs.
func (s *sheet) markdown(w io.Writer) error {
	b := bufio.NewWriter(w)
	if s.title != "" {
		b.WriteString(display.Heading(2, s.title) + "\n\n")
	}
	for _, c := range s.caption {
		if c != "" && c == s.command {
			b.WriteString(display.Code(c) + "\n\n")
		} else {
			b.WriteString(paragraph(c) + "\n\n")
		}
	}
	if len(s.head) > 0 {
		f, err := s.frame()
		if err != nil {
			return err
		}
		if err := f.WriteMarkdown(b); err != nil {
			return err
		}
	}
	for _, n := range s.notes {
		fmt.Fprintf(b, "\n%s\n", paragraph(n))
	}
	if s.legend != "" {
		b.WriteString("\n" + paragraph(s.legend) + "\n")
	}
	if s.drawing != "" {
		b.WriteString("\n" + display.CodeBlock("text", s.drawing))
	}
	return b.Flush()
}
