package frame

import (
	"math"
	"time"

	"fence/internal/colname"
	"fence/internal/sliceutil"
)

// TakesPlainNumbers reports whether a column of durations also accepts numbers without a unit. A name such as late_us
// or "Wait (ms)" cannot be shortened, so whoever names the column has said the unit. The user also knows the unit of
// the data that they have renamed.
func (c Column) TakesPlainNumbers() bool {
	if colname.Bare(c.Name) != c.Name || c.Kind() == Duration {
		return false
	}
	_, named := colname.CutUnit(c.Name)
	return named == c.Unit() || c.IsRenamedData()
}

// Typed returns a cell in the form that a user types on the command line.
func (c Column) Typed(row int) string { return c.formatTyped(c.typedUnit(), row) }

// TypedCells is like [Column.Typed] for all rows.
func (c Column) TypedCells() []string {
	unit := c.typedUnit()
	cells := make([]string, c.Len())
	for row := range cells {
		cells[row] = c.formatTyped(unit, row)
	}
	return cells
}

// typedUnit returns the unit of a column whose cells are typed as durations, or else 0.
func (c Column) typedUnit() time.Duration {
	if c.Meta.Unit == "" && c.TakesPlainNumbers() {
		return 0
	}
	return c.TimeUnit()
}

func (c Column) formatTyped(unit time.Duration, row int) string {
	if unit == 0 || c.Kind() == Duration || c.Missing(row) {
		return c.Text(row)
	}
	return time.Duration(math.Round(c.Float(row) * float64(unit))).String()
}

// TypedValues returns the distinct results of [Column.TypedCells].
func (c Column) TypedValues() []string { return sliceutil.Distinct(c.TypedCells()) }
