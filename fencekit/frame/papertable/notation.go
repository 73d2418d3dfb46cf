package papertable

import "math"

// notation determines when numbers get a power of ten. All cells of a column share one, so that they can be compared.
type notation uint8

const (
	bySize     notation = iota // only very small and very large numbers get one
	decimal                    // small numbers get further zeros instead
	scientific                 // all numbers get one
)

// The smallest sizes that are written without a power of ten.
const (
	smallest        = 0.0001
	smallestDecimal = 1e-6
)

// notationOf returns the notation for a column whose cells have the given numbers. A few zeros more are better than a
// power of ten beside numbers as large as percentages.
func notationOf(numbers []float64) notation {
	least, most := math.Inf(1), 0.0
	for _, x := range numbers {
		if x != 0 && isFinite(x) {
			least, most = min(least, math.Abs(x)), max(most, math.Abs(x))
		}
	}
	if most < 1e15 && (least >= smallest || least >= smallestDecimal && most >= 0.01) {
		return decimal
	}
	return scientific
}

// needsPower reports whether a finite size other than 0 is written with a power of ten.
func (n notation) needsPower(size float64) bool {
	switch n {
	case scientific:
		return exponent(size) != 0
	case decimal: // a limit may be far smaller than the estimates, which chose the notation
		return size < smallestDecimal/100 || size >= 1e15
	}
	return size < smallest || size >= 1e15
}
