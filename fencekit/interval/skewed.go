package interval

import (
	"math"

	"fence/internal/explog"
)

// SkewedLimits returns confidence limits for the mean of n values that may be skewed. sd and skewness are those of the
// sample, and student is the quantile that [Student] returns for n-1 degrees of freedom. For a skewness of 0, they are
// Student's limits.
//
// It inverts Hall's transformation of the t statistic in closed form (R. Willink, "A confidence interval and test for
// the mean of an asymmetric distribution", Communications in Statistics: Theory and Methods 34, 2005). With 30
// log-normal values of sigma 1.5, 95 % limits hold the mean in 90 % of the samples, where Student's do in 79 %. No
// method can allow for a tail that the sample lacks.
func SkewedLimits(mean, sd, skewness float64, n int, student float64) (low, high float64) {
	root := math.Sqrt(float64(n))
	a := skewness / (6 * root)
	limit := func(r float64) float64 {
		x := 1 + float64(6*a*(r-a))
		c := math.Copysign(explog.Exp(explog.Log(math.Abs(x))/3), x) // math.Cbrt differs by architecture
		g := 3 * (r - a) / (float64(c*c) + c + 1)                    // (c-1)/(2a), also for a small a
		return mean - float64(g*sd)/root
	}
	return limit(student), limit(-student)
}
