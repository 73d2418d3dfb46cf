package main

import (
	"slices"

	"fence/cmd/shell"
	"fence/internal/display"
	"fence/internal/lists"
)

// giving is how a sheet of long rows comes to fit a terminal.
type giving struct {
	first []int // columns that are cut first, in this order: what they say can be asked for apart
	below int   // where that is not enough, columns from this one on stand in a second line of each row
}

// leastCell is how far a column that gives way is cut before rows take a second line. No column goes there before all have
// come down to a legible width.
const leastCell, legible = 10, 24

// fitted is the sheet as it fits a terminal: no line is wider, and no column of text comes twice.
func (s *sheet) fitted(width int) *sheet {
	s = s.printable()
	all, widths := lists.UpTo(len(s.head)), s.widths()
	if s.labels < len(s.head) && s.gives == nil {
		return s // figures that do not fit come below
	}
	if across(widths, all) <= width {
		whole := *s
		whole.clip = 0
		return &whole
	}
	if out := s.hung(widths, width); out != nil {
		return out
	}
	out := *s
	if out.gives == nil {
		out.gives = &giving{below: len(all)}
	}
	out.lines = [][]int{all}
	if !out.gives.cut(widths, all, width) && out.gives.below < len(all) {
		widths = s.widths()
		out.lines = [][]int{all[:out.gives.below], all[out.gives.below:]}
	}
	for k, cols := range out.lines {
		if room := width - k*indent; !out.gives.cut(widths, cols, room) {
			squeeze(widths, cols, room)
		}
	}
	out.clip = 0
	out.cut(widths)
	return &out
}

// cut narrows the columns that give way until a line fits, and reports whether it does.
func (g *giving) cut(widths, cols []int, room int) bool {
	over := across(widths, cols) - room
	for _, least := range []int{legible, leastCell} {
		for _, i := range g.first {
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
	for across(widths, cols) > room {
		widest := slices.MaxFunc(cols, func(i, j int) int { return widths[i] - widths[j] })
		if widths[widest] == 1 {
			return
		}
		widths[widest]--
	}
}

// across is how wide a line of columns is.
func across(widths, cols []int) int {
	total := 2 * (len(cols) - 1)
	for _, i := range cols {
		total += widths[i]
	}
	return total
}

// cut cuts the cells to the widths of their columns. Names that would look alike get numbers, which notes explain.
func (s *sheet) cut(widths []int) {
	var key display.Key
	ambiguous := func(cell string, width int) bool {
		short := display.Cut(cell, width)
		return short != cell && width >= leastCell && display.IsName(cell) && key.Ambiguous(cell, short)
	}
	for _, row := range s.rows {
		for i, cell := range row {
			ambiguous(cell, widths[i])
		}
	}
	for _, row := range s.rows {
		for i, cell := range row {
			number := ""
			if ambiguous(cell, widths[i]) {
				number = key.Label(cell)
			}
			row[i] = display.Cut(cell, widths[i]-len(number)) + number
		}
	}
	for _, name := range key.Texts {
		s.notes = append(s.notes, key.Label(name)+" "+display.Cut(name, 2*screen))
	}
}

// hung is the sheet with its last column broken into lines, where that is a text beside labels that leave room for it, and
// nil elsewhere.
func (s *sheet) hung(widths []int, width int) *sheet {
	last := len(s.head) - 1
	room := width - (across(widths, lists.UpTo(last+1)) - widths[last])
	if s.gives != nil || room < 2*leastCell {
		return nil
	}
	out := *s
	out.rows = nil
	for _, row := range s.rows {
		for k, part := range shell.Lines(row[last], room) {
			line := make([]string, len(row))
			if k == 0 {
				copy(line, row)
			}
			line[last] = part
			out.rows = append(out.rows, line)
		}
	}
	return &out
}
