package arith

import "math"

// IsStep reports whether x is a whole number of steps away from first, except for rounding errors.
func IsStep(x, first, step float64) bool {
	const tolerance = 1e-6 // in steps
	return math.Abs(math.Remainder(x-first, step)) < tolerance*step
}
