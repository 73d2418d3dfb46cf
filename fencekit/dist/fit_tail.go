package dist

import (
	"slices"
	"time"
)

// A fittedTail takes the place of the longest values of a recording. It is a table, so that one type serves the best
// fit and the envelopes of all plausible fits. Between two knots, the logarithm of its tail is linear.
type fittedTail struct {
	threshold time.Duration   // it replaces the values above this
	replaced  []time.Duration // those values, rising
	longest   time.Duration   // the last of them
	cutShort  int             // how many of them were ended by a timeout
	reach     time.Duration   // draws are cut off no earlier than this

	// A draw exceeds lengths[i] nanoseconds with the chance exp(−i/knotsPerUnit).
	lengths []float64
	// These are the same for the 95 % limits.
	lightest, heaviest []float64
}

const (
	knotsPerUnit = 8
	tailKnots    = 64*knotsPerUnit + 1 // down to a chance of 1e-28, below the tables of rare sampling
	leastReach   = 10 * time.Minute
)

// tabulate returns the knots of a tail. For each, choose picks one of the quantiles of the curves.
func tabulate(threshold time.Duration, curves []curve, choose func([]float64) float64) []float64 {
	knots := make([]float64, tailKnots)
	quantiles := make([]float64, len(curves))
	for i := range knots {
		for k, c := range curves {
			quantiles[k] = float64(c.scale * expIntegral(c.shape, float64(i)/knotsPerUnit))
		}
		knots[i] = float64(threshold) + choose(quantiles)
	}
	return knots
}

// variant returns another tail for the same values, or nil.
func (t fittedTail) variant(v tailVariant) *fittedTail {
	switch v.kind {
	case noTail:
		return nil
	case lightestTail:
		t.lengths = t.lightest
	case heaviestTail:
		t.lengths = t.heaviest
		t.reach = max(t.reach, v.reach)
	}
	return &t
}

// most returns the length at which draws are cut off. A shape of 1 or more would otherwise have no mean.
func (t *fittedTail) most() time.Duration {
	return min(max(t.reach, multiplied(t.longest, 10)), rounded(t.lengths[tailKnots-1]))
}

// replaces reports whether a length belongs to the tail, which may be nil.
func (t *fittedTail) replaces(x time.Duration) bool { return t != nil && x > t.threshold }

// draw returns a recorded value, or a draw in its place if it belongs to the tail.
func (t *fittedTail) draw(recorded time.Duration, s *Stream) time.Duration {
	if !t.replaces(recorded) {
		return recorded
	}
	return t.quantile(s.Exponential())
}

// drawRanked returns a draw in place of a value that the tail replaces. The j-th longest of the k values draws from the
// j-th of k equally likely slices of the tail. So all draws together have the tail's distribution, and long pauses
// stay where they were recorded.
func (t *fittedTail) drawRanked(recorded time.Duration, s *Stream) time.Duration {
	first, _ := slices.BinarySearch(t.replaced, recorded)
	end, _ := slices.BinarySearch(t.replaced, recorded+1) // equal values share their slices
	longer := float64(len(t.replaced)-end) + float64(float64(end-first)*(1-s.Float64()))
	return t.quantile(-Log(longer / float64(len(t.replaced))))
}

// recordedFor is the inverse of drawRanked. It returns any other length as it is.
func (t *fittedTail) recordedFor(drawn time.Duration, s *Stream) time.Duration {
	if !t.replaces(drawn) {
		return drawn
	}
	chance := t.chance(drawn)
	if drawn == t.most() { // several slices may be cut off
		chance *= s.Float64()
	}
	last := len(t.replaced) - 1
	longer := int(chance * float64(len(t.replaced)))
	return t.replaced[last-min(last, longer)]
}

// quantile returns the length that a draw exceeds with the chance exp(−hazard).
func (t *fittedTail) quantile(hazard float64) time.Duration {
	at := float64(hazard * knotsPerUnit)
	i := min(int(at), tailKnots-2)
	length := t.lengths[i] + float64((at-float64(i))*(t.lengths[i+1]-t.lengths[i]))
	return min(t.most(), rounded(length))
}

// chance returns the chance of a draw above x, which lies between the threshold and the cut.
func (t *fittedTail) chance(x time.Duration) float64 {
	i, _ := slices.BinarySearch(t.lengths[1:tailKnots-1], float64(x))
	within := (float64(x) - t.lengths[i]) / (t.lengths[i+1] - t.lengths[i])
	return Exp(-(float64(i) + within) / knotsPerUnit)
}

// meanUpTo returns the mean of a draw in nanoseconds, if it counts only up to a limit.
func (t *fittedTail) meanUpTo(limit time.Duration) float64 {
	end := float64(min(limit, t.most()))
	sum := min(end, t.lengths[0])
	for i := 0; i < tailKnots-1 && t.lengths[i] < end; i++ {
		width := t.lengths[i+1] - t.lengths[i]
		within := expIntegral(-1.0/knotsPerUnit, min(1, (end-t.lengths[i])/width))
		sum += float64(width * Exp(-float64(i)/knotsPerUnit) * within)
	}
	return sum
}

// times returns the tail of the recording times a factor.
func (t fittedTail) times(factor float64) *fittedTail {
	t.threshold = multiplied(t.threshold, factor)
	t.longest = multiplied(t.longest, factor)
	t.replaced = slices.Clone(t.replaced)
	for i, x := range t.replaced {
		t.replaced[i] = multiplied(x, factor)
	}
	for _, knots := range []*[]float64{&t.lengths, &t.lightest, &t.heaviest} {
		*knots = slices.Clone(*knots)
		for i := range *knots {
			(*knots)[i] *= factor
		}
	}
	return &t
}
