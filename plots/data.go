package plots

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/colname"
	"fence/internal/textutil"
	"fence/internal/usererr"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// table reads the columns of a frame that a chart needs, and collects what is wrong with them.
type table struct {
	chart string
	f     frame.Frame
	errs  []error

	sheet       styleSheet
	categories  []string // see Styles
	legendTitle string   // likewise
	namedAxis   string   // a numeric column that cells treats as names
}

// tableOf returns a reader of a chart's frame, which must have rows.
func tableOf(chart string, f frame.Frame) *table {
	t := &table{chart: chart, f: evidence.ForDisplay(f)}
	if f.Rows() == 0 {
		t.fail("the frame has no rows; there is nothing to draw")
	}
	return t
}

func (t *table) fail(format string, values ...any) {
	t.errs = append(t.errs, pkg.Errorf(t.chart+": "+format, values...))
}

// err returns everything that is wrong, at once.
func (t *table) err() error { return errors.Join(t.errs...) }

// set reports whether columns that a chart cannot do without are named, given as pairs of a field and its value.
func (t *table) set(fields ...string) bool {
	var unset []string
	for i := 0; i < len(fields); i += 2 {
		if fields[i+1] == "" {
			unset = append(unset, fields[i])
		}
	}
	there := strings.Join(t.f.Columns(), ", ")
	switch n := len(unset); {
	case n == 1:
		t.fail("%s is not set: must name one of the columns, which are %s", unset[0], there)
	case n > 1:
		t.fail("%s and %s are not set: must name columns, which are %s", strings.Join(unset[:n-1], ", "), unset[n-1], there)
	}
	return len(unset) == 0
}

// column returns a column, and reports one that is not there.
func (t *table) column(name string) (c frame.Column, ok bool) {
	c, err := t.f.Column(name)
	if err != nil {
		t.errs = append(t.errs, pkg.Errorf("%s: %w", t.chart, err))
	}
	return c, err == nil
}

// raw returns the numbers of a column, NaN where a cell is missing. Durations are in milliseconds.
func (t *table) raw(name string) []float64 {
	c, ok := t.column(name)
	if !ok {
		return nil
	}
	if c.Role().Kind == frame.RoleWeighted {
		t.fail("%v", usererr.Weighted(name))
	}
	values, err := numbersOf(c)
	if err != nil {
		t.fail("column %q: %v", name, err)
	}
	return values
}

// numbersOf returns the cells of a column as numbers.
func numbersOf(c frame.Column) ([]float64, error) {
	if c.Kind() == frame.String || c.Kind() == frame.Bool || c.Kind() == 0 {
		return nil, fmt.Errorf("has type %v; must hold numbers or durations", c.Kind())
	}
	return c.Floats(), nil
}

// numbers returns the numbers of a column, none of which may be missing, NaN or infinite.
func (t *table) numbers(name string) []float64 {
	values := t.raw(name)
	for i, v := range values {
		if math.IsNaN(v) || math.IsInf(v, 0) {
			t.fail("column %q, row %d: is %v; must be a finite number in every row", name, i, v)
			break
		}
		if math.Abs(v) > chart.MaxValue {
			t.fail("column %q, row %d: is %v; must be within ±%v to be drawn on an axis", name, i, v, chart.MaxValue)
			break
		}
	}
	return values
}

// texts returns the cells of a column as text, none of which may be missing.
func (t *table) texts(name string) []string {
	c, ok := t.column(name)
	if !ok {
		return nil
	}
	out := make([]string, c.Len())
	of, first := c.Codes() // equal cells get one text, whatever their spelling
	for i, k := range of {
		if c.Missing(i) {
			t.fail("column %q, row %d: is missing; every row must have a value", name, i)
			break
		}
		if out[i] = out[first[k]]; first[k] == i {
			out[i] = cmp.Or(canvas.Literal(c.Text(i)), "(empty)")
		}
	}
	return out
}

// limits reads the columns with the limits of another: those named, or, where none is, the other's name with _low and
// _high if both are there. It returns nil where there are none, NaN for a limit that is missing.
func (t *table) limits(of, low, high string, values []float64) (lows, highs []float64) {
	if low == "" && high == "" {
		if !t.f.Has(of+"_low") || !t.f.Has(of+"_high") {
			return nil, nil
		}
		low, high = of+"_low", of+"_high"
	}
	lows, highs = t.raw(low), t.raw(high)
	if len(values) == len(lows) && len(values) == len(highs) {
		for i, v := range values {
			if lows[i] > v || highs[i] < v || math.IsInf(lows[i], 0) || math.IsInf(highs[i], 0) {
				t.fail("columns %q, %q and %q, row %d: %v, %v and %v: must be finite and in order", low, of, high, i,
					lows[i], v, highs[i])
				break
			}
		}
	}
	return lows, highs
}

// intervalName says what the limits of a column are, if it has any.
func (t *table) intervalName(column string) string {
	c, err := t.f.Column(column + "_low")
	switch {
	case err != nil:
		return ""
	case c.Role().Level > 0:
		return textutil.Percent(c.Role().Level) + " interval"
	}
	return "interval"
}

// loggable checks that values can stand on an axis, which a value below 0 cannot on a logarithmic one.
func (t *table) loggable(name string, log bool, values []float64) {
	for i, v := range values {
		if log && v < 0 {
			t.fail("column %q, row %d: is %v; must be 0 or more on a logarithmic axis", name, i, v)
			return
		}
	}
}

// inWords returns the label of a column without its unit. One that f lacks is taken for a column of the lease model.
func inWords(f frame.Frame, column string) string {
	words, _ := colname.Split(colname.InLease(column))
	if c, err := f.Column(column); err == nil {
		words = c.Heading().Words
	}
	return canvas.Literal(words)
}

// inLease is like inWords, for a column of the lease model.
func inLease(column string) string { return inWords(frame.Frame{}, column) }

// label returns the given label, or that of the column if it is empty.
func (t *table) label(given, column string) string { return cmp.Or(given, Label(t.f, column)) }

// Label returns the default axis label of a column: its [frame.Column.Label] or else its name in words, followed by
// its unit in parentheses.
func Label(f frame.Frame, column string) string {
	c, err := f.Column(column)
	if err != nil {
		return canvas.Literal(column)
	}
	return canvas.Literal(c.Heading().Over(f).String())
}

// counted writes a number of things whose plural ends in s.
func counted(n int, what string) string {
	return numfmt.Fixed(float64(n), 0) + " " + verb(n, what, what+"s")
}

// verb returns the word that agrees with a number.
func verb(n int, one, many string) string {
	if n == 1 {
		return one
	}
	return many
}

const pkg usererr.Op = "plots"
