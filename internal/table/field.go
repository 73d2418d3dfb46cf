package table

import (
	"strconv"
	"strings"
	"time"
)

// Field returns a text as a field of CSV. It is in quotes where a reader would split, trim or skip it otherwise. Where a spreadsheet
// would run it as a formula, it is in quotes and has an apostrophe before it, which a [Reader] takes away again.
func Field(text string, comma byte) string {
	if isFormula(text) {
		return Quote("'" + text)
	}
	if needsQuotes(text, comma) {
		return Quote(text)
	}
	return text
}

// Quote puts a text in quotes.
func Quote(text string) string { return `"` + strings.ReplaceAll(text, `"`, `""`) + `"` }

func needsQuotes(text string, comma byte) bool {
	return text == "" || strings.ContainsAny(text, ",\"\r\n#\ufeff") || strings.IndexByte(text, comma) >= 0 || strings.TrimSpace(text) != text
}

// isFormula reports whether a text begins as a formula does, and is no number, duration or lone sign. Apostrophes before it do
// not count, so that a text's own are told from ours.
func isFormula(text string) bool {
	text = strings.TrimLeft(text, "'")
	if text == "" || text == "-" || text == "+" || strings.IndexByte("=+-@\t\r", text[0]) < 0 {
		return false
	}
	if _, err := strconv.ParseFloat(text, 64); err == nil {
		return false
	}
	_, err := time.ParseDuration(text)
	return err != nil
}

// NeedsQuotedNames reports whether the text reads back equal only below a header whose names are all in quotes.
func NeedsQuotedNames(text string, comma byte) bool {
	return isFormula(text) && needsQuotes("'"+text, comma)
}

// unguard takes away the apostrophes that Field added. Files of earlier versions have none, and no quotes without need. So an
// apostrophe is ours if there are such quotes: around its cell or, where the cell needs them anyway, around all names. Only where
// every name needs quotes as well does an earlier file lose an apostrophe before a formula.
func (t *Reader) unguard(row Row) {
	for i, c := range row.Cells {
		if c.Quoted && strings.HasPrefix(c.Text, "'") && isFormula(c.Text) && (t.guarded || !needsQuotes(c.Text, t.in.Comma)) {
			row.Cells[i].Text = c.Text[1:]
		}
	}
}
