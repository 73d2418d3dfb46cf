package means

import (
	"math"

	"fence/fencekit/interval"
)

// Pairs accumulates the values of two treatments of the same seeds. The zero value has no pairs.
type Pairs struct{ a, b, differences Sums }

// Add adds the values of one seed, which must not be NaN.
func (p *Pairs) Add(a, b float64) {
	p.a.Add(a)
	p.b.Add(b)
	p.differences.Add(a - b)
}

// Merge adds other pairs.
func (p *Pairs) Merge(o *Pairs) {
	p.a.Merge(&o.a)
	p.b.Merge(&o.b)
	p.differences.Merge(&o.differences)
}

// Difference returns the interval for the mean of a less b. Fewer than two pairs have no limits.
func (p *Pairs) Difference(kind Kind, level float64) interval.Interval {
	d := &p.differences
	student := p.student(level)
	if math.IsNaN(student.High) {
		return student
	}
	if p.areCounts(kind) { // the same call as for a built-in counter
		return interval.RateDifference(p.a.Sum, p.b.Sum, d.squares, d.N, level)
	}
	e, ok := d.exceptions()
	if !ok {
		return student
	}
	v, few := e.interval(d.N, kind, level)
	if !few {
		return student
	}
	v.Estimate = student.Estimate
	return v
}

func (p *Pairs) student(level float64) interval.Interval {
	return interval.Difference(p.differences.Sum, p.differences.squares, p.differences.N, level)
}

// areCounts reports whether the values look like counts of events: whole, never negative, and either sometimes 0 or
// mostly equal in both treatments.
func (p *Pairs) areCounts(kind Kind) bool {
	whole := p.a.fractions+p.b.fractions == 0 && p.a.negative+p.b.negative == 0
	return kind == Number && whole && (p.a.zeros+p.b.zeros > 0 || p.differences.mostlyZero())
}

// Subtract returns the interval for a minus b, which are independent. It uses the method of G. Y. Zou and A. Donner,
// "Construction of confidence limits about effect measures: a general approach", Statistics in Medicine 27, 2008. If an
// estimate is NaN, the result has only limits.
func Subtract(a, b interval.Interval) interval.Interval {
	d := a.Estimate - b.Estimate
	if math.IsNaN(d) {
		return interval.Interval{Estimate: d, Low: a.Low - b.High, High: a.High - b.Low}
	}
	return interval.Interval{Estimate: d, Low: d - inQuadrature(a.Estimate-a.Low, b.High-b.Estimate),
		High: d + inQuadrature(a.High-a.Estimate, b.Estimate-b.Low)}
}
