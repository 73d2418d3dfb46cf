package frame

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"fence/internal/arith"
	"fence/internal/input/duration"
	"fence/internal/input/table"
	"fence/internal/lazyregexp"
)

// Numbers returns a text column as numbers or durations if all its cells are such, as 007, 12 ms, $9.40 and 9.5 MB/s
// are. Their unit becomes the column's, and a word such as n/a is a missing cell. It returns any other column as it is.
//
// It is an error if the cells differ in their unit, or if there are as many different numbers as other words, and at
// least two. Such a column has no order. The error names a cell to correct.
func (c Column) Numbers() (Column, error) {
	t, isText := c.data.(texts)
	if !isText || !t.mayBeNumbers() {
		return c, nil
	}
	of, first := numbered(t.numbers(), nil)
	amounts := make([]amount, len(first))
	var numbers, words []int32
	for k, row := range first {
		var ok bool
		if amounts[k], ok = parseAmount(t.text(row)); ok {
			numbers = append(numbers, int32(k))
		} else if !table.IsGap(t.text(row)) {
			words = append(words, int32(k))
		}
	}
	text := func(k int32) string { return quoted(t.text(first[k])) }
	switch {
	case numbers == nil || words != nil && len(numbers) < max(len(words), 2):
		return c, nil
	case words != nil:
		return c, &NumbersError{c.Name, text(words[0]) + " is not a number"}
	}
	unit := amounts[numbers[0]].unit
	for _, k := range numbers {
		if math.IsNaN(amounts[k].value) {
			return c, &NumbersError{c.Name, "the comma in " + text(k) + " could mean two things"}
		} else if amounts[k].unit != unit {
			return c, &NumbersError{c.Name, text(k) + " and " + text(numbers[0]) + " differ in their unit"}
		}
	}
	numbersOnly := owned(picked(mapped(amounts, func(a amount) float64 { return a.value }), of), nil)
	c.data, c.missing = numbersOnly.data, numbersOnly.missing
	if unit == unitOfDurations {
		c.data = picked(mapped(amounts, func(a amount) time.Duration { return a.duration }), of)
	} else if unit != "" {
		c.Meta.Unit = unit
	}
	return c, nil
}

// A NumbersError reports a column of numbers that some cell has made text.
type NumbersError struct {
	Column string
	Reason string // names the cell
}

func (e *NumbersError) Error() string {
	return fmt.Sprintf("column %q holds text, since %s; correct that cell, or leave its row out", e.Column, e.Reason)
}

// mayBeNumbers spares a column of names, identifiers or timestamps the search for its distinct cells. Of many words, it
// looks at a sample from all parts.
func (t texts) mayBeNumbers() bool {
	const sample = 500
	isNumber := func(word string) bool {
		_, ok := parseAmount(word)
		return ok
	}
	if len(t.words) > len(t.at)+1 {
		t = t.compact()
	}
	if len(t.words) <= sample {
		_, found := t.find(isNumber)
		return found
	}
	numbers := 0
	for i := range sample {
		numbers += arith.One[int](isNumber(t.words[i*len(t.words)/sample]))
	}
	return numbers > sample/4
}

// An amount is a number with a unit. Its value is NaN if it has none, or if its spelling is ambiguous.
type amount struct {
	value    float64
	unit     string
	duration time.Duration
}

const unitOfDurations = "duration"

// unitAfterNumber matches a unit. Most single letters are rather part of a name, as in zone 1a.
var unitAfterNumber = lazyregexp.New(`^(\p{Sc}|%|[kKMGTBx×]|[\pL°]{2,6}|\pL{1,6}/\pL{1,6})$`)

func parseAmount(text string) (a amount, ok bool) {
	a.value = math.NaN()
	text = strings.TrimSpace(text)
	if text == "" || 'A' <= text[0] && text[0] <= 'z' && text[0] != 'P' {
		return a, false
	}
	number := strings.TrimRightFunc(text, func(r rune) bool { return r < '0' || r > '9' })
	a.unit = strings.TrimSpace(text[len(number):])
	if a.unit != "" || strings.Contains(text, " days ") {
		if d, err := duration.ParseCell(text); err == nil {
			return amount{milliseconds(d), unitOfDurations, d}, true
		}
	}
	unsigned := strings.TrimPrefix(number, "-")
	if r, size := utf8.DecodeRuneInString(unsigned); a.unit == "" && unicode.Is(unicode.Sc, r) {
		a.unit, number = string(r), number[:len(number)-len(unsigned)]+strings.TrimSpace(unsigned[size:])
	}
	plain, isNumber := table.Respell(number)
	if !isNumber || a.unit != "" && !unitAfterNumber.MatchString(a.unit) {
		return a, false
	}
	if x, err := strconv.ParseFloat(plain, 64); err == nil {
		a.value = x
	}
	return a, true
}
