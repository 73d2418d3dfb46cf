package table

import (
	"cmp"
	"slices"
	"strings"

	"fence/internal/input/duration"
	"fence/internal/input/timestamp"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

const (
	sampleRows = 200 // from which the layout is judged
	mostNotes  = 30  // rows of a title or a footer
)

// separators are tried in this order.
const separators = ",;\t|"

var separatorNames = []string{"commas", "semicolons", "tabs", "vertical bars"}

var startsAsJSON = lazyregexp.New(`^\s*(\[\s*)?\{\s*"`)

// preface finds out how lines end, and reads those that say how to read the others.
func (t *Reader) preface() (err error) {
	s := &t.in
	s.more()
	s.end = s.lineEnd()
	for n := range s.SkipLines {
		if !s.more() {
			return cmp.Or(s.failed(),
				s.fault(0, -1, "skip rows = %d: the input has %s", s.SkipLines, textutil.Count(n, "line")))
		}
		s.skipLine()
	}
	skipsComments := s.Exact && s.Preamble
	isAtComment := func() bool { return strings.HasPrefix(s.text, "# ") && !strings.HasPrefix(s.text, s.Mark) }
	for s.more() && skipsComments && isAtComment() {
		s.skipLine()
	}
	first, _, _ := strings.Cut(s.text, s.end)
	sep, said := strings.CutPrefix(strings.Trim(first, "\"\r"), "sep=")
	switch {
	case s.Mark != "" && strings.HasPrefix(first, s.Mark):
		s.Exact, s.KeepBlanks = true, s.KeepBlanks || s.Foreign
		t.Marked, err = s.takeLine()
	case said && !s.Exact && len(sep) == 1 && strings.Contains(separators, sep): // as Excel has it
		s.Comma, t.Foreign = cmp.Or(s.Comma, sep[0]), true
		_, err = s.takeLine()
	}
	return err
}

// lineEnd returns "\r" if the buffered text has CR line endings, and "\n" if it has LF or CRLF.
// Line breaks in quoted fields do not count.
func (s *scanner) lineEnd() string {
	text := s.text[:min(len(s.text), window)]
	firstBreak := strings.IndexAny(text, "\r\n")
	switch {
	case firstBreak < 0:
		return "\n"
	case !strings.Contains(s.text, "\n"): // quoting does not matter
		return "\r"
	case s.Mark != "" && strings.HasPrefix(text, s.Mark): // the first line is not CSV, so ignore its quotes
		text = text[firstBreak:]
	}
	end := "\n"
	inQuotes := false
	canOpen := true // a quote in the middle of a field, as in the title 5" disks, is an ordinary character
	for _, b := range []byte(text) {
		switch {
		case b == '"' && canOpen:
			inQuotes = !inQuotes
		case inQuotes || b == ' ':
		case b == '\n':
			return "\n"
		case b == '\r':
			end = "\r"
			canOpen = true
		default:
			canOpen = b == s.Comma || strings.IndexByte(separators, b) >= 0
		}
	}
	return end
}

// header reads the names, and what is above them.
func (t *Reader) header() (err error) {
	s := &t.in
	s.skipBlank()
	if startsAsJSON.MatchString(s.text[:min(len(s.text), 100)]) {
		return s.fault(0, -1, "the input is JSON; save the table as CSV")
	}
	var sample []Row
	if s.Exact || s.Header != nil {
		s.separate(cmp.Or(s.Comma, ','))
	} else if sample, err = t.findHeader(); err != nil {
		return err
	}
	t.Header.Line = s.line
	if s.Header == nil {
		if !s.more() {
			return s.failed()
		}
		if t.Header, err = s.peek(nil); err != nil {
			return err
		}
		s.skip(len(t.Header.text))
		t.guarded = t.announcesGuards()
		t.unguard(t.Header)
		s.Header = t.Header.texts()
		t.passQuoted(t.Header)
	}
	if err := t.checkUnitRow(sample); err != nil {
		return err
	}
	for at, name := range s.Header {
		c, used := column{at: at}, name != "" || len(sample) == 0
		for _, row := range sample {
			if at < len(row.Cells) && row.Cells[at].filled() {
				used = true
				c.learn(row.Cells[at].Text)
				t.Foreign = t.Foreign || c.mark == ',' && !row.Cells[at].Quoted && strings.Contains(row.Cells[at].Text, ",")
			}
		}
		t.commas, t.points = t.commas || c.mark == ',', t.points || c.mark == '.'
		if used {
			t.columns, t.Names = append(t.columns, c), append(t.Names, name)
		}
	}
	if n := len(s.Header) - len(t.Names); n > 0 {
		t.Foreign = true
		t.note(Row{}, textutil.Count(n, "empty column")+" left out")
		return t.fit(&t.Header)
	}
	return nil
}

// findHeader settles the separator, consumes what is above the header, and returns some rows below it.
func (t *Reader) findHeader() ([]Row, error) {
	s := &t.in
	// Comments may fill the whole window.
	for s.more() && s.text[0] == '#' && (!s.KeepMarked || strings.HasPrefix(s.text, "# ")) &&
		strings.Count(s.text, s.end+"#") > sampleRows {
		for n := 0; n < sampleRows && s.text[0] == '#'; n++ {
			if err := t.comment(); err != nil {
				return nil, err
			}
		}
	}
	if s.Comma == 0 || s.Comma == '\t' && !s.KeepRows && !strings.Contains(s.text, "\t") { // a misnamed .tsv file
		s.Comma = t.findSeparator()
	}
	s.separate(s.Comma)
	rows := s.ahead(sampleRows)
	header, below := t.split(rows)
	for _, row := range rows {
		if row.Line == header.Line {
			break
		}
		t.Foreign = true
		if err := t.leaveOut(row, AsTitle); err != nil {
			return nil, err
		}
	}
	s.skipTo(header.Line)
	s.skipBlank()
	if !s.KeepBlanks || header.Cells == nil || header.broken {
		return below, nil
	}
	if raw, _ := s.peek(nil); !slices.Equal(raw.texts(), header.texts()) {
		s.KeepBlanks = false
		t.note(Row{}, "blanks around names and cells are left out")
	}
	return below, nil
}

// findSeparator returns the separator that gives the most rows of the header's width, and of two such the most numbers.
func (t *Reader) findSeparator() byte {
	best, most, width := 0, []int{0, 0, 0}, 0
	for i, comma := range []byte(separators) {
		t.in.separate(comma)
		rows := t.in.ahead(sampleRows)
		header, below := t.split(rows)
		fit := sliceutil.Where(below, header.fits)
		numbers := sliceutil.SumOf(fit, func(row Row) int { return sliceutil.Count(row.Cells, Cell.numeric) })
		// A single column competes too: its cells may have decimal commas, which only another separator leaves whole.
		score := []int{min(len(header.Cells), 2), len(fit), numbers}
		titled := len(rows) > 0 && header.Line != rows[0].Line && !rows[0].commented() && !header.gap
		doubtful := 3*len(fit) < len(below) || header.filled() < 2 && 2*numbers <= len(fit) ||
			titled && (!header.heads(below) || header.filled() < 2 && t.in.KeepRows)
		if i == 0 || !doubtful && slices.Compare(score, most) > 0 {
			best, most, width = i, score, len(header.Cells)
		}
	}
	if width <= 1 && !t.in.KeepRows && t.hasColumnsBetweenBlanks() {
		t.Foreign = true
		t.note(Row{}, "columns are separated by blanks")
		return ' '
	}
	t.Foreign = t.Foreign || best > 0
	if best > 0 && width > 1 {
		t.note(Row{}, "columns are separated by "+separatorNames[best])
	}
	return separators[best]
}

// hasColumnsBetweenBlanks reports whether blanks cut all rows into the same number of cells, of which some are numbers.
// A single value may have blanks too, as 12 ms and 1 024 do.
func (t *Reader) hasColumnsBetweenBlanks() bool {
	t.in.separate(' ')
	header, below := t.split(t.in.ahead(sampleRows))
	isSplit := func(row Row) bool {
		line := strings.TrimSpace(row.text)
		_, notTime := timestamp.Parse(timestamp.Complete(line))
		return !IsNumber(line) && !duration.Valid(line) && notTime == timestamp.ErrNone &&
			slices.ContainsFunc(row.Cells, Cell.numeric)
	}
	differs := func(row Row) bool { return row.broken || len(row.Cells) != len(header.Cells) }
	if len(header.Cells) < 2 || slices.ContainsFunc(below, differs) || !slices.ContainsFunc(below, isSplit) {
		return false
	}
	for i, first := range below[0].Cells { // a word that stands beside every number is its unit or its name
		isOther := func(row Row) bool { return row.Cells[i].Text != first.Text }
		if len(header.Cells) == 2 && !first.numeric() && !slices.ContainsFunc(below, isOther) {
			return false
		}
	}
	return true
}

// split picks the header from the first rows, and returns the rows below it that are no comments.
func (t *Reader) split(all []Row) (header Row, below []Row) {
	rows := slices.DeleteFunc(slices.Clone(all), Row.commented)
	if len(rows) == 0 {
		if t.in.KeepMarked && len(all) > 0 {
			return all[0], nil
		}
		return Row{}, nil
	}
	// A header may begin with # itself, as in "#,name" and in NumPy's files.
	if n := slices.IndexFunc(all, func(r Row) bool { return !r.commented() }); n > 0 && !rows[0].heads(rows[1:]) {
		width, last := len(rows[0].Cells), all[n-1]
		differs := func(r Row) bool { return len(r.Cells) != width }
		if t.in.KeepMarked && all[0].filled() == width && !slices.ContainsFunc(all, differs) && t.in.Comma != ' ' {
			return all[0], rows
		}
		if last.filled() == width && last.heads(rows) && !strings.Contains(last.text, ":") {
			return last, rows
		}
	}
	at := 0
	for i := 1; i < min(len(rows)-1, mostNotes) && !rows[i].Cells[rows[i].first()].numeric(); i++ {
		if t.isTitle(rows[:i], rows[i], rows[i+1:]) {
			at = i
		}
	}
	return rows[at], rows[at+1:]
}

// isTitle reports whether the rows above a possible header are a title, and not the beginning of the table.
func (t *Reader) isTitle(above []Row, header Row, below []Row) bool {
	if header.broken || slices.ContainsFunc(header.Cells, Cell.numeric) || !header.fits(below[0]) {
		return false
	}
	if header.filled() == 1 && duration.Valid(header.Cells[header.first()].Text) { // 1m30s is data, though no number
		return false
	}
	heads := header.heads(below)
	for i, row := range above {
		var ok bool
		switch {
		case i > 0 && row.filled() >= header.filled() && slices.ContainsFunc(row.Cells, Cell.numeric) && above[i-1].fits(row):
			// Data below a header.
		case row.first() == 1 && row.filled() == len(header.Cells)-1 && header.first() == 0:
			// A header without a name for the index, as pandas writes it.
		case row.filled() == 1 && row.first() == 0 && header.filled() > 1 && !row.broken:
			ok = heads || 2*sliceutil.Count(below, header.fits) > len(below)
		case len(row.Cells) != len(header.Cells) || row.filled() < header.filled():
			ok = heads || header.gap && row.filled() < header.filled()
		case t.in.KeepRows:
			ok = heads && header.gap && header.hasUnit() && !row.hasUnit() && !row.allQuoted() // which may be a guarded header
		default:
			ok = heads && header.hasUnit() && (header.gap || !row.hasUnit())
		}
		if !ok {
			return false
		}
	}
	return true
}

// fits reports whether a row is as wide as this header, but for empty cells at the end of either.
func (r Row) fits(row Row) bool {
	n := min(len(r.Cells), len(row.Cells))
	return !row.broken && !slices.ContainsFunc(r.Cells[n:], Cell.filled) && !slices.ContainsFunc(row.Cells[n:], Cell.filled)
}

// heads reports whether the row has words only, and the next has a number or a time.
func (r Row) heads(below []Row) bool {
	return len(below) > 0 && r.fits(below[0]) && !slices.ContainsFunc(r.Cells, Cell.figure) &&
		slices.ContainsFunc(below[0].Cells, Cell.figure)
}

// hasUnit reports whether a cell is a name with a unit. Units alone are a second row of the header.
func (r Row) hasUnit() bool {
	return slices.ContainsFunc(r.Cells, func(c Cell) bool { return Unit(c.Text) != 0 && unitCalled(strings.Trim(c.Text, "()[]")) == 0 })
}
