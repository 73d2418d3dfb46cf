package fencekit

import (
	"math"
	"slices"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/interval"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
)

// A long hold adds a late write to its trial, and takes many other writes from it. So when holds are finished, a rate
// per write needs the interval of a ratio. Rescaling the interval of the rate per trial would make it far too narrow.

// ratioCounters are the counters that have rates per million writes and per hour.
var ratioCounters = [...]lease.Counter{lease.UnlockedApplied, lease.WorkDestroyed}

// writeProducts holds, for each of ratioCounters, the sums over trials of its count times the sent and aborted writes.
type writeProducts [len(ratioCounters)]struct{ sent, aborted float64 }

func (p *writeProducts) add(c *lease.Counts) {
	for i, k := range ratioCounters {
		p[i].sent += float64(float64(c[k]) * float64(c[lease.Sent]))
		p[i].aborted += float64(float64(c[k]) * float64(c[lease.Aborted]))
	}
}

func (p *writeProducts) merge(o *writeProducts) {
	for i := range p {
		p[i].sent += o[i].sent
		p[i].aborted += o[i].aborted
	}
}

// A finishedRow holds what a row of plain trials needs if its holds are finished.
type finishedRow struct {
	products writeProducts
	posture  lease.Posture
	params   *lease.Params
	baseline *finishedRow // nil for a baseline
}

// uncounted returns the number of events that the holds which outlast even a finished run could add to a counter.
func (r *row) uncounted(k lease.Counter) float64 {
	if r.finished == nil {
		return 0
	}
	return uncounted(r.sums.Sum[lease.Grants]-r.sums.Sum[lease.Attempts], r.finished.posture, r.finished.params, k)
}

// uncounted returns the most events of a counter that some unfinished holds could cause. Upper limits include them.
func uncounted(holds float64, posture lease.Posture, p *lease.Params, k lease.Counter) float64 {
	if k == lease.Grants || k == lease.Attempts || k == lease.Sent || posture.Prevents(p, k) {
		return 0
	}
	return float64(holds * float64(p.Writes))
}

// isUnmeasured reports whether the unfinished holds may have more events of a counter than were counted.
func (r *row) isUnmeasured(k lease.Counter) bool { return r.uncounted(k) > r.sums.Sum[k] }

// whereMeasured returns the column of a counter's total, with missing cells where it is unmeasured. A figure would
// otherwise draw them as measured zeros.
func (c column) whereMeasured(k lease.Counter) column {
	of := c.of
	c.of = func(rows []row) frame.Column {
		return of(rows).WithMissing(sliceutil.Map(rows, func(r row) bool { return r.isUnmeasured(k) }))
	}
	return c
}

// withUncounted raises the upper limit of a counter's rate by the events that unfinished holds could add, divided by
// divisor. If they may be more than those counted, the rate has no estimate.
func (r *row) withUncounted(v interval.Interval, k lease.Counter, divisor float64) interval.Interval {
	more := r.uncounted(k)
	if more == 0 {
		return v
	}
	v.High += more / divisor
	if r.isUnmeasured(k) {
		v.Estimate = math.NaN()
	}
	return v
}

// differenceWithUncounted widens the limits of a difference by the events of the unfinished holds of both rows.
func (r *row) differenceWithUncounted(v interval.Interval, k lease.Counter) interval.Interval {
	if r.finished == nil {
		return v
	}
	own := (&row{sums: r.paired, finished: r.finished}).uncounted(k)
	other := (&row{sums: r.first, finished: r.finished.baseline}).uncounted(k)
	v.Low -= other / float64(r.paired.Trials)
	v.High += own / float64(r.paired.Trials)
	if own > r.paired.Sum[k] || other > r.first.Sum[k] {
		v.Estimate = math.NaN()
	}
	return v
}

// perMillion returns the rate of one of ratioCounters per million writes sent.
func (r *row) perMillion(k lease.Counter) interval.Interval {
	t := r.sums
	if r.finished == nil || t.Sum[lease.Sent] == 0 {
		return r.perTrial(k, 1e6*float64(t.Trials)/t.Sum[lease.Sent])
	}
	products := r.finished.products[slices.Index(ratioCounters[:], k)]
	return scaled(r.ratio(k, t.Sum[lease.Sent], t.Squares[lease.Sent], products.sent), 1e6)
}

// perHour returns the rate of one of ratioCounters per hour.
func (r *row) perHour(k lease.Counter) interval.Interval {
	t, trialsPerHour := r.sums, float64(time.Hour)/float64(r.horizon)
	writes := float64(t.Writes())
	switch {
	case writes == 0 && r.uncounted(k) == 0: // the trials say nothing about the writes of a longer time
		return r.perTrial(k, math.NaN())
	case writes == 0, r.finished == nil && t.Sum[k] == 0: // beside 3/n, the error of the long run is negligible
		return r.perTrial(k, trialsPerHour)
	case r.finished == nil:
		return r.perTime(r.perTrial(k, trialsPerHour))
	}
	products := r.finished.products[slices.Index(ratioCounters[:], k)]
	v := scaled(r.ratio(k, writes, t.WritesSquares, products.sent+products.aborted), 1)
	perHour := float64(writes / float64(t.Trials) * trialsPerHour)
	return r.perTime(limits{v.Estimate, v.Low, v.High}.times(perHour).interval())
}

// ratio returns the rate of a counter per write, given the sums of the writes, their squares and their products with
// the counter.
func (r *row) ratio(k lease.Counter, writes, squares, products float64) interval.Interval {
	v := interval.RateOver(r.sums.Sum[k], writes, r.sums.Squares[k], squares, products, int(r.sums.Trials), Level)
	return r.withUncounted(r.withUnseen(v, k, writes), k, writes)
}
