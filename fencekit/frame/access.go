package frame

import (
	"fmt"
	"slices"
)

// NewColumn returns a column of the given values. It is the generic form of [Floats], [Ints] and the other
// constructors. The values are copied, and a NaN is a missing cell.
func NewColumn[T Value](name string, values []T) Column { return fresh(name, slices.Clone(values)) }

// ColumnOf returns a column with the result of value for each element, in order. Use it to turn a slice of structs into
// columns. A NaN is a missing cell.
func ColumnOf[E any, T Value](name string, elements []E, value func(E) T) Column {
	return fresh(name, mapped(elements, value))
}

// Cell returns the value in the named column at the given row, counted from 0. A missing cell gives NaN in a float
// column and the zero value in any other. It is an error if the column or row does not exist, or if the column's type
// is not T.
func Cell[T Value](f Frame, name string, row int) (T, error) {
	var zero T
	i, err := f.index(name)
	var v []T
	if err == nil && row >= 0 && row < f.Rows() {
		_, v, err = typed[T](Frame{cols: []Column{f.cols[i].slice(row, row+1)}}, name)
	} else if err == nil {
		if _, _, err = typed[T](f.Head(0), name); err == nil {
			err = fmt.Errorf("row %d of column %q is out of range: %s", row, name, f.rowRange())
		}
	}
	if err != nil {
		return zero, pkg.Errorf("cell: %w", err)
	}
	return v[0], nil
}

// Must returns v if err is nil, and panics with err otherwise. It is meant for notebook cells, where the panic stops
// the cell and shows the error: frame.Must(f.Select("posture", "trials")).
func Must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// typed returns the named column and its values, which must not be written to.
func typed[T Value](f Frame, name string) (Column, []T, error) {
	i, err := f.index(name)
	if err != nil {
		return Column{}, nil, err
	}
	v, ok := valuesIn[T](f.cols[i])
	if !ok {
		return Column{}, nil, fmt.Errorf("column %q holds %v, not %v", name, f.cols[i].Kind(), kindOf[T]())
	}
	return f.cols[i], v, nil
}

// fresh returns a column of values that nobody else holds. A NaN is a missing cell.
func fresh[T Value](name string, values []T) Column {
	c := owned(values, nil)
	c.Name = name
	return c
}

// rowRange says which rows there are.
func (f Frame) rowRange() string {
	if f.Rows() == 0 {
		return "there are no rows"
	}
	return fmt.Sprintf("rows go from 0 to %d", f.Rows()-1)
}

// columnsOf returns the named columns. A name that is not there or that comes twice is an error.
func (f Frame) columnsOf(names []string) ([]Column, error) {
	at, err := f.indices(names)
	if err != nil {
		return nil, err
	}
	seen := make([]bool, len(f.cols))
	for k, i := range at {
		if seen[i] {
			return nil, fmt.Errorf("column %q is named twice", names[k])
		}
		seen[i] = true
	}
	return picked(f.cols, at), nil
}

// mapped is sliceutil.Map whose result is never nil: callers get an empty slice of an empty table, and JSON has [] for it.
func mapped[T, U any](all []T, of func(T) U) []U {
	out := make([]U, len(all))
	for i, x := range all {
		out[i] = of(x)
	}
	return out
}

// tabulated returns the values of a function at 0 to n-1.
func tabulated[T any](n int, at func(i int) T) []T {
	out := make([]T, n)
	for i := range out {
		out[i] = at(i)
	}
	return out
}
