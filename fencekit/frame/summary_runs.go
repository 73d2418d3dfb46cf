package frame

import (
	"math"
	"slices"

	"fence/fencekit/interval"
	"fence/internal/sliceutil"
)

// runValues holds the present values that one run contributes to a group.
type runValues struct {
	values []float64
	weight float64 // their number, or the sum of the denominators of a ratio
}

// allowForRuns replaces the limits of a summary if the frame has a column with [RoleRun]. The rows of a run may depend
// on each other, so only the runs count as repetitions.
func (w *work) allowForRuns(s Summary, cols []int, made figures) (figures, error) {
	at := slices.IndexFunc(w.frame.cols, func(c Column) bool { return c.role.Kind == RoleRun })
	if at < 0 {
		return made, nil
	}
	runOf, _ := w.frame.cols[at].Codes()
	top, bottom := w.frame.cols[cols[0]], w.frame.cols[cols[len(cols)-1]]
	values, weights := top.floats(), bottom.floats()
	intervals := make([]interval.Interval, w.spans.len())
	for i := range intervals {
		var runs []runValues
		index := map[int32]int{}
		for _, row := range w.spans.of(i) {
			if top.Missing(row) || bottom.Missing(row) {
				continue
			}
			if _, seen := index[runOf[row]]; !seen {
				index[runOf[row]] = len(runs)
				runs = append(runs, runValues{})
			}
			run, weight := &runs[index[runOf[row]]], 1.0
			if len(cols) > 1 {
				weight = weights[row]
			}
			run.values, run.weight = append(run.values, values[row]), run.weight+weight
		}
		intervals[i] = s.overRuns(runs, s.level)
	}
	low := sliceutil.Map(intervals, func(v interval.Interval) float64 { return v.Low })
	high := sliceutil.Map(intervals, func(v interval.Interval) float64 { return v.High })
	made.method = percent("over runs, allowing for several rows from each", s.level)
	if made.estimate.Kind() != Duration {
		made.low, made.high = owned(low, nil), owned(high, nil)
		return made, nil
	}
	var err error
	if made.low, err = w.numbersAs(cols[0], low); err != nil {
		return made, err
	}
	made.high, err = w.numbersAs(cols[0], high)
	return made, err
}

// sumsOverRuns returns the arguments of [interval.Ratio] for the sum of f over each run, divided by the run's weight.
func sumsOverRuns(runs []runValues, f func(float64) float64) (x, y, xx, yy, xy float64) {
	for _, run := range runs {
		var sum float64
		for _, value := range run.values {
			sum += f(value)
		}
		x += sum
		y += run.weight
		xx += float64(sum * sum)
		yy += float64(run.weight * run.weight)
		xy += float64(sum * run.weight)
	}
	return x, y, xx, yy, xy
}

func meanOverRuns(runs []runValues, level float64) interval.Interval {
	x, y, xx, yy, xy := sumsOverRuns(runs, func(value float64) float64 { return value })
	return interval.Ratio(x, y, xx, yy, xy, len(runs), level)
}

func shareOverRuns(runs []runValues, level float64) interval.Interval {
	x, y, xx, yy, xy := sumsOverRuns(runs, func(value float64) float64 { return value })
	return interval.ShareOver(x, y, xx, yy, xy, len(runs), level)
}

// quantileOverRuns takes the limits by ranks in a smaller sample of independent values that would be as informative
// (Korn and Graubard's effective sample size). Its size follows from how much the runs differ in their share of values
// above the quantile. A tail has few values to show that, so the median is tried too, and the smaller size counts.
func quantileOverRuns(runs []runValues, p, level float64) interval.Interval {
	limits := interval.Interval{Low: math.NaN(), High: math.NaN()}
	if len(runs) < 2 {
		return limits
	}
	sorted := slices.Concat(sliceutil.Map(runs, func(r runValues) []float64 { return r.values })...)
	slices.Sort(sorted)
	n := float64(len(sorted))
	effective := n
	for _, q := range []float64{p, 0.5} {
		threshold := sorted[int(float64(q*(n-1)))]
		x, y, xx, yy, xy := sumsOverRuns(runs, func(value float64) float64 {
			if value > threshold {
				return 1
			}
			return 0
		})
		share := interval.Ratio(x, y, xx, yy, xy, len(runs), level)
		if standard := (share.High - share.Estimate) / interval.Student(level, len(sorted)-1); standard > 0 {
			effective = min(effective, share.Estimate*(1-share.Estimate)/(standard*standard))
		}
	}
	size := max(len(runs), int(effective))
	low, high := interval.QuantileRanks(size, p, level)
	if low >= 1 {
		limits.Low = sorted[(low-1)*len(sorted)/size]
	}
	if high <= size {
		limits.High = sorted[(high*len(sorted)+size-1)/size-1]
	}
	return limits
}
