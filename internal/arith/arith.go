// Package arith provides small numeric functions: a saturating sum, a Boolean as an integer, a percentile and rounding.
package arith

import (
	"math"
	"slices"
	"strconv"
	"strings"
	"time"
)

// NearestRank returns the smallest value that at least the given share of the values do not exceed.
// It returns NaN if there are no values.
func NearestRank(values []float64, share float64) float64 {
	if len(values) == 0 {
		return math.NaN()
	}
	return slices.Sorted(slices.Values(values))[max(0, int(math.Ceil(share*float64(len(values))))-1)]
}

// Plus returns a+b for non-negative durations, or the largest duration if the sum overflows.
func Plus(a, b time.Duration) time.Duration {
	if a+b < 0 {
		return math.MaxInt64
	}
	return a + b
}

// One returns 1 for true and 0 for false. It compiles without a branch, so hot loops avoid a misprediction.
func One[N int | int64 | uint64](b bool) N {
	if b {
		return 1
	}
	return 0
}

// Round rounds a number to a number of significant digits.
func Round(x float64, digits int) float64 {
	// Powers of ten up to 1e22 and whole numbers up to 1e15 are exact, so their quotient is the nearest float.
	_, exponent := math.Frexp(x)
	decimals := digits - 1 - (exponent-1)*78913>>18 // the factor is log10(2), so this is at most 1 too large
	if x != 0 && digits >= 1 && digits <= 15 && decimals >= 1 && decimals <= 22 {
		scale := powersOfTen[decimals]
		if math.Abs(x)*scale >= powersOfTen[digits] {
			scale = powersOfTen[decimals-1]
		}
		whole := math.RoundToEven(x * scale)
		if math.Abs(math.FMA(x, scale, -whole)) < 0.499 { // only the text below decides a tie
			return whole / scale
		}
	}
	if x == 0 || math.IsNaN(x) {
		return x
	}
	return roundAsText(x, digits)
}

var powersOfTen = [...]float64{1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15,
	1e16, 1e17, 1e18, 1e19, 1e20, 1e21, 1e22}

func roundAsText(x float64, digits int) float64 {
	rounded, err := strconv.ParseFloat(strconv.FormatFloat(x, 'e', digits-1, 64), 64)
	if err != nil {
		return x // the largest floats round to infinity
	}
	return rounded
}

// RoundUp is like [Round], but never returns less than x, so that an upper limit stays one. A number that is round
// except for a floating-point error counts as round.
func RoundUp(x float64, digits int) float64 {
	rounded := Round(x, digits)
	if rounded < x-1e-9*math.Abs(x) {
		return Round(rounded+math.Pow10(int(math.Floor(math.Log10(math.Abs(x))))+1-digits), digits)
	}
	return rounded
}

// Decimals returns the number of decimals that an interval supports: up to the first digit of its half-width, or the
// second if the first is before the point. The result is negative for a wide interval, and 0 for an unknown one.
func Decimals(low, high float64) int {
	half := (high - low) / 2
	if !(half > 0) || math.IsInf(half, 0) {
		return 0
	}
	decimals := -int(math.Floor(math.Log10(half) + 1e-12))
	if half >= 1 {
		decimals++
	}
	return decimals
}

// NinesDigits returns how many significant digits a number just below 100 or 1 needs, because it may be an
// availability: its leading nines, and enough further digits that rounding adds no nine. For other numbers it is 0.
func NinesDigits(x float64) int {
	if !(0.9 < x && x < 1 || 90 < x && x < 100) {
		return 0
	}
	mantissa := func(digits int) string {
		text, _, _ := strings.Cut(strconv.FormatFloat(x, 'e', digits-1, 64), "e")
		return strings.TrimRight(strings.Replace(text, ".", "", 1), "0")
	}
	exact := mantissa(12) // further digits are floating-point error
	digits := len(exact) - len(strings.TrimLeft(exact, "9")) + 1
	for oneMore := strings.Repeat("9", digits); digits < len(exact) && strings.HasPrefix(mantissa(digits), oneMore); {
		digits++
	}
	return min(digits, len(exact))
}
