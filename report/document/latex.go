package document

import (
	"bufio"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/frame/papertable"
	"fence/internal/display"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// TypewriterWidth is the number of characters of a drawing that fit the line of an article in small type.
const TypewriterWidth = 80

// writeLaTeX writes LaTeX that an article can include with \input. It has no pictures, which need files of their own.
// Running text is set with \sloppy, because TeX cannot hyphenate the names and times in it.
func (d *Document) writeLaTeX(w *bufio.Writer) error {
	set := func(text string) string { return display.LaTeX(display.Line(text)) }
	for part := range flatten(d.Parts, false) {
		switch p := part.(type) {
		case *Table:
			if err := p.writeLaTeX(w); err != nil {
				return err
			}
		case Section:
			fmt.Fprintf(w, "\n\\subsection*{%s}\n", set(string(p)))
		case Heading:
			fmt.Fprintf(w, "\n\\subsubsection*{%s}\n", set(string(p)))
		case Caption:
			w.WriteString(papertable.Comment(p.Text, p.Command))
		case Code:
			w.WriteString(papertable.Verbatim(string(p)))
		case List:
			fmt.Fprintf(w, "\n%s\n\\begin{itemize}\\sloppy\n", set(p.Title))
			for _, item := range p.Items {
				fmt.Fprintf(w, "\\item %s\n", set(item))
			}
			w.WriteString("\\end{itemize}\n")
		case Rows: // their sentences would not fit the cells of a table
			fmt.Fprintf(w, "\n%s\n\\begin{itemize}\\sloppy\n", set(p.Title))
			for row := range p.All {
				fmt.Fprintf(w, "\\item %s\n", set(p.formatAsSentence(row)))
			}
			fmt.Fprintf(w, "\\end{itemize}\n%s\n", set(p.More))
		default:
			for _, text := range paragraphs(part) {
				fmt.Fprintf(w, "\n{\\sloppy %s\\par}\n", set(text))
			}
		}
	}
	return nil
}

// writeLaTeX writes a table, and the drawing below it. The caption says what a paper needs: what was run, what the
// brackets are, and the caveats. Comments above the table have the other texts. The label is the name of the command.
func (s *Table) writeLaTeX(w *bufio.Writer) error {
	table := &papertable.Table{Head: s.Head, Rows: s.dottedRows(), Right: s.rightUnlessProse(), Labels: s.Labels}
	caption := slices.Concat([]string{cmp.Or(s.InPaper, s.Caption)}, s.Notes[:min(1, len(s.Notes))], s.Caveats)
	table.Caption = textutil.Sentences("", caption...)
	if command := strings.Fields(s.Command); len(command) > 1 {
		table.Label = "tab:" + command[1]
	}
	comments := slices.Concat([]string{s.Answer, s.Caption, s.Command}, s.Notes, []string{s.Legend})
	floats, advice, err := table.FittedLaTeX()
	if advice != "" {
		comments = append(comments, "About this table: "+advice+".")
	}
	w.WriteString(papertable.Comment(comments...))
	w.WriteString(floats)
	w.WriteString(papertable.Verbatim(s.Drawing))
	return err
}

// prose matches a cell with two words in a row or a very long one, unlike a number with its unit or interval.
var prose = lazyregexp.New(`\pL\S* +\S*\pL{2}|\pL\S{24}`)

// rightUnlessProse is like rightAligned, but aligns columns of prose to the left, so that they can be wrapped.
func (s *Table) rightUnlessProse() []bool {
	right := s.rightAligned()
	for i := range right {
		if slices.ContainsFunc(s.Rows, func(row []string) bool { return prose.MatchString(row[i]) }) {
			right[i] = false
		}
	}
	return right
}

// dottedRows returns the rows with a dot in place of the indentation of a label, which LaTeX would drop.
func (s *Table) dottedRows() [][]string {
	return sliceutil.Map(s.Rows, func(row []string) []string {
		row = slices.Clone(row)
		for i, cell := range row[:min(s.Labels, len(row))] {
			if strings.HasPrefix(cell, " ") {
				row[i] = "· " + strings.TrimLeft(cell, " ")
			}
		}
		return row
	})
}
