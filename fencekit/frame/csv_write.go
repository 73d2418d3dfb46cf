package frame

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"fence/internal/table"
)

// WriteCSV writes the names and every row with the quoting of RFC 4180, lines ending in a bare newline as Go's and most
// other readers accept. Values are exact: see Column.Text. A missing cell is an empty field and an empty string is a
// quoted one. In a frame of a single column, where an empty field would be a blank line, which readers skip, both are
// quoted, except that a missing string is NA and the string NA is quoted. A field with a #, which some readers take for
// a comment, is quoted. NUL bytes and bytes that are not UTF-8 are written as they are, and ReadCSV refuses them. The
// error is that of the writer.
//
// A string or name that a spreadsheet would run, such as =1+1 or @a, has an apostrophe before it, which ReadCSV takes away.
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

// WriteTypedCSV writes the frame as WriteCSV does, below a line that keeps what CSV does not: caption, kinds and Meta,
// as "# frame: " and the JSON form of the Schema. ReadCSV gives an equal frame. Other readers skip the line as a
// comment (comment="#" in pandas) or by its number. Strings, names, caption and Meta that are not UTF-8, and strings
// and names with NUL bytes, could not be read back: they are an error, and nothing is written.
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
	if !utf8.ValidString(f.caption) {
		return fmt.Errorf("the caption %s is not UTF-8", quoted(f.caption))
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
		values, _ := c.data.([]string)
		if i := slices.IndexFunc(values, func(s string) bool { return !isText(s) }); i >= 0 {
			return fmt.Errorf("column %q, row %d: %s has a NUL byte or is not UTF-8", c.Name, i, quoted(values[i]))
		}
	}
	return nil
}

func isText(s string) bool { return utf8.ValidString(s) && strings.IndexByte(s, 0) < 0 }

// writeCSV writes names and rows. Errors stay in the writer.
func (f Frame) writeCSV(b *bufio.Writer, comma byte) {
	if len(f.cols) == 0 {
		return
	}
	needs := func(text string) bool { return table.NeedsGuardedHeader(text, comma) }
	guarded := slices.ContainsFunc(f.cols, func(c Column) bool {
		texts, _ := c.data.([]string)
		return needs(c.Name) || slices.ContainsFunc(texts, needs)
	})
	b.WriteString(table.HeaderLine(f.Columns(), comma, guarded))
	for i := range f.Rows() {
		for j, c := range f.cols {
			if j > 0 {
				b.WriteByte(comma)
			}
			b.WriteString(f.csvField(c, i, comma))
		}
		b.WriteByte('\n')
	}
}

// csvField returns cell i of the column.
func (f Frame) csvField(c Column, i int, comma byte) string {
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
