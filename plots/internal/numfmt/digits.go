package numfmt

import (
	"cmp"
	"math"
	"slices"

	"fence/internal/arith"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
)

// An Estimate is a value with its interval. A limit that is unknown is NaN.
type Estimate struct{ Value, Low, High float64 }

// Exact returns a value without an interval.
func Exact(x float64) Estimate { return Estimate{x, math.NaN(), math.NaN()} }

// mostDigits limits the digits of a label. Values that agree in this many differ only by floating-point error.
const mostDigits = 10

// A rounding is a value rounded to a number of digits.
type rounding struct {
	value  float64
	digits int
}

func roundingOf(x float64, digits int) rounding {
	return rounding{arith.Round(x, shownDigits(x, digits)), digits}
}

// Digits returns a function that gives the number of significant digits that [Significant] needs to tell a value from
// the other estimates. It is never below least.
func Digits(estimates []Estimate, least int) func(float64) int {
	ambiguous := map[rounding]bool{}
	for _, pair := range distinctPairs(estimates) {
		for digits := least; digits < mostDigits; digits++ {
			if r := roundingOf(pair[0], digits); r == roundingOf(pair[1], digits) {
				ambiguous[r] = true
			}
		}
	}
	return func(x float64) int {
		digits := least
		for ambiguous[roundingOf(x, digits)] {
			digits++
		}
		nines := arith.NinesDigits(x)
		if nines <= digits || slices.ContainsFunc(estimates, func(e Estimate) bool { return e.Value > math.Ceil(x) }) {
			return digits // beside 153, 99.88 is no availability
		}
		return nines
	}
}

// distinctPairs returns the neighbouring values that must not look the same.
//
// Values whose intervals overlap may look the same. Among many values, so may two that are far closer to each other
// than to the rest, because there are always such pairs.
func distinctPairs(estimates []Estimate) (pairs [][2]float64) {
	const many = 24
	all := sliceutil.Where(estimates, func(e Estimate) bool { return !math.IsNaN(e.Value) && !math.IsInf(e.Value, 0) })
	slices.SortFunc(all, func(a, b Estimate) int { return cmp.Compare(a.Value, b.Value) })
	for i := 1; i < len(all); i++ {
		a, b := all[i-1], all[i]
		scale := all[len(all)-1].Value - all[0].Value
		if 0.99 < b.Value && b.Value < 1 || 99 < b.Value && b.Value < 100 {
			scale = min(scale, math.Ceil(b.Value)-b.Value) // availabilities differ in their distance from 100 or 1
		}
		overlap := a.High >= b.Low || a.High >= b.Value || a.Value >= b.Low
		negligible := len(all) > many && b.Value-a.Value <= scale/100
		if !overlap && !negligible && arith.Round(a.Value, mostDigits) != arith.Round(b.Value, mostDigits) {
			pairs = append(pairs, [2]float64{a.Value, b.Value})
		}
	}
	return pairs
}

// shownDigits returns how many digits [Significant] shows of a number.
func shownDigits(x float64, digits int) int {
	if size := math.Abs(x); size >= 1e-3 && size < 1e6 {
		return max(digits, arith.NinesDigits(x), int(math.Floor(math.Log10(size)))+1)
	}
	return max(2, digits-1) // with an exponent
}

// ProseOf returns a function like [Prose] that has enough digits to tell the given values apart.
func ProseOf(estimates ...Estimate) func(float64) string {
	digits := Digits(estimates, 3)
	return func(x float64) string {
		if size := math.Abs(x); digits(x) == 3 || size >= 1e6 && size < 1e9 && x == math.Trunc(x) {
			return Prose(x)
		}
		return canvas.PlainText(Significant(x, digits(x)))
	}
}
