package papertable

import (
	"fmt"
	"slices"
	"strings"
	"unicode"

	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// The space for a table. Widths are in points.
const (
	columnWidth = 252 // as in IEEEtran; fitToLine shrinks the type for a narrower column
	pageWidth   = 375 // in 6 pt type this fits the 345 pt of article and the 347 pt of llncs, which have one column
	floatLines  = 40  // lines of 8 pt type that fit a page, with room for the head and a long caption
	maxFloats   = 24  // between two page breaks; LaTeX fails if about 50 floats wait for a page
	textWidth   = 27  // in characters; longer text is wrapped if space is short
)

// fitToLine sets the macro \fencetable in 8 pt type, and shrinks it only as far as the document's own font and column
// width require. It needs no package.
const fitToLine = `% Use the largest of these sizes that fits.
\def\fencesize#1#2{\fontsize{#1}{\dimexpr#1*6/5\relax}\selectfont\setlength{\tabcolsep}{#2}\sbox0{\fencetable}}
\fencesize{8pt}{5pt}
\ifdim\wd0>\linewidth \fencesize{8pt}{2.5pt}\fi
\ifdim\wd0>\linewidth \fencesize{7pt}{2pt}\fi
\ifdim\wd0>\linewidth \fencesize{6pt}{1.5pt}\fi
\smallskip\usebox0
`

// FittedLaTeX returns the table as LaTeX for a paper with one or two columns. It uses a table environment if the table
// can be made to fit one column of two, and otherwise table*. A table that is too wide or too long for a page continues
// in further floats, because a longtable does not work in two columns.
//
// If the result is likely to need the author's attention, advice says what to do.
func (t *Table) FittedLaTeX() (latex, advice string, err error) {
	if len(t.Head) == 0 {
		return "", "", nil
	}
	environment, blocks := t.fitWidth()
	var floats []*Table
	for _, block := range blocks {
		floats = append(floats, block.splitRows()...)
	}
	var b strings.Builder
	switch {
	case len(floats) > maxFloats:
		advice = fmt.Sprintf("it needs %d LaTeX floats and forces page breaks; keep fewer rows or columns", len(floats))
	case slices.ContainsFunc(blocks, func(block *Table) bool { return block.width() > pageWidth }):
		advice = "it is wider than a page; shorten its longest texts"
	case len(blocks) > 1:
		advice = fmt.Sprintf("it is wider than a page, so it is split into %d parts; keep fewer columns", len(blocks))
	}
	for i, float := range floats {
		b.WriteString(flushBefore(i))
		if err := float.writeFloat(&b, environment, i > 0); err != nil {
			return "", "", err
		}
	}
	return t.markupIn(latexMarkup, display.LaTeX)(b.String()), advice, nil
}

// flushBefore returns a page break if one is needed before the float with the given index, and otherwise "".
func flushBefore(float int) string {
	if float > 0 && float%maxFloats == 0 {
		return "\\clearpage\n"
	}
	return ""
}

// fitWidth returns the environment for the table and its first form that fits. If none does, it returns several tables
// with some of the columns each.
func (t *Table) fitWidth() (environment string, blocks []*Table) {
	varying := t.WithoutConstants(func(column int) bool { return column < t.Labels })
	forms := []*Table{t, varying, varying.narrow()}
	if form := firstFit(forms, columnWidth); form != nil {
		return "table", []*Table{form}
	}
	if t.spans != nil && len(t.Rows)*len(t.measures()) <= mostStackedRows {
		forms = append(forms, varying.stackMeasures(), varying.stackMeasures().narrow())
	}
	if form := firstFit(forms, pageWidth); form != nil {
		return "table*", []*Table{form}
	}
	return "table*", varying.narrow().splitColumns(pageWidth, (*Table).columnWidth)
}

// firstFit returns the first form of a table that fits a width, with low headings if those fit too. It returns nil if
// none fits.
func firstFit(forms []*Table, width float64) *Table {
	for _, form := range forms {
		low := *form
		low.lowHeads = true
		if low.width() <= width {
			return &low
		}
		if form.width() <= width {
			return form
		}
	}
	return nil
}

// pick returns a table with some of the columns.
func (t *Table) pick(columns []int) *Table {
	picked := *t
	picked.Head = sliceutil.Map(columns, func(i int) string { return t.Head[i] })
	picked.Right = sliceutil.Map(columns, func(i int) bool { return t.Right[i] })
	if t.Names != nil {
		picked.Names = sliceutil.Map(columns, func(i int) string { return t.Names[i] })
		picked.meanings = sliceutil.Map(columns, func(i int) string { return t.meanings[i] })
	}
	if t.spans != nil {
		picked.spans = sliceutil.Map(columns, func(i int) span { return t.spans[i] })
	}
	picked.Labels = sliceutil.Count(columns, func(i int) bool { return i < t.Labels })
	for _, shared := range picked.measures() {
		for _, i := range shared {
			picked.spans[i].columns = len(shared)
		}
	}
	picked.Rows = sliceutil.Map(t.Rows, func(row []string) []string {
		return sliceutil.Map(columns, func(i int) string { return row[i] })
	})
	return &picked
}

// WithoutConstants moves those of the movable columns that are the same in all rows to the caption.
func (t *Table) WithoutConstants(movable func(column int) bool) *Table {
	if len(t.Rows) < 2 || t.Labels == len(t.Head) {
		return t
	}
	var kept []int
	var constants, sizes, values []string
	for i, name := range t.Head {
		first := t.Rows[0][i]
		if !movable(i) || slices.ContainsFunc(t.Rows, func(row []string) bool { return row[i] != first }) {
			kept = append(kept, i)
		} else {
			first, _ = t.cutBold(i, first)
			if t.Names != nil && strings.HasSuffix(t.Names[i], "_count") &&
				slices.Contains(t.Names, strings.TrimSuffix(t.Names[i], "_count")) {
				sizes, values = append(sizes, name+" "+first), append(values, first)
			} else {
				constants = append(constants, name+" "+first)
			}
		}
	}
	if len(kept) == len(t.Head) || kept == nil {
		return t
	}
	varying := t.pick(kept)
	if len(sliceutil.Distinct(values)) == 1 {
		varying.Caption = textutil.Paragraph(t.Caption, "The sample size is "+values[0])
		sizes = nil
	}
	if constants = append(constants, sizes...); constants != nil {
		varying.Caption = textutil.Paragraph(varying.Caption, "In all rows: "+strings.Join(constants, "; "))
	}
	return varying
}

// narrow returns a copy of the table with each interval below its estimate, and with long text wrapped.
func (t *Table) narrow() *Table {
	narrow := t.pick(sliceutil.UpTo(len(t.Head)))
	for _, row := range narrow.Rows {
		for i, cell := range row {
			switch {
			case t.Right[i] && !strings.Contains(cell, "×"): // a power of ten applies to all three numbers
				row[i] = strings.Replace(cell, " [", "\n[", 1)
			case !t.Right[i] && display.Width(cell) > textWidth:
				cell = strings.ReplaceAll(cell, "),", "), ") // a mix of distributions has no spaces
				row[i] = strings.Join(wrapWords(cell, textWidth), "\n")
			}
		}
	}
	return narrow
}

// splitColumns divides the columns among tables that fit a page. Each repeats the labels, or as many of them
// as leave room for another column.
func (t *Table) splitColumns(page float64, widthOf func(*Table, int) float64) (blocks []*Table) {
	mostForLabels := page * 2 / 3
	var labels []int
	labelsWidth := 0.0
	for i := range t.Labels {
		w := widthOf(t, i)
		if labelsWidth+w > mostForLabels {
			break
		}
		labels = append(labels, i)
		labelsWidth += w
	}
	columns, width := slices.Clone(labels), labelsWidth
	for i := len(labels); i < len(t.Head); i++ {
		w := widthOf(t, i)
		if width+w > page && len(columns) > len(labels) {
			blocks = append(blocks, t.pick(columns))
			columns = slices.Clone(labels)
			width = labelsWidth
		}
		columns = append(columns, i)
		width += w
	}
	return append(blocks, t.pick(columns))
}

// splitRows divides the rows evenly among as few tables as fit a page each.
func (t *Table) splitRows() (parts []*Table) {
	heights := sliceutil.Map(t.Rows, func(row []string) int {
		return 1 + slices.Max(sliceutil.Map(row, func(cell string) int { return strings.Count(cell, "\n") }))
	})
	total := 0
	for _, h := range heights {
		total += h
	}
	count := max(1, (total+floatLines-1)/floatLines)
	target := (total + count - 1) / count
	from, lines := 0, 0
	cut := func(to int) {
		part := *t
		part.Rows = t.Rows[from:to]
		parts = append(parts, &part)
		from = to
		lines = 0
	}
	for row, h := range heights {
		if lines >= target || lines > 0 && lines+h > floatLines {
			cut(row)
		}
		lines += h
	}
	cut(len(t.Rows))
	return parts
}

// writeFloat writes the table as one float. A continuation has the number of the float before it.
func (t *Table) writeFloat(b *strings.Builder, environment string, continued bool) error {
	var out strings.Builder
	if err := t.writeTabular(&out); err != nil {
		return err
	}
	packages, tabular, _ := strings.Cut(t.withStyledCells(out.String()), "\n")
	// The padding outside the first and the last column would waste space.
	begin, body, _ := strings.Cut(tabular, "}\n")
	body = strings.Replace(body, "\\toprule\n", "\\toprule\n"+t.spanRow(), 1)
	tabular = strings.Replace(begin, "}{", "}{@{}", 1) + "@{}}\n" + body
	if !continued {
		b.WriteString(packages + "\n")
	}
	fmt.Fprintf(b, "\\begin{%s}\n\\centering\n", environment)
	switch {
	case t.Caption == "" && t.Label == "":
	case continued:
		b.WriteString("\\addtocounter{table}{-1}\n\\caption{Continued.}\n")
	default:
		caption := display.Line(strings.Join(strings.Fields(t.Caption), " "))
		fmt.Fprintf(b, "\\caption{%s}\n", display.LaTeX(caption))
		if t.Label != "" {
			fmt.Fprintf(b, "\\label{%s}\n", t.Label)
		}
	}
	fmt.Fprintf(b, "\\def\\fencetable{%%\n%s}\n%s\\end{%s}\n", strings.TrimSpace(tabular), fitToLine, environment)
	return nil
}

// width estimates the width of the table in points, in 7 pt Computer Modern. That is about its width in 8 pt Times.
func (t *Table) width() (points float64) {
	for i := range t.Head {
		points += t.columnWidth(i)
	}
	return points
}

func (t *Table) columnWidth(column int) float64 {
	const padding = 4
	widest := t.spanShare(column)
	pads := append([]string{""}, t.padding(column)...) // the heading has none
	for i, text := range t.typeset(column) {
		for line := range strings.SplitSeq(text+pads[i], "\n") {
			points := 0.0
			for _, r := range line {
				points += characterWidth(r)
			}
			widest = max(widest, points)
		}
	}
	return widest + padding
}

// characterWidth returns the approximate width of a character in 7 pt Computer Modern.
func characterWidth(r rune) float64 {
	switch {
	case strings.ContainsRune("ijl.,:;![]", r):
		return 2.3
	case r == ' ' || r == '-':
		return 2.7
	case strings.ContainsRune("frst()", r):
		return 3.2
	case r >= '0' && r <= '9' || strings.ContainsRune("acegoz", r):
		return 4
	case strings.ContainsRune("mwMW%&@+=<>±×−∞", r):
		return 6.6
	case unicode.IsUpper(r):
		return 6
	}
	return 4.5 * float64(max(1, display.Width(string(r))))
}
