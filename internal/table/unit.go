package table

import (
	"strings"
	"time"
	"unicode"
)

// CutUnit splits a cell such as "12,5 ms" before its unit of time. Without one it returns the cell and 0. Blanks are trimmed.
func CutUnit(cell string) (number string, unit time.Duration) {
	if cell = strings.TrimSpace(cell); cell == "" || cell[len(cell)-1] <= '9' {
		return cell, 0
	}
	number = strings.TrimRightFunc(cell, unicode.IsLetter)
	if unit = unitCalled(cell[len(number):]); unit == 0 || number == "" || strings.ContainsAny(number, "hms") { // not 1m30s
		return cell, 0
	}
	return strings.TrimSpace(number), unit
}

// Unit returns the unit of time that ends the name of a column, or 0: pause_ms, Pause (ms), pause [ms], pauseMs, pause in seconds.
func Unit(name string) time.Duration {
	name = strings.TrimRight(name, ")]. ")
	before := strings.TrimRightFunc(name, unicode.IsLetter)
	word := name[len(before):]
	if unitCalled(word) == 0 { // in camel case
		head := strings.TrimRightFunc(strings.TrimRightFunc(word, unicode.IsLower), unicode.IsUpper)
		before, word = before+head, word[len(head):]
	}
	unit, rest := unitCalled(word), strings.TrimRight(before, " _-")
	switch last := strings.ToLower(strings.TrimPrefix(rest, strings.TrimRightFunc(rest, unicode.IsLetter))); {
	case last == "per" || strings.HasSuffix(rest, "Per") || strings.HasSuffix(before, "/") && unit >= time.Second: // a rate
		return 0
	case before == "" && (len(word) == 1 || unit > time.Second):
		return 0
	case unit > time.Second && len(word) <= 3 && !strings.HasSuffix(rest, "(") && !strings.HasSuffix(rest, "["): // pause_min is the least
		return 0
	}
	return unit
}

// Symbol returns a unit as time.ParseDuration reads it, and "" for 0.
func Symbol(unit time.Duration) string {
	symbol, _, _ := strings.Cut(strings.TrimPrefix(unit.String(), "1"), "0") // of 1ms, 1m0s or 0s
	return symbol
}

func unitCalled(word string) time.Duration {
	switch strings.ToLower(word) {
	case "ns", "nsec", "nsecs", "nanos", "nanosecond", "nanoseconds":
		return time.Nanosecond
	case "us", "µs", "μs", "usec", "usecs", "µsec", "micros", "microsecond", "microseconds":
		return time.Microsecond
	case "ms", "msec", "msecs", "millis", "millisecond", "milliseconds":
		return time.Millisecond
	case "s", "sec", "secs", "second", "seconds":
		return time.Second
	case "min", "mins", "minutes":
		return time.Minute
	case "h", "hours":
		return time.Hour
	}
	return 0
}
