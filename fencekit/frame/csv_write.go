package frame

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"fence/internal/input/table"
)

// WriteCSV writes the column names and all rows as CSV, with RFC 4180 quoting. Lines end in "\n", which Go's reader and
// most others accept. Values are exact; see [Column.Text]. The only errors are those from w.
//
// A missing cell is an empty field, and an empty string is a quoted empty field. In a frame with a single column an
// empty field would be a blank line, which readers skip, so both are quoted. The exception is a single string column,
// where a missing cell is written as NA and the string "NA" is quoted.
//
// A field that contains # is quoted, because some readers treat it as a comment. NUL bytes and invalid UTF-8 are
// written unchanged, although [ReadCSV] rejects them.
//
// A string or name that a spreadsheet would evaluate as a formula, such as =1+1 or @a, is prefixed with an apostrophe.
// ReadCSV removes it.
func (f Frame) WriteCSV(w io.Writer) error {
	b := bufio.NewWriter(w)
	f.writeCSV(b, ',')
	return wrap("csv", b.Flush())
}

// writeFields writes the form of WriteCSV with what separates the fields, or nothing if it could not be read back.
func (f Frame) writeFields(w io.Writer, comma byte) error {
	if err := f.checkStrings(); err != nil {
		return err
	}
	b := bufio.NewWriter(w)
	f.writeCSV(b, comma)
	return b.Flush()
}

// WriteTypedCSV is like [Frame.WriteCSV], but first writes a line with the caption, kinds and Meta, so that [ReadCSV]
// returns an equal frame. The line is "# frame: " followed by the [Schema] as JSON. Other readers can skip it as a
// comment (comment="#" in pandas) or by its line number.
//
// WriteTypedCSV returns an error and writes nothing if the output could not be read back. That is the case if a string,
// name, caption or Meta is not valid UTF-8, or if a string or name contains a NUL byte.
func (f Frame) WriteTypedCSV(w io.Writer) error {
	if err := errors.Join(f.checkLabels(), f.checkStrings()); err != nil {
		return wrap("typed csv", err)
	}
	schema, err := f.Schema().MarshalJSON()
	if err != nil {
		return wrap("typed csv", err)
	}
	b := bufio.NewWriter(w)
	b.WriteString(typedMark)
	b.Write(schema)
	b.WriteByte('\n')
	f.writeCSV(b, ',')
	return wrap("typed csv", b.Flush())
}

// checkLabels returns an error for a caption, name or Meta that ReadCSV or a schema would refuse or change.
func (f Frame) checkLabels() error {
	if caption := f.Caption(); !utf8.ValidString(caption) {
		return fmt.Errorf("the caption %s is not UTF-8", quoted(caption))
	}
	for _, c := range f.cols {
		if !isText(c.Name) {
			return fmt.Errorf("the name %s has a NUL byte or is not UTF-8", quoted(c.Name))
		}
		if m := c.Meta; !utf8.ValidString(m.Unit) || !utf8.ValidString(m.Meaning) || !utf8.ValidString(m.Method) {
			return fmt.Errorf("column %q: unit, meaning or method is not UTF-8", c.Name)
		}
	}
	return nil
}

// checkStrings returns an error for the first cell that ReadCSV would refuse.
func (f Frame) checkStrings() error {
	for _, c := range f.cols {
		t, _ := c.data.(texts)
		if word, found := t.find(func(s string) bool { return !isText(s) }); found {
			row := slices.Index(t.strings(), word)
			return fmt.Errorf("column %q, row %d: %s has a NUL byte or is not UTF-8", c.Name, row, quoted(word))
		}
	}
	return nil
}

func isText(s string) bool { return utf8.ValidString(s) && strings.IndexByte(s, 0) < 0 }

// writeCSV writes names and rows. It stops at the first error, which stays in the writer.
func (f Frame) writeCSV(b *bufio.Writer, comma byte) {
	if len(f.cols) == 0 {
		return
	}
	needs := func(text string) bool { return table.NeedsGuardedHeader(text, comma) }
	guarded := slices.ContainsFunc(f.cols, func(c Column) bool {
		t, _ := c.data.(texts)
		_, found := t.find(needs)
		return found || needs(c.Name)
	})
	b.WriteString(table.HeaderLine(f.Columns(), comma, guarded))
	var line []byte
	for i := range f.Rows() {
		line = line[:0]
		for j := range f.cols {
			if j > 0 {
				line = append(line, comma)
			}
			line = f.appendField(line, &f.cols[j], i, comma)
		}
		line = append(line, '\n')
		if _, err := b.Write(line); err != nil {
			return
		}
	}
}

// appendField appends cell i of the column. A number never needs quotes, so it is appended directly.
func (f *Frame) appendField(line []byte, c *Column, i int, comma byte) []byte {
	if !c.Missing(i) {
		switch v := c.data.(type) {
		case []int64:
			return strconv.AppendInt(line, v[i], 10)
		case []float64:
			return appendExactFloat(line, v[i])
		}
	}
	return append(line, f.csvField(c, i, comma)...)
}

// csvField returns cell i of the column.
func (f *Frame) csvField(c *Column, i int, comma byte) string {
	lone := len(f.cols) == 1
	isString := c.Kind() == String
	switch {
	case c.Missing(i) && lone && isString:
		return loneMissing
	case c.Missing(i) && !lone:
		return ""
	case lone && isString && c.Text(i) == loneMissing:
		return `"` + loneMissing + `"`
	case lone:
		return table.LoneField(c.Text(i), comma)
	}
	return table.Field(c.Text(i), comma)
}
