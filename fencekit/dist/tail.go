package dist

import (
	"math"
	"time"

	"fence/internal/explog"
)

// Tail returns the function that gives the chance of a draw above a duration. It reaches chances that are too small to be found by
// drawing. It panics when d is of shares.
func (d Dist) Tail() func(time.Duration) float64 {
	least, most := d.Min(), d.Max()
	between := d.tail()
	return func(x time.Duration) float64 {
		switch {
		case x < least:
			return 1
		case x >= most:
			return 0
		}
		return between(x)
	}
}

// tail is Tail for durations from the least draw to below the greatest. A constant has none.
func (d Dist) tail() func(time.Duration) float64 {
	switch d.kind {
	case uniform:
		return func(x time.Duration) float64 { return float64(d.Max()-x) / float64(d.span) }
	case exponential:
		if d.fast {
			return func(x time.Duration) float64 { return explog.FastExp(-float64(x) / d.x) }
		}
		return func(x time.Duration) float64 { return Exp(-float64(x) / d.x) }
	case logNormal:
		if d.fast {
			return func(x time.Duration) float64 { return fastNormalTail(Log(float64(x)/d.x) / d.y) }
		}
		return func(x time.Duration) float64 { return normalTail(Log(float64(x)/d.x) / d.y) }
	case pareto, weibull:
		return func(x time.Duration) float64 { return Exp(-d.hazard(x)) }
	case empirical:
		return d.rec.summary.tail
	case mixture:
		var tails []func(time.Duration) float64
		for _, c := range d.mix.parts {
			tails = append(tails, c.of.Tail())
		}
		return func(x time.Duration) (sum float64) {
			for i, c := range d.mix.parts {
				sum += float64(c.weight * tails[i](x))
			}
			return sum
		}
	}
	return nil
}

// normalTail is the chance of a draw above z from the standard normal distribution. Unlike math.Erfc it has the same bits everywhere.
//
// Source: M. Abramowitz and I. Stegun, Handbook of Mathematical Functions, 26.2.11 near the mean and 26.2.14 far from it.
func normalTail(z float64) float64 {
	if z < 0 {
		return 1 - normalTail(-z)
	}
	density := Exp(-float64(z*z)/2) / (math.Sqrt2 * math.SqrtPi)
	if z < 3 {
		sum := z
		for term, n := z, 3.0; term > 1e-17; n += 2 {
			term = float64(term*z) * z / n
			sum += term
		}
		return 0.5 - float64(density*sum)
	}
	fraction := z
	for n := 50.0; n > 0; n-- {
		fraction = z + n/fraction
	}
	return density / fraction
}
