package dist

import (
	"math"
	"time"
)

// Mean returns the expected duration, rounded to the nanosecond. It is the mean before draws saturate, and saturates
// itself, so an infinite mean is returned as the largest duration. It panics when d is of shares.
func (d Dist) Mean() time.Duration {
	if d.IsShare() {
		panic("dist: Mean: " + d.String() + " is a share; resolve it with Of first")
	}
	if d.hasInfiniteMean() {
		return unbounded
	}
	switch d.kind {
	case uniform:
		return time.Duration(d.lo + int64(d.span/2))
	case logNormal:
		return scaled(d.x, float64(d.y*d.y)/2)
	case pareto:
		return rounded(float64(d.x * (1 + 1/max(d.y-1, 0x1p-52)))) // alpha ≤ 1 comes here only if least is 0
	case weibull:
		return scaled(d.x, logGamma(1+1/d.y))
	case mixture:
		return d.mix.average(Dist.Mean)
	case empirical:
		return d.rec.summary.meanUpTo(unbounded)
	}
	return time.Duration(d.lo)
}

func (d Dist) hasInfiniteMean() bool {
	if d.kind != mixture {
		return d.kind == pareto && d.y <= 1 && d.lo > 0
	}
	for _, c := range d.mix.parts {
		if c.weight > 0 && c.of.hasInfiniteMean() {
			return true
		}
	}
	return false
}

// MeanUpTo returns the expected duration if draws above limit count as limit. It panics when d is of shares.
//
// Use it to estimate how many consecutive draws fit into limit: about limit/MeanUpTo(limit), and at most twice that on
// average. With a heavy tail, Mean is dominated by draws that are far longer, and would give too few.
func (d Dist) MeanUpTo(limit time.Duration) time.Duration {
	if d.kind == empirical {
		return d.rec.summary.meanUpTo(limit)
	}
	switch {
	case limit <= d.Min():
		return limit
	case d.kind == mixture:
		return d.mix.average(func(part Dist) time.Duration { return part.MeanUpTo(limit) })
	case d.Max() <= limit && d.Max() != unbounded:
		return d.Mean()
	}
	return min(limit, rounded(d.tailIntegral(limit)))
}

// tailIntegral returns the integral of the tail from 0 to limit, in ns. The limit must lie between Min and Max.
func (d Dist) tailIntegral(limit time.Duration) float64 {
	end := float64(limit)
	switch d.kind {
	case uniform:
		above := float64(int64(limit) - d.lo)
		return end - float64(above*(above+1)/float64(d.span)/2)
	case exponential:
		return float64(d.x * expIntegral(-1, end/d.x))
	case logNormal:
		z := Log(end/d.x) / d.y
		below := Exp(float64(d.y*d.y/2) + Log(normalTail(d.y-z)))
		if math.IsNaN(below) || math.IsInf(below, 0) {
			below = 0 // sigma is so large that every draw is 0 or saturates
		}
		return float64(d.x*below) + float64(end*normalTail(z))
	case pareto:
		return float64(d.x * (1 + expIntegral(1-d.y, Log(end/d.x))))
	case weibull:
		z := d.hazard(limit)
		if z > 100 {
			return float64(d.Mean())
		}
		// The series of the incomplete gamma function: Abramowitz and Stegun, 6.5.29.
		sum := 0.0
		for term, n := 1.0, 1.0; term > float64(sum*1e-17); n++ {
			sum += term
			term = float64(term*z) / (1/d.y + n)
		}
		return float64(end * Exp(-z) * sum)
	}
	return end
}

// expIntegral returns the integral of e^(rate·t) for t from 0 to x.
func expIntegral(rate, x float64) float64 {
	power := float64(rate * x)
	if math.Abs(power) < 1e-5 {
		return float64(x * (1 + float64(power/2))) // the difference below would lose its digits
	}
	return (Exp(power) - 1) / rate
}

// average returns the weighted mean of a value of each part.
func (m *mixed) average(value func(Dist) time.Duration) time.Duration {
	sum, weight := 0.0, 0.0
	for _, c := range m.parts {
		sum += float64(c.weight * float64(value(c.of)))
		weight += c.weight
	}
	return rounded(sum / weight)
}
