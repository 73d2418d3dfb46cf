package interval

import (
	"math"
	"sync"

	"fence/internal/explog"
)

// The results of this file are not rounded, so they must have the same bits on every architecture. It therefore uses
// the exponential and the logarithm of package dist, and converts each product to float64, which prevents a fused
// multiply-add.

// tail is the probability that a confidence limit leaves out, on one side of a distribution.
type tail struct {
	probability float64
	z           float64 // the normal quantile: negative for the lower tail, positive for the upper
}

// upperTail returns the tail above the upper limit of a two-sided interval.
func upperTail(level float64) tail { return tail{(1 - level) / 2, Normal(level)} }

func (t tail) opposite() tail { return tail{t.probability, -t.z} }

// poissonLimits holds the lower and upper gamma quantiles of whole shapes at a level of 0.95. Most intervals of a large
// sweep need only these.
var poissonLimits = sync.OnceValue(func() map[tail]*[manyEvents + 2]float64 {
	tables := map[tail]*[manyEvents + 2]float64{}
	for _, t := range []tail{upperTail(0.95), upperTail(0.95).opposite()} {
		tables[t] = new([manyEvents + 2]float64)
		for shape := 1; shape < manyEvents+2; shape++ {
			tables[t][shape] = solve(t, float64(shape), 0)
		}
	}
	return tables
})

// gammaQuantile returns the value that cuts t off the gamma distribution with the given shape and a scale of 1.
func gammaQuantile(t tail, shape float64) float64 {
	if shape > 1e6 { // the series grows with the shape, and the approximation has ten digits here
		return wilsonHilferty(t, shape)
	}
	if shape >= 1 && shape < manyEvents+2 && shape == math.Trunc(shape) {
		if table := poissonLimits()[t]; table != nil {
			return table[int(shape)]
		}
	}
	return solve(t, shape, 0)
}

// betaOdds returns x/(1-x) for the value x that cuts t off the beta distribution with the shapes a and b. Unlike x, the
// odds keep their precision at both ends.
func betaOdds(t tail, a, b float64) float64 {
	if a > b {
		return 1 / betaOdds(t.opposite(), b, a)
	}
	return solve(t, a, 1/b) / b
}

// wilsonHilferty approximates gammaQuantile by the cube of a normal variable.
//
// Source: E. B. Wilson and M. M. Hilferty, "The distribution of chi-square", PNAS 17, 1931.
func wilsonHilferty(t tail, shape float64) float64 {
	root := max(0.1, 1-1/float64(9*shape)+t.z/float64(3*math.Sqrt(shape)))
	return float64(shape * root * root * root)
}

// solve returns the quantile of g = b·x/(1-x), where x has the beta distribution with the shapes a and b = 1/r, and a
// is at most b. As b grows, g tends to the gamma distribution with shape a, so r = 0 gives its quantile.
//
// It applies Halley's method to the logarithm of the tail as a function of log g, which is concave. The error of a step
// is about the cube of the step before, so two steps are usually enough for twelve digits.
func solve(t tail, a, r float64) float64 {
	g := wilsonHilferty(t, a)
	g /= max(0.1, 1+float64((a-1-g)*r/2))
	scale := densityScale(a, r)
	for range 100 {
		below, above, density := tails(g, a, r, scale)
		probability := below
		if t.z > 0 {
			probability = max(above, 0x1p-53) // it may be 1-below, and then has no smaller value but 0
			density = -density
		}
		miss := explog.Log(probability / t.probability)
		slope := density / probability
		bend := (a-g)/(1+float64(g*r)) - slope
		damping := min(2, max(0.5, 1-float64(miss*bend)/float64(2*slope)))
		step := min(2, max(-2, -miss/float64(slope*damping)))
		g = float64(g * explog.Exp(step))
		if float64(step*step)*max(1, a) < 1e-9 {
			break
		}
	}
	return g
}

// tails returns the probabilities below and above g in the distribution of [solve], and the density of log g.
func tails(g, a, r, scale float64) (below, above, density float64) {
	odds := float64(g * r)
	growth := 1 + float64(a*r) // (a+b)/b
	distance := (a - g) / (1 + odds)
	// This is (a+b)·log(growth/(1+odds)), in a form that holds for a huge or infinite b.
	exponent := float64(float64(growth*distance) * logOverDistance(growth/(1+odds)))
	density = float64(scale * explog.Exp(float64(a*explog.Log(g/a))+exponent))
	if odds > 1 { // the series converges slowly as x approaches 1, so sum that of 1-x
		y := 1 / (1 + odds)
		above = float64(float64(density*r) * betaSum(1/r, float64(growth/r*y), y))
		return 1 - above, above, density
	}
	below = float64(density / a * betaSum(a, float64(growth*g)/(1+odds), odds/(1+odds)))
	return below, 1 - below, density
}

// betaSum returns the sum of the series whose first term is 1 and whose next term is (c+n·x)/(a+n+1) times term n. With
// c = (a+b)·x it is the incomplete beta function without its factor, and with x = 0 the incomplete gamma function.
//
// Source: NIST Digital Library of Mathematical Functions, 8.17.8 and 8.7.1.
func betaSum(a, c, x float64) float64 {
	sum, term := 1.0, 1.0
	for term > float64(1e-16*sum) {
		a++
		term = float64(term * (c / a))
		sum += term
		c += x
	}
	return sum
}

// densityScale returns the density of log g at g = a, in the distribution of [solve]. Stirling's formula cancels the
// large terms of the beta function on paper, where no digits are lost.
func densityScale(a, r float64) float64 {
	correction := -stirlingError(a)
	if r > 0 {
		correction += stirlingError(a+1/r) - stirlingError(1/r)
	}
	return float64(math.Sqrt(a/float64(2*math.Pi*(1+float64(a*r)))) * explog.Exp(correction))
}

// stirlingError returns log Γ(a) less Stirling's formula, (a-1/2)·log a - a + log(2π)/2.
//
// Source: NIST Digital Library of Mathematical Functions, 5.11.1.
func stirlingError(a float64) float64 {
	const accurateFrom = 12 // the first omitted term is then below 1e-14
	if a < accurateFrom {
		shifted, product := a, 1.0
		for ; shifted < accurateFrom; shifted++ {
			product = float64(product * shifted)
		}
		logs := float64((shifted-0.5)*explog.Log(shifted)) - float64((a-0.5)*explog.Log(a)) - explog.Log(product)
		return stirlingError(shifted) + logs - (shifted - a)
	}
	square := 1 / float64(a*a)
	series := 1.0/1680 - square/1188
	series = 1.0/1260 - float64(square*series)
	series = 1.0/360 - float64(square*series)
	return (1.0/12 - float64(square*series)) / a
}

// logOverDistance returns log(x)/(x-1). Near 1, the rounding error of x cancels in the quotient.
func logOverDistance(x float64) float64 {
	if x == 1 {
		return 1
	}
	return explog.Log(x) / (x - 1)
}
