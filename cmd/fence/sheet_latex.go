package main

import (
	"io"
	"regexp"
	"slices"
	"strings"

	"fence/cmd/shell"
	"fence/fencekit/frame"
	"fence/internal/display"
)

// hyphen is the minus of a figure.
var hyphen = regexp.MustCompile(`(^|[\[ ])-([0-9])`)

// typewritten is how many characters of a drawing fit the line of an article in a small size.
const typewritten = 80

// latex writes the sheet as a table of LaTeX, and the drawing below it as it is. The caption says what a paper needs: what was run, and what the
// brackets are. Comments above the table have the whole text. The label is the name of the command.
func (s *sheet) latex(w io.Writer) error {
	f, err := s.set().frame()
	if err != nil {
		return err
	}
	about, caption, table := append(slices.Clone(s.caption), "", ""), "", frame.LaTeX{} // what it is, and the command
	for _, text := range append(about[:1:1], s.notes[:min(1, len(s.notes))]...) {
		if text, _, _ = strings.Cut(text, ". "); text != "" {
			caption += strings.TrimSuffix(text, ".") + ". "
		}
	}
	if command := strings.Fields(about[1]); len(command) > 1 {
		table.Label = "tab:" + command[1]
	}
	for _, text := range slices.Concat(s.caption, s.notes, []string{s.legend}) {
		if text != "" {
			if _, err := io.WriteString(w, "% "+strings.Join(shell.Lines(display.Line(text), screen-2), "\n% ")+"\n"); err != nil {
				return err
			}
		}
	}
	if err := table.Write(w, f.WithCaption(caption)); err != nil {
		return err
	}
	if s.drawing == "" {
		return nil
	}
	drawing := strings.ReplaceAll(display.Lines(s.drawing), `\end{verbatim}`, `\end(verbatim)`) // nothing can escape it there
	_, err = io.WriteString(w, "\n{\\footnotesize\n\\begin{verbatim}\n"+drawing+"\\end{verbatim}\n}\n")
	return err
}

// set is the sheet with the signs of a printed page: names no wider than their columns, a minus before numbers, a dash for
// no figure, and a dot where a label is indented, since blanks do not stand at the beginning of a cell.
func (s *sheet) set() *sheet {
	out := *s
	widths, right := s.widths(), s.right()
	out.head = make([]string, len(s.head))
	for i, name := range s.head {
		out.head[i] = strings.Join(shell.Lines(name, widths[i]), "\n")
	}
	out.rows = make([][]string, len(s.rows))
	for k, row := range s.rows {
		out.rows[k] = make([]string, len(row))
		for i, cell := range row {
			switch {
			case i < s.labels && strings.HasPrefix(cell, " "):
				cell = "· " + strings.TrimLeft(cell, " ")
			case right[i] && cell == "-":
				cell = "–"
			case right[i] && strings.Contains(cell, "-"): // the others need no copy
				cell = hyphen.ReplaceAllString(cell, "$1−$2")
			}
			out.rows[k][i] = cell
		}
	}
	return &out
}
