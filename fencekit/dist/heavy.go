package dist

import (
	"cmp"
	"fmt"
	"math"
	"time"
)

// Pareto returns the distribution in which the chance of a draw above x is (least/x)^alpha, for x from least on. A
// smaller alpha gives a heavier tail: the variance is infinite for alpha ≤ 2, and the mean for alpha ≤ 1. A negative
// least is an error, and so is an alpha that is not a finite number above 0.
func Pareto(least time.Duration, alpha float64) (Dist, error) {
	return prefixed(newPareto(least, alpha))
}

// Weibull returns the distribution in which the chance of a draw above x is exp(−(x/scale)^shape). With shape 1 it is
// exponential, and a smaller shape gives a heavier tail. A negative scale is an error, and so is a shape that is not a
// finite number above 0.
func Weibull(scale time.Duration, shape float64) (Dist, error) {
	return prefixed(newWeibull(scale, shape))
}

// ParetoShare is Pareto with a least value that is a share of the unit.
func ParetoShare(least, alpha float64) (Dist, error) { return prefixed(newParetoShare(least, alpha)) }

// WeibullShare is Weibull with a scale that is a share of the unit.
func WeibullShare(scale, shape float64) (Dist, error) { return prefixed(newWeibullShare(scale, shape)) }

func newPareto(least time.Duration, alpha float64) (Dist, error) {
	d := Dist{kind: pareto, lo: int64(least), x: float64(least), y: alpha}
	return d, cmp.Or(notNegative("pareto: least", least), finitePositive("pareto: alpha", alpha))
}

func newWeibull(scale time.Duration, shape float64) (Dist, error) {
	d := Dist{kind: weibull, lo: int64(scale), x: float64(scale), y: shape}
	return d, cmp.Or(notNegative("weibull: scale", scale), finitePositive("weibull: shape", shape))
}

func newParetoShare(least, alpha float64) (Dist, error) {
	if least == 0 {
		return newPareto(0, alpha)
	}
	d := Dist{kind: pareto | share, x: least, y: alpha}
	return d, cmp.Or(finiteNotNegative("pareto: least", least), finitePositive("pareto: alpha", alpha))
}

func newWeibullShare(scale, shape float64) (Dist, error) {
	if scale == 0 {
		return newWeibull(0, shape)
	}
	d := Dist{kind: weibull | share, x: scale, y: shape}
	return d, cmp.Or(finiteNotNegative("weibull: scale", scale), finitePositive("weibull: shape", shape))
}

func finitePositive(what string, x float64) error {
	if x <= 0 {
		return fmt.Errorf("%s is %v, but must be above 0", what, x)
	}
	return finiteNotNegative(what, x)
}

// scaled returns x·e^power nanoseconds. The result saturates long before a power of 700; stopping there keeps an x of
// 0 from being multiplied by infinity.
func scaled(x, power float64) time.Duration { return rounded(float64(x * Exp(min(power, 700)))) }

// drawPareto uses that the logarithm of a Pareto draw is exponential.
func (d *Dist) drawPareto(s *Stream) time.Duration {
	// Above 2^53 ns, d.x can be less than d.lo.
	return max(time.Duration(d.lo), scaled(d.x, s.Exponential()/d.y))
}

// drawWeibull uses that a Weibull draw is a power of an exponential one.
func (d *Dist) drawWeibull(s *Stream) time.Duration { return scaled(d.x, Log(s.Exponential())/d.y) }

// hazard returns the negative logarithm of the chance that a Pareto or Weibull draw exceeds x, for x from Min on.
func (d Dist) hazard(x time.Duration) float64 {
	power := float64(d.y * Log(float64(x)/d.x))
	if d.kind == pareto {
		return power
	}
	return Exp(power)
}

// logGamma returns the logarithm of the gamma function, for x ≥ 1. Unlike math.Lgamma it has the same bits everywhere.
//
// Source: M. Abramowitz and I. Stegun, Handbook of Mathematical Functions, 6.1.15 and 6.1.41.
func logGamma(x float64) float64 {
	if math.IsInf(x, 1) {
		return x
	}
	product := 1.0
	for ; x < 30; x++ {
		product *= x
	}
	square := float64(x * x)
	series := (1.0/12 - (1.0/360-(1.0/1260-1.0/1680/square)/square)/square) / x
	return float64((x-0.5)*Log(x)) - x + Log(math.Sqrt2*math.SqrtPi/product) + series
}
