package frame

import (
	"math"
	"slices"
	"time"

	"fence/internal/sliceutil"
)

// vector has the operations that are the same for every kind of column. A result of type any is the data of a column.
type vector interface {
	pick(rows []int) any               // the values at the indices, in that order
	gather(rows []int) any             // likewise, with a gap for a negative index
	slice(lo, hi int) any              // values lo to hi-1, shared
	stack(all []Column) any            // the values of columns of this kind, one column after the other
	interleave(cols []Column) any      // the same, row by row
	blank(mask []bool) any             // the values with a gap where the mask is true
	unequal(c, d Column, from int) int // the next row in which two columns of this kind differ, or -1
}

// vectorOf are values of one kind, with what stands in a missing cell.
type vectorOf[T Value] struct {
	values []T
	gap    T
}

// vector returns the values of the column, or nil if no constructor made it.
func (c Column) vector() vector {
	switch v := c.data.(type) {
	case []float64:
		return vectorOf[float64]{v, math.NaN()}
	case []int64:
		return vectorOf[int64]{values: v}
	case texts:
		return v
	case []bool:
		return vectorOf[bool]{values: v}
	case []time.Duration:
		return vectorOf[time.Duration]{values: v}
	}
	return nil
}

func (v vectorOf[T]) pick(rows []int) any   { return picked(v.values, rows) }
func (v vectorOf[T]) slice(lo, hi int) any  { return v.values[lo:hi:hi] }
func (v vectorOf[T]) blank(mask []bool) any { return blanked(v.values, mask, v.gap) }
func (v vectorOf[T]) stack(all []Column) any {
	return slices.Concat(sliceutil.Map(all, valuesOf[T])...)
}

// valuesOf is like valuesIn for a column that is known to have type T.
func valuesOf[T Value](c Column) []T {
	values, _ := valuesIn[T](c)
	return values
}

func (v vectorOf[T]) gather(rows []int) any { return gathered(v.values, rows, v.gap) }

func gathered[T any](values []T, rows []int, gap T) []T {
	out := make([]T, len(rows))
	for k, i := range rows {
		if out[k] = gap; i >= 0 {
			out[k] = values[i]
		}
	}
	return out
}

func (v vectorOf[T]) interleave(cols []Column) any {
	out := make([]T, len(cols)*len(v.values))
	for k, c := range cols {
		for i, x := range valuesOf[T](c) {
			out[i*len(cols)+k] = x
		}
	}
	return out
}

func (vectorOf[T]) unequal(c, d Column, from int) int {
	v, w := valuesOf[T](c), valuesOf[T](d)
	x, floats := c.data.([]float64)
	y, _ := d.data.([]float64)
	for i := from; i < min(len(v), len(w)); i++ {
		differ := v[i] != w[i] || floats && math.Signbit(x[i]) != math.Signbit(y[i]) // -0 is not 0
		if c.Missing(i) != d.Missing(i) || differ && !c.Missing(i) {
			return i
		}
	}
	return -1
}
