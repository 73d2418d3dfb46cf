package dist

import (
	"math"
	"slices"
	"time"
)

// This file fits a generalised Pareto distribution by maximum likelihood. It avoids gonum, whose bits differ between
// architectures.
//
// Source: S. Coles, An Introduction to Statistical Modeling of Extreme Values, 2001, sections 4.3 and 2.6.6.

// A curve is a generalised Pareto distribution. It exceeds y with the chance (1 + shape·y/scale)^(−1/shape).
type curve struct{ shape, scale float64 }

const (
	// The shapes range from that of an exponential tail to 2.5. A negative shape would claim that the lengths have a
	// limit, which no recording can show.
	leastShape = 0.001
	shapeStep  = 0.02
	shapeCount = 126

	// likelihoodDrop bounds the 95 % likelihood-ratio region of one quantity. It is half a quantile of χ².
	likelihoodDrop = 1.920729410347062
)

// excesses holds by how many nanoseconds the longest values exceed a threshold, in rising order.
type excesses struct {
	all   []float64
	exact int // the later ones are only lower limits
}

// excessesOver returns the excesses of some sorted values.
func excessesOver(threshold time.Duration, values []time.Duration) excesses {
	e := excesses{exact: len(values)}
	for _, value := range values {
		e.all = append(e.all, float64(value-threshold))
	}
	if len(values) == 0 {
		return e
	}
	// A tail thins out, so several values at its very end are taken for a timeout.
	const endShare, leastAtTimeout = 0.99, 3
	beforeEnd, _ := slices.BinarySearch(e.all, endShare*e.all[len(e.all)-1])
	if len(e.all)-beforeEnd >= leastAtTimeout {
		e.exact = beforeEnd
	}
	return e
}

// countDistinct returns the number of different exact values.
func (e excesses) countDistinct() int { return len(slices.Compact(slices.Clone(e.all[:e.exact]))) }

func (e excesses) logLikelihood(c curve) float64 {
	sum := 0.0
	for i, y := range e.all {
		log := Log(1 + float64(c.shape*y)/c.scale)
		sum -= log / c.shape
		if i < e.exact {
			sum -= log
		}
	}
	return sum - float64(float64(e.exact)*Log(c.scale))
}

// rises reports whether a larger scale is more likely. For any shape, the likelihood has one peak.
func (e excesses) rises(c curve) bool {
	sum := 0.0
	for i, y := range e.all {
		term := y / (c.scale + float64(c.shape*y))
		sum += term
		if i < e.exact {
			sum += float64(c.shape * term)
		}
	}
	return sum > float64(e.exact)
}

// fit returns the most likely curve, and the edge of the region of curves that the data do not rule out.
func (e excesses) fit() (best curve, edge []curve) {
	narrowest := e.all[0] / 100
	widest := float64(e.all[len(e.all)-1] * float64(len(e.all)))
	peaks := make([]curve, shapeCount)
	heights := make([]float64, shapeCount)
	for i := range peaks {
		shape := max(leastShape, float64(float64(i)*shapeStep))
		peaks[i] = moveScale(curve{shape, narrowest}, widest, e.rises)
		heights[i] = e.logLikelihood(peaks[i])
	}
	top := slices.Max(heights)
	isPlausible := func(c curve) bool { return e.logLikelihood(c) >= top-likelihoodDrop }
	for _, peak := range peaks {
		if isPlausible(peak) {
			edge = append(edge, moveScale(peak, narrowest, isPlausible), moveScale(peak, widest, isPlausible))
		}
	}
	return peaks[slices.Index(heights, top)], edge
}

// moveScale moves the scale of a curve towards a limit, for as long as a condition holds.
func moveScale(c curve, limit float64, holds func(curve) bool) curve {
	const tolerance = 1.0001
	for max(limit, c.scale) > tolerance*min(limit, c.scale) {
		middle := curve{c.shape, math.Sqrt(c.scale * limit)}
		if holds(middle) {
			c = middle
		} else {
			limit = middle.scale
		}
	}
	return c
}
