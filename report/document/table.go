package document

import (
	"bufio"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/display"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
)

// Table is a table for people, with its caption and notes. Cells are text, labels are on the left, and column names may
// have several words. Empty fields are left out.
type Table struct {
	Answer           string // what the table comes to
	Intro            []Part // follows Answer, except in LaTeX
	Caption, Command string // what was run, and how to run it again
	CommandLast      bool   // Command goes below the table
	InPaper          string // replaces Caption, which moves below the table, or in LaTeX into a comment
	Head             []string
	Rows             [][]string
	Labels           int      // columns at the left that say what a row is about, and are repeated when the table is cut
	Caveats          []string // sentences that every format prints
	Notes            []string
	Legend           string // what the names mean
	Drawing          string // lines of text, shown as they are

	Columns []string // those of the frame that it shows, if known

	Clip   int          // the longest cell in text, in characters; 0 for any length
	Fit    bool         // on a terminal its texts are wrapped or cut; otherwise columns that do not fit come below
	Shrink *ShrinkOrder // which columns are then cut first; nil wraps the last one

	lines [][]int // the columns of each line of a row; nil for one line
}

// grid is the cells of a table without the words around them.
type grid struct{ *Table }

// parts returns the parts of a table for every format but LaTeX, where it floats as a whole.
func (s *Table) parts() []Part {
	above, below := Caption{s.Caption, s.Command}, Caption{}
	if s.InPaper != "" {
		above, below = Caption{s.InPaper, ""}, above
	} else if s.CommandLast {
		above.Command, below.Command = "", s.Command
	}
	parts := slices.Concat([]Part{Lines{s.Answer}}, s.Intro, []Part{above})
	if len(s.Head) > 0 {
		parts = append(parts, grid{s})
	}
	return append(parts, Warnings(s.Caveats), Notes(s.Notes), Notes{s.Legend}, Code(s.Drawing), below)
}

// PrependLabel adds a label column before all others.
func (s *Table) PrependLabel(name string, cell func(row int) string) {
	s.Head = slices.Insert(s.Head, 0, name)
	for i := range s.Rows {
		s.Rows[i] = slices.Insert(s.Rows[i], 0, cell(i))
	}
	s.Labels++
	if s.Shrink != nil {
		s.Shrink.Below++
		for i := range s.Shrink.First {
			s.Shrink.First[i]++
		}
	}
}

// escape returns a copy whose cells have Go escapes for the characters that would break a line or move a terminal's
// cursor.
func (s *Table) escape() *Table {
	plain := *s
	plain.Head, plain.Notes = sliceutil.Map(s.Head, display.Line), slices.Clip(s.Notes)
	plain.Rows = sliceutil.Map(s.Rows, func(row []string) []string { return sliceutil.Map(row, display.Line) })
	return &plain
}

// blocks returns the columns of each line of a row, for each block of the table.
func (s *Table) blocks(widths []int, width int) (all [][][]int) {
	columns := sliceutil.UpTo(len(s.Head))
	switch {
	case s.lines != nil:
		return [][][]int{s.lines}
	case s.Shrink != nil || s.Labels == len(s.Head):
		return [][][]int{{columns}}
	}
	labels := columns[:s.Labels:s.Labels]
	for from := s.Labels; from < len(s.Head); {
		to := from + 1
		for to < len(s.Head) && lineWidth(widths, append(labels, columns[from:to+1]...)) <= width {
			to++
		}
		all = append(all, [][]int{append(labels, columns[from:to]...)})
		from = to
	}
	return all
}

// numberCell matches a cell that holds a number, a dash or nothing.
var numberCell = lazyregexp.New(`^(?:[<>]?[-−]?[0-9][0-9,]*(?:\.[0-9]+)?(?:e[-+]?[0-9]+)?|[-–]|)$`)

// areNumbers reports whether the cells are a column of numbers, such as the margins that label the rows.
func areNumbers(cells ...string) bool {
	return slices.ContainsFunc(cells, func(c string) bool { return strings.ContainsAny(c, "0123456789") }) &&
		!slices.ContainsFunc(cells, func(c string) bool { return !numberCell.MatchString(c) })
}

// rightAligned reports for each column whether it is right-aligned. Results are, and so are labels that are numbers.
func (s *Table) rightAligned() []bool {
	out := make([]bool, len(s.Head))
	for i := range out {
		cells := sliceutil.Map(s.Rows, func(r []string) string { return r[i] })
		out[i] = i >= s.Labels || areNumbers(cells...)
	}
	return out
}

// widths returns how wide each column has to be: its widest cell, and the longest word of its name.
func (s *Table) widths() []int {
	widths := make([]int, len(s.Head))
	for i, name := range s.Head {
		for word := range strings.FieldsSeq(name) {
			widths[i] = max(widths[i], display.Width(word))
		}
		for _, r := range s.Rows {
			widths[i] = max(widths[i], display.Width(r[i]))
		}
	}
	return widths
}

// indent is the indentation of the second line of a row.
const indent = 6

// writeBlock writes a block of the table, whose rows have a line or two.
func (s *Table) writeBlock(b *bufio.Writer, widths []int, lines [][]int) {
	right := s.rightAligned()
	for k, cols := range lines {
		names, high := make([][]string, len(s.Head)), 0
		for _, i := range cols {
			names[i] = display.Wrap(s.Head[i], widths[i])
			high = max(high, len(names[i]))
		}
		for h := range high {
			writeLine(b, k*indent, widths, right, cols, func(i int) string {
				if k := h - (high - len(names[i])); k >= 0 {
					return names[i][k]
				}
				return ""
			})
		}
	}
	for _, r := range s.Rows {
		for k, cols := range lines {
			writeLine(b, k*indent, widths, right, cols, func(i int) string { return r[i] })
		}
	}
}

// writeLine writes one line with the aligned cells of some columns.
func writeLine(b *bufio.Writer, from int, widths []int, right []bool, cols []int, cell func(i int) string) {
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

// Frame returns the table as a frame of strings, with numbers right-aligned.
func (s *Table) Frame() (frame.Frame, error) {
	cols, right := make([]frame.Column, len(s.Head)), s.rightAligned()
	for i, name := range s.Head {
		cells := sliceutil.Map(s.Rows, func(r []string) string { return r[i] })
		if name == "" {
			name = " "
		}
		if cols[i] = frame.Strings(name, cells); right[i] {
			cols[i] = cols[i].AlignedRight()
		}
	}
	return frame.New(cols...)
}
