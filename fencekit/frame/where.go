package frame

import "fence/internal/arith"

// Where returns the rows for which keep returns true for the value in the named column, in order. It is a faster
// [Frame.Filter] for a single column. Rows with a missing cell are dropped without calling keep. It is an error if the
// column does not exist or its type is not T.
func Where[T Value](f Frame, name string, keep func(T) bool) (Frame, error) {
	if keep == nil {
		return Frame{}, pkg.Errorf("where: the function is nil")
	}
	c, values, err := typed[T](f, name)
	if err != nil {
		return Frame{}, pkg.Errorf("where: %w", err)
	}
	rows, n := make([]int, len(values)), 0
	for i, v := range values {
		if c.missing == nil || !c.missing[i] {
			rows[n] = i
			n += arith.One[int](keep(v))
		}
	}
	return f.pick(rows[:n]), nil
}

// Mask returns the rows i for which keep[i] is true, in order. The length of keep must equal the number of rows.
func (f Frame) Mask(keep []bool) (Frame, error) {
	if len(keep) != f.Rows() {
		return Frame{}, pkg.Errorf("mask: the mask has %d elements, but the frame has %s",
			len(keep), Counted(f.Rows(), "row"))
	}
	count := 0
	for _, k := range keep {
		count += arith.One[int](k)
	}
	if count == len(keep) {
		return f, nil
	}
	rows, n := make([]int, count+1), 0
	for i, k := range keep {
		rows[n] = i
		n += arith.One[int](k)
	}
	return f.pick(rows[:n]), nil
}

// Take returns the rows with the given indices, counted from 0, in the given order. An index may be repeated. It is an
// error if an index is out of range.
func (f Frame) Take(rows ...int) (Frame, error) {
	var none faults
	for k, i := range rows {
		if i < 0 || i >= f.Rows() {
			none.add("row %d, at index %d of the list, is out of range: %s", i, k, f.rowRange())
		}
	}
	if err := none.err("rows out of range"); err != nil {
		return Frame{}, pkg.Errorf("take: %w", err)
	}
	return f.pick(rows), nil
}

// Slice returns the rows lo to hi-1, counted from 0, like a slice expression. It does not copy the data. It is an error
// if a bound is out of range or lo is greater than hi.
func (f Frame) Slice(lo, hi int) (Frame, error) {
	if lo < 0 || hi < lo || hi > f.Rows() {
		return Frame{}, pkg.Errorf("slice: range [%d:%d] is invalid for a frame of %s",
			lo, hi, Counted(f.Rows(), "row"))
	}
	return f.slice(lo, hi), nil
}
