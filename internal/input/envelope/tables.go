package envelope

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"fence/internal/input/jsonobject"
)

// A layout describes a CSV export.
type layout struct {
	comma     rune
	skipBytes int // before the header: a title, or Excel's sep= line
	skipLines int
	header    []field // without values
	enveloped bool    // each row is an envelope, and not itself a program's line
}

// How much of a file's beginning is tried as the header, and as its rows.
const (
	maxTitleLines = 5
	sampleRows    = 20
)

// layoutOf reports whether a file begins like a CSV export. A spreadsheet pads a title with empty cells, so the header
// is the first of the candidate lines with the most known names. Package table cannot decide this: it judges by
// numbers, which a log lacks, and takes a message with stray quotes for a sign of the wrong separator.
func (o *opener) layoutOf(head []byte) (best layout, found bool) {
	rest := head
	for skipped := range maxTitleLines {
		first, next, _ := bytes.Cut(rest, []byte("\n"))
		if len(first) > 0 && (first[0] == '{' || isWholeLine(string(first))) {
			break
		}
		for _, comma := range ",;\t" {
			t := layout{comma: comma, skipBytes: len(head) - len(rest), skipLines: skipped}
			if len(bytes.TrimSpace(first)) > 0 && o.fitsLayout(&t, rest) && (!found || t.score() > best.score()) {
				best, found = t, true
			}
		}
		rest = next
	}
	return best, found
}

// score counts the columns that have a name, and those with a known name twice.
func (t *layout) score() (n int) {
	for _, f := range t.header {
		if f.path != "" {
			n++
		}
		if columns()[f.key].hasRole {
			n++
		}
	}
	return n
}

func (t *layout) rows(text io.Reader) *csv.Reader {
	rows := csv.NewReader(text)
	rows.Comma = t.comma
	rows.FieldsPerRecord = -1
	rows.LazyQuotes = true
	return rows
}

// fitsLayout reads the header and some rows with the layout's separator, and reports whether they are an export.
func (o *opener) fitsLayout(t *layout, text []byte) bool {
	rows := t.rows(bytes.NewReader(text))
	names, err := rows.Read()
	if err != nil || slices.ContainsFunc(names, isNoColumnName) || len(names) == 1 && names[0] != "@message" {
		return false
	}
	for _, name := range names {
		t.header = append(t.header, textField(strings.TrimSpace(name), ""))
	}
	var whole, damaged, enveloped, timed int
	for range sampleRows {
		cells, err := rows.Read()
		if err != nil {
			break
		}
		if len(cells) != len(names) || splitsFraction(cells) {
			damaged++
			continue
		}
		whole++
		r := o.record(t.fields(cells))
		if r.isEnvelope() || slices.Contains(names, "@message") {
			enveloped++
		}
		if r.roles[roleTime] != nil || slices.ContainsFunc(cells, isTime) {
			timed++
		}
	}
	if whole <= damaged {
		return false
	}
	// Most lines of a stack trace have no time of their own, so a single envelope is enough.
	t.enveloped = enveloped > 0
	return t.enveloped || o.reader.Messages && len(names) > 1 && timed > whole/2
}

// isNoColumnName rejects a line of text that happens to contain the separator.
func isNoColumnName(cell string) bool {
	return len(cell) > 200 || strings.Count(cell, " ") > 4 || isTime(cell) || isWholeLine(cell)
}

// splitsFraction recognises a line of text that starts with a time like 10:00:00,123 and so only seems to have cells.
func splitsFraction(cells []string) bool {
	clock := cells[0][max(0, len(cells[0])-len("00:00:00")):]
	return len(cells) > 1 && fits(clock, "00:00:00") && (fits(cells[1], "000 ") || fits(cells[1], "000]"))
}

func isTime(cell string) bool { return normalTime(cell) != "" }

// isDamaged reports whether the message, time or host of an export's row may be missing or in the wrong cell.
func (t *layout) isDamaged(cells []string) bool {
	shared := min(len(cells), len(t.header))
	return t.enveloped && (slices.ContainsFunc(cells[shared:], func(cell string) bool { return cell != "" }) ||
		slices.ContainsFunc(t.header[shared:], func(f field) bool { return columns()[f.key].hasRole }))
}

// fields names the cells of a row. A cell of labels in JSON adds a field for each label.
func (t *layout) fields(cells []string) []field {
	fields := slices.Clone(t.header[:min(len(cells), len(t.header))])
	for i := range len(fields) {
		fields[i].value = cells[i]
		if isGroup(fields[i].path) && jsonobject.Valid(cells[i]) {
			fields = appendMembers(fields, fields[i].path+".", cells[i])
		}
	}
	return fields
}

func (f *reading) table(t layout) error {
	_, _ = f.in.Discard(t.skipBytes) // they are in the buffer
	// The limit is renewed for each row, so that a missing quote cannot fill the memory.
	limited := &io.LimitedReader{R: f.in, N: 4 * MaxLine}
	rows := t.rows(limited)
	rows.ReuseRecord = true
	_, err := rows.Read()
	var joined []byte
	for err == nil && !f.stopped {
		wanted := f.wantsEntry()
		limited.N = 4 * MaxLine
		var cells []string
		cells, err = rows.Read()
		if limited.N == 0 {
			return errors.New("a row of the CSV file never ends; a closing quote may be missing")
		}
		if err != nil {
			break
		}
		*f.count++
		joined = joined[:0]
		for _, cell := range cells {
			joined = append(append(joined, cell...), byte(t.comma))
		}
		if !wanted && !f.finder.mayMatch(joined) {
			continue
		}
		number, _ := rows.FieldPos(0)
		line := Line{Number: t.skipLines + number, Ended: true}
		if t.isDamaged(cells) && f.mayHavePhrase(joined) {
			return fmt.Errorf("line %d: the row has %d cells but the header has %d; "+
				"a quote may be missing, or the file is truncated", line.Number, len(cells), len(t.header))
		}
		if !t.enveloped {
			line.Row = string(joined[:len(joined)-1])
		}
		fields := t.fields(cells)
		f.entry(line, f.record(fields), objectOf(fields[:min(len(cells), len(t.header))]), t.enveloped)
	}
	if err == io.EOF {
		return nil
	}
	return err
}
