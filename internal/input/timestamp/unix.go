package timestamp

import (
	"math"
	"strconv"
	"strings"
	"time"
)

// Unix reads a number as Unix time: 1798113600, 1798113600123, 1798113600.5 or 1.7981136e+09. It returns the unit
// that the number counts, from seconds to nanoseconds. Between the years 2001 and 2096 the size of the number
// determines its unit. For any other text, unit is 0.
func Unix(number string) (s Stamp, unit time.Duration) {
	n, fraction, ok := cutUnix(number)
	if unit = unixUnit(n); !ok || unit == 0 {
		return Stamp{}, 0
	}
	return unixStamp(unit, n, fraction), unit
}

// UnixIn returns the Unix time that is n units after 1970. If unit is 0, the size of n must determine it, as for
// [Unix].
func UnixIn(unit time.Duration, n int64) (s Stamp, ok bool) { return unixIn(unit, n, "") }

// ParseUnixIn is like [UnixIn] for a number that may have a fraction.
func ParseUnixIn(unit time.Duration, number string) (s Stamp, ok bool) {
	n, fraction, ok := cutUnix(number)
	s, fits := unixIn(unit, n, fraction)
	return s, ok && fits
}

// unixIn refuses a time in the first year, as pandas does, since that is rather a duration.
func unixIn(unit time.Duration, n int64, fraction string) (s Stamp, ok bool) {
	if unit == 0 {
		unit = unixUnit(n)
	}
	if unit == 0 || n > math.MaxInt64/int64(unit)-1 || n < int64(365*day/unit) {
		return Stamp{}, false
	}
	return unixStamp(unit, n, fraction), true
}

func unixUnit(n int64) time.Duration {
	for unit, least := time.Second, int64(1e9); unit > 0; unit, least = unit/1000, least*1000 {
		if least <= n && n/4 < least {
			return unit
		}
	}
	return 0
}

func unixStamp(unit time.Duration, n int64, fraction string) Stamp {
	part, step := fractionOf(unit, fraction)
	return Stamp{Wall: time.Unix(0, n*int64(unit)+int64(part)).UTC(), Has: FullDate, Zoned: true, Step: step}
}

// cutUnix splits a number without a sign at its decimal point.
func cutUnix(number string) (whole int64, fraction string, ok bool) {
	if number == "" || !isDigit(number[0]) {
		return 0, "", false
	}
	if strings.ContainsAny(number, "eE") {
		x, err := strconv.ParseFloat(number, 64)
		if err != nil {
			return 0, "", false
		}
		number = strconv.FormatFloat(x, 'f', -1, 64)
	}
	number, fraction, _ = strings.Cut(number, ".")
	whole, err := strconv.ParseInt(number, 10, 64)
	return whole, fraction, err == nil && countDigits(fraction) == len(fraction)
}

// fractionOf returns the value of the digits after a decimal point, and the value of the last digit's place.
// It ignores digits below a nanosecond.
func fractionOf(unit time.Duration, digits string) (d, step time.Duration) {
	step = unit
	for i := 0; i < len(digits) && step > 1; i++ {
		step /= 10
		d += time.Duration(digits[i]-'0') * step
	}
	return d, step
}
