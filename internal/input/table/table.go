// Package table reads CSV and TSV files as people and spreadsheets save them, and writes fields so that a spreadsheet
// does not run them as formulas.
//
// Real files have semicolons, titles, comments, rows of totals and decimal commas, which a plain parser rejects or
// mistakes for data. [Open] returns a [Reader] that finds the table in such a file. Its remarks list what it assumed,
// and should be shown to the user. [Reader.Suspects] lists the lines that it passed over although they look like data.
//
// The separator, header and decimal mark are detected from the first 64 KiB. A file holds one table.
package table

import (
	"cmp"
	"fmt"
	"io"
	"iter"
	"slices"
	"strings"

	"fence/internal/input/textfile"
	"fence/internal/sliceutil"
)

// The limits of a table. Options may change the first two.
const (
	MaxField   = 1 << 20  // bytes
	MaxRow     = 16 << 20 // bytes
	MaxColumns = 100_000
)

// Options say what is known of a table. With none, the reader finds out.
type Options struct {
	Comma            byte     // the separator
	SkipLines        int      // lines at the top that are not looked at
	Header           []string // the names, where the text has none
	MaxField, MaxRow int
	Comment          func(text string) error // gets each comment, without # and padding; its error ends the reading

	AnyBytes   bool   // cells need not be UTF-8
	KeepBlanks bool   // blanks around a cell belong to it, unless the names are padded too
	KeepRows   bool   // in doubt, a row as wide as the header is data: it may be empty, or have only a first cell
	KeepMarked bool   // so is one that begins with #, such as #812
	KeepTotals bool   // so is a row of totals
	Foreign    bool   // sets Reader.Foreign, whatever the layout
	Exact      bool   // nothing is assumed: the first row is the header, and all others are data
	Preamble   bool   // with Exact, lines above the header that begin with "# " are skipped
	Mark       string // a first line that begins with it goes to Reader.Marked, and sets Exact

	// Kept returns a cell of an earlier row, if the caller keeps them all. The reader then adds up the columns only
	// when it meets a row that may hold their totals.
	Kept func(row, column int) string
}

// Cell is a field of a row.
type Cell struct {
	Text   string
	Quoted bool // which tells "" from no value
	at     int  // in the text of its row
}

// Row has a cell for each name of the header.
type Row struct {
	Line  int // from 1
	Cells []Cell

	text, end string // as it is written, and what ends a line
	gap       bool   // an empty line or row is above it
	broken    bool   // its quotes do not match
	wraps     bool   // a cell has a line break
	wide      bool   // it had more fields than the header
}

// Size returns the number of bytes in the row as it is written.
func (r Row) Size() int { return len(r.text) }

// Place returns the line and the byte in it, both from 1, at which a cell begins.
func (r Row) Place(cell int) (line, column int) {
	if !r.wraps { // without a search, since a caller may ask for each of 100,000 cells
		return r.Line, r.Cells[cell].at + 1
	}
	return r.place(r.Cells[cell].at)
}

func (r Row) place(at int) (line, column int) {
	return r.Line + strings.Count(r.text[:at], r.end), at - strings.LastIndex(r.text[:at], r.end)
}

func (c Cell) filled() bool {
	return c.Text != "" && (c.Quoted || !mayBePadded(c.Text) || strings.TrimSpace(c.Text) != "")
}

func (r Row) filled() int     { return sliceutil.Count(r.Cells, Cell.filled) }
func (r Row) first() int      { return slices.IndexFunc(r.Cells, Cell.filled) }
func (r Row) texts() []string { return sliceutil.Map(r.Cells, func(c Cell) string { return c.Text }) }

// commented reports whether the row begins like a comment. A spreadsheet puts quotes around one that has a separator, and pads it.
func (r Row) commented() bool {
	return strings.HasPrefix(r.text, "#") || strings.HasPrefix(r.text, `"# `) && len(r.Cells) > 1 && r.filled() == 1
}

// isRule reports whether the row is a line of dashes, as psql and Markdown draw one in a table with bars.
func (r Row) isRule(comma byte) bool {
	return comma == '|' && strings.Trim(r.text, "-+|: \r\n") == "" && strings.Contains(r.text, "---")
}

// Error says where a text is no table.
type Error struct {
	Line, Column int    // from 1; the column counts bytes
	Field        string // the name of the table's column, if it is known
	Reason       string
}

func (e *Error) Error() string {
	return fmt.Sprintf("line %d, column %d: %s", e.Line, e.Column, e.Reason)
}

// Reader reads one table, a row at a time.
type Reader struct {
	Names   []string // of the columns, which may be empty or repeated; nil if the text has no row at all
	Header  Row      // where the names are
	Marked  string   // see Options.Mark
	Titles  []string // the lines above the header that are not comments
	Foreign bool     // the layout shows that Fence did not write the file

	in             scanner
	columns        []column
	rows           int  // of data, so far
	tallied        int  // the rows that the columns describe; see Options.Kept
	summed         bool // the last row was one of totals
	guarded        bool // see unguard
	lacksFirstCell bool // some row of data does
	hasStatistics  bool // some row of data is called min or the like
	remarks        []remark
	passed         [][]Suspect // single lines that were left out, and the lines of each row that has several

	nameLikeSum string // of the latest row of data that is called total or the like
	ambiguous   *Error // ends the reading, unless more data follow; see watchLastRow

	empty     []string // see noCells
	timedRows int      // of the first timeSample rows, those that begin with a time

	commas, points bool // some column has this decimal mark
}

// Open reads r, which may be UTF-16 or packed by gzip, up to the end of its header.
func Open(r io.Reader, o Options) (*Reader, error) {
	r, err := textfile.Decode(r)
	if err != nil {
		return nil, err
	}
	o.MaxField, o.MaxRow = cmp.Or(o.MaxField, MaxField), cmp.Or(o.MaxRow, MaxRow)
	t := &Reader{Foreign: o.Foreign, in: scanner{Options: o, r: r, line: 1, end: "\n"}}
	if err := t.preface(); err != nil {
		return nil, err
	}
	if err := t.header(); err != nil {
		return nil, err
	}
	return t, nil
}

// Comma returns the separator.
func (t *Reader) Comma() byte { return t.in.Comma }

// Rows yields the rows of data. The next row overwrites the slice of cells; their texts may be kept. An error comes last.
func (t *Reader) Rows() iter.Seq2[Row, error] {
	return func(yield func(Row, error) bool) {
		var row Row
		for gap := t.in.skipBlank(); t.in.more(); {
			isData, err := t.next(&row, gap)
			if (isData || err != nil) && !yield(row, err) || err != nil {
				return
			}
			gap = t.in.skipBlank() || !isData && row.first() < 0
		}
		if err := t.in.failed(); err != nil {
			yield(Row{}, err)
		} else if t.ambiguous != nil {
			yield(Row{}, t.ambiguous)
		}
	}
}

// remark is one assumption, with the first line that it was made for.
type remark struct {
	what, text string
	line, more int
}

// note remarks on a row. Rows with the same remark are counted.
func (t *Reader) note(row Row, what string) {
	if i := slices.IndexFunc(t.remarks, func(r remark) bool { return r.what == what }); i >= 0 {
		t.remarks[i].more++
		return
	}
	t.remarks = append(t.remarks, remark{what: what, text: textfile.Clip(strings.TrimSpace(row.text)), line: row.Line})
}

// Remarks says what has been assumed so far, a sentence each, without the name of the file.
func (t *Reader) Remarks() []string { return append(t.RowRemarks(), t.NumberRemarks()...) }

// RowRemarks returns those remarks that are on the layout and the rows.
func (t *Reader) RowRemarks() (all []string) {
	for _, r := range t.remarks {
		if r.line > 0 {
			r.what = fmt.Sprintf("line %d, %q, %s", r.line, r.text, r.what)
		}
		if r.more > 0 {
			r.what += fmt.Sprintf(" (and %d more)", r.more)
		}
		all = append(all, r.what)
	}
	if remark := t.quoteRemark(); remark != "" && !t.in.Exact {
		all = append(all, remark)
	}
	return all
}

// Ignore withdraws the remark on the numbers of a column that is not used after all.
func (t *Reader) Ignore(column int) { t.columns[column].remark = "" }
