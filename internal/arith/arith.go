// Package arith provides small numeric functions: a saturating sum, a Boolean as an integer, a percentile and rounding.
package arith

import (
	"math"
	"slices"
	"strconv"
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
