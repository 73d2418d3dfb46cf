package frame

import (
	"cmp"
	"math"
	"strings"

	"fence/internal/input/table"
	"fence/internal/lazyregexp"
)

// Sizes such as 512B, 4KB and 1MB are ordered, but never converted to numbers: 4KB may be 4,000 or 4,096 bytes, which
// changes a mean, but hardly an order.

// sizeUnit splits a unit into a prefix, the i of a binary prefix, and the rest.
var sizeUnit = lazyregexp.New(`^(?:([kKMGT])(i?))?((?:[Bb]|bit|Hz|[bB]ps|W)?(?:/s)?)$`)

// A size is an amount in a unit without a prefix.
type size struct {
	value  float64
	unit   string // "" if the text names none, as in 4K
	isBare bool   // it has no prefix either
}

func parseSize(text string) (size, bool) {
	a, ok := parseAmount(text)
	parts := sizeUnit.FindStringSubmatch(a.unit)
	if !ok || parts == nil || math.IsNaN(a.value) {
		return size{}, false
	}
	prefix, isBinary := strings.ToUpper(parts[1]), parts[2] != ""
	s := size{value: a.value, unit: parts[3], isBare: a.unit == ""}
	if prefix == "" {
		return s, true
	}
	step := 1000.0
	if isBinary {
		step = 1024
	}
	for range strings.Index("KMGT", prefix) + 1 {
		s.value *= step
	}
	return s, true
}

// sizesOf returns some texts as numbers in one unit, with NaN for a word such as n/a. It reports false if another text
// is no size, if they measure different things, or if one lacks its unit, as 8 does beside 4MB.
func sizesOf(words []string) (values []float64, ok bool) {
	values = make([]float64, len(words))
	unit, lacksUnit := "", false
	for i, word := range words {
		if table.IsGap(word) {
			values[i] = math.NaN()
			continue
		}
		s, ok := parseSize(word)
		unit = cmp.Or(unit, s.unit)
		if !ok || s.unit != "" && s.unit != unit {
			return nil, false
		}
		values[i] = s.value
		lacksUnit = lacksUnit || s.isBare && s.value != 0
	}
	return values, unit == "" || !lacksUnit
}

// sizes returns a text column as numbers that have the order of its sizes.
func (c Column) sizes() (Column, bool) {
	t := c.data.(texts).compact()
	values, ok := sizesOf(t.words)
	if !ok {
		return c, false
	}
	return owned(picked(values, t.at), nil), true
}

// meetsSize is like [Column.Meets] for a text column of sizes. It reports false if the cells or the value are none.
func (c Column) meetsSize(wanted signs, value string) (keep []bool, ok bool) {
	t := c.data.(texts).compact()
	values, ok := sizesOf(append([]string{value}, t.words...))
	if !ok || math.IsNaN(values[0]) {
		return nil, false
	}
	meets := func(x float64) bool { return !math.IsNaN(x) && wanted[cmp.Compare(x, values[0])+1] }
	return picked(mapped(values[1:], meets), t.at), true
}
