package frame

import (
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"fence/internal/arith"
	"fence/internal/colname"
	"fence/internal/input/duration"
)

// This file decides which cells are equal, and what their order is. Dates, versions and amounts stay text, so that
// every file keeps their spelling. They get whole numbers as keys when they are compared.

// Parse reads a value that a user has typed, and returns it as a column of one cell for [Column.Meets]. A number is
// in the unit of c. A duration or a percentage is converted to that unit. A whole number stays exact.
func (c Column) Parse(text string) (Column, error) {
	switch c.Kind() {
	case String:
		return Strings(c.Name, []string{text}), nil
	case Bool:
		b, err := parseBool(text)
		return Bools(c.Name, []bool{b}), err
	}
	number := strings.ReplaceAll(text, " ", "")
	if n, err := strconv.ParseInt(number, 10, 64); err == nil && c.Kind() == Int {
		return Ints(c.Name, []int64{n}), nil
	}
	if x, err := strconv.ParseFloat(number, 64); err == nil {
		return Floats(c.Name, []float64{x}), nil
	}
	if unit := strings.ReplaceAll(c.Unit(), " ", ""); unit != "" && colname.Time(unit) == 0 {
		if x, err := parseFloat(strings.Replace(number, unit, "", 1)); err == nil {
			return Floats(c.Name, []float64{x}), nil
		}
	}
	d, err := duration.Parse(text)
	switch unit := colname.Time(c.Unit()); {
	case err != nil || unit == 0:
		return Column{}, fmt.Errorf("%s = %s: must be a number", c.Name, number)
	case c.Kind() == Duration:
		return Durations(c.Name, []time.Duration{d}), nil
	case c.Kind() == Int && d%unit == 0:
		return Ints(c.Name, []int64{int64(d / unit)}), nil
	default:
		return Floats(c.Name, []float64{float64(d) / float64(unit)}), nil
	}
}

// Meets reports for each cell whether it is =, <, <=, > or >= a result of [Column.Parse]. A missing cell is not. The
// order is that of [Frame.Sort]. A fraction stands for the nearest cell if they agree in 14 digits, since either may
// come from a conversion of units.
//
// A time without a zone is compared with what each cell's own clock shows. A column of Unix times can be compared with
// a date, as text. It is an error if the cells are dates or versions and the value is not, or if they have no order.
func (c Column) Meets(operator string, value Column) (keep []bool, err error) {
	if !slices.Contains([]string{"=", "<", "<=", ">", ">="}, operator) {
		return nil, fmt.Errorf("operator = %q: must be =, <, <=, > or >=", operator)
	}
	wanted := signs{operator[0] == '<', strings.HasSuffix(operator, "="), operator[0] == '>'}
	switch kind := value.Kind(); {
	case kind == String:
		keep, err = c.meetsText(wanted, value.Text(0))
	case kind == Int && c.Kind() == Int:
		keep = meeting(valuesOf[int64](c), wanted, valuesOf[int64](value)[0])
	case kind == Duration && c.Kind() == Duration:
		keep = meeting(valuesOf[time.Duration](c), wanted, valuesOf[time.Duration](value)[0])
	default:
		values, isFloat := c.data.([]float64)
		if !isFloat {
			values = c.Floats()
		}
		if x := value.Float(0); math.IsNaN(x) || c.Kind() == String {
			keep = make([]bool, len(values))
		} else {
			keep = meeting(values, wanted, snap(x, values))
		}
	}
	if err != nil {
		return nil, err
	}
	for i, isMissing := range c.missing {
		keep[i] = keep[i] && !isMissing
	}
	return keep, nil
}

// signs says whether a cell is wanted if it is below, equal to or above a value.
type signs [3]bool

func meeting[T cmp.Ordered](values []T, wanted signs, value T) []bool {
	keep := make([]bool, len(values))
	for i, x := range values {
		keep[i] = wanted[arith.One[int](x >= value)+arith.One[int](x > value)]
	}
	return keep
}

// snap returns the value that is nearest to x, if they differ only by rounding, and otherwise x.
func snap(x float64, values []float64) float64 {
	nearest, gap := x, 1e-14*math.Abs(x)
	for _, y := range values {
		if d := math.Abs(y - x); d <= gap && d < math.Inf(1) && (d == 0 || x != math.Trunc(x) || y != math.Trunc(y)) {
			if d < gap || y < nearest {
				nearest, gap = y, d
			}
		}
	}
	return nearest
}

func (c Column) meetsText(wanted signs, value string) ([]bool, error) {
	t, isText := c.data.(texts)
	compare := strings.Compare
	if c.HasVersions() {
		if !isVersion(value) {
			return nil, fmt.Errorf("%q: must be a version, such as 3.9", value)
		}
		compare = compareVersions
	} else if line, err := c.timeline(); err == nil && c.Len() > 0 {
		return line.meets(wanted, value)
	} else if !isText || isAmbiguous(err) {
		return nil, err
	} else if wanted[0] || wanted[2] {
		numbers, err := c.Numbers()
		if err = cmp.Or(err, c.checkStrayWords()); err != nil && !c.holdsIdentifiers() {
			if keep, areSizes := c.meetsSize(wanted, value); areSizes {
				return keep, nil
			}
			return nil, err
		}
		isOther := func(word string) bool { return strings.Trim(word, "0123456789") != "" }
		if _, hasOthers := t.find(isOther); !hasOthers && !isOther(value) { // they may be too large for a float
			compare = compareNaturally
		} else if numbers.Kind() != String {
			x, err := numbers.Parse(value)
			if numbers.Kind() == Duration && x.Kind() != Duration {
				err = fmt.Errorf("%q: must be a duration with its unit, such as 250ms", value)
			}
			if err != nil {
				if keep, areSizes := c.meetsSize(wanted, value); areSizes { // the value has another prefix
					return keep, nil
				}
				return nil, err
			}
			return numbers.Meets(wanted.operator(), x)
		}
	}
	return mapTexts(t, func(word string) bool { return wanted[compare(word, value)+1] }), nil
}

func (s signs) operator() string {
	return strings.Repeat("<", arith.One[int](s[0])) + strings.Repeat(">", arith.One[int](s[2])) +
		strings.Repeat("=", arith.One[int](s[1]))
}

// meanings returns a column of whole numbers that are equal and ordered as the cells are, if those are versions or
// times. Otherwise it returns c, and the reason why they are no times.
func (c Column) meanings() (Column, error) {
	if c.Kind() != String {
		return c, nil
	}
	if c.HasVersions() {
		return c.ranks(compareVersions), nil
	}
	line, err := c.timeline()
	if err != nil || !line.Alike {
		return c, err
	}
	c.data = line.keys()
	return c, nil
}

// comparable returns a column that is no text, and has the order of c.
func (c Column) comparable() (Column, error) {
	keys, err := c.meanings()
	if keys.Kind() != String {
		return keys, nil
	}
	keys, err = c.comparableText(err)
	switch {
	case err == nil:
		return keys, nil
	case c.holdsIdentifiers():
		return c.ranksOfBytes(), nil
	}
	if _, isStray := errors.AsType[*StrayError](err); isStray {
		err = withIdentifierAdvice(err)
	}
	return c, err
}

// comparableText is comparable for a text column without [Column.meanings]. notTimes is the reason for that.
func (c Column) comparableText(notTimes error) (Column, error) {
	if err := c.checkStrayWords(); err != nil {
		return c, err
	}
	if _, hasWords := c.data.(texts).find(func(word string) bool { return !isTime(word) }); !hasWords {
		if isAmbiguous(notTimes) {
			return c.keysInAnyOrder()
		}
		return c, fmt.Errorf("column %q: %w", c.Name, cmp.Or(notTimes, errUnlikeTimes))
	}
	numbers, err := c.Numbers()
	if err != nil {
		var areSizes bool
		if numbers, areSizes = c.sizes(); !areSizes {
			return c, err
		}
	}
	if numbers.Kind() == String {
		return c.ranksOfBytes(), nil
	}
	value := func(row int) float64 { return numbers.Float(row) }
	keys := c.ranksOfRows(func(a, b int) int { // 007 and 7 may be two names
		return cmp.Or(cmp.Compare(value(a), value(b)), strings.Compare(c.Text(a), c.Text(b)))
	})
	return keys.WithMissing(numbers.missing), nil
}

// checkStrayWords returns an error if a word among times or versions has made a column plain text.
func (c Column) checkStrayWords() error {
	isLongVersion := func(word string) bool {
		points := strings.Count(word, ".")
		return isVersion(word) && (points > 1 || points == 1 && c.isSaidToHoldVersions())
	}
	t := c.data.(texts)
	if word := t.strayAmong(isTime); word != "" {
		return &StrayError{c.Name, quoted(word) + " is not a date or time"}
	}
	if word := t.strayAmong(isLongVersion); word != "" && !isVersion(word) {
		return &StrayError{c.Name, quoted(word) + " is not a version"}
	}
	return nil
}

// ranks returns a text column with the ranks of its cells in their place.
func (c Column) ranks(compare func(a, b string) int) Column {
	t := c.data.(texts)
	return c.ranksOfRows(func(a, b int) int { return compare(t.text(a), t.text(b)) })
}

// ranksOfRows is like ranks for a comparison of rows. It compares only one row of each text.
func (c Column) ranksOfRows(compare func(a, b int) int) Column {
	of, first := numbered(c.data.(texts).numbers(), nil)
	slices.SortFunc(first, compare)
	ranks := make([]int64, len(first))
	for k, row := range first {
		ranks[of[row]] = int64(k)
		if k > 0 && compare(first[k-1], row) == 0 {
			ranks[of[row]] = ranks[of[first[k-1]]]
		}
	}
	c.data = picked(ranks, of)
	return c
}

// ranksOfBytes is a faster ranks(strings.Compare).
func (c Column) ranksOfBytes() Column {
	t := c.data.(texts)
	of, first := numbered(t.numbers(), nil)
	cells := mapped(first, func(row int) keyed { return keyed{row: row} })
	sortByBytes(t, cells, 0)
	ranks := make([]int64, len(first))
	for k, cell := range cells {
		ranks[of[cell.row]] = int64(k)
	}
	c.data = picked(ranks, of)
	return c
}

// sortByBytes sorts rows whose texts agree in their first bytes. It takes the next eight as a number.
func sortByBytes(t texts, cells []keyed, from int) {
	if len(cells) <= 16 || from >= 64 {
		slices.SortFunc(cells, func(a, b keyed) int { return strings.Compare(t.text(a.row), t.text(b.row)) })
		return
	}
	for i, cell := range cells {
		var next [8]byte
		text := t.text(cell.row)
		copy(next[:], text[min(from, len(text)):])
		cells[i].key = binary.BigEndian.Uint64(next[:])
	}
	copy(cells, sortKeyed(cells))
	for start, end := 0, 1; start < len(cells); start, end = end, end+1 {
		for end < len(cells) && cells[end].key == cells[start].key {
			end++
		}
		if end-start > 1 {
			sortByBytes(t, cells[start:end], from+8)
		}
	}
}

// joinKeyOf returns the cells by which a join matches. both has the cells of left above those of right.
func joinKeyOf(both, left, right Column) Column {
	if both.Kind() != String || both.HasVersions() {
		return both
	}
	a, errA := left.timeline() // each side has its own order of day and month
	b, errB := right.timeline()
	if errA == nil && errB == nil && a.Alike && b.Alike && a.First.Has == b.First.Has &&
		a.First.Zoned == b.First.Zoned {
		both.data = timeKeys(append(a.times(), b.times()...))
	}
	return both
}
