package table

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
)

// mostSummed is how many rows are added up where the sums can only lead to a remark. Adding parses each number a second time.
const mostSummed = 5000

// Cautious is true if rows or cells were left as they are, for fear that Fence wrote the file.
type Cautious bool

// keepsAll reports whether Fence may have written the file from a frame. Then every row is data, whatever it looks like.
func (t *Reader) keepsAll() bool { return t.in.KeepRows && !t.Foreign && !t.CRLF }

// isData tells data from a repeated header and from totals, and adds it to the sums.
func (t *Reader) isData(row Row) bool {
	if t.repeatsHeader(row) {
		if !t.keepsAll() {
			t.note(row, "repeats the header and is left out")
			return false
		}
		t.Cautious = true
		t.note(row, "repeats the header, and is kept")
	}
	if t.summed = t.isTotals(row); t.summed {
		t.note(row, "is left out as a row of totals")
		for i := range t.columns {
			t.columns[i].part = 0
		}
		return false
	}
	if t.rows < timeSample && !row.wraps && timeOfDay.MatchString(row.Cells[0].Text) {
		t.timedRows++
	}
	if t.rows++; t.rows > mostSummed && t.keepsAll() {
		return true
	}
	for i, cell := range row.Cells {
		if c := &t.columns[i]; cell.figure() {
			c.figures++
			if !math.IsNaN(c.sum) {
				x := t.value(c, cell.Text)
				c.sum, c.part = c.sum+x, c.part+x
			}
		} else if cell.filled() {
			c.words++
		}
	}
	return true
}

func (t *Reader) repeatsHeader(row Row) bool {
	return slices.EqualFunc(row.Cells, t.Names, func(c Cell, name string) bool { return c.Text == name && !c.figure() }) &&
		slices.ContainsFunc(t.columns, func(c column) bool { return c.onlyFigures() })
}

// isTotals reports whether a row sums up those above it. Its label is not enough, since a service may be called total.
func (t *Reader) isTotals(row Row) bool {
	at := row.first()
	if at < 0 || t.rows == 0 || at == 0 && row.Cells[0].figure() {
		return false
	}
	label, first := labelOf(row.Cells[at].Text), t.columns[0]
	switch {
	case label == noLabel: // only the first row without a first cell is suspect
		if at == 0 || t.rows < 2 || first.figures+first.words < t.rows || !t.addsUp(row, sumLabel) {
			return false
		}
	case t.keepsAll():
	case t.summed, t.columns[at].onlyFigures() && !t.in.KeepRows:
		return true
	case t.addsUp(row, label) && (t.rows > 1 || strings.TrimSpace(t.in.text) == ""): // the second row may equal the first by chance
		return true
	}
	t.Cautious = true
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
		if label == sumLabel && (near(c.sum) || near(c.part)) || label == meanLabel && near(c.sum/float64(c.figures)) {
			proved = proved || x != 0
		} else if i != at && cell.filled() && cell.Text != "-" {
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
)

// labelOf goes by the first word of a cell.
func labelOf(text string) int {
	if end := strings.IndexAny(text, " :("); end >= 0 {
		text = text[:end]
	}
	switch strings.ToLower(text) {
	case "total", "totals", "subtotal", "grand", "sum", "overall",
		"summe", "gesamt", "gesamtergebnis", "ergebnis", "somme", "totale", "totaal", "suma", "итого", "合计", "合計":
		return sumLabel
	case "average", "avg", "mean", "mittelwert":
		return meanLabel
	case "median", "min", "max", "count":
		return otherLabel
	}
	return noLabel
}
