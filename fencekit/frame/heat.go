package frame

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/internal/arith"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Heat holds the options of [Frame.Heat]. Across, Down and Value are required.
type Heat struct {
	Across string   // column for the x axis, from left to right
	Down   string   // column for the y axis, from top to bottom
	Value  string   // column that the cells show: float64, int64, bool or time.Duration
	Facets []string // draw a separate map for each combination of values in these columns
	Log    bool     // shade by the logarithm of the magnitude, for values that span orders of magnitude
	ASCII  bool     // use only ASCII characters, with nine shades instead of four
	Width  int      // maximum line width in characters; 0 means 120, and less than 40 is an error
}

// The most that a heat map shows, whatever its width.
const (
	heatRows = 200
	heatMaps = 50
)

// Heat draws a heat map as text for a terminal. Each pair of axis values gets a cell with a shade and the value. The
// caption and a description of the value appear above the map, and a legend of the shades appears below it. The map
// uses no colour, and denser characters mean larger values on both dark and light backgrounds.
//
// Axis values and facets are in order of first appearance; sort the frame to change that.
//
// All maps share one scale, with equal steps of the magnitude or, with Log, of its logarithm. The scale runs from the
// smallest non-zero magnitude to the largest. If the data contains 0 and Log is not set, it starts at 0. The steps are
// rounded to a few digits before use, so the legend is exact.
//
// Zero and false are blank. Negative values are shaded by their magnitude. Infinities get the densest shade and do not
// affect the scale. A missing value, or a pair without a row, is a dot (? with ASCII). Floats and durations are shown
// with about three digits, and integers in full. If there are several maps, one whose cells are all equal is reduced to
// a line of text.
//
// If the values do not fit in Width, the cells show only shades. Columns that still do not fit are omitted on the
// right, with a note. The same applies to rows beyond 200 and maps beyond 50.
//
// It is an error if a column is unknown or named twice, if Value is a string column, or if two rows map to the same
// cell. In the last case the error names both rows, and suggests a facet column if one would separate all rows.
func (f Frame) Heat(h Heat) (string, error) {
	m, err := f.heatmap(h)
	if err != nil {
		return "", wrap("heat", err)
	}
	return m.text(), nil
}

// heatmap is a heat map before it is laid out.
type heatmap struct {
	Heat
	caption      string
	value        Column
	numbers      []float64 // of each row; NaN where missing
	figures      []string  // of each row, "" where missing
	across, down heatAxis
	facets       heatAxis
	scale        heatScale
	glyphs       glyphs
	cells        map[[3]int32]int // the row of a map, place down and place across, of what is shown
}

// heatAxis is a numbering of the rows by one column, or by several together.
type heatAxis struct {
	title  string
	labels []string // of each number
	of     []int32  // number of each row
	right  bool     // labels are aligned to the right
}

// heatmap checks what is asked for and reads it from the frame.
func (f Frame) heatmap(h Heat) (*heatmap, error) {
	h.Width = cmp.Or(h.Width, 120)
	cols, err := f.heatColumns(h)
	if err != nil {
		return nil, err
	}
	keys := append([]Column{cols[0], cols[1]}, cols[3:]...)
	if err := f.alone(keys, cols[2].Name); err != nil {
		return nil, err
	}
	m := &heatmap{Heat: h, caption: f.Caption(), value: cols[2], glyphs: blocks}
	if h.ASCII {
		m.glyphs = plainGlyphs
	}
	m.numbers, m.figures = blanked(m.value.floats(), m.value.missing, math.NaN()), m.value.figures()
	m.across, m.down, m.facets = axisOf(cols[0]), axisOf(cols[1]), facetsOf(cols[3:], f.Rows())
	m.scale = scaleOf(m.numbers, len(m.glyphs.shades)-1, h.Log)
	m.scale.missing = m.scale.missing || f.Rows() < len(m.facets.labels)*len(m.down.labels)*len(m.across.labels)
	return m, nil
}

// heatColumns returns the columns Across, Down, Value and the facets, or every violation at once.
func (f Frame) heatColumns(h Heat) ([]Column, error) {
	var cols []Column
	var errs []error
	names := append([]string{h.Across, h.Down, h.Value}, h.Facets...)
	for k, name := range names {
		i, err := f.index(name)
		switch {
		case err != nil:
			errs = append(errs, err)
			continue
		case slices.Contains(names[:k], name):
			errs = append(errs, fmt.Errorf("column %q is listed twice", name))
		case k == 2 && f.cols[i].Kind() == String:
			errs = append(errs, fmt.Errorf("column %q holds strings; a heat map cell must be a number, "+
				"a duration or a bool", name))
		}
		cols = append(cols, f.cols[i])
	}
	if h.Width < 40 {
		errs = append(errs, fmt.Errorf("width = %d: must be 0 or at least 40", h.Width))
	}
	return cols, errors.Join(errs...)
}

// alone returns an error when two rows share a cell, with a column by which they would not.
func (f Frame) alone(keys []Column, value string) error {
	of, first := codes(keys, f.Rows())
	if len(first) == f.Rows() {
		return nil
	}
	i := 0
	for first[of[i]] == i {
		i++
	}
	return fmt.Errorf("rows %d and %d both have %s%s",
		first[of[i]], i, labelsOf(keys, i), f.apart(keys, first[of[i]], i, value))
}

// apart says by which other columns rows i and j differ, and which of them, made a facet, would leave each row a cell
// of its own.
func (f Frame) apart(keys []Column, i, j int, value string) string {
	var differ []string
	facet, measured := "", f.find(value)
	for k, c := range f.cols {
		if c.Name == value || c.labelOf(i) == c.labelOf(j) {
			continue
		}
		differ = append(differ, c.Name)
		if facet == "" && (c.Kind() != Float || k < measured) { // a float behind it is most likely a figure too
			if _, first := codes(append(slices.Clone(keys), c), f.Rows()); len(first) == f.Rows() {
				facet = c.Name
			}
		}
	}
	switch {
	case differ == nil:
		return "; no other column tells them apart"
	case facet != "":
		return fmt.Sprintf("; the facet %q would tell all rows apart", facet)
	}
	return "; they differ in " + textutil.Few(differ, 4, "")
}

// axisOf numbers the rows by one column.
func axisOf(c Column) heatAxis {
	of, first := c.Codes()
	return heatAxis{title: c.title(), labels: sliceutil.Map(first, c.labelOf), of: of, right: c.alignsRight()}
}

// facetsOf numbers the rows by several columns, and names each as "this 1, that 2".
func facetsOf(cols []Column, rows int) heatAxis {
	of, first := codes(cols, rows)
	return heatAxis{of: of, labels: sliceutil.Map(first, func(i int) string { return labelsOf(cols, i) })}
}

// labelsOf names row i by its cells in some columns.
func labelsOf(cols []Column, i int) string {
	return strings.Join(sliceutil.Map(cols, func(c Column) string { return Printable(c.Name, false) + " " + c.labelOf(i) }), ", ")
}

// labelOf is cell i as an axis has it.
func (c Column) labelOf(i int) string {
	if c.Missing(i) {
		return missingText
	}
	return Printable(c.Text(i), false)
}

// title is the name of the column with its unit, where the name does not end in it.
func (c Column) title() string {
	name, unit := Printable(c.Name, false), Printable(c.statedUnit(), false)
	if unit == "" || strings.HasSuffix(name, "_"+unit) || unit == "%" && strings.HasSuffix(name, "_pct") {
		return name
	}
	return name + ", " + unit
}

// text lays the maps out.
func (m *heatmap) text() string {
	var b strings.Builder
	if m.caption != "" {
		b.WriteString(strings.ReplaceAll(Printable(m.caption, true), "…", m.glyphs.ellipsis) + "\n")
	}
	head := Printable(m.value.Name, false)
	if unit := m.value.statedUnit(); unit != "" {
		head += ", " + Printable(unit, false)
	}
	if m.value.Meta.Meaning != "" {
		head += ": " + Printable(m.value.Meta.Meaning, false)
	}
	b.WriteString(filled(strings.Fields(head), " ", m.Width))
	if len(m.numbers) == 0 {
		b.WriteString("no rows\n")
		return b.String()
	}
	l := m.layout()
	m.find(l)
	for k := range l.maps {
		m.draw(&b, l, int32(k))
	}
	b.WriteByte('\n')
	if !l.titled {
		b.WriteString(filled(m.legend(l), "  ", m.Width))
	}
	if left := m.leftOut(l); left != "" {
		b.WriteString(filled(strings.Fields(left), " ", m.Width))
	}
	b.WriteString(filled(m.key(l), "   ", m.Width))
	return b.String()
}

// find notes where the rows stand that are shown.
func (m *heatmap) find(l *heatLayout) {
	m.cells = map[[3]int32]int{}
	for i := range m.numbers {
		at := [3]int32{m.facets.of[i], m.down.of[i], m.across.of[i]}
		if int(at[0]) < l.maps && int(at[1]) < l.rows && int(at[2]) < l.cols {
			m.cells[at] = i
		}
	}
}

// draw writes one map under its heading, or the heading alone with the one value of all its cells.
func (m *heatmap) draw(b *strings.Builder, l *heatLayout, facet int32) {
	b.WriteByte('\n')
	heading := m.facets.labels[facet]
	if len(m.facets.labels) > 1 {
		if only, ok := m.even(facet); ok {
			b.WriteString(filled(strings.Fields(heading+": "+only+" in every cell"), " ", m.Width))
			return
		}
	}
	if heading != "" {
		b.WriteString(filled(strings.Fields(heading), " ", m.Width))
	}
	b.WriteString(l.head)
	for k := range l.rows {
		line := m.stub(l, m.down.labels[k]) + l.edge
		for j := range l.cols {
			line += m.cell(l, [3]int32{facet, int32(k), int32(j)})
		}
		b.WriteString(strings.TrimRight(line+l.edge, " ") + "\n")
	}
}

// even returns the figure that all cells of a map share, if they do and none is missing.
func (m *heatmap) even(facet int32) (string, bool) {
	count, at := 0, -1
	for i, k := range m.facets.of {
		switch {
		case k != facet:
			continue
		case m.figures[i] == "", at >= 0 && m.numbers[i] != m.numbers[at]:
			return "", false
		}
		count, at = count+1, i
	}
	if count != len(m.down.labels)*len(m.across.labels) {
		return "", false
	}
	return m.figures[at], true
}

// cell is a cell with the space before it.
func (m *heatmap) cell(l *heatLayout, at [3]int32) string {
	i, ok := m.cells[at]
	if ok && m.figures[i] == "" {
		ok = false
	}
	switch {
	case !ok && l.figures == 0:
		return strings.Repeat(m.glyphs.missing, l.shades)
	case !ok:
		return flush(m.glyphs.missing, l.cell+2, true)
	}
	x := m.numbers[i]
	shade := strings.Repeat(m.glyphs.shades[m.scale.level(x)], l.shades)
	if l.figures == 0 {
		if x < 0 && l.shades == 2 {
			shade = m.glyphs.minus + m.glyphs.shades[m.scale.level(x)]
		}
		return shade
	}
	return flush(shade+l.between+flush(m.figures[i], l.figures, true), l.cell+2, true)
}

// flush fills a text with blanks to some columns.
func flush(s string, to int, right bool) string {
	blanks := strings.Repeat(" ", max(0, to-display.Width(s)))
	if right {
		return blanks + s
	}
	return s + blanks
}

// filled joins words into lines no wider than the limit, as far as the words allow.
func filled(words []string, between string, limit int) string {
	return strings.Join(display.Fill(words, between, limit, display.Width), "\n") + "\n"
}

// figures returns the cells as a heat map has them, "" where missing: floats and durations to three digits.
func (c Column) figures() []string {
	if v, ok := c.data.([]float64); ok {
		return threeDigits(v)
	}
	out := make([]string, c.Len())
	for i := range out {
		out[i] = c.Text(i)
		if v, ok := c.data.([]time.Duration); ok && !c.Missing(i) {
			out[i] = time.Duration(arith.Round(float64(v[i]), 3)).String()
		}
	}
	return out
}

// threeDigits formats floats with one number of decimals: that of the largest to three digits, and at least one below a
// thousand. A value that this would show as 0 although it is not has two digits of its own.
func threeDigits(values []float64) []string {
	most := math.Inf(-1)
	for _, x := range values {
		if x != 0 && !math.IsNaN(x) && !math.IsInf(x, 0) {
			most = max(most, float64(exponent(x)))
		}
	}
	decimals := 0
	if most < 3 {
		decimals = int(min(max(1, 2-most), 8))
	}
	out := make([]string, len(values))
	for i, x := range values {
		switch {
		case math.IsNaN(x):
		case math.IsInf(x, 0), x != 0 && most >= 15, needsExponent(x, decimals):
			out[i] = strconv.FormatFloat(x, 'g', 3, 64)
		default:
			out[i] = strconv.FormatFloat(x, 'f', decimals, 64)
		}
	}
	trimZeros(out)
	for i, x := range values {
		if out[i] != "" && isZeroText(out[i]) && x != 0 {
			out[i] = strconv.FormatFloat(x, 'g', 2, 64)
		}
		if x == 0 {
			out[i] = "0" // not 0.0, which is what little may round to
		}
	}
	return out
}
