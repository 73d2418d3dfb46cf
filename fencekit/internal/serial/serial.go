// Package serial decides whether measurements that were taken one after another can count as independent. If not, it
// divides them into batches that nearly are, for the method of batch means.
package serial

import (
	"cmp"
	"math"
	"slices"
)

// A Point is one measurement of a series. Its time may have any unit. Time and Value must be finite.
type Point struct {
	Time, Value float64
	Row         int // for the caller
}

const (
	// fewestTimes is the length of the shortest series that can show a correlation.
	fewestTimes = 6
	// clearScore is the number of standard deviations from which a correlation is clear. With two tests, 2 to 4 % of
	// independent samples reach it.
	clearScore = 2.1
	// mostBatches limits the batches. More would narrow an interval by less than 7 %, and risk being too short.
	mostBatches = 20
)

// A Tester tests one series after another, and reuses its memory. The zero value is ready for use.
type Tester struct {
	unsorted        []Point
	next            []int32
	values, clipped []float64
}

// Batches returns the batch of each point, counted from 0, or nil unless neighbours in time are clearly correlated. It
// sorts the points by time, and the result has that order. Points with equal times count as one, so their order does
// not matter.
//
// The number of batches is one more than the square root of the effective sample size. So the batches of a longer
// series are both more and longer, and a series that hardly repeats itself has only two.
func (t *Tester) Batches(points []Point) []int64 {
	if len(points) < fewestTimes {
		return nil
	}
	t.sortByTime(points)
	t.values = appendMeansByTime(t.values[:0], points)
	size, isCorrelated := t.effectiveSize(t.values)
	if !isCorrelated {
		return nil
	}
	count := min(max(2, 1+int(math.Sqrt(size))), mostBatches)
	batches := make([]int64, len(points))
	times := 0
	for i := 1; i < len(points); i++ {
		if points[i].Time != points[i-1].Time {
			times++
		}
		batches[i] = int64(times) * int64(count) / int64(len(t.values))
	}
	return batches
}

// effectiveSize returns how many independent values would give as good a mean, if neighbours are clearly correlated.
//
// Noise can hide most of a slow drift from neighbours. So it also tries the means of pairs, of fours and so on, and
// takes the smallest size.
func (t *Tester) effectiveSize(values []float64) (size float64, isCorrelated bool) {
	size = float64(len(values))
	for len(values) >= fewestTimes {
		r := t.clearCorrelation(values)
		if r == 0 && !isCorrelated {
			break
		}
		if r > 0 {
			isCorrelated = true
			size = min(size, cautiousSize(r, float64(len(values))))
		}
		values = meansOfPairs(values)
	}
	return size, isCorrelated
}

// cautiousSize returns the effective size of n values whose neighbours have the observed correlation r.
//
// A short series hides part of its correlation, and most of it just when its batches agree by chance. So r is raised by
// its bias (Marriott and Pope, 1954) and by its standard error.
func cautiousSize(r, n float64) float64 {
	bias := (1 + float64(4*r)) / n
	standardError := math.Sqrt((1 - float64(r*r)) / n)
	r = min(r+bias+standardError, 1)
	return n * (1 - r) / (1 + r)
}

// clearCorrelation returns the correlation of neighbours if it is clearly positive, and otherwise 0.
//
// A burst of large values shows only in the values themselves. But a few outliers hide the correlation of all others,
// which matters for a quantile, so it also tries the values without their tails.
func (t *Tester) clearCorrelation(values []float64) float64 {
	low, high := quartiles(values)
	t.clipped = append(t.clipped[:0], values...)
	for i, x := range values {
		t.clipped[i] = min(max(x, low), high)
	}
	return max(correlationIfClear(values), correlationIfClear(t.clipped))
}

// correlationIfClear is one test of clearCorrelation.
func correlationIfClear(values []float64) float64 {
	n := float64(len(values))
	origin := values[0] // so that equal values have no rounding errors
	var sum float64
	for _, x := range values {
		sum += x - origin
	}
	mean := sum / n
	var squares, cubes, products, before float64
	for _, x := range values {
		d := x - origin - mean
		square := float64(d * d)
		squares += square
		cubes += float64(square * d)
		products += float64(d * before)
		before = d
	}
	r := products / squares

	// For independent values, r has the mean -1/n and this deviation (Moran, 1948). If they are skewed, as rare events
	// are, so is r, and the Cornish-Fisher expansion raises the threshold.
	deviation := (n - 2) / n / math.Sqrt(n-1)
	skewness := cubes / squares * (cubes / squares) / squares * math.Sqrt(n)
	threshold := clearScore + float64(skewness*((clearScore*clearScore-1)/6))
	if r > 0 && r+1/n > threshold*deviation {
		return r
	}
	return 0
}

// quartiles estimates the first and the third quartile from evenly spaced values.
func quartiles(values []float64) (low, high float64) {
	var buffer [9]float64
	sample := buffer[:min(len(values), len(buffer))]
	for i := range sample {
		sample[i] = values[i*len(values)/len(sample)]
	}
	slices.Sort(sample)
	return sample[len(sample)/4], sample[len(sample)-1-len(sample)/4]
}

// appendMeansByTime appends the mean value at each time of some sorted points.
func appendMeansByTime(means []float64, points []Point) []float64 {
	means = slices.Grow(means, len(points))
	count := 0.0
	for i, p := range points {
		if i == 0 || p.Time != points[i-1].Time {
			means = append(means, p.Value)
			count = 1
			continue
		}
		count++
		last := &means[len(means)-1]
		*last += (p.Value - *last) / count
	}
	return means
}

func meansOfPairs(values []float64) []float64 {
	means := make([]float64, len(values)/2)
	for i := range means {
		means[i] = (values[2*i] + values[2*i+1]) / 2
	}
	return means
}

// sortByTime first distributes the points over equal spans of time. If they are spread evenly, that leaves little to
// compare, and is several times as fast as a general sort.
func (t *Tester) sortByTime(points []Point) {
	byTime := func(a, b Point) int { return cmp.Compare(a.Time, b.Time) }
	if slices.IsSortedFunc(points, byTime) {
		return
	}
	first, last := points[0].Time, points[0].Time
	for _, p := range points {
		if p.Time < first {
			first = p.Time
		}
		if p.Time > last {
			last = p.Time
		}
	}
	spans := 2 * len(points) // so that most points are alone in theirs
	scale := float64(spans-1) / (last - first)
	if scale == 0 || math.IsInf(scale, 0) {
		slices.SortFunc(points, byTime)
		return
	}

	t.next = slices.Grow(t.next[:0], spans+1)
	next := t.next[:spans+1] // the place for the next point of each span
	clear(next)
	spanOf := func(p Point) int { return int((p.Time - first) * scale) }
	for _, p := range points {
		next[spanOf(p)+1]++
	}
	var fullest, total int32
	for span, count := range next {
		fullest = max(fullest, count)
		total += count
		next[span] = total
	}
	t.unsorted = append(t.unsorted[:0], points...)
	for _, p := range t.unsorted {
		span := spanOf(p)
		points[next[span]] = p
		next[span]++
	}

	const mostForInsertion = 32
	if fullest > mostForInsertion {
		slices.SortFunc(points, byTime)
		return
	}
	for i := 1; i < len(points); i++ {
		for j := i; j > 0 && points[j].Time < points[j-1].Time; j-- {
			points[j], points[j-1] = points[j-1], points[j]
		}
	}
}
