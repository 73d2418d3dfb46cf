package chart

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/text"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots/internal/canvas"
)

// Facets divides a chart into a grid of panels. The panels share their scales, the axis labels, the legend and the
// colour bar. They are numbered row by row. The zero value is a single panel.
type Facets struct {
	// Columns and Rows are the headings of the grid. Without Rows, the panels wrap to as many rows as the width needs,
	// and each has its own heading.
	Columns, Rows []string
	// Keys identifies the values of each panel, however the headings write them. It has "" for a panel without rows.
	Keys []string
	// Letters has a label such as (a) for each panel, or is nil.
	Letters []string
	// ColumnsInWords and RowsInWords say that the headings begin with the name of a quantity, and not with the user's
	// text. They get a capital letter if the x label has one.
	ColumnsInWords, RowsInWords bool
	// RowName is the word that begins every row heading, if the headings can do without it.
	RowName string
	// MinWidth is the width below which panels wrap, in label sizes. 0 means 8.
	MinWidth vg.Length
	// States is the number of copies of the grid in a figure with sliders, and 0 in any other. The chart draws only one
	// copy. The numbers of the panels continue from each copy to the next.
	States int
}

// Len returns the number of panels.
func (f Facets) Len() int { return max(1, len(f.Columns)) * max(1, len(f.Rows)) }

// Name returns the headings of a panel, joined by a comma.
func (f Facets) Name(panel int) string {
	var parts []string
	panel %= f.Len()
	if f.Columns != nil {
		parts = append(parts, f.Columns[panel%len(f.Columns)])
	}
	if f.Rows != nil {
		parts = append(parts, f.Rows[panel/max(1, len(f.Columns))])
	}
	return strings.Join(parts, ", ")
}

// facetGrid is a chart with facets, prepared for one drawing.
type facetGrid struct {
	*Chart
	p             *canvas.Renderer // for the axis labels
	small         *canvas.Renderer // for the panels, their headings and the legend
	plots         []*Plot
	columns, rows int
	bar           *colorBar
	air           vg.Length // the distance between labels and panels
	tight         bool      // the grid is lower than its natural height
}

// The least natural height of a panel, and the height that the legend, the headings and the x axis typically take, in
// label sizes.
const (
	panelHeight = 9
	gridExtras  = 6
)

func (c *Chart) newFacetGrid(p *canvas.Renderer, size vg.Point) *facetGrid {
	n, width := c.Facets.Len(), size.X
	g := &facetGrid{Chart: c, p: p, columns: max(1, len(c.Facets.Columns)), bar: newColorBar(p, c.Colors)}
	if c.Facets.Rows == nil {
		most := max(1, int((width-g.bar.width(unbounded))/(cmp.Or(c.Facets.MinWidth, 8)*p.LabelSize)))
		rows := (n + most - 1) / most
		g.columns = (n + rows - 1) / rows
	}
	g.rows = (n + g.columns - 1) / g.columns

	small := *p
	if width/vg.Length(g.columns) < 16*p.LabelSize {
		small.LabelSize, small.Mark, small.Line = p.TickSize, 0.75*p.Mark, 0.85*p.Line
	}
	g.air = 0.45 * p.LabelSize
	low := size.Y < vg.Length(g.rows*panelHeight+gridExtras)*p.LabelSize
	if small.LabelSize < p.LabelSize && g.rows > 1 && low { // many small panels need the space
		g.air = 0.2 * p.LabelSize
		g.tight = true
	}
	g.small = &small
	for i := range n {
		panel := *c
		pl := panel.facetPlot(g.small, width, i)
		pl.X.Label.Text, pl.Y.Label.Text = "", ""
		pl.X.Tick.Length, pl.Y.Tick.Length = 0.7*pl.X.Tick.Length, 0.7*pl.Y.Tick.Length
		pl.hideX = i+g.columns < n
		pl.hideY = i%g.columns > 0
		pl.tickGap = 0.6 * p.TickSize
		pl.nameWidth = 0.36 * width
		g.plots = append(g.plots, pl)
	}
	return g
}

// facetLayout holds the positions within a grid.
type facetLayout struct {
	cells          []vg.Rectangle // the data areas
	all            vg.Rectangle   // their bounding box
	xLabel, yLabel string
	headings       []string // above the panels; "" for a panel without one
	rowHeadings    []string
	rowStyle       text.Style
	marksWidth     vg.Length // what the marks take to the right of the last column
	rowsWidth      vg.Length // the same, with the row headings
}

// layOut positions the panels in an area. The labels depend on the size of the panels, and that depends on the labels,
// so it refines a first guess.
func (g *facetGrid) layOut(area vg.Rectangle) facetLayout {
	l := facetLayout{all: area, cells: g.divide(area, vg.Point{})}
	for range 3 {
		g.fitLabels(&l)
		axes := g.fitTicks(l.cells)
		strip := g.gapStrip()
		above := g.widestSpace(g.small.LabelSize, l.headings)
		l.marksWidth = axes.marks
		l.rowsWidth = axes.marks + g.widestSpace(l.rowStyle.Font.Size, l.rowHeadings)

		gap := axes.between.Add(vg.Point{
			X: axes.marks + min(2.4*g.air, 0.7*g.p.LabelSize),
			Y: max(2.4*g.air, 0.6*g.p.LabelSize) + strip,
		})
		if g.Facets.Rows == nil || g.Facets.Letters != nil { // each panel has its own heading
			gap.Y += above
		}
		l.all = canvas.Rect(
			area.Min.X+g.labelSpace(g.p.LabelSize, l.yLabel)+axes.inset.X,
			area.Min.Y+g.labelSpace(g.p.LabelSize, l.xLabel)+axes.inset.Y,
			area.Max.X-max(axes.beyond.X, l.rowsWidth+g.bar.width(l.all.Size().Y)),
			area.Max.Y-max(axes.beyond.Y, above+strip))
		l.cells = g.divide(l.all, gap)
	}
	return l
}

// axisSpace is the most space that any panel needs around its data.
type axisSpace struct {
	inset   vg.Point  // for the axes, to the left and below
	beyond  vg.Point  // for tick labels that extend beyond the right and upper ends
	between vg.Point  // for the tick labels at the facing ends of two neighbours
	marks   vg.Length // for what the marks draw to the right
}

// fitTicks fits the ticks of each panel to its data area.
func (g *facetGrid) fitTicks(cells []vg.Rectangle) (s axisSpace) {
	for i, pl := range g.plots {
		size := cells[i].Size()
		pl.fitX(size.X)
		pl.fitY(size.Y)
		left, right := pl.overhang(&pl.X, size.X)
		bottom, top := pl.overhang(&pl.Y, size.Y)
		s.inset = maxPoint(s.inset, pl.insets())
		s.beyond = maxPoint(s.beyond, vg.Point{X: right, Y: top})
		s.between = maxPoint(s.between, vg.Point{X: left + right, Y: bottom + top})
		s.marks = max(s.marks, pl.rightMargin)
	}
	return s
}

// gapStrip returns the height above each panel for the marks of gaps.
func (g *facetGrid) gapStrip() vg.Length {
	return sliceutil.MaxOf(g.plots, func(pl *Plot) vg.Length { return pl.topMargin })
}

func (g *facetGrid) widestSpace(size vg.Length, headings []string) vg.Length {
	return sliceutil.MaxOf(headings, func(heading string) vg.Length { return g.labelSpace(size, heading) })
}

func maxPoint(a, b vg.Point) vg.Point { return vg.Point{X: max(a.X, b.X), Y: max(a.Y, b.Y)} }

// labelSpace returns the space that a label or heading takes beside the panels.
func (g *facetGrid) labelSpace(size vg.Length, label string) vg.Length {
	if label == "" {
		return 0
	}
	return blockHeight(size, label) + g.air
}

// overhang returns how far the tick labels extend beyond each end of an axis.
func (pl *Plot) overhang(axis *plot.Axis, length vg.Length) (before, after vg.Length) {
	for _, t := range labelled(axis, axis.Tick.Marker) {
		at, half := length*vg.Length(axis.Norm(t.Value)), pl.halfExtent(axis, t.Label)
		before, after = max(before, half-at), max(after, at+half-length)
	}
	return before, after
}

// fitLabels wraps the axis labels and the headings to the current size of the panels.
func (g *facetGrid) fitLabels(l *facetLayout) {
	p, cell := g.p, l.cells[0].Size()
	l.xLabel = wrapLabel(p, g.X.Label, max(l.all.Size().X, 6*p.LabelSize))
	l.yLabel = wrapLabel(p, g.Y.Label, max(l.all.Size().Y, 6*p.LabelSize))
	style := p.TextStyle(g.small.LabelSize, p.Ink)
	l.headings = make([]string, len(g.plots))
	copy(l.headings, g.Facets.Letters)
	for i, heading := range g.Facets.Columns {
		heading = strings.TrimSpace(l.headings[i] + " " + g.cased(heading, g.Facets.ColumnsInWords))
		l.headings[i] = WrapName(p, style, heading, cell.X)
	}
	// A slightly smaller font is better than a second line, which would take width from every panel.
	l.rowStyle = style
	tooLong := func(heading string) bool { return l.rowStyle.Width(heading) > cell.Y }
	if slices.ContainsFunc(g.Facets.Rows, tooLong) {
		l.rowStyle.Font.Size = p.NoteSize
	}
	// In a tight grid, the name of the quantity is left to the caption if it would need that second line.
	bare := g.tight && g.Facets.RowName != "" && slices.ContainsFunc(g.Facets.Rows, tooLong)
	l.rowHeadings = sliceutil.Map(g.Facets.Rows, func(heading string) string {
		if bare {
			return WrapName(p, l.rowStyle, strings.TrimPrefix(heading, g.Facets.RowName+" "), cell.Y)
		}
		return WrapName(p, l.rowStyle, g.cased(heading, g.Facets.RowsInWords), cell.Y)
	})
}

// cased capitalises a heading in words if the x label is capitalised. It leaves a symbol such as n alone.
func (g *facetGrid) cased(heading string, inWords bool) string {
	word, _, _ := strings.Cut(heading, " ")
	first, _ := utf8.DecodeRuneInString(g.X.Label)
	if !inWords || utf8.RuneCountInString(word) < 3 || !unicode.IsUpper(first) {
		return heading
	}
	return textutil.Capitalize(heading)
}

// divide splits an area into the data areas of the panels.
func (g *facetGrid) divide(area vg.Rectangle, gap vg.Point) (cells []vg.Rectangle) {
	width := max(1, (area.Size().X-vg.Length(g.columns-1)*gap.X)/vg.Length(g.columns))
	height := max(1, (area.Size().Y-vg.Length(g.rows-1)*gap.Y)/vg.Length(g.rows))
	for i := range g.plots {
		row, column := i/g.columns, i%g.columns
		left := area.Min.X + vg.Length(column)*(width+gap.X)
		top := area.Max.Y - height*vg.Length(row) - vg.Length(row)*gap.Y
		cells = append(cells, canvas.Rect(left, top-height, left+width, top))
	}
	return cells
}

// legendAbove returns the legend if it goes above the panels. That is the default, because the panels are small.
// Names at the lines would collide with row headings.
func (g *facetGrid) legendAbove() Legend {
	if g.Legend.IsOutside() || g.Legend == Inside || g.Legend == OnLines && g.Facets.Rows != nil {
		return g.plots[0].Legend
	}
	return nil
}

// legendHeight returns the height that a legend above the panels takes from them.
func (g *facetGrid) legendHeight(width vg.Length) vg.Length {
	above := g.legendAbove()
	if len(above) == 0 {
		return 0
	}
	return above.Height(g.small, width) + g.air + 0.3*g.p.Margin()
}

// usable returns the area of the grid. It extends into the figure's margin, because the layout measures the ink of its
// texts and not their line boxes.
func (g *facetGrid) usable(c draw.Canvas) draw.Canvas {
	extra := 0.3 * g.p.Margin()
	if g.tight {
		extra = 0.7 * g.p.Margin()
	}
	return draw.Crop(c, -extra, extra, -extra, extra)
}

func (c *Chart) facetsHeight(p *canvas.Renderer, width vg.Length) vg.Length {
	g := c.newFacetGrid(p, vg.Point{X: width, Y: unbounded})
	l := g.layOut(g.usable(draw.Canvas{Rectangle: canvas.Rect(0, 0, width, unbounded)}).Rectangle)
	height := unbounded + g.legendHeight(width)
	for row := range g.rows {
		cell := l.cells[row*g.columns].Size()
		natural := max(panelHeight*p.LabelSize, 12*p.LabelSize/vg.Length(g.rows), min(0.8*cell.X, 0.3*width))
		if c.RowHeight != nil {
			cells := max(1, vg.Length(g.plots[row*g.columns].chart.Y.cellCount()))
			natural = max(cells*c.RowHeight(g.small, 1.2*cell.X), 4*p.LabelSize)
		}
		natural = max(natural, g.plots[row*g.columns].namesHeight())
		for _, heading := range c.Facets.Rows { // so that it fits on one line, unless it is very long
			natural = max(natural, min(p.TextStyle(p.NoteSize, p.Ink).Width(heading)+p.Line, 11*p.LabelSize))
		}
		height += natural - cell.Y
	}
	return height
}

func (c *Chart) drawFacets(p *canvas.Renderer, dc draw.Canvas) {
	g, area, l := c.withRoomForLabels(p, dc).arrangeFacets(p, dc)
	for i, place := range g.places(area, l) {
		g.plots[i].Draw(place)
	}
	g.drawLabels(area, l)
}

// arrangeFacets draws the legend if it is outside, and lays out the panels in the rest of the canvas.
func (c *Chart) arrangeFacets(p *canvas.Renderer, dc draw.Canvas) (*facetGrid, draw.Canvas, facetLayout) {
	g := c.newFacetGrid(p, dc.Size())
	if above := g.legendAbove(); len(above) > 0 {
		above.DrawRows(g.small, draw.Crop(dc, 0, 0, 0, p.Margin()))
		dc.Max.Y -= g.legendHeight(dc.Size().X)
	} else {
		dc = g.placeLegend(dc)
	}
	area := g.usable(dc)
	return g, area, g.layOut(area.Rectangle)
}

// withRoomForLabels is like Plot.clearLabels for facets. It returns the chart, with a longer y axis if that helps.
func (c *Chart) withRoomForLabels(p *canvas.Renderer, dc draw.Canvas) *Chart {
	if c.notes == nil && c.references == nil || c.Facets.States > 0 {
		return c
	}
	trial, longer := *p, *c
	trial.Typesetter, dc.Canvas = canvas.Typesetter{Key: p.Key}, canvas.Discard // no text may reach the encoder
	for range roomSteps + 1 {
		g, area, l := longer.arrangeFacets(&trial, dc)
		if !g.plots[0].labelsIn(g.places(area, l)[0]).isBlocked {
			return &longer
		}
		if !longer.Y.extend(true, roomStep) {
			break
		}
	}
	return c
}

// places returns the canvas of each plot, which includes its tick labels.
func (g *facetGrid) places(c draw.Canvas, l facetLayout) (places []draw.Canvas) {
	for i, pl := range g.plots {
		c.Rectangle = l.cells[i]
		c.Min = c.Min.Sub(pl.insets())
		c.Max = c.Max.Add(vg.Point{X: pl.rightMargin, Y: pl.topMargin})
		places = append(places, pl.solve(c, func(vg.Rectangle) vg.Rectangle { return l.cells[i] }))
	}
	return places
}

// placeLegend puts the legend in a corner of the grid or at the lines of its last column.
func (g *facetGrid) placeLegend(c draw.Canvas) draw.Canvas {
	hosts := sliceutil.Where(sliceutil.UpTo(len(g.plots)), func(i int) bool { return i%g.columns == g.columns-1 })
	if corner := anchors[g.Legend]; corner != nil {
		row, column := int(1-corner[0].Y)*(g.rows-1), int(corner[0].X)*(g.columns-1)
		hosts = []int{min(row*g.columns+column, len(g.plots)-1)}
	}
	arrange := func(c draw.Canvas) []draw.Canvas {
		area := g.usable(c)
		return pick(g.places(area, g.layOut(area.Rectangle)), hosts)
	}
	return PlaceLegend(g.small, c, g.plots[0].Legend, g.Legend, pick(g.plots, hosts), arrange)
}

// drawLabels draws the axis labels, the headings and the colour bar.
func (g *facetGrid) drawLabels(c draw.Canvas, l facetLayout) {
	p, middle := g.p, canvas.Toward(l.all.Min, l.all.Max, 0.5)
	style := p.TextStyle(p.LabelSize, p.Ink)
	writeBlock(p, c, style, vg.Point{X: middle.X, Y: c.Min.Y + blockHeight(p.LabelSize, l.xLabel)}, 0, l.xLabel)
	writeBlock(p, c, style, vg.Point{X: c.Min.X, Y: middle.Y}, math.Pi/2, l.yLabel)
	style.Font.Size = g.small.LabelSize
	for i, cell := range l.cells {
		top := cell.Max.Y + g.gapStrip() + g.air + blockHeight(style.Font.Size, l.headings[i])
		writeBlock(p, c, style, vg.Point{X: (cell.Min.X + cell.Max.X) / 2, Y: top}, 0, l.headings[i])
	}
	for row, heading := range l.rowHeadings {
		cell := l.cells[row*g.columns]
		right := l.all.Max.X + l.marksWidth + g.labelSpace(l.rowStyle.Font.Size, heading)
		at := vg.Point{X: right, Y: (cell.Min.Y + cell.Max.Y) / 2}
		writeBlock(p, c, l.rowStyle, at, -math.Pi/2, heading)
	}
	if g.bar != nil {
		c.Rectangle = l.all
		c.Max.X += l.rowsWidth
		g.bar.draw(c)
	}
}
