package plots

import (
	"cmp"
	"image/color"
	"math"
	"slices"
	"strconv"
	"strings"

	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"

	"fence/fencekit/captions"
	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
	"fence/plots/internal/numfmt"
)

// barTable is a table whose cells are bars on one linear scale, each with its interval and its number.
type barTable struct {
	subtitle string
	columns  []string // the series that head the columns; nil if there is one column, without a heading
	panels   []barPanel
	totals   bool // the values are counts
}

// barPanel shows one quantity.
type barPanel struct {
	lead, what string    // the heading, such as "Damage:" and "writes that destroy newer work"
	heads      [3]string // above the names, the asides and the bars of a table without columns
	rows       []barRow
}

type barRow struct {
	name, aside string // the aside is right-aligned before the bars
	condition   string // begins the row's sentence in the alternative text; default "With" and the name
	strong      bool   // the name is bold
	continued   bool   // the name is the second line of the row above
	ruled       bool   // a line separates the row from the one above
	cells       []barCell
}

type barCell struct {
	barValue
	series string
	remark string // follows a zero, or is written in the bar if it fits
}

func (b barTable) rowsOfAll() (all []barRow) {
	for _, panel := range b.panels {
		all = append(all, panel.rows...)
	}
	return all
}

func (b barTable) cells() (all []barCell) {
	for _, row := range b.rowsOfAll() {
		all = append(all, row.cells...)
	}
	return all
}

// mixesZeros reports whether the table has both exact and measured zeros. The exact ones then get an asterisk.
func (b barTable) mixesZeros() bool {
	zeros := sliceutil.Where(b.cells(), func(c barCell) bool { return c.there && c.mean == 0 })
	exact := sliceutil.Count(zeros, barCell.isExactZero)
	return exact > 0 && exact < len(zeros)
}

// number formats the value of a cell.
func (b barTable) number(v barValue) string {
	if v.isExactZero() && b.mixesZeros() {
		return "0*"
	}
	if b.totals && v.there {
		return total(v.mean)
	}
	return v.text()
}

// total formats a count, or a limit of one.
func total(x float64) string { return frame.Grouped(int64(math.Round(x))) }

// reach returns where the bar and the interval of a cell end. The interval of a zero is left to the note.
func (c barCell) reach() float64 {
	if !c.there || c.mean == 0 {
		return 0
	}
	return c.end()
}

// barLayout holds the horizontal positions of a barTable.
type barLayout struct {
	barTable
	p             *canvas.Renderer
	inks          map[string]color.NRGBA
	width         vg.Length
	names, asides vg.Length // the widths of these columns, with their gaps
	scale         float64   // points per unit
	largest       []float64 // the longest reach in each column
	numbers       []vg.Length
}

// body implements chart.Rows.
func (b barTable) body(p *canvas.Renderer, width vg.Length) (rows []chart.Row) {
	l := b.layout(p, width)
	blocks := l.chooseBlocks()
	if b.subtitle != "" {
		rows = chart.TextRows(p, p.TextStyle(p.LabelSize, p.Muted), b.subtitle, width)
	}
	for _, panel := range b.panels {
		rows = append(rows, chart.Row{Height: 0.6 * p.LabelSize})
		rows = append(rows, l.heading(panel)...)
		for _, block := range blocks {
			rows = append(rows, l.block(panel, block)...)
		}
	}
	return append(rows, chart.Row{Height: 0.3 * p.LabelSize})
}

func (b barTable) layout(p *canvas.Renderer, width vg.Length) *barLayout {
	n, em := max(1, len(b.columns)), p.LabelSize
	l := &barLayout{barTable: b, p: p, width: width, largest: make([]float64, n), numbers: make([]vg.Length, n)}
	l.inks = textInks(p, sliceutil.Distinct(sliceutil.Map(b.cells(), func(c barCell) string { return c.series })))
	plain := p.TextStyle(em, p.Ink)
	for _, row := range b.rowsOfAll() {
		l.names = max(l.names, l.nameStyle(row).Width(row.name)+0.8*em)
		if row.aside != "" {
			l.asides = max(l.asides, max(plain.Width(row.aside), plain.Width(b.panels[0].heads[1]))+0.5*em)
		}
		for i, c := range row.cells {
			l.largest[i] = max(l.largest[i], c.reach())
			l.numbers[i] = max(l.numbers[i], p.Bold(em, p.Ink).Width(b.number(c.barValue))+0.4*em)
		}
	}
	l.names = min(l.names, 0.45*width)
	return l
}

func (l *barLayout) nameStyle(row barRow) text.Style {
	switch p := l.p; {
	case row.continued:
		return p.TextStyle(p.NoteSize, p.Muted)
	case row.strong:
		return p.Bold(p.LabelSize, p.Ink)
	default:
		return p.TextStyle(p.LabelSize, p.Ink)
	}
}

// columnName returns the heading of a column.
func (l *barLayout) columnName(column int) string {
	if l.columns == nil {
		return ""
	}
	return canvas.Elide(l.p.Bold(l.p.LabelSize, l.p.Ink), postureWords(l.columns[column]), l.width-l.names)
}

// starts returns where each column of a block begins at a scale, and then where the last one ends.
func (l *barLayout) starts(block []int, scale float64) []vg.Length {
	gap, at := 0.9*l.p.LabelSize, []vg.Length{l.names + l.asides}
	for i, column := range block {
		name := l.p.Bold(l.p.LabelSize, l.p.Ink).Width(l.columnName(column))
		at = append(at, at[i]+max(name, chart.BarLength(l.largest[column], scale)+l.numbers[column])+gap)
	}
	at[len(block)] -= gap
	return at
}

// chooseBlocks sets the scale, and divides the columns into as few blocks as leave the longest bar a readable length.
func (l *barLayout) chooseBlocks() (blocks [][]int) {
	n, longest := len(l.largest), cmp.Or(slices.Max(l.largest), 1)
	for count := 1; count <= n; count++ {
		blocks = slices.Collect(slices.Chunk(sliceutil.UpTo(n), (n+count-1)/count))
		tooWide := func(length float64) bool {
			return slices.ContainsFunc(blocks, func(block []int) bool {
				return l.starts(block, length/longest)[len(block)] > l.width+0.01
			})
		}
		low, high := 0.0, float64(l.width)
		for high-low > 0.1 {
			if middle := (low + high) / 2; tooWide(middle) {
				high = middle
			} else {
				low = middle
			}
		}
		l.scale = low / longest
		if low >= 3*float64(l.p.LabelSize) {
			break
		}
	}
	return blocks
}

func (l *barLayout) heading(panel barPanel) []chart.Row {
	p := l.p
	bold, plain := p.Bold(p.LabelSize, p.Ink), p.TextStyle(p.LabelSize, p.Ink)
	indent := bold.Width(panel.lead + " ")
	switch {
	case panel.what == "":
		return nil
	case panel.lead == "":
		return chart.TextRows(p, bold, panel.what, l.width)
	case indent+plain.Width(panel.what) > l.width:
		return chart.TextRows(p, plain, panel.lead+" "+panel.what, l.width)
	}
	return []chart.Row{{Height: 1.4 * p.LabelSize, Draw: func(s chart.Strip) {
		s.Text(bold, 0, canvas.Left, panel.lead)
		s.Text(plain, indent, canvas.Left, panel.what)
	}}}
}

// block returns the rows of some columns of a panel.
func (l *barLayout) block(panel barPanel, block []int) (rows []chart.Row) {
	p, at := l.p, l.starts(block, l.scale)
	if l.columns != nil {
		rows = append(rows, chart.Row{Height: 1.55 * p.LabelSize, Draw: func(s chart.Strip) {
			for i, column := range block {
				s.Text(p.Bold(p.LabelSize, l.inks[l.columns[column]]), at[i], canvas.Left, l.columnName(column))
			}
		}})
	} else if panel.heads[0] != "" {
		rows = append(rows, chart.Row{Height: 1.1 * p.LabelSize, Draw: func(s chart.Strip) {
			muted := p.TextStyle(p.LabelSize, p.Muted)
			s.Text(muted, 0, canvas.Left, panel.heads[0])
			s.Text(muted, at[0]-0.5*p.LabelSize, canvas.Right, panel.heads[1])
			s.Text(muted, at[0]+0.4*p.LabelSize, canvas.Left, panel.heads[2])
		}})
	}
	for _, row := range panel.rows {
		if row.ruled {
			rule := func(s chart.Strip) { s.Across(0, l.width, p.Faint, p.Thin) }
			rows = append(rows, chart.Row{Height: 0.6 * p.LabelSize, Draw: rule})
		}
		rows = append(rows, chart.Row{Height: 1.45 * p.LabelSize, Draw: func(s chart.Strip) {
			style := l.nameStyle(row)
			s.Text(style, 0, canvas.Left, canvas.Elide(style, row.name, l.names-0.4*p.LabelSize))
			s.Text(p.TextStyle(p.LabelSize, p.Ink), at[0]-0.5*p.LabelSize, canvas.Right, row.aside)
			for i, column := range block {
				l.drawCell(s, row.cells[column], at[i])
			}
		}})
	}
	return rows
}

func (l *barLayout) drawCell(s chart.Strip, c barCell, x vg.Length) {
	p, col, pad := l.p, l.inks[c.series], 0.4*l.p.LabelSize
	s.Upright(x, canvas.Mix(p.Background, p.Muted, 0.6), p.Hair)
	number := l.number(c.barValue)
	if c.reach() == 0 {
		muted := p.TextStyle(p.LabelSize, p.Muted)
		if c.remark != "" {
			number = cmp.Or(chart.FirstFitting(muted, l.width-x-pad, number+" ("+c.remark+")"), number)
		}
		s.Text(muted, x+pad, canvas.Left, number)
		return
	}
	to := func(value float64) vg.Length { return x + chart.BarLength(value, l.scale) }
	s.Fill(s.Box(x, to(c.mean), 0.74), col)
	solid := to(c.mean)
	if c.limited() && to(c.high)-to(c.low) >= 1.5*p.Thin { // a shorter line would be a speck
		solid = to(c.low)
		s.Across(solid, to(c.mean), p.Background, p.Thin)
		s.Across(to(c.mean), to(c.high), col, p.Thin)
	}
	s.Text(p.Bold(p.LabelSize, col), to(c.reach())+pad, canvas.Left, number)
	inside := p.TextStyle(p.NoteSize, p.TextColorOn(col))
	s.Text(inside, x+pad, canvas.Left, chart.FirstFitting(inside, solid-x-1.5*pad, c.remark))
}

// intervalNote says what the lines are, and what is known about the zeros.
func (b barTable) intervalNote(interval string) string {
	note := b.measuredNote(interval)
	switch {
	case b.mixesZeros():
		return sentences(note, "A zero with an asterisk (0*) means that the event cannot happen")
	case slices.ContainsFunc(b.cells(), barCell.isExactZero):
		return sentences(note, "Each zero means that the event cannot happen")
	}
	return note
}

// measuredNote says what the lines are, and gives the interval of the zeros that are measured.
func (b barTable) measuredNote(interval string) string {
	limited := sliceutil.Where(b.cells(), barCell.limited)
	if limited == nil {
		return ""
	}
	format := func(limit float64) string { return numfmt.SignificantUp(limit, 2) }
	if b.totals {
		format = total
	}
	note := "Lines are " + cmp.Or(interval, "interval") + "s"
	zeros := sliceutil.Where(limited, func(c barCell) bool { return c.mean == 0 })
	if zeros == nil {
		return note
	}
	highs := sliceutil.Map(zeros, func(c barCell) float64 { return c.high })
	most := format(slices.Max(highs))
	if format(slices.Min(highs)) != most {
		most = "at most " + most
	}
	if len(zeros) == len(limited) {
		return "A zero has the " + cmp.Or(interval, "interval") + " 0 to " + most
	}
	return note + ". A count of 0 has the interval 0 to " + most
}

// mostSpelled is how many values an alternative text spells out.
const mostSpelled = 48

// alt lists the values with their intervals.
func (b barTable) alt() string {
	parts, left, is := []string{"All bars share one linear scale"}, mostSpelled, ", the value is "
	if b.totals {
		is = ", the count is "
	}
	if b.subtitle != "" {
		parts = append(parts, "They show "+uncapitalized(b.subtitle))
	}
	if slices.ContainsFunc(b.cells(), barCell.limited) {
		parts = append(parts, "Confidence intervals are in parentheses")
	}
	for i, panel := range b.panels {
		if panel.what != "" {
			parts = append(parts, "Panel "+strconv.Itoa(i+1)+" has the heading “"+panel.what+"”")
		}
		for _, row := range panel.rows {
			if left -= len(row.cells); left < 0 {
				parts = append(parts, "The remaining rows are not listed here")
				break
			}
			for _, c := range row.cells {
				condition := cmp.Or(row.condition, "With "+row.name)
				if b.columns != nil { // without the second "with", "no A and B" would seem to negate both
					condition += " and with " + postureWords(c.series)
				}
				parts = append(parts, condition+is+b.spell(c))
			}
		}
	}
	return canvas.PlainText(sentences(parts...))
}

func (b barTable) spell(c barCell) string {
	words := c.spelled()
	if b.totals && c.there {
		words = strings.TrimSpace(total(c.mean) + " " + totalInterval(c.barValue))
	}
	return words
}

// totalInterval returns the interval of a count in parentheses, or "" if it has none.
func totalInterval(v barValue) string {
	if !v.limited() {
		return ""
	}
	return "(" + total(v.low) + " to " + total(v.high) + ")"
}

// rowsFigure returns a figure without axes. Its footer is its caption without the subject.
func rowsFigure(rows chart.Rows, p captions.Parts, title, subject, marks, alt string) *Figure {
	caption := captionWith(p, subject, marks)
	f := newFigure(rows)
	f.Title, f.Caption, f.Alt = title, caption, alt
	f.setFooter(p, marks)
	return f
}

// subject says what the bars count.
func (b *barTable) subject() string {
	counts := sliceutil.Map(b.panels, func(p barPanel) string { return p.what })
	return cmp.Or(b.subtitle, textutil.Join(counts, "and"))
}
