package frame

import (
	"errors"
	"fmt"
	"io"
	"strconv"

	"fence/internal/input/table"
	"fence/internal/input/textfile"
)

// Default size limits for reading. They bound the memory that corrupt or hostile input can make a reader use, and are
// far above the size of any normal table of results.
const (
	DefaultMaxField = table.MaxField   // bytes of one field, 1 MiB
	DefaultMaxRow   = table.MaxRow     // bytes of one row, 16 MiB
	maxColumns      = table.MaxColumns // columns of one table, 100,000
)

// A table of JSON rows in which nearly every cell is missing is a table whose keys are data. It would need far more
// memory than its text is long, so that one of more than sparseCells cells must have one in sparseShare of them.
const (
	sparseCells = 1 << 24
	sparseShare = 100
)

// ParseError describes malformed input and its position. [ReadCSV], [ReadJSON] and [ReadFile] return it wrapped; use
// [errors.As] to get it.
type ParseError struct {
	Line   int    // line number, from 1
	Column int    // byte position in the line, from 1, not counting a byte order mark
	Field  string // name of the table column, or "" if unknown
	Reason string // what is wrong, including the offending values
}

// Error returns the position and the reason, such as: line 3, column 7, field "wait_ms": "abc" is not a float64.
func (e *ParseError) Error() string {
	field := ""
	if e.Field != "" {
		field = ", field " + quoted(e.Field)
	}
	return fmt.Sprintf("line %d, column %d%s: %s", e.Line, e.Column, field, e.Reason)
}

// parseError returns an error in the content as a ParseError, and one of the reader as it is.
func parseError(err error) error {
	if e, ok := errors.AsType[*table.Error](err); ok {
		return (*ParseError)(e)
	}
	if e, ok := errors.AsType[textfile.NotText](err); ok {
		return &ParseError{Line: 1, Column: 1, Reason: e.Error()}
	}
	return err
}

func checkInput(r io.Reader, maxField, maxRow int) error {
	if maxField < 0 || maxRow < 0 {
		return fmt.Errorf("max field = %d, max row = %d: must not be negative", maxField, maxRow)
	}
	if r == nil {
		return errors.New("the reader is nil")
	}
	return nil
}

// quoted returns a field as an error repeats it.
func quoted(field string) string { return strconv.Quote(textfile.Clip(field)) }
