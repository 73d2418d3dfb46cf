package interval

import "math"

// Weighted returns the interval of a rate: events that are seen over some time, each with a weight from 0 to most, such as
// its chance to matter. With weights of 1 it is the exact interval of a Poisson count. Where all weights are 0 the limits are
// 0 and that of [RuleOfThree] for one event of the largest weight.
//
// Source: M. P. Fay and E. J. Feuer, "Confidence intervals for directly standardized rates: a method based on the gamma
// distribution", Statistics in Medicine 16, 1997.
func Weighted(weights []float64, most, over, level float64) Interval {
	var sum, squares float64
	n := 0
	for _, w := range weights {
		if w > 0 {
			sum, squares, n = sum+w, squares+float64(w*w), n+1
		}
	}
	return WeightedSums(sum, squares, n, most, over, level)
}

// WeightedSums is [Weighted] from the sum of n weights and that of their squares.
func WeightedSums(sum, squares float64, n int, most, over, level float64) Interval {
	switch {
	case !(over > 0 && most >= 0 && level > 0 && level < 1):
		return none(math.NaN(), n, "over %v, largest weight %v, level %v", over, most, level)
	case sum == 0:
		return Interval{0, 0, float64(threeOf(level)*most) / over, named("none seen, 3 over the time", level), 0}
	}
	quantile := func(p, sum, squares float64) float64 {
		return round10(float64(squares/sum*gammaQuantile(p, float64(sum*sum)/squares)) / over)
	}
	return Interval{sum / over, quantile((1-level)/2, sum, squares),
		quantile((1+level)/2, sum+most, squares+float64(most*most)), named("weighted Poisson counts, gamma", level), n}
}

// gammaQuantile is that of the gamma distribution of a shape, with a scale of 1: a root of the regularised incomplete gamma
// function, between bounds that enclose it, by its series.
//
// Source: NIST Digital Library of Mathematical Functions, 8.7.1. The series grows with the shape, so from a million on it is the cube of
// Wilson and Hilferty (PNAS 17, 1931), which has ten digits there.
func gammaQuantile(p, shape float64) float64 {
	if shape > 1e6 {
		root := 1 - 1/(9*shape) + math.Sqrt2*math.Erfinv(float64(2*p)-1)/(3*math.Sqrt(shape))
		return shape * root * root * root
	}
	factor, _ := math.Lgamma(shape + 1)
	low, high := 0.0, shape+20*math.Sqrt(shape)+20
	for high-low > 1e-13*high {
		x := (low + high) / 2
		term, sum := 1.0, 1.0
		for n := 1.0; term > 1e-17*sum; n++ {
			term *= x / (shape + n)
			sum += term
		}
		if float64(math.Exp(float64(shape*math.Log(x))-x-factor)*sum) < p {
			low = x
		} else {
			high = x
		}
	}
	return low
}
