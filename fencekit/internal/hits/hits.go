// Package hits computes the limits of the weighted sums of rare sampling. A hit is a trial that has the event.
//
// A table stores the sums behind each estimate in a note, since its limits cannot be combined with those of other
// seeds: they allow for one more heavy hit, which the whole run needs only once. Package study pools these sums.
package hits

import (
	"math"

	"fence/fencekit/internal/means"
	"fence/fencekit/interval"
)

const (
	// Firm is the number of effective hits from which a rate has an estimate. With fewer, a single weight that has not
	// been drawn yet may be larger than the whole sum.
	Firm = 30
	// Enough is the number of effective hits at which automatic trials stop.
	Enough = 100
	// Negligible is the share of an upper limit below which a further cause is ignored. Its bound is far from tight.
	Negligible = 0.1
	// Digits is the precision with which a note stores the fields of a cell.
	Digits = 8
)

// Effective returns the number of equally weighted hits that would be as precise as those with the given sums.
func Effective(sum, squares float64) float64 {
	if squares == 0 {
		return 0
	}
	return float64(sum*sum) / squares
}

// Possible returns the size that a further hit could have, given the largest weight of a trial that had the
// preconditions of the event. That is often ten times too high, so with enough hits it is capped at 5 % of their sum.
func Possible(weight, sum, squares float64) float64 {
	if Effective(sum, squares) >= Enough {
		return min(weight, sum/20)
	}
	return weight
}

// Limits returns the 95 % limits of a sum of hits. most is the largest size that one more hit could have.
func Limits(sum, variance, most float64) (low, high float64) {
	if sum == 0 {
		return 0, float64(3 * most)
	}
	// The sums are scaled to 1, since package interval rounds its results to a fixed number of places.
	v := interval.WeightedSums(sum/most, variance/most/most, 0, 1, 1, 0.95)
	return min(sum, float64(v.Low*most)), max(sum, float64(v.High*most))
}

// A Term is a sum of hits with all that decides its limits. Every field is in the unit of its cell, or in the square of
// that unit. The zero value is exactly 0.
type Term struct {
	Sum, Variance float64
	// Events and Squares cover all hits of the row. In a paired difference, Sum covers only those that one row lacks.
	Events, Squares float64
	Largest         float64 // hit
	Exposed         float64 // the largest weight of a trial that had the preconditions of the event
	Unseen          float64 // the most that hits which were not drawn may add, unless the sum is firm
	Stopped         float64 // the same for writes that a user's function stopped, even if the sum is firm
	Ceiling         float64 // the upper limit that the hits give, without Stopped and Beyond
	Beyond          float64 // the part of the upper limit that more trials do not lower
	// If the event needs a late write, these are Events, Squares and Unseen of the late writes. If those are firm,
	// UnseenLate replaces Unseen.
	Late, LateSquares, UnseenLate float64
}

func (t *Term) fields() []*float64 {
	return []*float64{&t.Sum, &t.Variance, &t.Events, &t.Squares, &t.Largest, &t.Exposed, &t.Unseen, &t.Stopped,
		&t.Ceiling, &t.Beyond, &t.Late, &t.LateSquares, &t.UnseenLate}
}

// Times returns the term in another unit.
func (t Term) Times(factor float64) Term {
	for _, x := range t.fields() {
		*x = float64(*x * factor)
	}
	for _, square := range []*float64{&t.Variance, &t.Squares, &t.LateSquares} {
		*square = float64(*square * factor)
	}
	return t
}

// add adds the hits of other trials.
func (t *Term) add(o Term) {
	*t = Term{Sum: t.Sum + o.Sum, Variance: t.Variance + o.Variance, Events: t.Events + o.Events,
		Squares: t.Squares + o.Squares, Ceiling: t.Ceiling + o.Ceiling, Beyond: t.Beyond + o.Beyond,
		Largest: max(t.Largest, o.Largest), Exposed: max(t.Exposed, o.Exposed), Unseen: max(t.Unseen, o.Unseen),
		Stopped: max(t.Stopped, o.Stopped), Late: t.Late + o.Late, LateSquares: t.LateSquares + o.LateSquares,
		UnseenLate: max(t.UnseenLate, o.UnseenLate)}
}

// Bound returns an upper limit for a sum with too few hits to show how large its weights can be.
func (t Term) Bound() float64 {
	if Effective(t.Late, t.LateSquares) >= Firm {
		return t.Events + t.UnseenLate
	}
	return t.Events + t.Unseen
}

func (t Term) isFirm() bool { return t.Ceiling == 0 || Effective(t.Events, t.Squares) >= Firm }

func (t Term) interval() interval.Interval {
	low, high := Limits(t.Sum, t.Variance, max(t.Largest, Possible(t.Exposed, t.Events, t.Squares)))
	if !t.isFirm() {
		low, high = 0, min(t.Ceiling, max(high, t.Bound()))
	}
	if t.Stopped > float64(Negligible*high) {
		high += t.Stopped
	}
	return interval.Interval{Estimate: t.Sum, Low: low, High: high + t.Beyond}
}

// A Cell holds the sums behind an estimate, which is Offset + Plus - Minus.
type Cell struct {
	Weight      float64 // the denominator of the estimate, such as the weighted writes
	Offset      float64
	Plus, Minus Term
}

// Pool returns the cell of all the trials of some cells, which have different seeds.
func Pool(cells []Cell) (all Cell) {
	for _, c := range cells {
		all.Weight += c.Weight
	}
	for _, c := range cells {
		share := c.Weight / all.Weight
		all.Offset += float64(share * c.Offset)
		all.Plus.add(c.Plus.Times(share))
		all.Minus.add(c.Minus.Times(share))
	}
	return all
}

// Interval returns the limits of a cell, and its estimate if it has enough hits.
func (c Cell) Interval() interval.Interval {
	plus, minus := c.Plus.interval(), c.Minus.interval()
	isFirmDifference := c.Plus.Ceiling > 0 && c.Minus.Ceiling > 0 &&
		Effective(c.Plus.Sum+c.Minus.Sum, c.Plus.Variance+c.Minus.Variance) >= Firm
	if !isFirmDifference && !(c.Plus.isFirm() && c.Minus.isFirm()) {
		plus.Estimate = math.NaN()
	}
	v := means.Subtract(plus, minus)
	return interval.Interval{Estimate: c.Offset + v.Estimate, Low: c.Offset + v.Low, High: c.Offset + v.High}
}

// Fields lists the numbers that a note stores. Files have them in this order, so it must not change.
func (c *Cell) Fields() []any {
	fields := []any{&c.Weight, &c.Offset}
	for _, x := range append(c.Plus.fields(), c.Minus.fields()...) {
		fields = append(fields, x)
	}
	return fields
}
