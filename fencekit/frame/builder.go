package frame

import (
	"math"
)

// Builder builds a frame one cell at a time. The zero value is ready to use. A Builder must not be copied after a
// column has been added, and is not safe for concurrent use.
type Builder struct {
	cols []interface{ column() Column }
}

// Cells holds the values that have been appended to one column of a [Builder].
type Cells[T Value] struct {
	name    string
	meta    Meta
	values  []T
	missing []bool // nil while no cell is missing
}

// AddColumn adds an empty column to the builder and returns it, so that values can be appended. A duplicate name is
// reported later, by [Builder.Frame].
func AddColumn[T Value](b *Builder, name string) *Cells[T] {
	c := &Cells[T]{name: name}
	b.cols = append(b.cols, c)
	return c
}

// WithMeta sets the column's Meta and returns c, so that it can be chained after [AddColumn]. It does not affect frames
// that were already built.
func (c *Cells[T]) WithMeta(m Meta) *Cells[T] {
	c.meta = m
	return c
}

// Len returns the number of cells, missing ones included.
func (c *Cells[T]) Len() int { return len(c.values) }

// Append appends cells. A NaN is a missing cell.
func (c *Cells[T]) Append(values ...T) {
	for _, v := range values {
		c.add(v, v != v)
	}
}

// AppendMissing appends a missing cell.
func (c *Cells[T]) AppendMissing() {
	var zero T
	if x, ok := any(&zero).(*float64); ok {
		*x = math.NaN()
	}
	c.add(zero, true)
}

func (c *Cells[T]) add(v T, missing bool) {
	if missing && c.missing == nil {
		c.missing = make([]bool, len(c.values), cap(c.values))
	}
	if c.missing != nil {
		c.missing = append(c.missing, missing)
	}
	c.values = append(c.values, v)
}

// column returns the cells so far. It shares all but strings: cells are only ever added behind the end that the column
// knows.
func (c *Cells[T]) column() Column {
	n := len(c.values)
	out := Column{Name: c.name, Meta: c.meta, data: stored(c.values[:n:n])}
	if c.missing != nil {
		out.missing = c.missing[:n:n]
	}
	return out
}

// Frame returns a frame of the cells appended so far, with the columns in the order in which they were added. The
// builder remains usable, and later appends do not change the frame.
//
// It is an error if a name is empty or repeated, or if the columns differ in length, for example because one was
// skipped in a row. All problems are reported together, with the lengths.
func (b *Builder) Frame() (Frame, error) {
	cols := make([]Column, len(b.cols))
	for i, c := range b.cols {
		cols[i] = c.column()
	}
	if err := check(cols); err != nil {
		return Frame{}, pkg.Errorf("builder: %w", err)
	}
	return Frame{cols: cols}.indexed(), nil
}
