package papertable

import (
	"fmt"
	"html"
	"slices"
	"strings"

	"fence/internal/display"
	"fence/internal/sliceutil"
)

// TextWidth is the width of a table as text, unless a single cell needs more.
const TextWidth = 80

const gutter = "  "

// mostHeadLines is the height of the highest heading in text.
const mostHeadLines = 3

// wrapHead wraps a heading. If it takes several lines, a unit of several words begins a new one.
func wrapHead(head string, width int) []string {
	head = display.Line(strings.Join(strings.Fields(head), " "))
	i := strings.LastIndex(head, " (")
	if i > 0 && display.Width(head) > width && strings.Count(head[i:], " ") > 1 {
		return append(wrapWords(head[:i], width), wrapWords(head[i:], width)...)
	}
	return wrapWords(head, width)
}

// wrapWords is like [display.Wrap], but keeps markup such as P_{late write} on one line, so that it is still found.
func wrapWords(text string, width int) []string {
	const tie = "\ue000" // for private use
	if !strings.Contains(text, "{") {
		return display.Wrap(text, width)
	}
	text = display.Markup.ReplaceAllStringFunc(text, func(m string) string { return strings.ReplaceAll(m, " ", tie) })
	lines := display.Wrap(text, width)
	for i, line := range lines {
		lines[i] = strings.ReplaceAll(line, tie, " ")
	}
	return lines
}

// leastWidth returns the width of a column whose heading may take a number of lines.
func (t *Table) leastWidth(column, lines int) (width int) {
	for _, row := range t.Rows {
		width = max(width, display.Width(display.Line(row[column])))
	}
	width = widenHead(t.Head[column], width, lines)
	return max(width, slices.Max(sliceutil.Map(wrapHead(t.Head[column], width), display.Width)))
}

// widenHead increases a width until a heading takes at most the given number of lines.
func widenHead(head string, width, lines int) int {
	for len(wrapHead(head, width)) > lines {
		width++
	}
	return width
}

// textBlocks divides the columns among tables that fit TextWidth.
func (t *Table) textBlocks() []*Table {
	return t.splitColumns(float64(TextWidth+len(gutter)), func(t *Table, column int) float64 {
		return float64(t.leastWidth(column, mostHeadLines) + len(gutter))
	})
}

// IsWide reports whether the columns do not fit side by side as text.
func (t *Table) IsWide() bool { return len(t.textBlocks()) > 1 }

// Text returns the table as aligned text, followed by its caption. Columns that do not fit continue below.
func (t *Table) Text() string {
	plain := t.markupIn(textMarkup, display.Line)
	t = new(*t)
	t.Head = sliceutil.Map(t.Head, plain)
	t.Rows = sliceutil.Map(t.Rows, func(row []string) []string { return sliceutil.Map(row, plain) })
	text := strings.Join(sliceutil.Map(t.textBlocks(), (*Table).alignText), "\n")
	for line := range strings.Lines(plain(t.Caption)) {
		text += display.Hang(TextWidth, "", strings.TrimSpace(line))
	}
	return text
}

// textWidths returns the widths of the columns with the lowest headings that fit.
func (t *Table) textWidths() []int {
	widths := make([]int, len(t.Head))
	for lines := 1; ; lines++ {
		total := len(gutter) * (len(widths) - 1)
		for i := range widths {
			widths[i] = t.leastWidth(i, lines)
			total += widths[i]
		}
		if total <= TextWidth || lines == mostHeadLines {
			return widths
		}
	}
}

// alignText returns the headings and the rows as text.
func (t *Table) alignText() string {
	widths := t.textWidths()
	var heads [][]string // from the bottom up
	for i, head := range t.Head {
		lines := wrapHead(head, widths[i])
		for k := range lines {
			if k == len(heads) {
				heads = append(heads, make([]string, len(t.Head)))
			}
			heads[k][i] = lines[len(lines)-1-k]
		}
	}
	slices.Reverse(heads)
	var b strings.Builder
	for _, row := range slices.Concat(heads, t.Rows) {
		line := ""
		for i, cell := range sliceutil.Map(row, display.Line) {
			padding := strings.Repeat(" ", max(0, widths[i]-display.Width(cell)))
			if t.Right[i] {
				line += padding + cell + gutter
			} else {
				line += cell + padding + gutter
			}
		}
		b.WriteString(strings.TrimRight(line, " ") + "\n")
	}
	return b.String()
}

// Markdown returns the table in GitHub's Markdown, followed by its caption.
func (t *Table) Markdown() string {
	var b strings.Builder
	write := func(cells []string) { b.WriteString("| " + strings.Join(cells, " | ") + " |\n") }
	write(sliceutil.Map(t.Head, display.Markdown))
	write(sliceutil.Map(t.Right, func(right bool) string {
		if right {
			return "---:"
		}
		return ":---"
	}))
	for _, row := range t.Rows {
		cells := make([]string, len(row))
		for i := range row {
			cell, isBold := t.cutBold(i, row[i])
			cells[i] = display.Markdown(cell)
			if isBold {
				cells[i] = boldMark + cells[i] + boldMark
			}
		}
		write(cells)
	}
	if t.Caption != "" {
		b.WriteString("\n" + display.Paragraphs(t.Caption) + "\n")
	}
	return t.markupIn(htmlMarkup, display.Markdown)(b.String())
}

// HTML returns a table of [FromFrame] as a fragment of a page. Column names and details are folded below the
// caption. It sets no colour, so it suits any theme.
func (t *Table) HTML(details ...string) string {
	var b strings.Builder
	escape := func(text string) string { return html.EscapeString(display.Line(text)) }
	withBreaks := func(text string) string {
		return strings.Join(sliceutil.Map(strings.Split(strings.ReplaceAll(text, "\r\n", "\n"), "\n"), escape), "<br>")
	}
	style := func(column int) string { // JupyterLab's style sheet overrides the attribute align
		if t.Right[column] {
			return `style="text-align:right"`
		}
		return `style="text-align:left"`
	}
	tips := sliceutil.Map(sliceutil.UpTo(len(t.Head)), func(i int) string {
		return strings.TrimSuffix(t.Names[i]+": "+t.meanings[i], ": ")
	})
	b.WriteString("<table cellspacing=\"0\" cellpadding=\"6\">\n<thead>\n<tr>")
	for i, head := range t.Head {
		fmt.Fprintf(&b, `<th %s title="%s">%s</th>`, style(i), escape(tips[i]), withBreaks(head))
	}
	b.WriteString("</tr>\n</thead>\n<tbody>\n")
	for _, row := range t.Rows {
		b.WriteString("<tr>")
		for i, cell := range sliceutil.Map(row, withBreaks) {
			if t.Right[i] { // a number may break only before its interval
				cell = strings.Replace(strings.ReplaceAll(cell, " ", "&nbsp;"), "&nbsp;[", " [", 1)
			}
			if text, isBold := t.cutBold(i, cell); isBold {
				cell = "<b>" + text + "</b>"
			}
			fmt.Fprintf(&b, "<td %s>%s</td>", style(i), cell)
		}
		b.WriteString("</tr>\n")
	}
	fmt.Fprintf(&b, "</tbody>\n</table>\n<p>%s</p>\n", escape(strings.Join(strings.Fields(t.Caption), " ")))
	b.WriteString("<details><summary>Column names and parameters</summary>\n<ul>\n")
	for _, text := range slices.Concat(tips, details) {
		if text != "" {
			fmt.Fprintf(&b, "<li>%s</li>\n", escape(text))
		}
	}
	return t.markupIn(htmlMarkup, escape)(b.String()) + "</ul>\n</details>\n"
}
