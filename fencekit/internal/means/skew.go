package means

import (
	"math"

	"fence/fencekit/interval"
)

// A small sample of a skewed distribution usually lacks the far end of the tail. Its mean and its variance are then
// both too small, so Student's t misses on that side far more often than it should.

const (
	// unseenRuns is how many runs of a kind a sample may lack by chance. It is the rule of three, at 95 %.
	unseenRuns = 3
	// fewestForSkew is the smallest sample whose extremes indicate a skew.
	fewestForSkew = 5
)

// allowForSkew widens an interval for the mean on the side of the sample's longer tail.
func (s *Sums) allowForSkew(v interval.Interval) interval.Interval {
	if s.N < fewestForSkew {
		return v
	}
	n := float64(s.N)
	return extendLongerTail(v, s.min.distance/n, s.max.distance/n, n)
}

// allowForSkew is like [Sums.allowForSkew] for a ratio. The residuals of single runs are not stored, so it takes the
// extreme amounts to come from the runs with the extreme exposures. That is exact if the exposure is constant.
func (s *Ratios) allowForSkew(v interval.Interval) interval.Interval {
	if s.amounts.N < fewestForSkew {
		return v
	}
	below := float64(v.Estimate*s.exposures.min.value) - s.amounts.min.value
	above := s.amounts.max.value - float64(v.Estimate*s.exposures.max.value)
	return extendLongerTail(v, max(0, below), max(0, above), s.Exposure())
}

// extendLongerTail moves one limit as if unseenRuns more runs lay as far out as the longer tail exceeds the shorter.
// below and above are the lengths of the tails, and total is the denominator of the estimate.
func extendLongerTail(v interval.Interval, below, above, total float64) interval.Interval {
	excess := unseenRuns * (above - below) / total
	if excess > 0 {
		v.High += excess
	} else if excess < 0 {
		v.Low += excess
	}
	return v
}

// inQuadrature returns the margin of the sum of two independent errors, given the margin of each.
func inQuadrature(a, b float64) float64 { return math.Sqrt(float64(a*a) + float64(b*b)) }
