package frame

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/internal/arith"
	"fence/internal/colname"
	"fence/internal/input/duration"
	"fence/internal/sliceutil"
)

// Keys returns a text for each cell that identifies its value across tables. A duration is written as 1.5s,
// whatever the column's type and unit. Different cells of one column get different keys, and no key is empty.
func (c Column) Keys() []string {
	unit := c.TimeUnit()
	of, first := c.Codes()
	distinct, isTaken := make([]string, len(first)), make(map[string]bool, len(first))
	for k, row := range first {
		text := c.Text(row)
		key := valueKey(text, c.Kind(), unit)
		if isTaken[key] {
			key = strconv.Quote(text)
		}
		distinct[k], isTaken[key] = key, true
	}
	return sliceutil.Map(of, func(k int32) string { return distinct[k] })
}

func valueKey(text string, kind Kind, unit time.Duration) string {
	x, err := strconv.ParseFloat(text, 64)
	switch {
	case err != nil:
		if d, err := duration.Parse(text); err == nil {
			return d.String()
		}
	case unit != 0 && math.Abs(x*float64(unit)) < 1e18:
		return time.Duration(math.Round(x * float64(unit))).String()
	case kind == Float:
		return strconv.FormatFloat(arith.Round(x, 12), 'f', -1, 64)
	}
	return cmp.Or(strings.ReplaceAll(text, "\n", " "), "(empty)")
}

// CombinedKeys returns the keys of several columns together, and of their rows. Each key has one line for each column,
// and does not depend on the order of the columns. It ignores a column that f lacks.
func (f Frame) CombinedKeys(columns ...string) (column string, values []string) {
	columns = slices.Clone(columns)
	slices.SortFunc(columns, func(a, b string) int { return cmp.Compare(colname.Key(a), colname.Key(b)) })
	values = make([]string, f.Rows())
	separator := ""
	for _, name := range columns {
		c, err := f.Column(name)
		if err != nil {
			continue
		}
		column += separator + colname.Key(name)
		for row, key := range c.Keys() {
			values[row] += separator + key
		}
		separator = "\n"
	}
	return column, values
}
