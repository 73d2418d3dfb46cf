package frame

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"fence/fencekit/interval"
)

// Sum computes the sum of a float, int or duration column. The result has the kind of the column, and is missing if
// there are no values. Floats are added with compensated summation, so the rounding error stays tiny for any number of
// rows. It is an error if a sum of ints or durations overflows 64 bits. The result column is named NAME_sum.
func Sum(column string) Summary {
	return Summary{
		name: column + "_sum", figure: "sum", columns: []string{column}, takes: [][]Kind{numeric}, unit: unitOf,
		keepsRole: true, ofSample: RoleTotal,
		run: func(w *work, _ Summary, cols []int) (figures, error) {
			c, err := w.sums(cols[0])
			gaps := w.spans.marked(w.frame.cols[cols[0]].missing)
			isEmpty := tabulated(w.spans.len(), func(i int) bool { return gaps(i) == w.spans.size(i) })
			return figures{estimate: c.WithMissing(isEmpty)}, err
		},
	}
}

// Mean computes the mean of a float, int or duration column. The mean of durations is a duration, rounded to the
// nanosecond; any other mean is a float. The result column is named NAME_mean.
//
// Its confidence interval uses Student's t; see [interval.MeanOf]. That is too narrow for values that record a few
// events, so the first of these rules that fits the values of a group takes precedence. All three give Student's t if
// the events are many. If the column's unit is %, read 100 for 1 and 300/n for 3/n. A column without a unit
// and a role may have the unit in its name, as in lost_pct or "lost (%)".
//
//   - A share: all values are from 0 to 1, and at least half are 0 or 1. At least a quarter must be 1; if the unit
//     is %, a single 100 is enough. Durations and columns with a unit of time are never shares. See
//     [interval.ShareOver].
//   - Exceptions to a usual value: some values are negative and at least half are 0, as in paired differences. Or more
//     than half, and at least 10, equal another value: the smallest, the largest, or a whole number from which the rest
//     differ little. The events are the deviations from that value; see [interval.RateDifference].
//   - A rate: no value is negative and some are 0, as in counts of events; see [interval.Rate]. If at least half are 0,
//     the upper limit is at least 3/n. That bound does not apply to a time, which has no upper limit if it is always 0.
//
// The interval of any other constant has no width.
//
// For a group of at least five measurements, which are values without a [Role], Student's limits are corrected for the
// skewness of the sample; see [interval.SkewedLimits]. If no cell of the column is negative, neither is a limit.
//
// A float column with the role [RoleSample] may have any unit, so the size of one event is taken from its values: their
// common divisor if they are small multiples of one, or else their maximum if that occurs repeatedly. The rules above
// then apply in that unit. Any other such column is treated like a time.
func Mean(column string) Summary {
	return Summary{
		name: column + "_mean", figure: "mean", columns: []string{column}, takes: [][]Kind{numeric}, unit: unitOf,
		keepsRole: true, withinRange: true, ofSample: RoleEstimate,
		method: func(level float64) string {
			return interval.MeanOf(0, 1, 2, level).Method + fewEventsMethod
		},
		run: meanWithInterval, overRuns: meanOverRuns,
	}
}

const fewEventsMethod = "; gamma or beta for few events"

// SD computes the sample standard deviation, with n-1 in the denominator. The result has the same kind as for [Mean],
// and is missing for fewer than two values. The result column is named NAME_sd.
func SD(column string) Summary {
	return spread(column, "sd", "standard deviation (n-1)", numeric, moments.sd)
}

// SEM is the standard error of the mean, SD / √n. The column is named NAME_sem.
func SEM(column string) Summary {
	return spread(column, "sem", "standard error of the mean", numeric, func(m moments) float64 {
		return m.sd() / math.Sqrt(float64(m.n))
	})
}

// Var computes the sample variance of a float or int column, with n-1 in the denominator. The result is a float, and is
// missing for fewer than two values. The result column is named NAME_var.
func Var(column string) Summary {
	s := spread(column, "var", "variance (n-1)", unitless, moments.variance)
	s.unit = nil // it would be the unit of the column, squared
	return s
}

func spread(column, suffix, figure string, takes []Kind, of func(moments) float64) Summary {
	return Summary{
		name: column + "_" + suffix, figure: figure, columns: []string{column}, takes: [][]Kind{takes}, unit: unitOf,
		ofSample: RoleEstimate,
		run: func(w *work, _ Summary, cols []int) (figures, error) {
			c, err := w.numbersAs(cols[0], mapped(w.momentsOf(cols[0]), of))
			return figures{estimate: c}, err
		},
	}
}

func meanWithInterval(w *work, s Summary, cols []int) (figures, error) {
	if !s.interval {
		c, err := w.numbersAs(cols[0], w.meansOf(cols[0]))
		return figures{estimate: c}, err
	}
	areMeasured := w.frame.cols[cols[0]].role.Kind == ""
	limits := meanLimits{level: s.level, allowsForSkew: areMeasured}
	means := mapped(w.momentsOf(cols[0]), limits.of)
	w.correctForFewEvents(cols[0], means, s.level)
	isBelowZero := func(v interval.Interval) bool { return v.Low < 0 }
	if areMeasured && slices.ContainsFunc(means, isBelowZero) &&
		!slices.ContainsFunc(w.numbersOf(cols[0]).cells.values, func(x float64) bool { return x < 0 }) {
		for i := range means {
			means[i].Low = max(means[i].Low, 0)
		}
	}
	made, err := w.intervalsAs(cols[0], means)
	if areMeasured {
		made.method = percent("mean, Student's t with Willink's correction for skewness", s.level) + fewEventsMethod
	}
	return made, err
}

// meanLimits finds the limits of means. Spans are often of equal size, so it keeps the last quantile of Student's t.
type meanLimits struct {
	level   float64
	n       int
	student float64

	allowsForSkew bool
}

// of returns what interval.MeanOf does, apart from the method.
func (l *meanLimits) of(m moments) interval.Interval {
	sd := m.sd()
	if m.n < 2 || math.IsNaN(m.mean) || math.IsInf(m.mean, 0) || !(sd <= math.MaxFloat64) {
		return interval.Interval{Estimate: m.mean, Low: math.NaN(), High: math.NaN()}
	}
	if l.n != m.n {
		l.n, l.student = m.n, interval.Student(l.level, m.n-1)
	}
	// With fewer values, the skewness is so noisy that normal data would lose coverage.
	const fewestForSkew = 5
	if n := float64(m.n); l.allowsForSkew && m.n >= fewestForSkew && m.cubes != 0 && sd > 0 {
		if skewness := n / (n - 1) / (n - 2) * (m.cubes / sd / sd / sd); math.Abs(skewness) <= n {
			low, high := interval.SkewedLimits(m.mean, sd, skewness, m.n, l.student)
			return interval.Interval{Estimate: m.mean, Low: low, High: high}
		}
	}
	half := float64(l.student*sd) / math.Sqrt(float64(m.n))
	return interval.Interval{Estimate: m.mean, Low: m.mean - half, High: m.mean + half}
}

// meansOf returns the means of column i, span by span; that of nothing is NaN.
func (w *work) meansOf(i int) []float64 {
	c, totals := w.numbersOf(i), w.totalsOf(i)
	return tabulated(len(totals), func(k int) float64 { return totals[k] / float64(len(c.cells.of(k))) })
}

// intervalsAs returns the estimates and their limits as columns, in the kind that numbersAs gives.
func (w *work) intervalsAs(source int, all []interval.Interval) (figures, error) {
	estimate, err1 := w.numbersAs(source, mapped(all, func(v interval.Interval) float64 { return v.Estimate }))
	low, err2 := w.numbersAs(source, mapped(all, func(v interval.Interval) float64 { return v.Low }))
	high, err3 := w.numbersAs(source, mapped(all, func(v interval.Interval) float64 { return v.High }))
	return figures{estimate: estimate, low: low, high: high}, cmp.Or(err1, err2, err3)
}

// moments are what mean and spread are computed from. The mean of nothing is NaN.
type moments struct {
	n       int
	mean    float64
	squares float64 // of the distances from the mean, added up
	cubes   float64 // likewise
}

func (m moments) variance() float64 {
	if m.n < 2 {
		return math.NaN()
	}
	return m.squares / float64(m.n-1)
}

func (m moments) sd() float64 { return math.Sqrt(m.variance()) }

// momentsOf returns the moments of column i, span by span.
func (w *work) momentsOf(i int) []moments {
	c := w.numbersOf(i)
	if c.moments == nil {
		totals := w.totalsOf(i)
		if w.spans.overlap {
			c.moments = foldedMoments(c.cells, totals)
			return c.moments
		}
		c.moments = tabulated(w.spans.len(), func(k int) moments { return momentsOf(c.cells.of(k), totals[k]) })
	}
	return c.moments
}

// momentsOf goes over the values a second time: the sum of squares less the square of the sum would leave only rounding
// errors of values that are far from zero and close to each other. The mean it subtracts is itself rounded, which the
// sum of the distances makes good (T. F. Chan, G. H. Golub and R. J. LeVeque, "Algorithms for computing the sample
// variance", The American Statistician 37, 1983).
func momentsOf(values []float64, sum float64) moments {
	n := float64(len(values))
	mean := sum / n
	var squares compensated
	distances, cubes := 0.0, 0.0
	for _, x := range values {
		d := x - mean
		distances += d
		squares = squares.plus(float64(d * d))
		cubes += float64(d * d * d)
	}
	return moments{len(values), mean, max(0, squares.value()-float64(distances*distances)/n), cubes}
}

// total returns the compensated sum.
func total(values []float64) float64 {
	var s compensated
	for _, x := range values {
		s = s.plus(x)
	}
	return s.value()
}

// compensated is a sum that keeps what each addition loses, and adds it in the end: the summation of Kahan and Babuška
// with the exact error of an addition after D. E. Knuth, The Art of Computer Programming, volume 2, section 4.2.2.
type compensated struct{ sum, lost float64 }

func (s compensated) plus(x float64) compensated {
	t := s.sum + x
	part := t - s.sum
	return compensated{t, s.lost + ((s.sum - (t - part)) + (x - part))}
}

// value returns the sum. An infinite one has lost nothing that could be known.
func (s compensated) value() float64 {
	if math.IsInf(s.sum, 0) {
		return s.sum
	}
	return s.sum + s.lost
}

// sums adds up column i in its own kind.
func (w *work) sums(i int) (Column, error) {
	switch v := w.frame.cols[i].data.(type) {
	case []int64:
		return integerSums(w, v)
	case []time.Duration:
		return integerSums(w, v)
	}
	return owned(slices.Clone(w.totalsOf(i)), nil), nil
}

// totalsOf returns the sums of column i as floats, span by span.
func (w *work) totalsOf(i int) []float64 {
	c := w.numbersOf(i)
	if c.totals == nil && w.spans.overlap {
		c.totals = foldedTotals(c.cells)
	}
	if c.totals == nil {
		c.totals = tabulated(w.spans.len(), func(k int) float64 { return total(c.cells.of(k)) })
	}
	return c.totals
}

// integerSums adds in 128 bits, so that only a sum that is itself too large is an error. Missing cells hold 0.
func integerSums[T int64 | time.Duration](w *work, values []T) (Column, error) {
	out, tooLarge := make([]T, w.spans.len()), -1
	var sum int128
	put := func(row int) { sum.add(int64(values[row])) }
	take := func(row int) { sum.subtract(int64(values[row])) }
	give := func(k int) {
		x, ok := sum.fits()
		if out[k] = T(x); !ok && tooLarge < 0 {
			tooLarge = k
		}
	}
	if w.spans.overlap {
		w.spans.slide(put, take, give)
	} else {
		for k := range out {
			var own int128
			for _, row := range w.spans.of(k) {
				own.add(int64(values[row]))
			}
			sum = own
			give(k)
		}
	}
	if tooLarge >= 0 {
		return Column{}, fmt.Errorf("%s: the sum overflows %T", w.spans.label(tooLarge), out[0])
	}
	return owned(out, nil), nil
}
