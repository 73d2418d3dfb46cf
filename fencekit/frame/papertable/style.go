package papertable

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/arith"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// A Style holds an author's settings for a column.
type Style struct {
	Names    map[string]string // replace cells, by their [frame.Column.Keys]
	Decimals *int
	Bold     string // "min", "max", "row-min", "row-max" or ""
}

// rename replaces the cells whose values have names. It reports whether all have.
func (s Style) rename(c frame.Column, cells []string) (all bool) {
	if len(s.Names) == 0 {
		return false
	}
	all = true
	for row, key := range c.Keys() {
		cells[row] = cmp.Or(s.Names[key], cells[row])
		all = all && s.Names[key] != ""
	}
	return all
}

// neededDecimals returns the chosen decimals, or more if x would become 0, or if it may be an availability that would
// gain a nine.
func neededDecimals(x float64, decimals int) int {
	switch {
	case x != 0 && math.Round(x*math.Pow10(decimals)) == 0:
		return -exponent(x)
	case 99.9 < x && x < 100 || 0.999 < x && x < 1:
		return max(decimals, arith.NinesDigits(x)-1-exponent(x))
	}
	return decimals
}

// withDecimals writes a number with its neededDecimals.
func withDecimals(x float64, decimals int, round func(float64) float64) string {
	if !isFinite(x) || x == 0 {
		return formatFixed(x, decimals)
	}
	decimals = neededDecimals(x, decimals)
	scale := math.Pow10(min(decimals, 300))
	return formatFixed(round(arith.Round(x*scale, 14))/scale, decimals)
}

// withDecimals writes the estimate with the author's decimals. It rounds limits outwards, so no interval narrows.
func (e estimate) withDecimals(n notation, decimals int, plusMinus bool) string {
	hasInterval := e.hasInterval()
	e, power := e.scale(n)
	decimals = neededDecimals(e.value, decimals)
	text := withDecimals(e.value, decimals, math.Round)
	switch {
	case hasInterval && plusMinus && e.isSymmetric():
		text += " ± " + withDecimals(max(e.value-e.low, e.high-e.value, math.Pow10(-decimals)), decimals, math.Ceil)
		if power != "" {
			text = "(" + text + ")"
		}
	case hasInterval:
		low, high := withDecimals(e.low, decimals, math.Floor), withDecimals(e.high, decimals, math.Ceil)
		text += " [" + low + ", " + high + "]"
	}
	return text + power
}

// findBold returns the bold rows of each column, and a sentence that explains them.
func (b *builder) findBold() (bold map[string][]bool, sentence string) {
	bold = map[string][]bool{}
	var phrases []string
	overlaps, isRounded := "", false
	for _, name := range b.o.Columns {
		c := b.columns[name]
		goal, byRow := strings.CutPrefix(b.o.Styles[name].Bold, "row-")
		if goal == "" || !isNumeric(c) {
			continue
		}
		estimates, best := b.comparableEstimates(c), "the lowest"
		if slices.ContainsFunc(estimates, estimate.hasInterval) {
			overlaps = ", and any value whose interval overlaps that of the best"
			isRounded = isRounded || b.o.Styles[name].Decimals != nil
		}
		if goal == "max" {
			best = "the highest"
			for row, e := range estimates {
				estimates[row] = estimate{-e.value, -e.high, -e.low}
			}
		}
		bold[name] = make([]bool, len(estimates))
		groups, scope := b.groupComparedRows(byRow)
		for _, rows := range groups {
			markLowest(bold[name], estimates, rows)
		}
		phrases = append(phrases, best+" value of “"+c.Heading().Words+"”"+scope)
	}
	if phrases == nil {
		return nil, ""
	}
	if isRounded {
		overlaps += " before rounding"
	}
	return bold, "In bold: " + textutil.Join(phrases, "and") + overlaps
}

// groupComparedRows returns the groups of the frame's rows that each have a best one, and a phrase that names them.
func (b *builder) groupComparedRows(byRow bool) (groups [][]int, scope string) {
	all := sliceutil.UpTo(b.f.Rows())
	across, ok := b.columns[b.o.Across]
	if ok {
		groups = evidence.GroupRows(all, across)
	}
	switch {
	case !ok || len(groups) == len(all): // the cells form one column or one row
		return [][]int{all}, ""
	case !byRow:
		return groups, " in each column"
	}
	var labels []frame.Column
	for _, name := range b.o.Parameters {
		if len(evidence.GroupRows(all, across, b.columns[name])) > len(groups) { // see withoutImplied
			labels = append(labels, b.columns[name])
		}
	}
	return evidence.GroupRows(all, labels...), " in each row"
}

// comparableEstimates returns the estimates of a column. A baseline is 0, and a value without an interval is its own
// limits.
func (b *builder) comparableEstimates(c frame.Column) []estimate {
	estimates := b.estimates(c, 1)
	for row, isBaseline := range evidence.BaselineOf(b.f, c.Name).Rows {
		switch e := &estimates[row]; {
		case isBaseline:
			*e = estimate{}
		case !e.hasInterval():
			e.low, e.high = e.value, e.value
		case e.hasOnlyUpperLimit():
			e.value = e.high
		case math.IsNaN(e.value):
			e.value = e.low
		}
	}
	return estimates
}

// markLowest marks the lowest estimates in some rows, and those that overlap one of them. A missing limit overlaps.
func markLowest(marked []bool, estimates []estimate, rows []int) {
	rows = sliceutil.Where(rows, func(row int) bool { return !math.IsNaN(estimates[row].value) })
	lowest, reach := math.Inf(1), math.Inf(1)
	for _, row := range rows {
		if e := estimates[row]; e.value < lowest {
			lowest, reach = e.value, e.high
		} else if e.value == lowest {
			reach = max(reach, e.high)
		}
	}
	for _, row := range rows {
		marked[row] = !(estimates[row].low > reach)
	}
}

// boldMark encloses a bold cell, as in Markdown. Plain text keeps it.
const boldMark = "**"

// cutBold returns a cell without its marks, and whether it is bold. Only numeric results can be, so a user's text is
// never taken for markup.
func (t *Table) cutBold(column int, cell string) (text string, isBold bool) {
	if column < t.Labels || !t.Right[column] || !strings.HasPrefix(cell, boldMark) {
		return cell, false
	}
	return strings.ReplaceAll(cell, boldMark, ""), true
}

// withStyledCells sets the bold cells in the result of writeTabular, which has a line for each row, and aligns the
// estimates.
func (t *Table) withStyledCells(tabular string) string {
	const rule, separator, end = "\\midrule\n", " & ", " \\\\\n"
	head, body, _ := strings.Cut(tabular, rule)
	lines := strings.Split(body, end)
	pads := sliceutil.Map(sliceutil.UpTo(len(t.Head)), t.padding)
	for i, row := range t.Rows {
		cells := strings.Split(lines[i], separator)
		for column, cell := range row {
			if _, isBold := t.cutBold(column, cell); isBold {
				cells[column] = `\textbf{\boldmath ` + cells[column] + "}"
			}
			if pad := pads[column][i]; pad != "" {
				cells[column] += `\phantom{` + strings.ReplaceAll(display.LaTeX(pad), " ", "~") + "}"
			}
		}
		lines[i] = strings.Join(cells, separator)
	}
	return head + rule + strings.Join(lines, end)
}

// The forms of markup, by its first character.
var (
	textMarkup  = map[byte]string{'_': "_%s", '^': "^%s", '\\': "%s"}
	htmlMarkup  = map[byte]string{'_': "<sub>%s</sub>", '^': "<sup>%s</sup>", '\\': "<i>%s</i>"}
	latexMarkup = map[byte]string{'_': `\textsubscript{%s}`, '^': `\textsuperscript{%s}`, '\\': `\textit{%s}`}
)

// markupIn returns a function that typesets the markup of the author's names in escaped text.
func (t *Table) markupIn(forms map[byte]string, escape func(string) string) func(string) string {
	var oldNew []string
	for _, name := range t.Markup {
		for _, match := range display.Markup.FindAllStringSubmatch(name, -1) {
			oldNew = append(oldNew, escape(match[0]), fmt.Sprintf(forms[match[0][0]], escape(match[1])))
		}
	}
	return strings.NewReplacer(oldNew...).Replace
}
