package durationtable

import (
	"errors"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"fence/internal/input/duration"
	"fence/internal/input/table"
	"fence/internal/input/textfile"
)

// hasUnit reports whether a cell is a duration with its unit, which a bare 0 is not.
func hasUnit(cell string) bool {
	if cell != "" && cell[len(cell)-1]-'0' <= 9 {
		return false
	}
	if _, unit := table.CutUnit(cell); unit != 0 && table.IsNumber(cell) {
		return true
	}
	return duration.Valid(cell)
}

// mayBeLabel reports whether a cell ends like the zone 1d or the age 2y, which do not mark a column of pauses.
func mayBeLabel(cell string) bool {
	n := len(cell)
	return n > 1 && cell[n-2]-'0' <= 9 && duration.Unit(cell[n-1:]) >= duration.Day
}

// duration reads a cell of a column. Its own unit goes before that of the column.
func (t *sheet) duration(at int, text string) (time.Duration, error) {
	const longest = 100 // bytes; the messages below repeat the cell
	if len(text) > longest {
		return 0, fmt.Errorf("%q is not a duration", textfile.Clip(text))
	}
	if text == "" {
		return 0, errors.New("the cell is empty; fill in the duration, or delete the row if nothing happened then")
	}
	number, unit := table.CutUnit(text)
	number, err := t.rows.Number(at, number)
	if err != nil {
		return 0, err
	}
	var d time.Duration
	if unit != 0 || t.columns[at].unit == 0 || hasUnit(text) {
		d, err = ParseDuration(number + table.Symbol(unit))
	} else {
		d, err = parseCount(number, t.columns[at].unit)
	}
	if err == nil && d < 0 {
		return 0, fmt.Errorf("%s is below 0", text)
	}
	return d, err
}

// ParseDuration is duration.ParseCell with an error that gives the limit exactly.
func ParseDuration(text string) (time.Duration, error) {
	d, err := duration.ParseCell(text)
	if errors.Is(err, duration.ErrRange) {
		return 0, fmt.Errorf("%s is longer than the largest duration, %v", text, Unbounded)
	}
	return d, err
}

// Exactly is the fast way to read a plain number of units. It reports false for one that needs rounding, or may be too large.
func Exactly(text string, unit time.Duration) (time.Duration, bool) {
	digits, scale, ok := table.Decimal(text)
	for ; scale > 1 && unit%10 == 0; scale /= 10 {
		unit /= 10
	}
	return time.Duration(digits) * unit, ok && scale == 1 && float64(digits)*float64(unit) < 0x1p62
}

// parseCount reads a decimal number of units. Whole numbers are exact; others are rounded to the nanosecond.
func parseCount(text string, unit time.Duration) (time.Duration, error) {
	if d, ok := Exactly(text, unit); ok {
		return d, nil
	}
	most := math.MaxInt64 / int64(unit)
	if n, err := strconv.ParseInt(text, 10, 64); err == nil && n <= most && n >= -most {
		return time.Duration(n) * unit, nil
	}
	x, err := ParseNumber(text)
	if err != nil {
		return 0, err
	}
	if ns := float64(math.Abs(x) * float64(unit)); ns >= 0x1p63 {
		return 0, fmt.Errorf("%s × %v is longer than the largest duration, %v", text, unit, Unbounded)
	}
	return time.Duration(math.Round(x * float64(unit))), nil
}

// ParseNumber reads a finite decimal number.
func ParseNumber(text string) (float64, error) {
	x, err := strconv.ParseFloat(text, 64)
	switch {
	case errors.Is(err, strconv.ErrRange):
		return 0, fmt.Errorf("%s is larger than the largest supported number, %v", text, math.MaxFloat64)
	case math.IsNaN(x) || math.IsInf(x, 0):
		return 0, fmt.Errorf("%s is not a finite number", text)
	case err != nil || strings.ContainsAny(text, "xX_"):
		return 0, fmt.Errorf("%q is not a number", text)
	}
	return x, nil
}
