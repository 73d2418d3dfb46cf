package frame

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"
	"golang.org/x/text/width"

	"fence/internal/colname"
	"fence/internal/input/duration"
	"fence/internal/input/table"
)

// An inference finds the kind of a column that no schema describes.
type inference struct {
	name             string
	isSheet          bool // see CSV.Sheet
	isLone           bool // the table has no other column
	hasPlainPoints   bool // 1.234 is no whole number
	acceptsSpellings bool // a number may have separators of thousands, or a decimal comma

	// respell returns a number or a duration as Go writes it.
	respell func(text string) (string, error)
}

// column returns the cells in the kind that they agree on, and a remark if that may not be the one that is meant.
func (in inference) column(cells *textCells) (_ Column, remark string) {
	if cells.areGaps() {
		col, _ := cells.as(Float)
		return col, ""
	}
	if in.isSheet && colname.IsOfVersions(in.name) {
		if col, ok := in.versions(cells); ok {
			return col, ""
		}
	}
	kinds := []Kind{Bool, Int, Float, Duration}
	if in.isSheet { // durations repeat, so it is faster to read each distinct one once
		kinds = kinds[:3]
	}
	if col, ok := cells.infer(kinds...); ok && (col.Kind() != Float || in.hasPlainPoints) {
		if !in.isSheet || col.Kind() != Float {
			return col, ""
		}
		if a, b := cells.twoSpellings(); a != "" {
			remark = fmt.Sprintf("column %s has the values %s and %s, which count as one number; "+
				"if they are versions, end its name in the word version", quoted(in.name), a, b)
		}
		return col, remark
	}
	text := in.text(cells)
	if in.isSheet && text.data.(texts).endInM() && !colname.IsOfTime(in.name) {
		return text, ""
	}
	numbers, refusal := in.numbers(text.data.(texts))
	if numbers.Kind() == Duration && !in.isSheet { // the caller may expect text
		return numbers, fmt.Sprintf("column %s is read as durations", quoted(in.name))
	} else if numbers.data != nil {
		return numbers, ""
	}
	text.Name = in.name
	if in.isSheet {
		text = text.withGapsAmongValues()
	}
	if _, err := text.Numbers(); err != nil && (refusal == nil || refusal == errLossy) {
		if _, areSizes := text.sizes(); !areSizes {
			refusal = errors.New(err.(*StrayError).Reason)
		}
	}
	if refusal != nil {
		remark = fmt.Sprintf("column %s is read as text: %v", quoted(in.name), refusal)
	}
	return text, remark
}

// text returns the cells as strings.
func (in inference) text(cells *textCells) Column {
	for i, flags := range cells.flags {
		from, to := cells.bounds(i)
		isEmpty := from == to && (flags != flagQuoted || in.isSheet)
		if isEmpty || in.isLone && flags == 0 && cells.cell(i) == loneMissing {
			cells.flags[i] |= flagGap
		}
	}
	c := cells.column()
	if in.isSheet { // a Mac may write ü as two code points
		c.data = c.data.(texts).edited(norm.NFC.String)
	}
	return c
}

// versions returns the cells as text if they are versions with a point, which numbers would confuse.
func (in inference) versions(cells *textCells) (Column, bool) {
	c := in.text(cells)
	t := c.data.(texts).edited(func(word string) string { // a spreadsheet may give a version a decimal comma
		if strings.Contains(word, ".") {
			return word
		}
		return strings.Replace(word, ",", ".", 1)
	})
	c.Name, c.data = in.name, t
	c = c.withGapsAmongValues()
	_, hasPoint := t.find(func(word string) bool { return strings.Contains(word, ".") })
	return c, hasPoint && c.HasVersions()
}

// withGapsAmongValues makes words such as n/a missing cells, if the other cells of a text column are times or versions.
func (c Column) withGapsAmongValues() Column {
	t := c.data.(texts)
	if !slices.ContainsFunc(t.words[1:], table.IsGap) {
		return c
	}
	blanked := c.WithMissing(mapTexts(t, table.IsGap))
	blanked.data = blanked.data.(texts).compact()
	if keys, err := blanked.meanings(); (keys.Kind() == Int || isAmbiguous(err)) && blanked.Gaps() < c.Len() {
		return blanked
	}
	return c
}

var errLossy = errors.New("converting its cells to numbers would lose zeros, digits, separators or units")

// numbers converts cells that are numbers or durations in another spelling than Go's. Otherwise it returns the zero
// Column, and an error if all cells are numbers nevertheless.
func (in inference) numbers(t texts) (Column, error) {
	var plain textCells
	var refusal error
	areNumbers, areLabels := true, true
	for _, word := range t.words {
		if word = trimBlanks(word); in.isSheet && strings.Contains(word, "\xef\xbc") { // full-width digits
			word = width.Narrow.String(word)
		}
		switch {
		case table.IsGap(word):
			plain.gap()
			continue
		case table.IsNumber(word):
			var err error
			word, err = in.respell(word)
			refusal, areLabels = cmp.Or(refusal, err), false
		default:
			d, err := plainDuration(word)
			if err != nil && in.isSheet {
				d, err = duration.ParseCell(word)
			}
			if err != nil {
				return Column{}, nil
			}
			// Zones are called 1d, and school years 2y.
			areLabels = areLabels && duration.Unit(strings.TrimLeft(word, "0123456789")) >= duration.Day &&
				len(word) == 2
			word, areNumbers = d.String(), false
		}
		_ = plain.add(word, false) // text cells take anything
	}
	kinds := []Kind{Duration}
	if in.acceptsSpellings {
		kinds = []Kind{Int, Float, Duration}
	}
	if col, ok := plain.infer(kinds...); ok && refusal == nil && !areLabels {
		return col.pick(mapped(t.at, func(k int32) int { return int(k) })).withoutEmptyMask(), nil
	}
	if areNumbers && !areLabels {
		refusal = cmp.Or(refusal, errLossy)
	}
	return Column{}, refusal
}

func (c Column) withoutEmptyMask() Column {
	if !c.HasMissing() {
		c.missing = nil
	}
	return c
}

// twoSpellings returns two of the first cells that differ as 3.1 and 3.10 do, or empty strings.
func (c *textCells) twoSpellings() (short, long string) {
	n := min(c.Len(), 1000)
	longer := map[string]string{}
	for i := range n {
		if text := c.cell(i); len(text) > 3 && text[len(text)-3] == '.' && text[len(text)-1] == '0' &&
			text[len(text)-2] != '0' {
			longer[text[:len(text)-1]] = text
		}
	}
	for i := 0; i < n && len(longer) > 0; i++ {
		if long := longer[c.cell(i)]; long != "" {
			return c.cell(i), long
		}
	}
	return "", ""
}
