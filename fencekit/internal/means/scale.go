package means

import (
	"math"

	"fence/fencekit/interval"
	"fence/internal/arith"
)

// The interval of a few events depends on the size of one event: with none in n trials, the upper limit is 3/n events.
// A user's metric can have any unit, so that size is taken from its values. Multiplying a metric by a constant then
// multiplies its limits by the same constant.

// A Grain summarises the sizes of a metric's values, over all rows of a table. The zero value has seen no value.
type Grain struct {
	nonzero int
	sum     float64 // of the absolute values
	largest float64
	ties    int     // the number of values whose size is largest
	step    float64 // the largest number of which every value is a whole multiple; 0 if there is none
}

const (
	// mostSteps is the size of the largest value, in steps, up to which the values can be multiples of one step.
	mostSteps = 1000
	// largestCluster is the mean size of the values, in steps, up to which they count events. Larger values are
	// taken for rounded measurements, whose step is not the size of an event.
	largestCluster = 10
	// tolerance is the rounding error that a value may have, relative to the largest.
	tolerance = 1e-10
)

// Add adds a value. It ignores 0 and values that are not finite.
func (g *Grain) Add(x float64) {
	if x = math.Abs(x); x > 0 && x <= math.MaxFloat64 {
		g.Merge(Grain{nonzero: 1, sum: x, largest: x, ties: 1, step: x})
	}
}

// Merge adds the values of another grain.
func (g *Grain) Merge(o Grain) {
	if g.nonzero == 0 {
		*g = o
		return
	}
	if o.nonzero == 0 {
		return
	}
	switch {
	case o.largest > g.largest:
		g.largest, g.ties = o.largest, o.ties
	case o.largest == g.largest:
		g.ties += o.ties
	}
	g.nonzero += o.nonzero
	g.sum += o.sum
	g.step = commonStep(g.step, o.step, g.largest)
}

// Join adds the values of another row. Rows share their trials, so their counts do not add up: a value that one trial
// has in two rows is not a repeated value.
func (g *Grain) Join(o Grain) {
	a, b := *g, o
	g.Merge(o)
	if a.nonzero < b.nonzero {
		a, b = b, a
	}
	g.nonzero, g.sum = a.nonzero, a.sum
	if a.largest == b.largest {
		g.ties = max(a.ties, b.ties)
	}
}

// commonStep returns the greatest common divisor of two steps, or 0 if it is too small for the largest value.
func commonStep(a, b, largest float64) float64 {
	smaller := min(a, b)
	if smaller == 0 {
		return 0
	}
	for b > tolerance*largest {
		if b*(mostSteps+0.5) < largest {
			return 0
		}
		a, b = b, math.Abs(a-float64(b*math.Round(a/b)))
	}
	if a*(mostSteps+0.5) < largest || a > 2*smaller {
		return 0
	}
	return smaller / math.Round(smaller/a) // without the rounding errors of the remainders
}

// A Scale says how to compute the intervals of a metric.
type Scale struct {
	declared Kind
	kind     Kind    // of the values divided by unit
	unit     float64 // the size of one event
	whole    bool    // the values divided by unit are whole numbers
}

// Scale returns the scale of the values. declared is the kind that the metric's name suggests. It matters only if the
// values do not show the size of an event.
func (g Grain) Scale(declared Kind) Scale {
	asDeclared := Declared(declared)
	amounts := Scale{declared: declared, kind: Time, unit: 1}
	regular := g.step > 0 && g.nonzero >= 2 // a single value is a multiple of itself
	switch {
	case g.nonzero == 0 && declared == Number: // an event could have any size
		return amounts
	case g.nonzero == 0:
		return asDeclared
	case g.nonzero == 1 && declared != Time:
		if events := g.largest / declared.event(); events == math.Trunc(events) && events <= largestCluster {
			return asDeclared
		}
		return amounts
	case !regular && g.ties >= 2, g.ties >= 3 && 2*g.ties >= g.nonzero: // shares of the largest value
		if declared == Percent && g.largest == 100 {
			return asDeclared
		}
		return Scale{declared: declared, kind: Number, unit: g.largest, whole: g.ties == g.nonzero}
	case !regular:
		return amounts
	case g.sum > largestCluster*float64(g.nonzero)*g.step*(1+tolerance):
		return Scale{declared: declared, kind: Time, unit: g.step, whole: true}
	}
	return Scale{declared: declared, kind: Number, unit: g.step, whole: true}
}

// Declared returns the scale of values whose kind is known, and whose events have the size 1.
func Declared(kind Kind) Scale { return Scale{declared: kind, kind: kind, unit: 1} }

// Mean is like [Sums.Mean].
func (sc Scale) Mean(s *Sums, level float64) interval.Interval {
	return sc.Correct(s, interval.Mean(s.Sum, s.squares, s.N, level), level)
}

// Correct is like [Sums.Correct].
func (sc Scale) Correct(s *Sums, student interval.Interval, level float64) interval.Interval {
	if s.zeros == 0 { // no limit depends on the size of an event
		return s.Correct(student, sc.declared, level)
	}
	events := sc.divided(s)
	plain := scaled(student, 1/sc.unit)
	v := sc.restored(events.Correct(plain, sc.kind, level), plain, student)
	if sc.declared == Percent && s.max.value <= 100 && v != student {
		v.High = min(v.High, 100)
	}
	return v
}

// MayCorrect reports false for values whose interval [Scale.Correct] leaves as it is, since none is 0 and none makes
// up half of them. Such a value would equal one of the two before it in about a quarter of all places.
func (sc Scale) MayCorrect(values []float64) bool {
	repeats, a, b := 0, math.NaN(), math.NaN()
	for _, x := range values {
		if x == 0 {
			return true
		}
		repeats += arith.One[int](x == a || x == b)
		a, b = x, a
	}
	return sc.declared == Share || repeats >= len(values)/4-2
}

// Difference is like [Pairs.Difference].
func (sc Scale) Difference(p *Pairs, level float64) interval.Interval {
	events := Pairs{a: sc.divided(&p.a), b: sc.divided(&p.b), differences: sc.divided(&p.differences)}
	return sc.restored(events.Difference(sc.kind, level), events.student(level), p.student(level))
}

// restored converts an interval of events back to the metric's unit. plain and student are the intervals by Student's t
// in both units. If v is plain, the result is student, with all its digits.
func (sc Scale) restored(v, plain, student interval.Interval) interval.Interval {
	if v.Low == plain.Low && v.High == plain.High {
		return student
	}
	v = scaled(v, sc.unit)
	v.Estimate = student.Estimate
	return v
}

// divided returns the sums of the values divided by the unit.
func (sc Scale) divided(s *Sums) Sums {
	out := *s
	divide := func(by float64, sums ...*float64) {
		for _, x := range sums {
			*x /= by
			if sc.whole {
				*x = math.Round(*x)
			}
		}
	}
	divide(sc.unit, &out.Sum, &out.positive, &out.negative, &out.min.value, &out.min.distance, &out.max.value,
		&out.max.distance)
	divide(float64(sc.unit*sc.unit), &out.squares, &out.min.squares, &out.max.squares)
	if sc.whole {
		out.fractions = 0
	} else if sc.unit != 1 {
		out.fractions = s.N
	}
	return out
}
