package table

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"

	"fence/internal/lazyregexp"
	"fence/internal/textutil"
)

// column is what the rows so far have shown of a column.
type column struct {
	at             int  // among the cells as they are written
	mark           byte // the decimal mark; 0 while unknown
	unproven       bool // the mark is a guess
	remark         string
	figures, words int     // cells that are numbers or times, and other cells that are not empty
	values         int     // numbers and amounts
	sum, part      float64 // of all numbers, and of those since the last row of totals
	first          float64 // the first number
	varies         bool    // some number differs from it
}

func (c *column) onlyFigures() bool { return c.figures > 0 && c.words == 0 }

// next consumes a row or a comment, and reports whether it is data.
func (t *Reader) next(row *Row, gap bool) (isData bool, err error) {
	s := &t.in
	*row, err = s.peek(row.Cells)
	row.gap = gap
	if !s.Exact && (s.text[0] == '#' || s.text[0] == '"') && t.isComment(*row, err) {
		return false, t.comment()
	}
	if err != nil {
		return false, err
	}
	if err := t.checkCodeFence(*row); err != nil {
		return false, err
	}
	if !s.Exact && s.err != nil && t.isFooter(*row) {
		for _, row := range s.ahead(mostNotes) {
			if err := t.leaveOut(row, AsFooter); err != nil {
				return false, err
			}
		}
		s.skip(len(s.text))
		return false, nil
	}
	s.skip(len(row.text))
	if !s.Exact && row.isRule(s.Comma) {
		t.note(*row, "is left out as a line of dashes")
		return false, nil
	}
	if !s.Exact && row.first() < 0 {
		if !s.KeepRows || t.Foreign || len(row.Cells) != len(t.columns) {
			t.note(*row, "is empty and left out")
			return false, nil
		}
		t.note(*row, "is empty and kept as a row")
	}
	if err := t.fit(row); err != nil {
		return false, err
	}
	t.passQuoted(*row)
	t.unguard(*row)
	return s.Exact || t.isData(*row), nil
}

// isComment reports whether the next line, which peek has read as a row or refused, is a comment.
func (t *Reader) isComment(row Row, err error) bool {
	switch {
	case err != nil || len(row.Cells) != len(t.in.Header) || t.in.skipMark() > 0:
		return t.in.text[0] == '#'
	case !row.commented():
		return false
	case t.in.KeepMarked && !(strings.HasPrefix(row.text, "# ") && (t.tally()[0].onlyFigures() || row.filled() == 1 &&
		!t.in.KeepRows)):
		return false
	case t.in.KeepRows || slices.ContainsFunc(row.Cells, Cell.figure),
		row.filled() > 1 && isFigure(strings.TrimLeft(row.Cells[0].Text, "# ")):
		t.note(row, "is left out as a comment")
	}
	return true
}

// leaveOut deals with a row above or below the table, which ahead has seen.
func (t *Reader) leaveOut(row Row, cause Cause) error {
	if t.in.skipTo(row.Line); row.commented() {
		return t.comment()
	}
	if cause == AsTitle {
		t.note(row, "is left out as a title")
		t.Titles = append(t.Titles, strings.Trim(row.text, separators+"\" \r\n"))
	} else {
		t.note(row, "is left out as a footer")
	}
	t.pass(row.Line, row.text, cause)
	return nil
}

// comment consumes a line and hands it to Options.Comment.
func (t *Reader) comment() error {
	line := t.in.line
	text, err := t.in.takeLine()
	if err != nil {
		return err
	}
	if t.columns != nil {
		t.pass(line, text, AsComment)
	}
	if t.in.Comment == nil {
		return nil
	}
	_, text, _ = strings.Cut(text, "#")
	if err := t.in.Comment(strings.Trim(text, separators+`" `)); err != nil {
		return &Error{Line: line, Column: 1, Reason: err.Error()}
	}
	return nil
}

// isFooter reports whether the next row and all that follow are notes, such as "(2 rows)". A row that is cut short is none.
func (t *Reader) isFooter(row Row) bool {
	s := &t.in
	if s.err != io.EOF || len(s.text) >= window || t.rows == 0 || !t.isNote(row) {
		return false
	}
	apart := row.gap || row.filled() == 1 && len(t.columns) > 1 && strings.Contains(strings.TrimSpace(row.Cells[0].Text), " ")
	if len(row.Cells) == len(s.Header) {
		isProse := footnote.MatchString(row.Cells[0].Text) && row.filled() == 1
		apart = apart && t.tally()[0].onlyFigures() && (row.gap || !s.KeepRows) ||
			(row.gap || isProse) && len(t.columns) > 1 && !s.KeepRows
	}
	return apart && strings.Count(s.text, s.end) < mostNotes &&
		!slices.ContainsFunc(s.ahead(mostNotes), func(r Row) bool { return !r.commented() && !t.isNote(r) })
}

// footnote matches a text that is no name of a row: "Source: staging", "* estimated", or a sentence.
var footnote = lazyregexp.New(`^\s*[*†©]|: |\S(\s+\S+){4}|\s.*\pL{3}\.$`)

// isNote reports whether a row begins with words, and is too short for data.
func (t *Reader) isNote(row Row) bool {
	first := row.Cells[0]
	return (row.filled() == 1 || len(row.Cells) < len(t.columns)) && !first.figure() && strings.ContainsFunc(first.Text, unicode.IsLetter)
}

// fit leaves the row one cell for each column.
func (t *Reader) fit(row *Row) error {
	n, width := len(row.Cells), len(t.in.Header)
	if n == width && n == len(t.columns) {
		return nil
	}
	filled := row.filled()
	if t.in.Exact || n <= t.columns[len(t.columns)-1].at || slices.ContainsFunc(row.Cells[min(n, width):], Cell.filled) {
		return &Error{Line: row.Line, Column: 1, Reason: fmt.Sprintf("%s, the header has %d", textutil.Count(n, "field"), width)}
	}
	if n > width { // a stray separator may have shifted its cells
		row.wide = true
		t.note(*row, "has more fields than the header; those at its end are empty and left out")
	}
	for i, c := range t.columns {
		row.Cells[i] = row.Cells[c.at]
	}
	if row.Cells = row.Cells[:len(t.columns)]; row.filled() < filled {
		t.note(*row, "has a cell in a column without a name, which is left out")
	}
	return nil
}
