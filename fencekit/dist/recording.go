package dist

import (
	"errors"
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"
	"time"

	"fence/internal/lists"
	"fence/internal/table"
	"fence/internal/textfile"
)

// A Recording is a column of durations read from a file, in the file's order.
type Recording struct {
	Name      string          // of the file, as it was given
	Column    string          // as the header has it; empty when it has none
	Durations []time.Duration // none negative
	Recorded  time.Duration   // running time over which they were observed; 0 when unknown
}

// remarked is a recording as it was read. The remark is no field of [Recording], which programs write without names of fields.
type remarked struct {
	Recording
	remark string
	steps  []time.Duration // of the log of a time daemon: the durations with their signs
}

// Rate returns the events per running second: the number of durations over the time recorded, 0 when that is
// unknown.
func (r Recording) Rate() float64 {
	if r.Recorded <= 0 {
		return 0
	}
	return float64(len(r.Durations)) / r.Recorded.Seconds()
}

// ReadRecording reads one column of durations from CSV with a header line. The unit stands in the column's name, as
// in pause_ms, pauseMs or Pause (sec), or in every cell, as in 12 ms. Lines that begin with # are comments; one of the
// form "# recorded: 600s" gives the running time observed. The table may be as a spreadsheet saves it, with semicolons or tabs,
// decimal commas, a title or a row of totals; [Dist.Remarks] says what was assumed of a file that [ParseWith] reads. Name is
// what the file is called, in errors and in the result.
//
// An empty column means the one that has a unit, and of several the first that holds durations and not times of day,
// uptimes or counters. Names and values tell them apart; [Dist.Remarks] says where they raise doubts.
//
// It is an error when there is no header, no duration, no such column, several of which any may be meant, or a cell that
// is not a duration from 0 up to the largest; the error then names file, line and column.
func ReadRecording(r io.Reader, name, column string) (Recording, error) {
	rec, err := readRecording(r, name, column)
	if err != nil {
		return Recording{}, fmt.Errorf("dist: %w", err)
	}
	return rec.Recording, nil
}

func readRecording(r io.Reader, name, column string) (remarked, error) {
	rec, err := readTable(r, name, strings.TrimSpace(column))
	if err != nil {
		return remarked{}, fmt.Errorf("recording: %w", err)
	}
	return rec, nil
}

// readTable reads a recording from CSV or TSV.
func readTable(r io.Reader, name, column string) (remarked, error) {
	rec := Recording{Name: name}
	rows, err := table.Open(r, table.Options{AnyBytes: true, Comment: rec.ReadComment})
	t := &sheet{name: name, rows: rows}
	if err != nil {
		return remarked{}, t.located(err)
	}
	c, err := t.read(column)
	if err != nil {
		return remarked{}, err
	}
	rec.Column, rec.Durations = c.name, c.durations
	return remarked{Recording: rec, remark: t.remarks(c)}, nil
}

// ReadComment sets Recorded from a comment such as "recorded: 600s", given without its #. It ignores other comments.
func (r *Recording) ReadComment(text string) error {
	key, value, found := strings.Cut(text, ":")
	if !found || !strings.EqualFold(strings.TrimSpace(key), "recorded") {
		return nil
	}
	d, err := time.ParseDuration(strings.ReplaceAll(strings.TrimSpace(value), " ", ""))
	switch {
	case err != nil:
		return fmt.Errorf("recorded: %q is not a duration such as 600s", textfile.Clip(strings.TrimSpace(value)))
	case d <= 0:
		return fmt.Errorf("recorded: %v is not above 0", d)
	case r.Recorded != 0:
		return fmt.Errorf("recorded: %v is given a second time, after %v", d, r.Recorded)
	}
	r.Recorded = d
	return nil
}

// A sheet is the table being read.
type sheet struct {
	name    string
	rows    *table.Reader
	columns []column
	others  []*column // that may hold durations too, beside the one that was chosen
	broken  []*column // that were left out, since they have a cell that is no duration
}

// A column is what is read of one column until it is known which is wanted.
type column struct {
	name      string
	unit      time.Duration // of its numbers; 0 when each cell has its own
	durations []time.Duration
	timed     bool  // its name or a cell has a unit
	bare      bool  // it holds a number without a unit
	err       error // of the first cell that is not a duration, with its place; nothing is read after it
}

// read returns the column of that name, or the one that holds the durations.
func (t *sheet) read(name string) (*column, error) {
	if t.rows.Names == nil {
		return nil, fmt.Errorf("%s: the file is empty, want a header line and durations", t.name)
	}
	for _, h := range t.rows.Names {
		h = strings.TrimSpace(h)
		t.columns = append(t.columns, column{name: h, unit: table.Unit(h), timed: table.Unit(h) != 0})
	}
	rows := 0
	for row, err := range t.rows.Rows() {
		if err != nil {
			return nil, t.located(err)
		}
		rows++
		for i := range t.columns {
			if c := &t.columns[i]; c.err == nil && (name == "" || name == c.name) {
				t.add(row, i)
			}
		}
	}
	c, err := t.choose(name, rows)
	switch {
	case err != nil:
		return nil, err
	case rows == 0:
		return nil, fmt.Errorf("%s: no durations below the header %s", t.name, t.names(","))
	}
	return c, c.err
}

// add reads the cell of a column.
func (t *sheet) add(row table.Row, at int) {
	c, text := &t.columns[at], strings.TrimSpace(row.Cells[at].Text)
	c.timed = c.timed || hasUnit(text)
	d, err := t.duration(at, text)
	if err != nil {
		line, col := row.Place(at)
		c.err = fmt.Errorf("%s:%d:%d: column %s: %w", t.name, line, col, shown(*c), err)
		c.bare = c.unit == 0 && table.IsNumber(text)
		return
	}
	c.durations = append(c.durations, d)
}

// remarks says what was assumed of the table and of the column that is used.
func (t *sheet) remarks(used *column) string {
	for i := range t.columns {
		if &t.columns[i] != used {
			t.rows.Ignore(i)
		}
	}
	all := t.rows.Remarks()
	if all != nil {
		all[0] = t.name + ": " + all[0]
	}
	if doubt := t.remark(used); doubt != "" {
		all = append(all, doubt)
	}
	return strings.Join(all, "; ")
}

// names lists the columns, of very many the first.
func (t *sheet) names(between string) string {
	const most = 40
	names := lists.Map(t.columns, shown)
	if len(names) > most {
		names = append(names[:most], "…")
	}
	return strings.Join(names, between)
}

// shown returns the name of a column for a message.
func shown(c column) string {
	name := textfile.Clip(c.name)
	if quoted := strconv.Quote(name); quoted != `"`+name+`"` {
		return quoted
	}
	return name
}

// check refuses a header that is data, and one that names the column twice.
func (t *sheet) check(c *column) error {
	if _, err := strconv.ParseFloat(c.name, 64); err == nil || hasUnit(c.name) {
		return fmt.Errorf("%s: the first line holds %q, want a header with the names of the columns", t.name, textfile.Clip(c.name))
	}
	if count := lists.Count(t.columns, func(other column) bool { return other.name == c.name }); count > 1 {
		return fmt.Errorf("%s: %d columns are called %q, want one", t.name, count, textfile.Clip(c.name))
	}
	return nil
}

// located puts file, line and column before an error of the CSV reader.
func (t *sheet) located(err error) error {
	if p, ok := errors.AsType[*table.Error](err); ok {
		return fmt.Errorf("%s:%d:%d: %s", t.name, p.Line, p.Column, p.Reason)
	}
	return fmt.Errorf("%s: %w", t.name, err)
}

// hasUnit reports whether a cell is a duration with its unit, which a bare 0 is not.
func hasUnit(cell string) bool {
	if _, unit := table.CutUnit(cell); unit != 0 || !strings.ContainsAny(cell, "smh") {
		return unit != 0 && table.IsNumber(cell)
	}
	_, err := time.ParseDuration(cell)
	return err == nil
}

// duration reads a cell of a column. Its own unit goes before that of the column.
func (t *sheet) duration(at int, text string) (time.Duration, error) {
	const longest = 100 // bytes; the messages below repeat the cell
	if len(text) > longest {
		return 0, fmt.Errorf("%q is not a duration", textfile.Clip(text))
	}
	number, unit := table.CutUnit(text)
	number, err := t.rows.Number(at, number)
	if err != nil {
		return 0, err
	}
	var d time.Duration
	if unit != 0 || t.columns[at].unit == 0 || hasUnit(text) {
		d, err = parseDuration(number + table.Symbol(unit))
	} else {
		d, err = parseCount(number, t.columns[at].unit)
	}
	if err == nil && d < 0 {
		return 0, fmt.Errorf("%s is below 0", text)
	}
	return d, err
}

// parseDuration is time.ParseDuration with errors that say what is wrong: too long is not the same as misspelt.
func parseDuration(text string) (time.Duration, error) {
	d, err := time.ParseDuration(text)
	if err == nil {
		return d, nil
	}
	if _, err := strconv.ParseFloat(text, 64); err == nil {
		return 0, fmt.Errorf("%q has no unit", text)
	}
	// With every digit 0 only the spelling is left to fail.
	spelling := strings.Map(func(r rune) rune {
		if r >= '0' && r <= '9' {
			return '0'
		}
		return r
	}, text)
	if _, err := time.ParseDuration(spelling); err == nil {
		return 0, fmt.Errorf("%s is longer than the largest duration, %v", text, unbounded)
	}
	return 0, fmt.Errorf("%q is not a duration with its unit, such as 12ms", text)
}

// parseCount reads a decimal number of units. Whole numbers are exact; others are rounded to the nanosecond.
func parseCount(text string, unit time.Duration) (time.Duration, error) {
	most := math.MaxInt64 / int64(unit)
	if n, err := strconv.ParseInt(text, 10, 64); err == nil && n <= most && n >= -most {
		return time.Duration(n) * unit, nil
	}
	x, err := parseNumber(text)
	if err != nil {
		return 0, err
	}
	if ns := float64(math.Abs(x) * float64(unit)); ns >= 0x1p63 {
		return 0, fmt.Errorf("%s × %v is longer than the largest duration, %v", text, unit, unbounded)
	}
	return time.Duration(math.Round(x * float64(unit))), nil
}

// parseNumber reads a finite decimal number.
func parseNumber(text string) (float64, error) {
	x, err := strconv.ParseFloat(text, 64)
	switch {
	case errors.Is(err, strconv.ErrRange):
		return 0, fmt.Errorf("%s is beyond the largest number, %v", text, math.MaxFloat64)
	case math.IsNaN(x) || math.IsInf(x, 0):
		return 0, fmt.Errorf("%s is not a finite number", text)
	case err != nil || strings.ContainsAny(text, "xX_"):
		return 0, fmt.Errorf("%q is not a number", text)
	}
	return x, nil
}
