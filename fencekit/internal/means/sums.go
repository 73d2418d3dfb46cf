package means

import (
	"math"

	"fence/internal/arith"
)

// Sums accumulates a sample. The zero value is the empty sample.
type Sums struct {
	N   int
	Sum float64

	squares            float64
	positive, negative float64 // the sums of the values of each sign, without the sign
	zeros              int
	fractions          int // the number of values that are not whole
	min, max           extreme
}

// An extreme describes a sample by its distances from its smallest or largest value. Unlike the plain sums, these lose
// no digits if the values are large and close together.
type extreme struct {
	value             float64
	count             int     // of the values that equal it
	distance, squares float64 // the sums of the distances and of their squares
}

// Add adds a value, which must not be NaN.
func (s *Sums) Add(x float64) {
	only := extreme{value: x, count: 1}
	s.Merge(&Sums{N: 1, Sum: x, squares: float64(x * x), positive: max(0, x), negative: max(0, -x),
		zeros: arith.One[int](x == 0), fractions: arith.One[int](x != math.Trunc(x)), min: only, max: only})
}

// Merge adds the values of another sample.
func (s *Sums) Merge(o *Sums) {
	if o.N == 0 {
		return
	}
	if s.N == 0 {
		*s = *o
		return
	}
	s.min.merge(s.N, o.min, o.N, o.min.value < s.min.value)
	s.max.merge(s.N, o.max, o.N, o.max.value > s.max.value)
	s.N += o.N
	s.Sum += o.Sum
	s.squares += o.squares
	s.positive += o.positive
	s.negative += o.negative
	s.zeros += o.zeros
	s.fractions += o.fractions
}

// merge combines the extreme of n values with that of otherN further values. beyond is true if other is more extreme.
func (e *extreme) merge(n int, other extreme, otherN int, beyond bool) {
	if beyond {
		*e, other = other, *e
		otherN = n
	}
	gap := math.Abs(other.value - e.value)
	if gap == 0 {
		e.count += other.count
	}
	shift := float64(float64(otherN) * gap)
	e.squares += other.squares + float64(gap*(float64(2*other.distance)+shift))
	e.distance += other.distance + shift
}

// exceptions describes how a sample deviates from a value that most of it has.
type exceptions struct {
	usual        float64
	above, below float64 // the sums of the distances on each side
	squares      float64
}

// fewestUsual is how often a value other than 0 must occur to be the usual one. A small sample of rounded measurements
// has ties by chance.
const fewestUsual = 10

// IsAllZero reports whether there are values, and all are 0.
func (s *Sums) IsAllZero() bool { return s.N > 0 && s.zeros == s.N }

// spread returns the distance from the smallest value to the largest.
func (s *Sums) spread() float64 { return s.max.value - s.min.value }

// mostlyZero reports whether at least half of the values are 0.
func (s *Sums) mostlyZero() bool { return 2*s.zeros >= s.N }

// exceptions returns the deviations from the sample's usual value, and false if it has none or is a constant other
// than 0.
func (s *Sums) exceptions() (exceptions, bool) {
	isUsual := func(count int) bool { return count >= fewestUsual && 2*count > s.N && count < s.N }
	switch {
	case s.mostlyZero():
		return exceptions{above: s.positive, below: s.negative, squares: s.squares}, true
	case isUsual(s.min.count):
		return exceptions{usual: s.min.value, above: s.min.distance, squares: s.min.squares}, true
	case isUsual(s.max.count):
		return exceptions{usual: s.max.value, below: s.max.distance, squares: s.max.squares}, true
	case s.fractions > 0:
		return exceptions{}, false
	}
	// A usual value between the extremes has no counter. Among whole numbers, the squared distances from the one that
	// is nearest to the mean bound both the number of exceptions and the sum of their distances.
	n := float64(s.N)
	offset := math.Round(s.min.distance / n)
	sum := s.min.distance - float64(n*offset)
	squares := s.min.squares - float64(offset*(s.min.distance+sum))
	if !(squares >= math.Abs(sum) && squares < n) || !isUsual(s.N-int(squares)) {
		return exceptions{}, false
	}
	return exceptions{usual: s.min.value + offset, above: (squares + sum) / 2, below: (squares - sum) / 2,
		squares: squares}, true
}
