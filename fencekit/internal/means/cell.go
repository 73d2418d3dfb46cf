package means

import (
	"math"
	"slices"

	"fence/fencekit/interval"
)

// A Cell holds the sums behind an estimate of a family, and all else that decides its interval. A table stores it in a
// note, so that package study can pool the parts of a cluster run. Their limits alone would give too wide an interval.
type Cell struct {
	Kind         Kind
	IsDifference bool    // the values are paired differences
	Scale        float64 // if not 0, converts the results to the unit of the column
	Most         float64 // if not 0, caps the upper limit of an estimate that is not above it
	// Unseen, if not 0, lets the limits allow for 3/n runs in which the value is 0, or larger by Unseen. For a Share,
	// it is 1 in those. It is infinite if no bound is known: the limits then follow from the events, if there are any.
	Unseen float64
	Values Sums
	Ratios Ratios // takes the place of Values if it has any run
}

// Interval returns the estimate with its limits.
func (c *Cell) Interval(level float64) interval.Interval {
	isUnbounded := math.IsInf(c.Unseen, 1)
	if c.IsDifference && isUnbounded && c.Values.IsAllZero() {
		return interval.Interval{Low: math.NaN(), High: math.NaN(), N: c.Values.N}
	}
	if c.IsDifference {
		return (&Pairs{differences: c.Values}).Difference(c.Kind, level)
	}
	v := c.Values.Mean(c.Kind, level)
	if c.Ratios.amounts.N > 0 {
		v = c.Ratios.Interval(c.Kind, level)
	}
	if c.Most > 0 && !(v.Estimate > c.Most) {
		v.High = min(v.High, c.Most)
	}
	if isUnbounded && v.Estimate == 0 {
		v.High = math.NaN()
	}
	if room := c.Unseen; room > 0 && !isUnbounded {
		if c.Kind == Share {
			room = 1 - v.Estimate
		}
		unseen := interval.RuleOfThree(c.Values.N, level).High
		v.Low = min(v.Low, v.Estimate*(1-unseen))
		v.High = max(v.High, v.Estimate+float64(unseen*room))
	}
	v.Low = max(v.Low, 0) // no measure is negative
	if c.Scale != 0 {
		v.Estimate, v.Low, v.High = v.Estimate*c.Scale, v.Low*c.Scale, v.High*c.Scale
	}
	return v
}

// Merge adds the runs of the same cell with other seeds.
func (c *Cell) Merge(o *Cell) {
	c.Unseen = max(c.Unseen, o.Unseen)
	c.Values.Merge(&o.Values)
	c.Ratios.amounts.Merge(&o.Ratios.amounts)
	c.Ratios.exposures.Merge(&o.Ratios.exposures)
	c.Ratios.products += o.Ratios.products
}

// Fields lists the numbers that a note stores. Files have them in this order, so it must not change.
func (c *Cell) Fields() []any {
	return slices.Concat([]any{(*int)(&c.Kind), &c.IsDifference, &c.Scale, &c.Most, &c.Unseen}, c.Values.fields(),
		c.Ratios.amounts.fields(), c.Ratios.exposures.fields(), []any{&c.Ratios.products})
}

func (s *Sums) fields() []any {
	return []any{&s.N, &s.Sum, &s.squares, &s.positive, &s.negative, &s.zeros, &s.fractions,
		&s.min.value, &s.min.count, &s.min.distance, &s.min.squares,
		&s.max.value, &s.max.count, &s.max.distance, &s.max.squares}
}
