// Package means chooses the confidence interval for the mean of a sample whose distribution is not known: a user's
// metric, a family's measure or a column of a frame.
//
// The interval is Student's t, unless the values record a few events. [fence/fencekit/frame.Mean] documents the rule.
// A family has few runs, so its [Cell] also allows for runs that the sample lacks.
package means

import (
	"math"

	"fence/fencekit/interval"
)

// A Kind says what is known about the values before they are seen.
type Kind int

const (
	Number  Kind = iota // nothing is known; values from 0 to 1 may be shares
	Percent             // values from 0 to 100 may be shares
	Share               // every value is a share from 0 to 1
	Count               // the values are not shares
	Time                // the values are not shares, and an event has no natural size
)

// KindOf returns the kind of the values in a column with the given unit.
func KindOf(unit string) Kind {
	switch unit {
	case "%":
		return Percent
	case "ns", "us", "µs", "ms", "s", "min", "h":
		return Time
	}
	return Number
}

// event returns the value of one whole event.
func (k Kind) event() float64 {
	if k == Percent {
		return 100
	}
	return 1
}

// Mean returns the interval for the mean. Fewer than two values have no limits.
func (s *Sums) Mean(kind Kind, level float64) interval.Interval {
	return s.Correct(interval.Mean(s.Sum, s.squares, s.N, level), kind, level)
}

// Correct returns student, the interval by Student's t for the same values, with other limits if the events are few.
func (s *Sums) Correct(student interval.Interval, kind Kind, level float64) interval.Interval {
	if math.IsNaN(student.High) {
		return student
	}
	var v interval.Interval
	var few bool
	e, hasUsual := s.exceptions()
	switch {
	case s.isShare(kind):
		v, few = s.share(kind, level)
	case hasUsual && (e.usual != 0 || e.below > 0):
		v, few = e.interval(s.N, kind, level)
	case s.zeros > 0 && s.negative == 0:
		v, few = s.rate(kind, level)
	}
	if !few {
		return student
	}
	if s.negative == 0 {
		v.Low = max(v.Low, 0)
	}
	if kind == Percent && s.max.value <= 100 {
		v.High = min(v.High, 100)
	}
	v.Estimate = student.Estimate
	return v
}

// isShare reports whether the values are shares that are mostly none or all. Rare ones among zeros are taken for
// counts, so that they get the same interval as a built-in counter; the two intervals are close there.
func (s *Sums) isShare(kind Kind) bool {
	if kind != Number && kind != Percent {
		return kind == Share
	}
	inRange := s.negative == 0 && s.max.value == kind.event()
	rare := kind == Number && 4*s.max.count < s.N
	return inRange && !rare && 2*(s.zeros+s.max.count) >= s.N
}

// share returns the interval for a mean of shares, and whether it rests on few events.
func (s *Sums) share(kind Kind, level float64) (v interval.Interval, few bool) {
	event, n := kind.event(), float64(s.N)
	sum, squares := s.Sum/event, s.squares/float64(event*event)
	v = interval.ShareOver(sum, n, squares, n, sum, s.N, level)
	few = v != interval.Ratio(sum, n, squares, n, sum, s.N, level)
	// A few fractions of an event must not give a narrower interval than none.
	unseen := interval.RuleOfThree(s.N, level).High
	v.Low = min(v.Low, 1-unseen)
	v.High = max(v.High, unseen)
	return scaled(v, event), few
}

// rate returns the interval for a mean of counts or amounts, and whether it rests on few events.
func (s *Sums) rate(kind Kind, level float64) (v interval.Interval, few bool) {
	event := kind.event()
	sum, squares := s.Sum/event, s.squares/float64(event*event)
	v = interval.Rate(sum, squares, s.N, level)
	few = v != interval.Mean(sum, squares, s.N, level)
	switch {
	case kind == Time && sum == 0: // 3/n bounds how often it happens, but not how long it takes
		v.High = math.NaN()
	case kind != Time && s.mostlyZero(): // a few fractions of an event must not give a narrower interval than none
		v.High = max(v.High, interval.RuleOfThree(s.N, level).High)
	}
	return scaled(v, event), few
}

// interval returns the interval for the mean of n values, and whether the exceptions are few.
func (e exceptions) interval(n int, kind Kind, level float64) (v interval.Interval, few bool) {
	event := kind.event()
	above, below, squares := e.above/event, e.below/event, e.squares/float64(event*event)
	v = interval.RateDifference(above, below, squares, n, level)
	few = v != interval.Difference(above-below, squares, n, level)
	switch {
	case kind == Time && squares == 0: // as in rate
		v.Low, v.High = math.NaN(), math.NaN()
	case kind != Time && e.usual == 0: // as in rate, except that whole events on one side may narrow the other
		unseen := interval.RuleOfThree(n, level).High
		if above-below < 1 {
			v.Low = min(v.Low, -unseen)
		}
		if below-above < 1 {
			v.High = max(v.High, unseen)
		}
	}
	v = scaled(v, event)
	v.Low += e.usual
	v.High += e.usual
	return v, few
}

func scaled(v interval.Interval, by float64) interval.Interval {
	v.Low, v.High = float64(v.Low*by), float64(v.High*by)
	return v
}
