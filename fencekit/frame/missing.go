package frame

import (
	"errors"
	"fmt"
	"slices"
)

// DropMissing removes the rows that have a missing cell in any of the named columns, or in any column if none is named.
// It is an error if a name is unknown or repeated.
func (f Frame) DropMissing(names ...string) (Frame, error) {
	cols, err := f.columnsOrAll(names)
	if err != nil {
		return Frame{}, pkg.Errorf("drop missing: %w", err)
	}
	keep := slices.Repeat([]bool{true}, f.Rows())
	for _, c := range cols {
		for i, missing := range c.missing {
			keep[i] = keep[i] && !missing
		}
	}
	return f.Mask(keep)
}

// Fill replaces the missing cells of the named columns with value. If no column is named, it fills all columns of type
// T. The columns keep their Meta. It is an error if value is NaN, or if a name is unknown, is repeated or refers to a
// column of another type. All invalid names are reported together.
func Fill[T Value](f Frame, value T, names ...string) (Frame, error) {
	if value != value {
		return Frame{}, pkg.Errorf("fill: cannot fill with NaN, which itself counts as missing")
	}
	at, err := f.indices(names)
	errs := []error{err, repeated(names)}
	for _, i := range at {
		if c := f.cols[i]; c.Kind() != kindOf[T]() {
			errs = append(errs, fmt.Errorf("column %q holds %v, not %v", c.Name, c.Kind(), kindOf[T]()))
		}
	}
	if err := errors.Join(errs...); err != nil {
		return Frame{}, pkg.Errorf("fill: %w", err)
	}
	f.cols = slices.Clone(f.cols)
	for i, c := range f.cols {
		if c.Kind() == kindOf[T]() && (len(names) == 0 || slices.Contains(at, i)) {
			c.data, c.missing = stored(blanked(valuesOf[T](c), c.missing, value)), nil
			f.cols[i] = c
		}
	}
	return f, nil
}
