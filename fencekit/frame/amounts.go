package frame

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"fence/internal/arith"
	"fence/internal/colname"
	"fence/internal/input/duration"
	"fence/internal/input/table"
	"fence/internal/lazyregexp"
)

// Numbers returns a text column as numbers or durations if all its cells are such, as 007, 12 ms, $9.40 and 9.5 MB/s
// are. Their unit becomes the column's, and a word such as n/a is a missing cell. It returns any other column as it is.
//
// If m is the only unit, it means minutes only in a column whose name is that of a time.
//
// It is an error if the cells differ in their unit, or if there are as many different numbers as other words, and at
// least two. The error names a cell to correct. Identifiers, as [Frame.Sort] describes them, stay text instead.
func (c Column) Numbers() (Column, error) {
	numbers, err := c.parseNumbers()
	if err != nil && c.holdsIdentifiers() {
		return c, nil
	}
	return numbers, err
}

// parseNumbers is like Numbers, but does not know identifiers.
func (c Column) parseNumbers() (Column, error) {
	t, isText := c.data.(texts)
	isNumber := func(word string) bool {
		_, ok := parseAmount(word)
		return ok
	}
	if !isText || !t.mayHave(isNumber) {
		return c, nil
	}
	of, first := numbered(t.numbers(), nil)
	amounts := make([]amount, len(first))
	var numbers []int32
	areMetres := t.endInM() && !colname.IsOfTime(c.Name)
	for k, row := range first {
		var ok bool
		if amounts[k], ok = parseAmount(t.text(row)); ok {
			numbers = append(numbers, int32(k))
		} else if !table.IsGap(t.text(row)) {
			if word := t.strayAmong(isNumber); word != "" {
				return c, &StrayError{c.Name, quoted(word) + " is not a number"}
			}
			return c, nil
		}
		if ok && areMetres {
			amounts[k] = amount{value: amounts[k].duration.Minutes(), unit: "m"}
		}
	}
	if numbers == nil {
		return c, nil
	}
	text := func(k int32) string { return quoted(t.text(first[k])) }
	unit := amounts[numbers[0]].unit
	for _, k := range numbers {
		if math.IsNaN(amounts[k].value) {
			return c, &StrayError{c.Name, "the comma in " + text(k) + " could mean two things"}
		} else if amounts[k].unit != unit {
			return c, &StrayError{c.Name, text(k) + " and " + text(numbers[0]) + " differ in their unit"}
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

// A StrayError reports a column of numbers, times or versions that some cell has made text.
type StrayError struct {
	Column string
	Reason string // names the cell
}

func (e *StrayError) Error() string {
	return fmt.Sprintf("column %q holds text, since %s; correct that cell, or leave its row out", e.Column, e.Reason)
}

// mayHave spares a column of names or identifiers a closer look for values of some sort. Of many words, it tries a
// sample from all parts.
func (t texts) mayHave(isValue func(string) bool) bool {
	const sample = 500
	if len(t.words) > len(t.at)+1 {
		t = t.compact()
	}
	if len(t.words) <= sample {
		_, found := t.find(isValue)
		return found
	}
	values := 0
	for i := range sample {
		values += arith.One[int](isValue(t.words[i*len(t.words)/sample]))
	}
	return values > sample/4
}

// strayAmong returns the first other word if there are at least two different values, and no more other words.
func (t texts) strayAmong(isValue func(string) bool) (stray string) {
	if !t.mayHave(isValue) {
		return ""
	}
	values, words := 0, 0
	_, first := numbered(t.numbers(), nil)
	for _, row := range first {
		if word := t.text(row); isValue(word) {
			values++
		} else if !table.IsGap(word) {
			stray, words = cmp.Or(stray, word), words+1
		}
	}
	if values < max(words, 2) {
		return ""
	}
	return stray
}

// endInM reports whether all values are like 250m, which may be minutes, metres or millicores.
func (t texts) endInM() bool {
	_, found := t.find(func(word string) bool {
		number, ok := strings.CutSuffix(word, "m")
		return !table.IsGap(word) && !(ok && isFloat(strings.TrimSpace(number)))
	})
	return !found
}

// An amount is a number with a unit. Its value is NaN if it has none, or if its spelling is ambiguous.
type amount struct {
	value    float64
	unit     string
	duration time.Duration
}

const unitOfDurations = "duration"

// attachedUnit matches the units that need no blank before them. Other letters are part of a name, as in 2pc and 1a.
var attachedUnit = lazyregexp.New(`^(\p{Sc}|%|[x×]|°\pL|[kKMGT]i?[Bb]?|[kKMGT]?(B|Hz|[bB]ps|W)|\pL{1,6}/\pL{1,6})$`)

// anyUnit matches a unit behind a blank.
var anyUnit = lazyregexp.New(`^(\p{Sc}|%|[\pL°]{1,8}(/\pL{1,6})?)$`)

// hasValidUnit reports whether unit, the part of a text that is not its number, is empty or a unit.
func hasValidUnit(text, unit string) bool {
	if unit == "" || unit == "%" { // the most common ones need no pattern
		return true
	}
	return attachedUnit.MatchString(unit) || strings.HasSuffix(text, " "+unit) && anyUnit.MatchString(unit)
}

func parseAmount(text string) (a amount, ok bool) {
	a.value = math.NaN()
	text = strings.TrimSpace(text)
	if text == "" || 'A' <= text[0] && text[0] <= 'z' && text[0] != 'P' {
		return a, false
	}
	number := strings.TrimRightFunc(text, func(r rune) bool { return r < '0' || r > '9' })
	a.unit = strings.TrimSpace(text[len(number):])
	if last, _ := utf8.DecodeLastRuneInString(text); unicode.IsLetter(last) || strings.Contains(text, " days ") {
		if d, err := duration.ParseCell(text); err == nil {
			return amount{milliseconds(d), unitOfDurations, d}, true
		}
	}
	unsigned := strings.TrimPrefix(number, "-")
	if r, size := utf8.DecodeRuneInString(unsigned); a.unit == "" && unicode.Is(unicode.Sc, r) {
		a.unit, number = string(r), number[:len(number)-len(unsigned)]+strings.TrimSpace(unsigned[size:])
	}
	plain, isNumber := table.Respell(number)
	if !isNumber || !hasValidUnit(text, a.unit) {
		return a, false
	}
	if x, err := strconv.ParseFloat(plain, 64); err == nil {
		a.value = x
	}
	return a, true
}
