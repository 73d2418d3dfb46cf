package applog

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"fence/internal/input/envelope"
	"fence/internal/input/table"
	"fence/internal/input/textfile"
	"fence/internal/lazyregexp"
)

// maxCells is the most that a row may have; an event's fields are searched one by one.
const maxCells = 1000

// How a line of each form looks. A time, a level or a message may stand before it.
var (
	jsonLine   = lazyregexp.New(`^(?:[^"=,;#]*\s)?\{\s*"`)
	logfmtLine = lazyregexp.New(`^(?:\S+ +\| )?(?:\[?[-\d T:]+,\d+\]? |[-\d T:.,Z+]+\t)?[^#"|,;\t]*\w=.*\s[\w.-]+=`)
	jsonWhole  = lazyregexp.New(`^\s*(\[\s*\{|\{\s*\n)`)
	headerLine = lazyregexp.New(`^[^#=:]*(?:[,;\t][^=:]+){2}$`)
)

// A form is how the rows of a file are written.
type form int

const (
	asTable form = iota
	asJSON
	asLogfmt
)

func (r *reader) readRows(file io.Reader) error {
	in, head, err := textfile.Head(file)
	if err != nil {
		return err
	}
	for line := range bytes.Lines(head) { // so that a later day 13 settles the first lines' 03/04/2026
		r.file.order.Learn(string(line))
	}
	switch form := r.detectForm(head); {
	case len(head) == 0 && len(r.files) > 1:
		return nil
	case len(head) == 0:
		return errors.New("the file is empty")
	case form != asTable:
		return r.readLines(in, form)
	case jsonWhole.Match(head):
		return errors.New("this JSON is an array or spans several lines; " +
			"must have one object per line, as jq -c writes it")
	}
	return r.readTable(in)
}

// detectForm returns the form of the first line with an event, or else the form of most lines, since a banner may look
// like logfmt.
func (r *reader) detectForm(head []byte) form {
	var lines [asLogfmt + 1]int
	whole, wrapped := jsonWhole.Match(head), false
	for line := range new(envelope.Reader).Lines(bytes.NewReader(head)) { // an error comes again when the file is read
		if whole && line.Object == "" {
			break
		}
		form := formOfLine(line.Text)
		header := headerLine.MatchString(line.Text) || r.maps("event") && strings.Count(line.Text, "|") >= 2
		switch wrapped = wrapped || line.Object != ""; {
		case form == asJSON && r.namesEvent(line.Text, `"`), form == asLogfmt && r.namesEvent(line.Text, "="):
			return form
		case form == asTable && header && lines[asJSON]+lines[asLogfmt] == 0 && r.namesEvent(line.Text, "") &&
			line.Host+line.Time+line.Object == "":
			return asTable
		}
		lines[form]++
	}
	switch {
	case lines[asLogfmt] > lines[asJSON]:
		return asLogfmt
	case lines[asJSON] > 0 || wrapped && (whole || bytes.Contains(head[:min(len(head), 256)], []byte(`{"`))):
		return asJSON
	}
	return asTable
}

// formOfLine returns asTable for a line that is neither JSON nor logfmt.
func formOfLine(line string) form {
	_, klog := cutKlog(line)
	stamp, afterStamp := cutTime(line) // which may have commas
	switch {
	case jsonLine.MatchString(line):
		return asJSON
	case logfmtLine.MatchString(line) || klog != line || stamp != "" && logfmtLine.MatchString(afterStamp):
		return asLogfmt
	case findObject(line) > 0 && line[0] != '#' && unicode.IsSpace(rune(line[findObject(line)-1])):
		return asJSON
	}
	return asTable
}

// namesEvent reports whether a line contains the name of the event column, followed by mark.
func (r *reader) namesEvent(line, mark string) bool {
	name := strings.ToLower(r.columnOf("event"))
	line = strings.ToLower(line)
	return strings.Contains(line, name[strings.LastIndexByte(name, '.')+1:]+mark) ||
		len(r.files) > 1 && strings.Contains(line, "event"+mark)
}

var errNotUTF8 = errors.New("the text is not UTF-8; save it as UTF-8")

func (r *reader) readTable(in io.Reader) error {
	t, err := table.Open(in, table.Options{AnyBytes: true}) // the columns show first that this is a log
	if err != nil {
		return err
	}
	cells := make([]cell, len(t.Names))
	for i, name := range t.Names {
		c := r.column(name)
		cells[i].column, c.table, c.index = c, t, i
	}
	if !utf8.ValidString(strings.Join(t.Names, ",")) {
		return fmt.Errorf("line %d: %w", t.Header.Line, errNotUTF8)
	}
	if r.checkColumns() != nil && len(r.files) == 1 {
		sampleValues(t, cells)
		return r.checkColumns() // which now suggests words too
	}
	for next, err := range t.Rows() {
		if err != nil {
			return err
		}
		for i, c := range next.Cells {
			if !utf8.ValidString(c.Text) {
				return fmt.Errorf("line %d: %w", next.Line, errNotUTF8)
			}
			cells[i].text = c.Text
		}
		if s, isWide := next.Shifted(); isWide && r.hasShiftedEvent(cells) {
			r.noteUnread(s)
		}
		if err := r.addRow(record{line: next.Line, cells: cells}); err != nil {
			return err
		}
	}
	r.noteSuspects(t.Suspects(), cells)
	for _, c := range cells {
		c.table = nil // it may keep the whole text of the file in memory
	}
	for _, remark := range t.Remarks() {
		r.remarkOnFile(remark)
	}
	return nil
}

// unread counts the lines of all tables that look like rows with an event, but were not read as rows.
type unread struct {
	first table.Suspect
	file  string // of the first, if there are several files
	count int
}

// String returns the text for [trace.Doubt], which is "" if there are no such lines.
func (u unread) String() string {
	if u.count == 0 {
		return ""
	}
	text := u.first.Problem()
	if u.file != "" {
		text = u.file + ": " + text
	}
	if u.count > 1 {
		text += fmt.Sprintf(" (and %d more)", u.count-1)
	}
	return text + "; " + u.first.Remedy()
}

// noteSuspects counts the suspects that have an event. A title or a footer has other words there, so it counts only if
// the event is a known one. So does a line of another width.
func (r *reader) noteSuspects(suspects []table.Suspect, columns []cell) {
	for _, s := range suspects {
		isMargin := s.Cause == table.AsTitle || s.Cause == table.AsFooter
		hasEvent := false
		for i, c := range columns {
			if slices.Contains(r.fieldsOf(c, columns), "event") && !table.IsGap(s.Cells[i]) {
				hasEvent = hasEvent || !isMargin || r.kindOf(s.Cells[i]).Known()
			}
		}
		if hasEvent || slices.ContainsFunc(s.Loose, r.isEvent) {
			r.noteUnread(s)
		}
	}
}

func (r *reader) noteUnread(s table.Suspect) {
	if r.unread.count == 0 {
		r.unread.first = s
		if len(r.files) > 1 {
			r.unread.file = r.file.Name
		}
	}
	r.unread.count++
}

// isEvent reports whether a text is the name of a known event, or is translated into one.
func (r *reader) isEvent(text string) bool {
	kind := r.kindOf(strings.TrimSpace(text))
	return kind.Known() || slices.Contains(holdWords, kind)
}

// hasShiftedEvent reports whether a row has its event to the right of the column of events.
func (r *reader) hasShiftedEvent(row []cell) bool {
	at := slices.IndexFunc(row, func(c cell) bool { return slices.Contains(r.fieldsOf(c, row), "event") })
	return at >= 0 && !r.isEvent(row[at].text) &&
		slices.ContainsFunc(row[at+1:], func(c cell) bool { return r.isEvent(c.text) })
}

// sampleValues gives the columns the values of a table's first rows.
func sampleValues(t *table.Reader, cells []cell) {
	rows := 0
	for next, err := range t.Rows() {
		rows++
		if err != nil || rows > maxValues {
			return
		}
		for i, c := range next.Cells {
			cell{cells[i].column, strings.TrimSpace(c.Text)}.intern()
		}
	}
}

// readLines reads a row from each line. One that cannot be split is skipped, as a stack trace must be, unless it seems
// to hold an event.
func (r *reader) readLines(in io.Reader, form form) error {
	var next record
	for line, err := range new(envelope.Reader).Lines(in) {
		if err != nil {
			return err
		}
		if line.Text = strings.TrimSpace(line.Text); line.Text == "" || line.Text[0] == '#' {
			continue
		}
		next = record{line: line.Number, cells: next.cells[:0], host: line.Host, time: line.Time}
		if !utf8.ValidString(line.Text) {
			if line.Text = strings.ToValidUTF8(line.Text, "\ufffd"); line.Ended {
				// An unfinished line may be cut inside a character.
				next.flaw = errNotUTF8
			}
		}
		switch err = r.split(&next, line, form); {
		case err == nil:
			if err := r.addRow(next); err != nil {
				return err
			}
		case !line.Ended:
			r.assume(r.globalLine(line.Number), "skipped, since it is cut short")
		case r.namesEvent(line.Text, "=") || r.namesEvent(line.Text, `":`):
			return fmt.Errorf("line %d: %q: %w", line.Number, textfile.Clip(line.Text), err)
		default:
			r.assume(r.globalLine(line.Number), noEvent)
		}
	}
	return nil
}
