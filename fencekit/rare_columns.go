package fencekit

import (
	"math"
	"slices"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/internal/hits"
	"fence/fencekit/interval"
	"fence/fencekit/lease"
	"fence/internal/input/duration"
)

// The methods of weighted intervals, as the columns' metadata names them.
const (
	weightedMethod = "weighted trials, 95 %: gamma; only an upper limit with fewer than 30 effective hits"
	weightedPaired = "difference of weighted trials, 95 %: gamma for each sign; paired by seed if the rows " +
		"differ only in posture or margin"
)

// A rateUnit is a unit in which the rate of a counter is given.
type rateUnit struct {
	suffix, unit, meaning string
	// writes returns the number of attempted writes in that unit.
	writes func(r *row) float64
	isTime bool
}

func writesPerHour(r *row) float64 {
	return float64(r.weighted.writesPerTrial()*float64(time.Hour)) / float64(r.horizon)
}

var (
	perWrite = rateUnit{"_per_write", "per write", "per attempted write, sent or aborted",
		func(*row) float64 { return 1 }, false}
	perYear = rateUnit{"_per_year", "per year", "in a year of 8,766 hours, for one lock",
		func(r *row) float64 { return float64(duration.MeanYearHours * writesPerHour(r)) }, true}
	perTrial = rateUnit{"_per_trial", "per trial", "per trial",
		func(r *row) float64 { return r.weighted.writesPerTrial() }, false}
	perHour    = rateUnit{"_per_hour", "per hour", "in an hour of the model's time", writesPerHour, true}
	perMillion = rateUnit{"_per_million", "per million", "of a million writes sent", func(r *row) float64 {
		w := r.weighted
		if w.events[lease.Sent].sum == 0 {
			return math.NaN()
		}
		return float64(1e6*w.writes) / w.events[lease.Sent].sum
	}, false}
)

// rate returns the rate of a counter in this unit.
func (u rateUnit) rate(k lease.Counter) *rate {
	of := func(r *row) interval.Interval {
		v := r.weighted.perWrite(k).times(u.writes(r)).interval()
		if u.isTime {
			return r.perTime(v)
		}
		return v
	}
	return &rate{name: k.String() + u.suffix, kind: frame.RoleRate, meta: u.meta(k.String(), meaningOf(k).Unit), of: of,
		hits: func(r *weightedRow) int { return r.events[k].hits },
		raw:  func(r *row) float64 { return r.weighted.rawPerWrite(k) * u.writes(r) },
		sums: func(r *row) (hits.Cell, bool) { return u.sums(r, k) }}
}

func (u rateUnit) meta(counter, events string) frame.Meta {
	return frame.Meta{Unit: events + " " + u.unit, Meaning: counter + " " + u.meaning, Method: weightedMethod}
}

// weightedRates returns the measures of weighted trials that have an interval. baseline describes the row that
// differences are taken to.
func weightedRates(metrics []string, baseline string) []*rate {
	list := []*rate{{name: "abort_pct", kind: frame.RoleShare,
		meta: documented("abort_pct", weightedMethod),
		of:   func(r *row) interval.Interval { return r.weighted.abortShare().times(100).interval() },
		sums: func(r *row) (hits.Cell, bool) { return r.weighted.abortSums() },
		raw:  func(r *row) float64 { return 100 * r.weighted.rawPerWrite(lease.Aborted) },
		hits: func(r *weightedRow) int { return r.events[lease.Aborted].hits }}}
	for _, unit := range []rateUnit{perWrite, perYear, perTrial} {
		for _, k := range damage {
			list = append(list, unit.rate(k))
		}
	}
	for _, k := range damage {
		list = append(list, &rate{name: k.String() + "_diff", kind: frame.RoleDifference,
			meta: frame.Meta{Unit: meaningOf(k).Unit + " per trial", Meaning: differenceMeaning(k.String(), baseline),
				Method: weightedPaired},
			of:   func(r *row) interval.Interval { return r.weighted.difference(k).interval() },
			sums: func(r *row) (hits.Cell, bool) { return r.weighted.differenceSums(k) },
			raw:  rawDifference(func(w *weightedRow) float64 { return w.events[k].sum / w.weights }),
			hits: func(r *weightedRow) int { return r.events[k].hits + r.baseline.events[k].hits }})
	}
	for _, k := range ratioCounters {
		list = append(list, perHour.rate(k), perMillion.rate(k))
	}
	list = append(list, &rate{name: "refused_pct", kind: frame.RoleShare,
		meta: documented("refused_pct", weightedMethod),
		of: func(r *row) interval.Interval {
			v := r.weighted.perWrite(lease.Refused).times(100)
			v.High = min(v.High, 100)
			return v.interval()
		},
		sums: func(r *row) (hits.Cell, bool) {
			t, ok := r.weighted.term(lease.Refused)
			return hits.Cell{Weight: r.weighted.writes, Plus: t.Times(100)}, ok && r.weighted.perWrite(lease.Refused).High < 1
		},
		raw:  func(r *row) float64 { return 100 * r.weighted.rawPerWrite(lease.Refused) },
		hits: func(r *weightedRow) int { return r.events[lease.Refused].hits }})
	list = append(list, weightedAbortsPerYear())
	for k, name := range metrics {
		deviations := func(r *weightedRow) int { return r.metrics[k].all.deviations.hits() }
		mean := func(w *weightedRow) float64 { return w.metrics[k].all.rawMean(w.usual[k]) }
		list = append(list,
			&rate{name: name, kind: frame.RoleEstimate,
				meta: metricMeta(name, "mean of your metric "+name, weightedMethod),
				of:   func(r *row) interval.Interval { return r.weighted.metric(k).interval() },
				sums: func(r *row) (hits.Cell, bool) { return r.weighted.metrics[k].all.sums(r.weighted.usual[k]) },
				raw:  func(r *row) float64 { return mean(r.weighted) },
				hits: deviations},
			&rate{name: name + "_diff", kind: frame.RoleDifference,
				meta: metricMeta(name, differenceMeaning(name, baseline), weightedPaired),
				of:   func(r *row) interval.Interval { return r.weighted.metricDifference(k).interval() },
				sums: func(r *row) (hits.Cell, bool) { return r.weighted.metrics[k].paired.sums(0) },
				raw:  rawDifference(mean),
				hits: func(r *weightedRow) int { return deviations(r) + deviations(r.baseline) }})
	}
	for i, q := range list {
		q.at = i
	}
	return list
}

const abortsPerYear = "aborted_per_year"

// weightedAbortsPerYear returns the yearly rate of aborts. Like their share, it is precise if nearly all writes abort.
func weightedAbortsPerYear() *rate {
	q := perYear.rate(lease.Aborted)
	q.of = func(r *row) interval.Interval {
		return r.perTime(r.weighted.abortShare().times(perYear.writes(r)).interval())
	}
	return q
}

// rawDifference returns the function that subtracts the baseline's value from a row's.
func rawDifference(of func(*weightedRow) float64) func(*row) float64 {
	return func(r *row) float64 {
		if r.weighted.baseline == nil {
			return math.NaN()
		}
		return of(r.weighted) - of(r.weighted.baseline)
	}
}

// The documentation of the columns that say how firm a weighted rate is. Each is named after its counter or metric.
var (
	effectiveMeta = frame.Meta{Unit: "trials", Method: "(Σy)² / Σy², where y is a trial's weight times its count",
		Meaning: "effective hits: the number of equally weighted trials with the event that would be as precise"}
	basisMeta = frame.Meta{Meaning: "basis of the limits: estimate; rough, none seen or too few of some cause " +
		"(these three have only an upper limit); below the range of 1e-18 per write; impossible in the model; " +
		"or prevented by the posture"}
	exampleMeta = frame.Meta{Meaning: "a seed whose trial is a typical case of the event under rare sampling; " +
		"missing without a hit"}
	weightMeta = frame.Meta{Meaning: "the trial's weight; the mean of weight times a count is the count's true mean"}
)

// diagnostics returns the columns that say how firm each weighted rate is, and where to see an example.
func diagnostics(rows []row, metrics []string) (columns []frame.Column) {
	add := func(name string, effective func(*weightedRow) float64, rate func(*weightedRow) weightedRate) {
		columns = append(columns,
			frame.ColumnOf(name+"_effective", rows, func(r row) float64 { return effective(r.weighted) }).
				WithMeta(effectiveMeta),
			frame.ColumnOf(name+"_basis", rows, func(r row) string { return string(rate(r.weighted).basis) }).
				WithMeta(basisMeta))
	}
	for _, k := range damage {
		add(k.String(), func(w *weightedRow) float64 { return w.events[k].effective() },
			func(w *weightedRow) weightedRate { return w.perWrite(k) })
		seeds, none := make([]int64, len(rows)), make([]bool, len(rows))
		for i, r := range rows {
			seeds[i], none[i] = int64(r.weighted.events[k].example), r.weighted.events[k].key == 0
		}
		columns = append(columns, frame.Ints(k.String()+"_seed", seeds).WithMissing(none).WithMeta(exampleMeta))
	}
	for k, name := range metrics {
		add(name, func(w *weightedRow) float64 { return w.metrics[k].all.effective() },
			func(w *weightedRow) weightedRate { return w.metric(k) })
	}
	return columns
}

// weightedAnswers returns the results that a displayed table of weighted trials shows.
func weightedAnswers(rows []row) []string {
	names := []string{"abort_pct"}
	for _, k := range harm {
		possible := func(r row) bool { return !r.weighted.posture.Prevents(r.weighted.params, k) }
		if k == lease.WorkDestroyed || k != lease.UnlockedApplied && slices.ContainsFunc(rows, possible) {
			name := k.String()
			names = append(names, name+"_per_write", name+"_per_year", name+"_per_year_high", name+"_basis",
				name+"_seed")
		}
	}
	return names
}
