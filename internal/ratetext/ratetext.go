// Package ratetext writes rates of events and lengths of time for people.
package ratetext

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"

	"fence/internal/arith"
	"fence/internal/input/duration"
	"fence/internal/textutil"
)

// Scientific writes a rate with two digits and an exponent, such as 3.0e-11. Zero is 0.
func Scientific(x float64) string {
	if x == 0 {
		return "0"
	}
	digits, power := twoDigits(x)
	if power == 0 {
		return digits
	}
	return digits + "e" + strconv.Itoa(power)
}

// twoDigits splits x into two digits, such as "3.0", and a power of ten.
func twoDigits(x float64) (digits string, power int) {
	digits, exponent, _ := strings.Cut(strconv.FormatFloat(x, 'e', 1, 64), "e")
	power, _ = strconv.Atoi(exponent) // 0 for NaN and the infinities, which have no exponent
	return digits, power
}

// PerWrite writes a positive rate per write, as in "3 times in 10^11 writes".
func PerWrite(x float64) string {
	digits, power := twoDigits(x)
	times := strings.TrimSuffix(digits, ".0") + " times"
	if digits == "1.0" {
		times = "once"
	}
	switch {
	case power >= 0:
		return Number(x) + " times per write"
	case power >= -6:
		return times + " in " + textutil.Grouped(int64(math.Pow10(-power))) + " writes"
	}
	return fmt.Sprintf("%s in 10^%d writes", times, -power)
}

// PerWriteWithin is like [PerWrite], and adds the 95 % limits for the same number of writes.
func PerWriteWithin(x, low, high float64) string {
	_, power := twoDigits(x)
	unit := math.Pow10(min(power, 0))
	return fmt.Sprintf("%s (95 %% interval: %s to %s)", PerWrite(x), Number(low/unit), Number(high/unit))
}

// Often writes a rate per year for a sentence: "12 times a year" or "once in 1,400 years".
func Often(x float64) string {
	if x < 0.5 {
		return "once in " + Years(1/x)
	}
	return Times(x) + " a year"
}

// Times writes a number of occurrences with two digits: "once" or "12 times".
func Times(x float64) string {
	if n := Number(x); n != "1" {
		return n + " times"
	}
	return "once"
}

// OftenAtMost is like Often for an upper limit: it never writes a lower rate than x.
func OftenAtMost(x float64) string {
	if x > 0 && x < 0.5 {
		return "once in " + Years(RoundDown(1/x))
	}
	return Often(RoundUp(x))
}

// OftenWithin writes the limits of a rate per year for a sentence: "at most once in 3 years" or "between 0.002 and 5
// times a year".
func OftenWithin(low, high float64) string {
	if low == 0 {
		return "at most " + OftenAtMost(high)
	}
	return "between " + Number(low) + " and " + Number(RoundUp(high)) + " times a year"
}

// IsTooWide reports whether the interval of a rare rate begins at 0, or spans more than a factor of 1,000. Its estimate
// then has no meaningful digits.
func IsTooWide(low, high float64) bool {
	const widestSpan = 1000
	beginsAtZero := low == 0 && high > 0 && !math.IsInf(high, 1)
	return beginsAtZero || low > 0 && high > widestSpan*low
}

// RoundUp rounds a number up to two significant digits.
func RoundUp(x float64) float64 { return arith.RoundUp(x, 2) }

// RoundDown is like RoundUp, but rounds down.
func RoundDown(x float64) float64 { return -RoundUp(-x) }

// Number writes a rate with two digits.
func Number(x float64) string {
	if x >= 9.95 && x < 1e18 {
		unit := math.Pow(10, max(0, math.Floor(math.Log10(x))-1))
		return textutil.Grouped(int64(math.Round(x/unit) * unit))
	}
	if x > 0 && x < 0.0001 {
		return fmt.Sprintf("%.1g", x)
	}
	return strconv.FormatFloat(x, 'g', 2, 64)
}

// Years is Span for a number of years, which may be more than a duration holds.
func Years(years float64) string {
	if years >= 100 {
		return Number(years) + " years"
	}
	return Span(time.Duration(years * float64(duration.Year)))
}

// Span writes a length of time in its largest fitting unit, to two or three digits.
func Span(d time.Duration) string {
	const day = 24 * time.Hour
	for _, u := range []struct {
		unit  time.Duration
		least float64
		name  string
	}{{duration.Year, 2, "years"}, {duration.Year / 12, 4, "months"}, {day, 2, "days"},
		{time.Hour, 2, "hours"}, {time.Minute, 2, "min"}, {time.Second, 1, "s"}} {
		if x := float64(d) / float64(u.unit); x >= u.least {
			digits := 0
			if x < 99.95 && u.unit <= time.Second || x < 9.95 {
				digits = 1
			}
			return strings.TrimSuffix(fmt.Sprintf("%.*f", digits, x), ".0") + " " + u.name
		}
	}
	return textutil.ThreeDigits(float64(d)/float64(time.Millisecond)) + " ms"
}
