package table

import (
	"fmt"
	"io"
	"strings"
	"unicode/utf8"

	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// window is how many bytes are read at a time, and how far the reader looks ahead.
const window = 64 << 10

// scanner cuts a text into rows by RFC 4180. encoding/csv would not do: it turns \r\n within quotes into \n, so that a frame
// would not read back equal, refuses blanks behind a quote, and holds any line whole, however long.
type scanner struct {
	Options
	r     io.Reader
	err   error // of r; io.EOF at the end
	buf   []byte
	text  string // read and not yet consumed; it begins a line
	line  int
	end   string // of a line: \n or \r
	stops [256]bool
}

// separate sets the separator.
func (s *scanner) separate(comma byte) {
	s.Comma, s.stops = comma, [256]bool{'\n': true, '\r': true, '"': true}
	s.stops[comma] = true
	s.stops['\t'] = s.stops['\t'] || comma == ' '
}

// fill reads until the text has n bytes or the input ends. It doubles the text, so that a byte is copied only a few times.
func (s *scanner) fill(n int) {
	if len(s.text) >= n || s.err != nil {
		return
	}
	if s.buf == nil {
		s.buf = make([]byte, 4<<10)
	}
	room := 2 * len(s.text)
	if s.line > 2000 && n == window && len(s.text) > window/2 { // a long input is worth longer steps, which copy less
		if len(s.buf) < window {
			s.buf = make([]byte, window)
		}
		n, room = 3*window, 4*window
	}
	var b strings.Builder
	b.Grow(room)
	b.WriteString(s.text)
	for idle := 0; b.Len() < max(n, min(2*len(s.text)-len(s.buf), max(s.MaxRow, 2*window))) && s.err == nil; idle++ {
		var k int
		if k, s.err = s.r.Read(s.buf); k > 0 {
			idle = 0
		} else if idle > 100 {
			s.err = io.ErrNoProgress
		}
		b.Write(s.buf[:k])
	}
	s.text = b.String()
}

// more reports whether any text is left.
func (s *scanner) more() bool {
	s.fill(window)
	return s.text != ""
}

// failed returns the error with which the input ended, or nil.
func (s *scanner) failed() error {
	if s.err == nil || s.err == io.EOF {
		return nil
	}
	return fmt.Errorf("line %d: %w", s.line+strings.Count(s.text, s.end), s.err)
}

// skip consumes n bytes.
func (s *scanner) skip(n int) {
	s.line += strings.Count(s.text[:n], s.end)
	s.text = s.text[n:]
}

// skipBlank consumes empty lines and reports whether there were any.
func (s *scanner) skipBlank() bool {
	from := s.line
	for s.more() && (s.text[0] == '\n' || s.text[0] == '\r') {
		s.skip(len(s.text) - len(strings.TrimLeft(s.text, "\r\n")))
	}
	return s.line > from
}

// skipLine consumes a line, however long.
func (s *scanner) skipLine() {
	for ended := false; !ended && s.more(); {
		if _, s.text, ended = strings.Cut(s.text, s.end); ended {
			s.line++
		}
	}
}

// skipTo consumes the lines above one that ahead has seen.
func (s *scanner) skipTo(line int) {
	for range line - s.line {
		s.skipLine()
	}
}

// takeLine consumes a line and returns it.
func (s *scanner) takeLine() (string, error) {
	for ; ; s.fill(len(s.text) + 1) {
		line, rest, ended := strings.Cut(s.text, s.end)
		switch {
		case len(line) > s.MaxRow:
			return "", s.fault(0, -1, "the line is longer than %d bytes", s.MaxRow)
		case !ended && s.failed() != nil:
			return "", s.failed()
		case ended || s.err != nil:
			s.skip(len(s.text) - len(rest))
			return strings.TrimSuffix(line, "\r"), nil
		}
	}
}

// peek returns the next row without consuming it. Its cells overwrite the given ones.
func (s *scanner) peek(cells []Cell) (Row, error) {
	row := Row{Line: s.line, Cells: cells[:0], end: s.end}
	if s.peekPlain(&row) {
		return row, s.checkBytes(row)
	}
	row.Cells = row.Cells[:0]
	for at := s.skipMark(); ; {
		c, next, err := s.cell(at, len(row.Cells))
		switch {
		case err != nil:
			return row, err
		case next > s.MaxRow:
			return row, s.fault(c.at, len(row.Cells), "the row is longer than %d bytes", s.MaxRow)
		case len(row.Cells) == MaxColumns:
			return row, s.fault(c.at, -1, "more than %d columns", MaxColumns)
		case next+1 >= len(s.text) && s.err == nil: // the cell or its line end may go on
			s.fill(len(s.text) + 1)
			continue
		case next == len(s.text) && s.err != io.EOF:
			return row, s.failed()
		}
		row.Cells = append(row.Cells, c)
		row.wraps = row.wraps || c.Quoted && strings.Contains(c.Text, s.end)
		problem := "a quote inside an unquoted field: put the field in quotes and write the quote as \"\""
		if s.Comma == ' ' { // any run of blanks separates, except at the end of a line
			next = s.blanks(next)
		}
		switch rest := s.text[next:]; {
		case rest != "" && rest[0] == s.Comma:
			at = next + 1
			continue
		case s.Comma == ' ' && rest != "" && rest[0] > ' ' && s.stops[s.text[next-1]] && s.text[next-1] != '"':
			at = next
			continue
		case s.Comma == ' ' && next+1 >= len(s.text) && s.err == nil:
			s.fill(len(s.text) + 1)
			row.Cells = row.Cells[:len(row.Cells)-1]
			continue
		case strings.HasPrefix(rest, "\r\n"):
			next++
			fallthrough
		case rest == "" || rest == "\r" || rest[0] == '\n' || rest[0] == s.end[0]:
			row.text = s.text[:min(next+1, len(s.text))]
			return row, s.checkBytes(row)
		case rest[0] == '\r':
			problem = "a carriage return inside a line: lines must end in \\n or \\r\\n"
		case c.Quoted:
			problem = "unexpected text after the closing quote of a field"
		}
		return row, s.fault(next, len(row.Cells)-1, "%s", problem)
	}
}

// peekPlain is the fast path of peek, for a short line without quotes.
func (s *scanner) peekPlain(row *Row) bool {
	end := strings.IndexByte(s.text[:min(len(s.text), s.MaxField, s.MaxRow, MaxColumns)], '\n')
	if end < 0 || s.end != "\n" || s.Comma == ' ' {
		return false
	}
	line, cells, from := strings.TrimSuffix(s.text[:end], "\r"), row.Cells, 0
	for i := 0; i <= len(line); i++ {
		for i < len(line) && !s.stops[line[i]] {
			i++
		}
		if i < len(line) && line[i] != s.Comma {
			return false
		}
		c := Cell{Text: line[from:i], at: from}
		if !s.KeepBlanks && mayBePadded(c.Text) {
			c.Text, c.at = strings.Trim(c.Text, padding), s.blanks(from)
		}
		cells, from = append(cells, c), i+1
	}
	row.Cells, row.text = cells, s.text[:end+1]
	return true
}

const padding = " \t\u00a0\u202f" // also no-break spaces

func mayBePadded(text string) bool {
	return text != "" && (text[0]-'!' > '~'-'!' || text[len(text)-1]-'!' > '~'-'!')
}

// skipMark returns where the first cell of a line begins. Between blanks, the # of "# nodes wait" is no cell.
func (s *scanner) skipMark() int {
	if s.Comma == ' ' && strings.HasPrefix(s.text, "# ") {
		return 1
	}
	return 0
}

// cell reads cell number n of a row, as far as the text goes, and returns where it ends.
func (s *scanner) cell(at, n int) (c Cell, end int, err error) {
	text := s.text
	c.at = s.blanks(at)
	if c.Quoted = c.at < len(text) && text[c.at] == '"'; !c.Quoted {
		for end = c.at; end < len(text) && !s.stops[text[end]]; {
			end++
		}
		c.Text = text[c.at:end]
	} else if end = closingQuote(text, c.at); end < len(text) {
		c.Text, end = text[c.at+1:end], s.blanks(end+1)
	} else if end-c.at-1 > s.MaxField {
		return c, 0, s.fault(c.at, n, "the field is longer than %d bytes; its closing quote may be missing", s.MaxField)
	} else if s.err == io.EOF {
		return c, 0, s.fault(c.at, n, "the quote that opens this field is never closed")
	}
	switch {
	case len(c.Text) > s.MaxField:
		return c, 0, s.fault(c.at, n, "the field is longer than %d bytes", s.MaxField)
	case c.Quoted:
		c.Text = strings.ReplaceAll(c.Text, `""`, `"`)
	case !s.KeepBlanks && mayBePadded(c.Text):
		c.Text = strings.Trim(c.Text, padding)
	}
	return c, end, nil
}

// closingQuote returns the place of the quote that matches an opening one, or the length of the text.
func closingQuote(text string, open int) int {
	for at := open + 1; ; at += 2 {
		i := strings.IndexByte(text[at:], '"')
		if i < 0 {
			return len(text)
		}
		if at += i; !strings.HasPrefix(text[at:], `""`) {
			return at
		}
	}
}

// blanks returns the place behind the padding that begins at a place.
func (s *scanner) blanks(at int) int {
	for !s.KeepBlanks && at < len(s.text) && (s.text[at] == ' ' || s.text[at] == '\t' && s.Comma != '\t') {
		at++
	}
	return at
}

// checkBytes refuses a row with a NUL or a byte that is not UTF-8.
func (s *scanner) checkBytes(row Row) error {
	at, problem := strings.IndexByte(row.text, 0), "a NUL byte: the input is UTF-16, binary or damaged"
	if at < 0 && !s.AnyBytes && !utf8.ValidString(row.text) {
		at = textutil.NotUTF8(row.text)
		problem = fmt.Sprintf("byte 0x%02x is not UTF-8: save the text as UTF-8", row.text[at])
	}
	if at < 0 {
		return nil
	}
	return s.fault(at, sliceutil.Count(row.Cells, func(c Cell) bool { return c.at <= at })-1, "%s", problem)
}

// fault returns an error at a place of the text, in a cell of its first row or in none, -1.
func (s *scanner) fault(at, cell int, format string, args ...any) error {
	e := &Error{Reason: fmt.Sprintf(format, args...)}
	e.Line, e.Column = Row{Line: s.line, text: s.text, end: s.end}.place(at)
	if cell >= 0 && cell < len(s.Header) {
		e.Field = s.Header[cell]
	}
	return e
}

// ahead returns up to n rows of the next window, comments not counted, without consuming them. Empty rows are left out, and a
// line that is no row counts as one cell.
func (s scanner) ahead(n int) (rows []Row) {
	if len(s.text) >= window {
		s.text = s.text[:strings.LastIndex(s.text[:window], s.end)+1]
	}
	s.err, s.KeepBlanks, s.AnyBytes, s.MaxField, s.MaxRow = io.EOF, false, true, window, window
	for gap := s.skipBlank(); s.more() && n > 0; gap = s.skipBlank() || gap {
		row, err := s.peek(nil)
		if err != nil {
			row.text, _ = s.takeLine()
			row.Cells, row.broken = []Cell{{Text: row.text}}, true
		} else {
			s.skip(len(row.text))
		}
		if row.gap = gap; row.filled() > 0 && !row.isRule(s.Comma) {
			rows, gap = append(rows, row), false
		} else if !s.KeepRows { // otherwise it may be data
			gap = true
		}
		if !row.commented() {
			n--
		}
	}
	return rows
}
