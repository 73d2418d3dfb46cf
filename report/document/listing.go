package document

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/display"
	"fence/internal/sliceutil"
)

// A Listing is the table of a [Brief]. A column without any text is left out.
//
// A Listing that is too wide loses, in this order: the length of its bars, the optional columns that are the same in
// all rows, the other optional columns from the right, the width of left-aligned columns, and its last columns.
// It says how many columns of text are missing.
type Listing struct {
	Columns []Column
	Rows    [][]Cell // each has a cell for every column
	Indent  int
	Omitted int   // the number of further rows, which a line below the table reports
	Keep    []int // the rows that the answer is about, which are the last to be cut
	// Requested says that the user chose the rows, so that the screen should rather scroll than lose them.
	Requested bool

	gaps map[int]int // the number of rows that were cut above each row; nil until the table is cut
}

// leastRows returns the number of rows that the table keeps, however much prose surrounds it.
func (l *Listing) leastRows() int {
	switch {
	case !l.Requested:
		return 3
	case l.gaps == nil && len(l.Rows) <= BriefHeight:
		return len(l.Rows)
	}
	return BriefHeight / 2
}

// A Column describes a column of a [Listing].
type Column struct {
	Head     string        // may have several lines; a Listing without any has no heading
	Style    display.Style // of Head; dim by default
	Group    string        // a heading over neighbouring columns that have the same one
	Left     bool          // aligned to the left, and wrapped if necessary; numbers are aligned to the right
	Optional bool          // may be left out to save room
	Bar      int           // if not 0, the column has bars, and this is their full length; only a terminal shows it
}

// A Cell is a text, or a bar with an optional text after it.
type Cell struct {
	Text  string
	Style display.Style
	// From and To are the ends of a bar, as shares of the full length. A bar of any length above zero is visible.
	From, To float64
}

// Bar returns a bar from zero to value, on a linear scale that ends at full.
func Bar(value, full float64, style display.Style) Cell { return Cell{To: value / full, Style: style} }

// shortestBar is the least full length to which bars shrink, and narrowestCell the least width of a cut column.
const shortestBar, narrowestCell = 6, 12

// content returns the escaped text of a cell in a column whose bars have the given full length.
func (c Cell) content(bar int) string {
	text := display.Line(c.Text)
	if bar == 0 || !(c.To > c.From) {
		return text
	}
	from, to := min(max(c.From, 0), 1), min(max(c.To, 0), 1)
	start := min(int(math.Round(from*float64(bar))), bar-1)
	halves := min(max(1, int(math.Round(2*(to-from)*float64(bar)))), 2*(bar-start))
	drawn := strings.Repeat(" ", start) + strings.Repeat("━", halves/2) + strings.Repeat("╸", halves%2)
	return strings.TrimRight(drawn+" "+text, " ")
}

// A placedColumn is a column with its position in the rows, and its size on the screen.
type placedColumn struct {
	Column
	index      int
	head       []string
	gap, width int // gap is the space on its left
	limit      int // of the width; 0 for none
}

// measure sets the widths and gaps of the columns, and returns the width of the table.
func (l *Listing) measure(columns []placedColumn) (total int) {
	for i := range columns {
		c := &columns[i]
		c.width = slices.Max(sliceutil.Map(c.head, display.Width))
		for _, row := range l.Rows {
			c.width = max(c.width, display.Width(row[c.index].content(c.Bar)))
		}
		c.width = min(c.width, cmp.Or(c.limit, c.width))
		switch {
		case i == 0:
			c.gap = l.Indent
		case c.Group != "" && columns[i-1].Group != "" && c.Group != columns[i-1].Group:
			c.gap = 6
		default:
			c.gap = 2
		}
	}
	for _, g := range groupsOf(columns) {
		g[0].width += max(0, display.Width(display.Line(g[0].Group))-spanOf(g))
		total += g[0].gap + spanOf(g)
	}
	return total
}

// groupsOf splits columns into runs that have the same group.
func groupsOf(columns []placedColumn) (groups [][]placedColumn) {
	for len(columns) > 0 {
		n := 1
		for n < len(columns) && columns[n].Group == columns[0].Group {
			n++
		}
		groups, columns = append(groups, columns[:n]), columns[n:]
	}
	return groups
}

// spanOf returns the width of neighbouring columns with the gaps between them.
func spanOf(columns []placedColumn) int {
	span := -columns[0].gap
	for _, c := range columns {
		span += c.gap + c.width
	}
	return span
}

// place returns the columns that fit the screen, and the number of text columns that do not.
func (l *Listing) place(screen Screen) (columns []placedColumn, dropped int) {
	for i, c := range l.Columns {
		hasText := slices.ContainsFunc(l.Rows, func(row []Cell) bool { return row[i].Text != "" })
		if c.Bar == 0 && hasText || c.Bar > 0 && screen.Terminal {
			head := strings.Split(display.Lines(c.Head), "\n")
			columns = append(columns, placedColumn{Column: c, index: i, head: head})
		}
	}
	last := func(is func(placedColumn) bool) int {
		for i, c := range slices.Backward(columns) {
			if is(c) {
				return i
			}
		}
		return -1
	}
	for len(columns) > 0 {
		excess := l.measure(columns) - screen.Width
		if excess <= 0 {
			break
		}
		if i := last(func(c placedColumn) bool { return c.Bar > shortestBar }); i >= 0 {
			columns[i].Bar--
		} else if i := last(func(c placedColumn) bool { return c.Bar > 0 }); i >= 0 {
			columns = slices.Delete(columns, i, i+1)
		} else if i := last(func(c placedColumn) bool { return c.Optional && l.isConstant(c.index) }); i >= 0 {
			columns = slices.Delete(columns, i, i+1)
			dropped++
		} else if i := last(func(c placedColumn) bool { return c.Optional }); i >= 0 {
			columns = slices.Delete(columns, i, i+1)
			dropped++
		} else if !narrow(columns, excess) {
			columns = columns[:len(columns)-1]
			dropped++
		}
	}
	return columns, dropped
}

// isConstant reports whether a column has the same text in all rows.
func (l *Listing) isConstant(column int) bool {
	return !slices.ContainsFunc(l.Rows, func(row []Cell) bool { return row[column].Text != l.Rows[0][column].Text })
}

// narrow limits the widest left-aligned column, and reports whether there was one that could be narrower.
func narrow(columns []placedColumn, excess int) bool {
	var widest *placedColumn
	for i := range columns {
		c := &columns[i]
		if c.Left && c.Group == "" && c.width > narrowestCell && (widest == nil || c.width > widest.width) {
			widest = c
		}
	}
	if widest != nil {
		widest.limit = max(narrowestCell, widest.width-(excess+1)/2)
	}
	return widest != nil
}

func (l *Listing) layout(screen Screen) []Text {
	if l == nil || len(l.Rows) == 0 {
		return nil
	}
	columns, dropped := l.place(screen)
	lines := headings(columns)
	for i, row := range l.Rows {
		if l.gaps[i] > 0 {
			lines = append(lines, Styled("… "+frame.Counted(l.gaps[i], "more row"), display.Dim))
		}
		lines = append(lines, rowOf(columns, func(c placedColumn) Span {
			isRepeat := c.index == 0 && i > 0 && l.gaps[i] == 0 && row[0] == l.Rows[i-1][0]
			if isRepeat && display.Width(row[0].Text) > c.width {
				return Span{} // wrapping the same label again would cost rows
			}
			return Span{row[c.index].content(c.Bar), row[c.index].Style}
		})...)
	}
	switch {
	case l.Omitted > 0 && dropped > 0:
		lines = append(lines, slices.Concat(omissionLine(l.Omitted, "more row"), Styled(" ", 0),
			omissionLine(dropped, "more column")).cut(screen.Width))
	case l.Omitted > 0:
		lines = append(lines, omissionLine(l.Omitted, "more row"))
	case dropped > 0:
		lines = append(lines, omissionLine(dropped, "more column"))
	}
	return lines
}

// headings returns the lines above the rows.
func headings(columns []placedColumn) (lines []Text) {
	var groups Text
	for _, g := range groupsOf(columns) {
		title := display.Line(g[0].Group)
		if rule := spanOf(g) - display.Width(title) - 2; title != "" && rule >= 2 {
			title = strings.Repeat("─", rule-rule/2) + " " + title + " " + strings.Repeat("─", rule/2)
		}
		groups = append(groups, spaces(g[0].gap+spanOf(g)-display.Width(title)), Span{title, display.Dim})
	}
	lines = append(lines, groups)
	height := 0
	for _, c := range columns {
		height = max(height, len(c.head))
	}
	for above := height; above > 0; above-- {
		lines = append(lines, rowOf(columns, func(c placedColumn) Span {
			if above > len(c.head) {
				return Span{}
			}
			return Span{c.head[len(c.head)-above], cmp.Or(c.Style, display.Dim)}
		})...)
	}
	return slices.DeleteFunc(lines, func(line Text) bool { return line.render(false) == "" })
}

// rowOf returns the lines of a row. A cell that is too wide is wrapped, unless it is a single name, which is shortened.
func rowOf(columns []placedColumn, cell func(placedColumn) Span) (lines []Text) {
	wrapped, height := map[int][]string{}, 1
	for _, c := range columns {
		text := cell(c).Text
		wrapped[c.index] = []string{text}
		if display.Width(text) > c.width && strings.Contains(strings.TrimSpace(text), " ") {
			parts := Styled(text, 0).hang(nil, c.width)
			wrapped[c.index] = sliceutil.Map(parts, func(t Text) string { return t.render(false) })
		}
		height = max(height, len(wrapped[c.index]))
	}
	for k := range height {
		lines = append(lines, lineOf(columns, func(c placedColumn) Span {
			if k >= len(wrapped[c.index]) {
				return Span{}
			}
			return Span{wrapped[c.index][k], cell(c).Style}
		}))
	}
	return lines
}

// lineOf aligns an escaped text in each column.
func lineOf(columns []placedColumn, cell func(placedColumn) Span) (line Text) {
	for _, c := range columns {
		s := cell(c)
		if display.Width(s.Text) > c.width {
			s.Text = display.Cut(s.Text, c.width)
		}
		padding := c.width - display.Width(s.Text)
		if c.Left || c.Bar > 0 {
			line = append(line, spaces(c.gap), s, spaces(padding))
		} else {
			line = append(line, spaces(c.gap+padding), s)
		}
	}
	return line
}
