// Package timetext formats durations for sentences and labels, so that a value has the same unit everywhere.
//
// Flags and data files have their own exact notations, and do not use this package. Logs use [Millis].
package timetext

import (
	"math"
	"strconv"
	"strings"
	"time"
)

// Exact formats d without rounding, as in "250 ms", "1.5 s" or "20 min". Use it for settings.
func Exact(d time.Duration) string {
	unit, name := time.Second, "s"
	switch size := d.Abs(); {
	case size == 0:
	case size < time.Microsecond:
		unit, name = time.Nanosecond, "ns"
	case size < time.Millisecond:
		unit, name = time.Microsecond, "µs"
	case size < time.Second:
		unit, name = time.Millisecond, "ms"
	case size >= 2*time.Hour && d%time.Hour == 0:
		unit, name = time.Hour, "h"
	case size >= 10*time.Minute && d%time.Minute == 0:
		unit, name = time.Minute, "min"
	}
	return inUnits(d, unit) + " " + name
}

// inUnits returns d as a number of units, with as many decimals as it needs.
func inUnits(d, unit time.Duration) string {
	return strconv.FormatFloat(float64(d)/float64(unit), 'f', -1, 64)
}

// Rounded formats a measurement to the millisecond, or to three significant digits if that is finer.
func Rounded(d time.Duration) string { return Exact(d.Round(min(thirdDigit(d), time.Millisecond))) }

// RoundedUp is like [Rounded], but never shows less than d. Use it for a limit, or for a lease or margin that is said
// to be enough.
func RoundedUp(d time.Duration) string {
	step := min(thirdDigit(d), time.Millisecond)
	rounded := d.Truncate(step)
	if rounded < d {
		rounded = max(d, rounded+step) // the sum may overflow
	}
	return Exact(rounded)
}

// Short formats d to three significant digits.
func Short(d time.Duration) string { return Exact(d.Round(thirdDigit(d))) }

// ShortMillis is like [Short] for a number of milliseconds from a table. A missing value is "-".
func ShortMillis(ms float64) string {
	const longest = 1e12 // about 30 years; a Duration holds less than 300
	switch {
	case math.IsNaN(ms):
		return "-"
	case math.Abs(ms) > longest:
		return strconv.FormatFloat(ms/1000, 'g', 3, 64) + " s"
	}
	return Short(time.Duration(math.Round(ms * float64(time.Millisecond))))
}

// Rough formats a length that was read from the timestamps of a log. It rounds to a tenth of a second, or to two
// significant digits if that is finer, down to 10 ns. From an hour up it rounds to the minute, as in "1 h 5 min".
func Rough(d time.Duration) string {
	const tenth = 100 * time.Millisecond
	if d < time.Hour {
		return Exact(d.Round(min(10*thirdDigit(d), tenth)))
	}
	d = d.Round(time.Minute)
	text := inUnits(d.Truncate(time.Hour), time.Hour) + " h"
	if rest := d % time.Hour; rest > 0 {
		text += " " + inUnits(rest, time.Minute) + " min"
	}
	return text
}

// Seconds is like [Rounded], but always in seconds, so that the numbers of one sentence or one axis can be compared.
func Seconds(d time.Duration) string {
	return withMinus(inUnits(d.Round(min(thirdDigit(d), time.Millisecond)), time.Second)) + " s"
}

// Brief formats d with two or three digits in its largest fitting unit, for labels in pictures: "340 ms", "2.5 min".
func Brief(d time.Duration) string {
	const day = 24 * time.Hour
	unit, name := time.Nanosecond, "ns"
	switch size := d.Abs(); {
	case size >= 2*day:
		unit, name = day, "d"
	case size >= 2*time.Hour:
		unit, name = time.Hour, "h"
	case size >= 2*time.Minute:
		unit, name = time.Minute, "min"
	case size >= time.Second:
		unit, name = time.Second, "s"
	case size >= time.Millisecond:
		unit, name = time.Millisecond, "ms"
	case size >= time.Microsecond:
		unit, name = time.Microsecond, "µs"
	}
	x := float64(d) / float64(unit)
	decimals := 0
	if size := math.Abs(x); size < 10 || size < 100 && unit >= time.Second {
		decimals = 1
	}
	return withMinus(strings.TrimSuffix(strconv.FormatFloat(x, 'f', decimals, 64), ".0")) + " " + name
}

// Compact formats d to the microsecond as exercises write it: "0.25ms", "1.5s", "2min 5s". A single nanosecond is
// "0", because rounding a mean leaves that much. Lesson files quote these texts, so they must not change.
func Compact(d time.Duration) string {
	switch rounded := d.Round(time.Microsecond); {
	case d.Abs() <= time.Nanosecond:
		return "0"
	case d < 0:
		return minus + Compact(d.Abs())
	case d < time.Microsecond:
		return inUnits(d, time.Nanosecond) + "ns"
	case rounded < time.Second:
		return inUnits(rounded, time.Millisecond) + "ms"
	case rounded < time.Minute:
		return inUnits(rounded, time.Second) + "s"
	case rounded%time.Minute == 0:
		return inUnits(rounded, time.Minute) + "min"
	default:
		return Compact(rounded.Truncate(time.Minute)) + " " + Compact(rounded%time.Minute)
	}
}

// Signed formats d with one of this package's functions, and adds a plus sign unless it is negative or is shown as 0.
func Signed(format func(time.Duration) string, d time.Duration) string {
	text := format(d)
	if d > 0 && text != format(0) {
		return "+" + text
	}
	return text
}

// minus is the typographic sign, which is as wide as a digit.
const minus = "−"

func withMinus(number string) string { return strings.Replace(number, "-", minus, 1) }

// Instant formats a time since the start of a run. It always has three decimals, so that a column of times aligns.
func Instant(t time.Duration) string {
	return strconv.FormatFloat(t.Round(time.Millisecond).Seconds(), 'f', 3, 64) + " s"
}

// Millis formats d as logs do: exactly, in milliseconds and without a unit.
func Millis(d time.Duration) string { return string(AppendMillis(nil, d)) }

// AppendMillis appends d in milliseconds: an integer part, and as many of six decimals as are needed.
func AppendMillis(b []byte, d time.Duration) []byte {
	const perMilli = uint64(time.Millisecond)
	magnitude := uint64(d)
	if d < 0 {
		b = append(b, '-')
		magnitude = -magnitude // right for the smallest duration too, which has no positive twin
	}
	b = strconv.AppendUint(b, magnitude/perMilli, 10)
	rest := magnitude % perMilli
	if rest == 0 {
		return b
	}
	digits := strconv.FormatUint(perMilli+rest, 10)[1:]
	return append(append(b, '.'), strings.TrimRight(digits, "0")...)
}

// thirdDigit returns the place value of the third significant digit of d.
func thirdDigit(d time.Duration) time.Duration {
	step := time.Nanosecond
	for d.Abs()/step >= 1000 {
		step *= 10
	}
	return step
}
