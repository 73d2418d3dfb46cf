package parquetio

import (
	"errors"
	"fmt"
	"slices"

	"fence/fencekit/frame"
)

// reader reads a column from all row groups.
type reader func(*file, leaf) (frame.Column, error)

// errMissing is what a conversion returns for a value that stands for a missing cell.
var errMissing = errors.New("missing")

// nulls reads a column of the type NULL, whose pages say nothing.
func nulls(f *file, l leaf) (frame.Column, error) {
	rows := int(f.meta.NumRows)
	return frame.Strings(l.name, make([]string, rows)).WithMissing(slices.Repeat([]bool{true}, rows)), nil
}

// always is cells for a conversion that cannot fail.
func always[T frame.Value](convert func([]byte) T) reader {
	return cells(func(b []byte) (T, error) { return convert(b), nil })
}

// cells returns the reader that makes a cell of each stored value.
func cells[T frame.Value](convert func([]byte) (T, error)) reader {
	return func(f *file, l leaf) (frame.Column, error) {
		cells, missing := make([]T, f.meta.NumRows), make([]bool, f.meta.NumRows)
		texts, _ := any(cells).([]string)
		row := 0
		for p, err := range f.pages(l) {
			if err != nil {
				return frame.Column{}, fmt.Errorf("not Parquet, or damaged: %w", err)
			}
			for i, next := 0, 0; i < p.rows; i, row = i+1, row+1 {
				if l.optional && p.levels[i] == 0 {
					missing[row] = true
					continue
				}
				value, first := p.value(next, row)
				next++
				if first < row {
					cells[row], missing[row] = cells[first], missing[first]
					continue
				}
				if cells[row], err = convert(value); err == nil && texts != nil {
					err = f.budget.Take(int64(len(texts[row])))
				}
				if missing[row] = err == errMissing; err != nil && !missing[row] {
					return frame.Column{}, fmt.Errorf("row %d: %w", row, err)
				}
			}
		}
		return frame.NewColumn(l.name, cells).WithMissing(missing), nil
	}
}
