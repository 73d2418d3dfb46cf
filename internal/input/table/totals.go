package table

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"fence/internal/input/textfile"
)

// isData tells data from a repeated header and from totals.
func (t *Reader) isData(row Row) bool {
	if t.repeatsHeader(row) {
		t.note(row, "repeats the header and is left out")
		return false
	}
	label := row.label()
	if t.summed = !t.in.KeepTotals && t.isTotals(row, label); t.summed {
		t.note(row, "is left out as a row of totals")
		for i := range t.tally() {
			t.columns[i].part = 0
		}
		return false
	}
	t.watchLastRow(row, label)
	if t.rows < timeSample && !row.wraps && timeOfDay.MatchString(row.Cells[0].Text) {
		t.timedRows++
	}
	t.lacksFirstCell = t.lacksFirstCell || !row.Cells[0].filled()
	t.rows++
	if t.in.Kept == nil {
		for i, cell := range row.Cells {
			t.count(&t.columns[i], cell)
		}
		t.tallied++
	}
	return true
}

// tally returns the columns, after it has counted and added up all rows so far.
func (t *Reader) tally() []column {
	for ; t.tallied < t.rows; t.tallied++ {
		for i := range t.columns {
			t.count(&t.columns[i], Cell{Text: t.in.Kept(t.tallied, i)})
		}
	}
	return t.columns
}

func (t *Reader) count(c *column, cell Cell) {
	switch {
	case cell.figure():
		c.figures++
	case !cell.filled() || IsGap(cell.Text):
		return
	default:
		c.words++
		if !IsNumber(withoutUnit(cell.Text)) {
			return
		}
	}
	c.values++
	if !math.IsNaN(c.sum) {
		x := t.value(c, cell.Text)
		c.sum += x
		c.part += x
		if c.values == 1 {
			c.first = x
		}
		c.varies = c.varies || x != c.first
	}
}

// withoutUnit returns the number in a cell such as $10.50, 9 MB or 40%.
func withoutUnit(text string) string {
	isCurrency := func(r rune) bool { return r == ' ' || r >= '$' && unicode.Is(unicode.Sc, r) }
	if text = strings.TrimLeftFunc(text, isCurrency); text == "" || text[0] > '9' || len(text) > 30 {
		return ""
	}
	return strings.TrimRightFunc(text, func(r rune) bool { return r < '0' || r > '9' })
}

func (t *Reader) repeatsHeader(row Row) bool {
	return slices.EqualFunc(row.Cells, t.Names, func(c Cell, name string) bool { return c.Text == name && !c.figure() }) &&
		slices.ContainsFunc(t.tally(), func(c column) bool { return c.onlyFigures() })
}

// watchLastRow prepares the error for a table that ends in a row of data with the label of a sum. Keeping that row may
// count everything twice, and dropping it may lose a setting such as total order.
func (t *Reader) watchLastRow(row Row, label int) {
	if label == noLabel {
		t.ambiguous = nil
	}
	if label != sumLabel {
		return // an average may follow the total
	}
	name := row.Cells[row.first()].Text
	isUsualName := name == t.nameLikeSum // an earlier Subtotal does not make a Total data
	t.nameLikeSum = strings.Clone(name)
	t.ambiguous = nil
	hasTime := slices.ContainsFunc(row.Cells, func(c Cell) bool { return c.figure() && !c.numeric() })
	isAmount := func(c Cell) bool { return c.numeric() || IsNumber(withoutUnit(c.Text)) }
	hasAmount := slices.ContainsFunc(row.Cells, isAmount)
	if t.in.KeepRows || t.in.KeepTotals || t.rows == 0 || isUsualName || hasTime || !hasAmount {
		return
	}
	t.ambiguous = &Error{Line: row.Line, Column: 1, Reason: fmt.Sprintf("%q is labelled as a total, but its numbers "+
		"do not show that it sums the rows above; if it is a total, delete the line, and if it is data, move it up "+
		"to just below the header", textfile.Clip(strings.TrimSpace(row.text)))}
}

// label returns what the first filled cell of a row says of its numbers.
func (r Row) label() int {
	at := r.first()
	if at < 0 {
		return noLabel
	}
	return labelOf(r.Cells[at].Text)
}

// isTotals reports whether a row sums up those above it. Its label is not enough, since a service may be called total.
func (t *Reader) isTotals(row Row, label int) bool {
	at := row.first()
	if at < 0 || t.rows == 0 || at == 0 && row.Cells[0].figure() {
		return false
	}
	if label == noLabel && (at == 0 || t.lacksFirstCell) { // only the first row without a first cell is suspect
		return false
	}
	t.tally()
	switch {
	case label == noLabel:
		if t.rows < 2 || !t.addsUp(row, noLabel) {
			return false
		}
	case label == allLabel:
		return t.rows > 1 && (t.addsUp(row, sumLabel) || t.addsUp(row, meanLabel))
	case t.summed:
		return true
	case label == meanLabel && t.hasStatistics: // it is one more of them
		return false
	case t.columns[at].onlyFigures() && !t.in.KeepRows &&
		(label != otherLabel || !t.in.KeepMarked || t.startsWithTimes()):
		return true // but in a table of results, max may be a setting
	case t.addsUp(row, label) && (t.rows > 1 || strings.TrimSpace(t.in.text) == ""): // the second row may equal the first by chance
		return true
	}
	t.hasStatistics = t.hasStatistics || label == otherLabel
	t.note(row, "may be a row of totals, and is kept")
	return false
}

// addsUp reports whether the numbers of a row are the sums or means that its label announces. Zeros prove nothing.
func (t *Reader) addsUp(row Row, label int) (proved bool) {
	at := row.first()
	for i, cell := range row.Cells {
		c := &t.columns[i]
		x := t.value(c, cell.Text)
		near := func(y float64) bool { return math.Abs(x-y) <= 0.005*math.Abs(y) } // cells are saved as they are shown, rounded
		isSum := (label == sumLabel || label == noLabel) && (near(c.sum) || near(c.part))
		isMean := near(c.sum / float64(c.values))
		// A row of totals may have an average, but a column with one value is more likely a setting.
		isAverage := isMean && c.varies || strings.HasSuffix(cell.Text, "%")
		switch {
		case isSum, label == meanLabel && isMean:
			proved = proved || x != 0
		case label == sumLabel && t.rows > 1 && isAverage:
		case i != at && cell.filled() && !IsGap(cell.Text):
			return false
		}
	}
	return proved
}

// value returns the number in a cell, or NaN.
func (t *Reader) value(c *column, text string) float64 {
	if digits, scale, ok := Decimal(text); ok && (c.mark == '.' || scale == 1 && text[len(text)-1] != '.') {
		return float64(digits) / float64(scale)
	}
	if !IsNumber(text) {
		text = withoutUnit(text)
	}
	text, unit := CutUnit(text)
	if c.mark != '.' || strings.ContainsFunc(text, func(r rune) bool { return r < '.' || r > '9' }) {
		text = respell(text, cmp.Or(c.mark, t.guess(text), '.'))
	}
	x, err := strconv.ParseFloat(text, 64)
	if err != nil {
		return math.NaN()
	}
	return float64(x * float64(max(unit, 1)))
}

// What the first cell of a row says of its numbers.
const (
	noLabel = iota
	sumLabel
	meanLabel
	otherLabel
	allLabel // as pandas calls its margins, and people a setting
)

// labelOf goes by the first word of a cell.
func labelOf(text string) int {
	word := text
	for i := range len(text) {
		if b := text[i]; b == ' ' || b == ':' || b == '(' {
			word = text[:i]
			break
		} else if b < 'A' {
			return noLabel
		}
	}
	switch strings.ToLower(word) {
	case "grand": // as in Grand Total, but not in Grand Rapids
		return labelOf(strings.TrimSpace(text[len(word):]))
	case "total", "totals", "subtotal", "sum", "overall",
		"summe", "gesamt", "gesamtergebnis", "ergebnis", "somme", "totale", "totaal", "suma", "итого", "合计", "合計":
		return sumLabel
	case "average", "avg", "mean", "mittelwert":
		return meanLabel
	case "median", "min", "max", "count":
		return otherLabel
	case "all":
		return allLabel
	}
	return noLabel
}
