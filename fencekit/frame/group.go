package frame

import (
	"errors"
	"fmt"
	"iter"
	"slices"
	"strings"
)

// Groups holds the rows of a frame, grouped by key. Groups are in the order in which their keys first appear, and the
// rows of a group keep their order. Groups are not sorted by key, because that would lose the order of a sweep's grid:
// as text, a lease of 10s sorts before one of 2s.
type Groups struct {
	frame Frame
	keys  []int // columns of the frame
	first []int // the first row of each group
	spans spans
}

// GroupBy groups the rows by their values in the named columns. Missing cells are equal to each other and differ from
// all values. -0 equals 0, and two spellings of a time or a version are equal.
//
// It is an error if no name is given, or if a name is unknown or repeated; all such names
// are reported together. To treat the whole frame as one group, use [Frame.Summarise].
func (f Frame) GroupBy(names ...string) (Groups, error) {
	keys, err := f.keysOf(names)
	if err != nil {
		return Groups{}, pkg.Errorf("group by: %w", err)
	}
	return f.grouped(keys), nil
}

// keysOf returns the positions of the columns of a key, beside an error -1 for a name that is not there.
func (f Frame) keysOf(names []string) ([]int, error) {
	if len(names) == 0 {
		return nil, errors.New("no columns given: must name at least one")
	}
	_, absent := f.indices(names)
	errs := []error{absent}
	find := finder(f.cols, len(names))
	keys := make([]int, len(names))
	seen := make(map[string]bool, len(names))
	for k, name := range names {
		keys[k] = find(name)
		if seen[name] {
			errs = append(errs, fmt.Errorf("column %q is named twice", name))
		}
		seen[name] = true
	}
	return keys, errors.Join(errs...)
}

func (f Frame) grouped(keys []int) Groups {
	of, first := codes(picked(f.cols, keys), f.Rows())
	g := Groups{frame: f, keys: keys, first: first, spans: spansOf(of, len(first))}
	g.spans.label = g.label
	return g
}

// label names group i in a message: its keys with their cells.
func (g Groups) label(i int) string {
	parts := make([]string, len(g.keys))
	for k, c := range g.keyColumns() {
		cell := c.Text(g.first[i])
		if c.Missing(g.first[i]) {
			cell = "missing"
		}
		parts[k] = c.Name + " " + cell
	}
	return fmt.Sprintf("group %d (%s)", i, strings.Join(parts, ", "))
}

func (g Groups) keyColumns() []Column { return picked(g.frame.cols, g.keys) }

// Len returns the number of groups.
func (g Groups) Len() int { return len(g.first) }

// Size returns the number of rows of group i, counted from 0.
func (g Groups) Size(i int) int { return g.spans.size(i) }

// Rows returns the numbers of the rows of group i in the original frame.
func (g Groups) Rows(i int) []int { return slices.Clone(g.spans.of(i)) }

// Keys returns the key columns, with one row per group.
func (g Groups) Keys() Frame {
	return Frame{cols: g.keyColumns()}.movingRows(func(c Column) Column { return c.pick(g.first) },
		func(n *cellNotes) *cellNotes { return n.pooled(g.spans) })
}

// Frame returns the rows of group i, counted from 0, with all columns and the caption of the original frame. It panics
// if i is out of range.
func (g Groups) Frame(i int) Frame {
	return g.frame.pick(g.spans.rows[g.spans.lo[i]:g.spans.hi[i]])
}

// All returns an iterator over the groups. It yields each group's index and its rows, as returned by [Groups.Frame].
func (g Groups) All() iter.Seq2[int, Frame] {
	return func(yield func(int, Frame) bool) {
		for i := range g.Len() {
			if !yield(i, g.Frame(i)) {
				return
			}
		}
	}
}

// Apply calls function for each group and concatenates the results, with the group's keys as the first columns. The
// results may have any number of rows, but must have the same columns, as for [Concat]. A result without columns is
// skipped. A result may include a key column only if it still holds the group's key, as it does after sorting or
// filtering.
//
// Apply stops at the first error and adds the group's keys to it. If no group has a result, Apply returns the key
// columns with no rows.
func (g Groups) Apply(function func(group Frame) (Frame, error)) (Frame, error) {
	if function == nil {
		return Frame{}, pkg.Errorf("apply: the function is nil")
	}
	results := []Frame{}
	for i, group := range g.All() {
		result, err := function(group)
		if err == nil && len(result.cols) > 0 {
			result, err = g.keyed(i, result)
			results = append(results, result)
		}
		if err != nil {
			return Frame{}, pkg.Errorf("apply: %s: %w", g.label(i), err)
		}
	}
	if len(results) == 0 {
		return g.Keys().Head(0), nil
	}
	out, err := Concat(results...)
	return out, wrap("apply", err)
}

// keyed returns the result for group i with the keys in front.
func (g Groups) keyed(i int, result Frame) (Frame, error) {
	rows := slices.Repeat(g.first[i:i+1], result.Rows())
	cols := Frame{cols: withoutNotes(g.keyColumns())}.pick(rows).cols
	for _, c := range result.cols {
		k := slices.IndexFunc(cols[:len(g.keys)], func(key Column) bool { return key.Name == c.Name })
		if k < 0 {
			cols = append(cols, c)
		} else if !sameCells(cols[k], c) {
			return Frame{}, fmt.Errorf("column %q of the result has the name of a key column, "+
				"but its values differ from the group's key", c.Name)
		}
	}
	return Frame{cols: cols}, nil
}

func sameCells(a, b Column) bool {
	if a.Kind() != b.Kind() {
		return false
	}
	numbers, _ := codes([]Column{a.stack([]Column{b})}, 2*a.Len())
	return slices.Equal(numbers[:a.Len()], numbers[a.Len():])
}
