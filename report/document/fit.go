package document

import (
	"slices"

	"fence/internal/display"
	"fence/internal/sliceutil"
)

// ShrinkOrder is the order in which columns are cut to fit a table into a terminal.
type ShrinkOrder struct {
	First []int // columns that are cut first, in this order: what they say can be asked for apart
	Below int   // where that is not enough, columns from this one on stand in a second line of each row
}

// leastCell is how far a column that gives way is cut before rows take a second line. No column goes there before all have
// come down to a legible width.
const leastCell, legible = 10, 24

// fitWidth returns the table as it fits a terminal: no line is wider, and no column of text is repeated.
func (s *Table) fitWidth(width int) *Table {
	all, widths := sliceutil.UpTo(len(s.Head)), s.widths()
	if s.Labels < len(s.Head) && s.Shrink == nil {
		return s // figures that do not fit come below
	}
	if lineWidth(widths, all) <= width {
		whole := *s
		whole.Clip = 0
		return &whole
	}
	if out := s.wrapLastColumn(widths, width); out != nil {
		return out
	}
	out := *s
	if out.Shrink == nil {
		out.Shrink = &ShrinkOrder{Below: len(all)}
	}
	out.lines = [][]int{all}
	if !out.Shrink.cut(widths, all, width) && out.Shrink.Below < len(all) {
		widths = s.widths()
		out.lines = [][]int{all[:out.Shrink.Below], all[out.Shrink.Below:]}
	}
	for k, cols := range out.lines {
		if room := width - k*indent; !out.Shrink.cut(widths, cols, room) {
			squeeze(widths, cols, room)
		}
	}
	out.Clip = 0
	out.cut(widths)
	return &out
}

// cut narrows the columns in First until a line fits, and reports whether it does.
func (g *ShrinkOrder) cut(widths, cols []int, room int) bool {
	over := lineWidth(widths, cols) - room
	for _, least := range []int{legible, leastCell} {
		for _, i := range g.First {
			if over > 0 && slices.Contains(cols, i) {
				by := min(over, max(0, widths[i]-least))
				widths[i] -= by
				over -= by
			}
		}
	}
	return over <= 0
}

// squeeze narrows the widest columns until a line fits.
func squeeze(widths, cols []int, room int) {
	for lineWidth(widths, cols) > room {
		widest := slices.MaxFunc(cols, func(i, j int) int { return widths[i] - widths[j] })
		if widths[widest] == 1 {
			return
		}
		widths[widest]--
	}
}

// lineWidth returns the width of a line with the given columns.
func lineWidth(widths, cols []int) int {
	total := 2 * (len(cols) - 1)
	for _, i := range cols {
		total += widths[i]
	}
	return total
}

// cut cuts the cells to the widths of their columns. Names that would look alike get numbers, which notes explain.
func (s *Table) cut(widths []int) {
	var key display.Key
	ambiguous := func(cell string, width int) bool {
		short := display.Cut(cell, width)
		return short != cell && width >= leastCell && display.IsName(cell) && key.Ambiguous(cell, short)
	}
	for _, row := range s.Rows {
		for i, cell := range row {
			ambiguous(cell, widths[i])
		}
	}
	for _, row := range s.Rows {
		for i, cell := range row {
			number := ""
			if ambiguous(cell, widths[i]) {
				number = key.Label(cell)
			}
			row[i] = display.Cut(cell, widths[i]-len(number)) + number
		}
	}
	for _, name := range key.Texts {
		s.Notes = append(s.Notes, key.Label(name)+" "+display.Cut(name, 2*Wide))
	}
}

// wrapLastColumn returns the table with its last column wrapped, if that is text and the labels leave enough space.
// Otherwise it returns nil.
func (s *Table) wrapLastColumn(widths []int, width int) *Table {
	last := len(s.Head) - 1
	room := width - (lineWidth(widths, sliceutil.UpTo(last+1)) - widths[last])
	if s.Shrink != nil || room < 2*leastCell {
		return nil
	}
	out := *s
	out.Rows = nil
	for _, row := range s.Rows {
		for k, part := range display.Wrap(row[last], room) {
			line := make([]string, len(row))
			if k == 0 {
				copy(line, row)
			}
			line[last] = part
			out.Rows = append(out.Rows, line)
		}
	}
	return &out
}
