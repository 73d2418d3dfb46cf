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
	// Unseen, if not 0, lets the limits allow for three events of this size that no run had. With Ratios, an event
	// adds to the amount. In a difference, it has either sign. Otherwise it adds to a run's value or makes it 0; for a
	// Share, it makes it 1 or 0. Unseen is infinite if no bound is known: the limits then follow from any events.
	Unseen float64
	Values Sums
	// Ratios takes the place of Values if it has any run. A difference keeps the values of its two rows here.
	Ratios Ratios
}

// DifferenceCell returns the cell of the paired differences between two rows, which have the values a and b.
func DifferenceCell(kind Kind, differences, a, b Sums) *Cell {
	return &Cell{Kind: kind, IsDifference: true, Values: differences, Ratios: Ratios{amounts: a, exposures: b}}
}

// Interval returns the estimate with its limits.
func (c *Cell) Interval(level float64) interval.Interval {
	if c.IsDifference {
		differences := Pairs{differences: c.Values}
		return c.WidenDifference(differences.Difference(c.Kind, level))
	}
	var v interval.Interval
	if c.Ratios.amounts.N > 0 {
		v = c.ratioInterval(level)
	} else {
		v = c.meanInterval(level)
	}
	if c.Most > 0 && !(v.Estimate > c.Most) {
		v.High = min(v.High, c.Most)
	}
	if c.isUnbounded() && v.Estimate == 0 {
		v.High = math.NaN()
	}
	v.Low = max(v.Low, 0) // no measure is negative
	if c.Scale != 0 {
		v.Estimate *= c.Scale
		v = scaled(v, c.Scale)
	}
	return v
}

// UnseenPerRun returns how much an unseen event adds to the value of an average run.
func (c *Cell) UnseenPerRun() float64 {
	if c.Ratios.Exposure() == 0 {
		return c.Unseen
	}
	return float64(c.Unseen*float64(c.Ratios.exposures.N)) / c.Ratios.Exposure()
}

func (c *Cell) isUnbounded() bool { return math.IsInf(c.Unseen, 1) }

// hasUnseenEvents reports whether the limits must allow for events of a known size.
func (c *Cell) hasUnseenEvents() bool { return c.Unseen > 0 && !c.isUnbounded() }

func (c *Cell) isShare() bool { return c.Kind == Share || c.Kind == Percent }

// meanInterval returns the interval for the mean of Values.
func (c *Cell) meanInterval(level float64) interval.Interval {
	v := c.Values.Mean(c.Kind, level)
	if !c.isShare() && c.Values.zeros == 0 { // otherwise the limits are skewed already
		v = c.Values.allowForSkew(v)
	}
	if c.hasUnseenEvents() {
		room := c.Unseen
		if c.Kind == Share {
			room = 1 - v.Estimate
		}
		unseen := interval.RuleOfThree(c.Values.N, level).High
		v.Low = min(v.Low, v.Estimate*(1-unseen))
		v.High = max(v.High, v.Estimate+float64(unseen*room))
	}
	return v
}

// ratioInterval returns the interval for the ratio of Ratios.
func (c *Cell) ratioInterval(level float64) interval.Interval {
	v := c.Ratios.Interval(c.Kind, level)
	if !c.isShare() && c.Ratios.amounts.zeros == 0 { // as in meanInterval
		v = c.Ratios.allowForSkew(v)
	}
	if c.hasUnseenEvents() {
		v.High = v.Estimate + inQuadrature(v.High-v.Estimate, unseenRuns*c.Unseen/c.Ratios.Exposure())
	}
	return v
}

// WidenDifference adds the allowances for unseen runs to v, which is an interval for the difference in the cell.
func (c *Cell) WidenDifference(v interval.Interval) interval.Interval {
	if c.isUnbounded() && c.Values.IsAllZero() {
		return interval.Interval{Low: math.NaN(), High: math.NaN(), N: c.Values.N}
	}
	if c.Values.N == 0 {
		return v
	}
	if !c.Values.mostlyZero() { // otherwise the limits are those of a few events
		v = c.Values.allowForSkew(v)
	}
	if c.hasUnseenEvents() {
		unseen := unseenRuns * c.Unseen / float64(c.Values.N)
		v.Low = v.Estimate - inQuadrature(v.Estimate-v.Low, unseen)
		v.High = v.Estimate + inQuadrature(v.High-v.Estimate, unseen)
	}
	// Runs with the same seed mostly take the same course, and then differ little. The few in which one row takes
	// another course, such as a second election, can make up most of the difference. They differ as two seeds do.
	spread := max(c.Ratios.amounts.spread(), c.Ratios.exposures.spread())
	if spread > 0 {
		unpaired := unseenRuns * spread / float64(c.Values.N)
		v.Low = min(v.Low, v.Estimate-unpaired)
		v.High = max(v.High, v.Estimate+unpaired)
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
