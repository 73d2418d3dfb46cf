package timestamp

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
)

// OrderNote is the kind of the note with which the cells of a table record the order of their dates, so that it is
// still known when only ambiguous dates are left. The text of the note is [Order.Fields].
const OrderNote = "date order"

// NotedOrder returns the order that a note records, or 0 for a note of another kind.
func NotedOrder(kind, text string) Order {
	for _, order := range Orders {
		if kind == OrderNote && text == order.Fields() {
			return order
		}
	}
	return 0
}

// A Column holds the cells of a table's column as times.
type Column struct {
	Times []time.Time // each in its own zone, or in UTC if it has none; the zero time for an empty cell
	First Stamp       // the first cell that is not empty
	Order Order       // the orders of day and month that all cells allow
	// Alike reports whether all cells have the same parts. If only some have a zone or a date, their order is a guess.
	Alike bool
}

// ParseColumn reads the cells of a table in the orders o. If one date shows the order, that holds for all. The error is
// about the first cell that is ambiguous or no time; text that does not begin with a time costs almost nothing.
func (o Order) ParseColumn(cells []string) (Column, error) {
	first := slices.IndexFunc(cells, func(cell string) bool { return cell != "" })
	if first >= 0 {
		if err := CheckCell(cells[first]); err != nil {
			return Column{}, err
		}
	}
	c := Column{Times: make([]time.Time, len(cells)), Order: o, Alike: true}
	var others []int // the rows in another form than the usual one
	for row, cell := range cells {
		if s, ok := parsePlain(cell); ok {
			c.add(row, s)
		} else if cell != "" {
			others = append(others, row)
		}
	}
	completed := map[string]string{} // such cells are slow to read, and dates often repeat
	for _, row := range others {
		if cell := cells[row]; completed[cell] == "" {
			completed[cell] = Complete(cell)
			c.Order.Learn(completed[cell])
		}
	}
	stamps := make(map[string]Stamp, len(completed))
	for _, row := range others {
		cell := cells[row]
		s, isKnown := stamps[cell]
		if !isKnown {
			var err error
			if s, err = c.Order.Parse(completed[cell]); err != nil {
				return Column{}, notATime(cell, err)
			}
			stamps[cell] = s
		}
		if c.add(row, s); row == first {
			c.First = s
		}
	}
	return c, nil
}

// CheckCell returns an error unless a cell has the form of a time. It may still be ambiguous, or not exist.
func CheckCell(cell string) error {
	if _, ok := parsePlain(cell); ok {
		return nil
	}
	if _, err := Parse(Complete(cell)); err == ErrNone {
		return notATime(cell, err)
	}
	return nil
}

func (c *Column) add(row int, s Stamp) {
	if c.First.IsZero() {
		c.First = s
	}
	c.Alike = c.Alike && s.Has == c.First.Has && s.Zoned == c.First.Zoned
	c.Times[row] = s.Wall
	if s.Zoned && s.Offset != 0 {
		c.Times[row] = s.UTC().In(time.FixedZone("", int(s.Offset/time.Second)))
	}
}

// notATime makes an error name the cell as it was written.
func notATime(cell string, err error) error {
	if e, ok := errors.AsType[*DateError](err); ok && (len(e.Readings) > 0 || e.problem == otherOrder) {
		e.Text = cell
		return e
	}
	return fmt.Errorf("%q is not a date or time such as 2026-12-24", cell)
}

// ParseValue reads a timestamp or a Unix time to compare with the cells.
func (c Column) ParseValue(text string) (Stamp, error) {
	if s, unit := Unix(strings.TrimRight(text, "mnuµs")); unit != 0 {
		return s, nil
	}
	s, err := c.Order.Parse(Complete(text))
	if err != nil {
		return s, fmt.Errorf("%q: must be a timestamp such as %v", text, c.First)
	}
	return s, nil
}
