package frame

import (
	"math"
	"slices"
	"time"

	"fence/internal/arith"
)

// Float returns cell i as a number in the column's [Column.Unit], so a time.Duration counts in milliseconds. True is 1
// and false is 0. A missing cell and text are NaN.
func (c Column) Float(i int) float64 {
	if c.Missing(i) {
		return math.NaN()
	}
	switch v := c.data.(type) {
	case []float64:
		return v[i]
	case []int64:
		return float64(v[i])
	case []time.Duration:
		return milliseconds(v[i])
	case []bool:
		return float64(arith.One[int](v[i]))
	}
	return math.NaN()
}

// Floats returns all cells as [Column.Float] does, in a new slice.
func (c Column) Floats() []float64 {
	var values []float64
	switch v := c.data.(type) {
	case []float64:
		return append([]float64{}, v...)
	case []int64, []bool:
		values = c.floats()
	case []time.Duration:
		values = mapped(v, milliseconds)
	default:
		return slices.Repeat([]float64{math.NaN()}, c.Len())
	}
	for i, isMissing := range c.missing {
		if isMissing {
			values[i] = math.NaN()
		}
	}
	return values
}

func milliseconds(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }

// Scaled returns a column of floats that are factor times those of [Column.Floats]. They are rounded to 15 digits, so
// that equal times in different units become equal numbers.
func (c Column) Scaled(factor float64) Column {
	values := c.Floats()
	if factor != 1 {
		for i, x := range values {
			if factor == 1e-3 && x == math.Trunc(x) && math.Abs(x) < 1e14 { // the quotient has few digits already
				values[i] = x / 1000
			} else {
				values[i] = arith.Round(x*factor, 15)
			}
		}
	}
	return fresh(c.Name, values)
}

// Float returns a cell as [Column.Float] does, or NaN if the frame lacks the column or the row.
func (f Frame) Float(column string, row int) float64 {
	if i := f.find(column); i >= 0 && 0 <= row && row < f.Rows() {
		return f.cols[i].Float(row)
	}
	return math.NaN()
}

// Limits holds an estimate and its interval. The estimate is NaN if only the limits are known.
type Limits struct{ Estimate, Low, High float64 }

// Limits returns the cells of a column and of its columns _low and _high in one row, as [Frame.Float] does.
func (f Frame) Limits(column string, row int) Limits {
	return Limits{f.Float(column, row), f.Float(column+"_low", row), f.Float(column+"_high", row)}
}
