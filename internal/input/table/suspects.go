package table

import (
	"fmt"
	"slices"
	"strings"

	"fence/internal/input/textfile"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
)

// A Suspect is a line that looks like a row of data, but that [Reader.Rows] did not yield as one.
type Suspect struct {
	Line  int
	Text  string
	Cells []string // one for each of Reader.Names; empty texts if the line is too short or too long for them
	// Loose has all fields of a line whose width is not the table's. Any of them may belong to any column.
	Loose []string
	Cause Cause
	Quote int // for InQuotes, the line that begins the row with the quote
}

// A Cause is why a line was not read as a row.
type Cause int

// The causes.
const (
	InQuotes  Cause = iota // a quoted field runs over several lines, so its quote may be a stray one
	AsComment              // it begins with #, as the number of a ticket or a spreadsheet's #N/A does
	AsTitle                // it is above the header
	AsFooter               // it is at the end, and has no separators
	Shifted                // it is read, but has more fields than the header; see [Row.Shifted]
)

// Problem says what happened to the line.
func (s Suspect) Problem() string {
	if s.Cause == InQuotes && s.Line == s.Quote {
		return fmt.Sprintf("a quote in line %d, %q, hides the rest of that row", s.Line, textfile.Clip(s.Text))
	}
	return fmt.Sprintf("line %d, %q, %s", s.Line, textfile.Clip(s.Text), s.fate())
}

func (s Suspect) fate() string {
	switch s.Cause {
	case Shifted:
		return "has an extra separator, which moves its cells into the wrong columns"
	case InQuotes:
		return fmt.Sprintf("looks like a row but is read as part of a quoted cell of line %d", s.Quote)
	case AsComment:
		return "looks like a row but is left out as a comment"
	case AsTitle:
		return "looks like a row but is left out as a title"
	}
	return "may be a damaged row but is left out as a footer"
}

// Remedy says how to settle whether the line is a row.
func (s Suspect) Remedy() string {
	switch s.Cause {
	case Shifted:
		return "remove that separator"
	case InQuotes:
		return "remove the stray quotes, or the line breaks within the cell"
	case AsComment:
		return "remove its # to count it, or delete the line"
	case AsTitle:
		return "move it below the header to count it, or delete the line"
	}
	return "restore its separators, or remove it"
}

// Shifted returns a row as a suspect if it had more fields than the header. That is harmless if the last separator is
// the stray one, which only a caller that knows the meaning of the columns can tell.
func (r Row) Shifted() (Suspect, bool) {
	return Suspect{Line: r.Line, Text: strings.TrimSpace(r.text), Cause: Shifted}, r.wide
}

// Suspects returns the lines so far that look like data but were not read as rows, in the order of the text. A caller
// that draws a conclusion from the absence of a row must allow for them.
func (t *Reader) Suspects() []Suspect {
	if t.passed == nil {
		return nil
	}
	var all []Suspect
	figureColumns := sliceutil.Count(t.tally(), func(c column) bool { return c.onlyFigures() })
	for _, lines := range t.passed {
		var shaped []Suspect
		for _, s := range lines {
			s, isAligned := t.withFields(s)
			if isAligned && t.hasShape(s) || t.hasLooseShape(s, figureColumns) {
				shaped = append(shaped, s)
			}
		}
		// A cell may well have line breaks. Then at most one of its lines has the other cells of the row around it.
		if len(lines) > 1 && len(shaped) < 2 && lines[0].Line != t.Header.Line {
			continue
		}
		if len(lines) > 1 && len(shaped) > 0 { // then the other lines are rows too, even those with odd cells
			shaped = t.withCells(lines)
		}
		all = append(all, shaped...)
	}
	slices.SortStableFunc(all, func(a, b Suspect) int { return a.Line - b.Line })
	return all
}

// withCells returns the lines of a quoted cell that are wide enough to be rows, or have a figure. The first comes only
// if the quote hides some of its cells.
func (t *Reader) withCells(lines []Suspect) (all []Suspect) {
	for i, s := range lines {
		_, open := splitLine(s.Text, t.in.Comma)
		if i == 0 && (s.Line == t.Header.Line || open >= len(t.in.Header)-1) {
			continue
		}
		if s, isAligned := t.withFields(s); isAligned || slices.ContainsFunc(s.Loose, isFigure) {
			all = append(all, s)
		}
	}
	return all
}

// pass records a line that is left out. Whether it looks like data is decided later, when the columns are known.
func (t *Reader) pass(line int, text string, cause Cause) {
	if strings.ContainsAny(text, "0123456789") {
		t.passed = append(t.passed, []Suspect{{Line: line, Text: strings.TrimSpace(text), Cause: cause}})
	}
}

// passQuoted records the lines of a row that has a line break in a cell.
func (t *Reader) passQuoted(row Row) {
	if !row.wraps {
		return
	}
	var lines []Suspect
	for i, text := range strings.Split(strings.TrimRight(row.text, "\r\n"), row.end) {
		isWide := strings.Count(text, string(t.in.Comma)) >= len(t.in.Header)-1
		if i == 0 || isWide || strings.ContainsAny(text, "0123456789") {
			text = strings.TrimRight(text, "\r")
			lines = append(lines, Suspect{Line: row.Line + i, Text: text, Cause: InQuotes, Quote: row.Line})
		}
	}
	if len(lines) > 1 {
		t.passed = append(t.passed, lines)
	}
}

// withFields returns a suspect with its cells and loose fields, and reports whether it has a cell for each column.
func (t *Reader) withFields(s Suspect) (_ Suspect, isAligned bool) {
	fields, _ := splitLine(s.Text, t.in.Comma)
	width := len(t.in.Header)
	if s.Cause == AsFooter {
		fields = strings.FieldsFunc(s.Text, func(r rune) bool { return strings.ContainsRune(" \t;|", r) })
	}
	if len(t.columns) == 0 {
		return s, false
	}
	isShort := len(fields) <= t.columns[len(t.columns)-1].at
	isLong := strings.Join(fields[min(width, len(fields)):], "") != ""
	if (isShort || isLong) && (s.Cause == InQuotes || s.Cause == AsComment) {
		s.Loose = fields
	}
	// The text behind a stray quote may have separators of its own.
	if isShort || isLong && s.Cause != InQuotes {
		s.Cells = t.noCells()
		return s, false
	}
	s.Cells = sliceutil.Map(t.columns, func(c column) string { return fields[c.at] })
	return s, true
}

// noCells returns an empty text for each column. All short lines share it, since a table may have very many columns.
func (t *Reader) noCells() []string {
	if t.empty == nil {
		t.empty = make([]string, len(t.columns))
	}
	return t.empty
}

// splitLine cuts one line into fields. It drops a quote that has no partner in the line, and returns the number of
// the first field that such a quote opens, or else the number of fields.
func splitLine(line string, comma byte) (fields []string, open int) {
	open = -1
	for more := true; more; {
		from := 0 // where the search for the separator begins
		if start := len(line) - len(strings.TrimLeft(line, " ")); strings.HasPrefix(line[start:], `"`) {
			if end := closingQuote(line, start); end < len(line) {
				from = end
			} else if open < 0 {
				open = len(fields)
			}
		}
		var field, rest string
		field, rest, more = strings.Cut(line[from:], string(comma))
		fields = append(fields, strings.Trim(line[:from]+field, "\" \t"))
		line = rest
	}
	if open < 0 {
		open = len(fields)
	}
	return fields, open
}

var (
	timeOfDay = lazyregexp.New(`\d:\d\d`)
	// prose matches the beginning of a comment such as "# sizes" or "#sizes: 1".
	prose = lazyregexp.New(`^#+(\s|$)|:(\s|$)|=`)
)

// timeSample is the number of rows that decide whether the first column holds times.
const timeSample = 100

func isFigure(text string) bool { return Cell{Text: text}.figure() }

// hasShape reports whether a line has a number or a time, and no word in a column that otherwise has none.
func (t *Reader) hasShape(s Suspect) bool {
	first, hasFigure := 0, false
	switch {
	case s.Cause == AsComment && t.isCommentedOut(s.Cells[0]):
		return false
	case s.Cause == AsComment:
		first = 1 // a spreadsheet writes #N/A or ##### in place of any cell
		hasFigure = t.isMarkedNumber(s.Cells[0])
	case strings.HasSuffix(s.Cells[0], ":"): // a label, as in "Rows: 12"
		return false
	}
	for i := first; i < len(s.Cells); i++ {
		fits := isFigure(s.Cells[i]) || timeOfDay.MatchString(s.Cells[i])
		if !fits && t.columns[i].onlyFigures() && !IsGap(s.Cells[i]) && s.Cause != AsFooter {
			return false
		}
		hasFigure = hasFigure || fits
	}
	return hasFigure
}

// hasLooseShape reports whether a line of another width than the table's looks like a row. Prose has commas and numbers
// too, so a comment must begin like a cell, and a line in quotes must have as many figures as a row.
func (t *Reader) hasLooseShape(s Suspect, figureColumns int) bool {
	if s.Loose == nil {
		return false
	}
	figures := sliceutil.Count(s.Loose, isFigure)
	first := s.Loose[0]
	fitsColumn := !t.columns[0].onlyFigures() || isFigure(first) || IsGap(strings.TrimLeft(first, "#"))
	if s.Cause == InQuotes {
		return figures >= max(figureColumns, 1) && fitsColumn && (len(s.Loose) > 1 || len(t.columns) <= 2)
	}
	if t.isMarkedNumber(first) {
		return len(s.Loose) > 1
	}
	return figures > 0 && fitsColumn && !prose.MatchString(first) && !t.isCommentedOut(first)
}

// isMarkedNumber reports whether the first cell of a line is a number right behind a #, in a column of numbers.
func (t *Reader) isMarkedNumber(first string) bool {
	rest := strings.TrimPrefix(first, "#")
	number, _ := CutUnit(rest)
	return t.columns[0].onlyFigures() && !t.startsWithTimes() && !strings.HasPrefix(rest, " ") && IsNumber(number)
}

// startsWithTimes reports whether the first column holds times.
func (t *Reader) startsWithTimes() bool { return 2*t.timedRows > min(t.rows, timeSample) }

// isCommentedOut reports whether the first cell of a line shows that its # was put there on purpose: it precedes a time
// in a column of times, or a blank in a column of numbers. #812 may be an id.
func (t *Reader) isCommentedOut(first string) bool {
	rest := strings.TrimPrefix(first, "#")
	if strings.HasPrefix(rest, " ") && t.columns[0].onlyFigures() {
		return true
	}
	return t.startsWithTimes() && timeOfDay.MatchString(rest)
}

// quoteRemark describes the rows that quotes may have swallowed, or returns "". Lines with other causes get their
// remark when they are left out.
func (t *Reader) quoteRemark() string {
	quoted := sliceutil.Where(t.Suspects(), func(s Suspect) bool { return s.Cause == InQuotes })
	if len(quoted) == 0 {
		return ""
	}
	more := ""
	if len(quoted) > 1 {
		more = fmt.Sprintf(" (and %d more)", len(quoted)-1)
	}
	return quoted[0].Problem() + more + ", so the table may be incomplete: " + quoted[0].Remedy()
}
