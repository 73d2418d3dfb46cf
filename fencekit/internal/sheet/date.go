package sheet

import (
	"strings"
	"time"

	"fence/internal/timestamp"
)

// Date reads the full date and time that a text starts with. It returns the time since 1970 and the unit of its last
// digit, which is 0 if there is no such date from 1970 to 2200. Without a zone the time is UTC.
func Date(text string) (at, resolution time.Duration) {
	s, _, _ := timestamp.Prefix(text)
	return SinceEpoch(s)
}

// SinceEpoch converts a stamp as [Date] does.
func SinceEpoch(s timestamp.Stamp) (at, resolution time.Duration) {
	if year := s.Wall.Year(); s.Has != timestamp.FullDate || year < 1970 || year > 2200 {
		return 0, 0
	}
	return time.Duration(s.UTC().UnixNano()), s.Step
}

// startsWithDate reports whether a cell starts with a date and a time, even an ambiguous one.
func startsWithDate(cell string) bool {
	s, _, err := timestamp.Prefix(cell)
	_, resolution := SinceEpoch(s)
	return resolution > 0 || err != nil && err != timestamp.ErrNone
}

// dateReader returns [Date] for the cells of a column, which together may settle the order of day and month.
func dateReader(cells []string) func(cell string) (at, resolution time.Duration, err error) {
	var order timestamp.Order
	for _, cell := range cells {
		order.Learn(cell)
	}
	return func(cell string) (at, resolution time.Duration, err error) {
		s, _, err := order.Prefix(cell)
		if err != nil && err != timestamp.ErrNone {
			return 0, 0, err
		}
		at, resolution = SinceEpoch(s)
		return at, resolution, nil
	}
}

// Resolution returns the unit of the last digit of a number of units, such as 10ms for 1.25 seconds.
func Resolution(number string, unit time.Duration) time.Duration {
	if point := max(strings.LastIndexByte(number, '.'), strings.LastIndexByte(number, ',')); point >= 0 {
		for i := point + 1; i < len(number) && number[i]-'0' <= 9; i++ {
			unit /= 10
		}
	}
	return max(unit, 1)
}
