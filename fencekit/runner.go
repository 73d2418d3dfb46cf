package fencekit

import (
	"context"
	"math"
	"slices"
	"sync/atomic"
	"time"

	"fence/fencekit/lease"
	"fence/internal/sweep"
)

// A runner runs some combinations of a design together, seed by seed. For each seed it simulates every timeline once,
// and adds the outcome to every series.
type runner struct {
	*design
	*layout
	members []int       // the combinations
	rows    []*series   // of the members, by combination and then by posture
	series  []*series   // each once; a baseline comes before the series that refer to it
	on      [][]*series // by timeline
	known   map[seriesKey]*series
	trials  int // merged so far
}

// A series accumulates one source, paired with a baseline. Rows share a series if they agree in both, as the rows of a
// posture without the check usually do at all margins.
type series struct {
	index    int   // in runner.series
	id       rowID // the first row that has it
	source   int
	baseline *series // nil for a baseline
	horizon  time.Duration
	writes   int // in one hold
	total    lease.Tally
	metrics  []metricSums
	finished *finishedRow    // nil unless plain trials finish their holds
	products *pairedProducts // nil unless it has a baseline, and the design is paired
	weighted *weightedSeries // nil for plain trials

	// With a precision, a series stops early. If it or its baseline stops, common holds the totals of both at that
	// time, which cover the seeds that both ran.
	stopped atomic.Bool
	common  *commonTotals
}

// A seriesKey identifies a series.
type seriesKey struct {
	source   int
	baseline *series // nil for a baseline
}

// commonTotals holds the totals of a series and of its baseline over the same seeds.
type commonTotals struct{ own, baseline lease.Tally }

// newRunner returns a runner for the rows of the given combinations. It also runs their baselines.
func newRunner(d *design, members []int) *runner {
	needed := slices.Clone(members)
	for _, c := range members {
		needed = append(needed, d.versus.of(rowID{combination: c}).combination)
	}
	r := &runner{design: d, layout: newLayout(d, needed), members: members, known: map[seriesKey]*series{}}
	r.on = make([][]*series, len(r.timelines))
	for _, c := range members {
		for k := range d.combinations[c].Postures {
			r.rows = append(r.rows, r.seriesOf(rowID{c, k}))
		}
	}
	if r.isWeighted() {
		r.prepareWeights()
	}
	return r
}

func (r *runner) isWeighted() bool { return r.timelines[0].newTrials != nil }

// seriesOf returns the series of a row, and creates it if necessary.
func (r *runner) seriesOf(id rowID) *series {
	key := seriesKey{source: r.source(id)}
	if other := r.versus.of(id); other != id {
		key.baseline = r.seriesOf(other)
	}
	if s, ok := r.known[key]; ok {
		return s
	}
	s := &series{index: len(r.series), id: id, source: key.source, baseline: key.baseline,
		horizon: r.combinations[id.combination].Params.Horizon, writes: r.combinations[id.combination].Params.Writes,
		metrics: make([]metricSums, len(r.combinations[0].metrics()))}
	if e := &r.combinations[id.combination]; e.Params.End == lease.EndFinish && !e.isRare() {
		s.finished = &finishedRow{posture: e.Postures[id.index], params: &e.Params}
		if s.baseline != nil {
			s.finished.baseline = s.baseline.finished
		}
	}
	if s.baseline != nil && r.isPaired {
		s.products = new(pairedProducts)
	}
	r.known[key] = s
	r.series = append(r.series, s)
	timeline := r.positions[id.combination].timeline
	r.on[timeline] = append(r.on[timeline], s)
	return s
}

// partial holds the sums of one chunk of trials, by series.
type partial struct {
	trials   int
	tallies  tallies
	products chunk[writeProducts]
	paired   chunk[pairedProducts]
	metrics  chunk[metricSums] // by series and then by metric

	// These take the place of the others for weighted trials.
	weighted        chunk[weightedSums]
	weightedMetrics chunk[weightedMetric]
}

// Reset implements [sweep.Resetter].
func (p *partial) Reset() {
	p.trials = 0
	p.tallies.Reset()
	p.products.Reset()
	p.paired.Reset()
	p.metrics.Reset()
	p.weighted.Reset()
	p.weightedMetrics.Reset()
}

// add adds the outcome of one seed to a series.
func (p *partial) add(s *series, o *outcome) {
	other := s
	if s.baseline != nil {
		other = s.baseline
	}
	p.tallies[s.index].Add(&o.counts[s.source], &o.counts[other.source])
	if s.finished != nil {
		p.products.size(len(p.tallies))[s.index].add(&o.counts[s.source])
	}
	if s.products != nil {
		p.paired.size(len(p.tallies))[s.index].add(&o.counts[s.source], &o.counts[other.source])
	}
	for k := range s.metrics {
		baseline := math.NaN()
		if s.baseline != nil {
			baseline = o.metricsOf(other.source)[k]
		}
		p.metrics[s.index*len(s.metrics)+k].add(o.metricsOf(s.source)[k], baseline)
	}
}

// run runs the trials. It returns the members' rows and the number of trials completed, which is all of them unless
// there is an error. There are no rows if no trial was completed.
//
// Only merge, which sees the chunks in order, decides that a series stops. Workers run ahead of it, and use its
// decisions only to skip work that it would discard. The result therefore does not depend on the number of workers.
func (r *runner) run(ctx context.Context, opt sweep.Options) ([]row, int, error) {
	e := r.timelines[0].e
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	opt.Chunk = chunkTrials
	if r.isWeighted() {
		r.findUsualValues()
	}
	finished := false
	_, n, err := sweep.Run(ctx, e.Trials, opt, r.newWorker, func(_, from *partial) {
		if finished {
			return
		}
		r.merge(from)
		if r.trials%batchTrials == 0 && r.isDone() {
			finished = true
			cancel()
		}
	})
	if finished {
		return r.result(), e.Trials, nil
	}
	if n == 0 {
		return nil, 0, err
	}
	return r.result(), n, err
}

// isDone is called after each batch. It stops the series that need no more trials, and reports whether all have.
func (r *runner) isDone() bool {
	switch {
	case r.isWeighted() && r.trials < leastRareTrials:
		return false
	case r.precision != nil:
		return r.stopPrecise()
	}
	return r.timelines[0].e.automatic && r.hasEnoughHits()
}

// newWorker returns the function with which one goroutine runs a trial.
func (r *runner) newWorker() func(i int, acc *partial) {
	judges := r.judges()
	first, o := r.timelines[0].e.Seed, r.newOutcome()
	return func(i int, acc *partial) {
		for t, judge := range judges {
			if slices.ContainsFunc(r.on[t], (*series).running) {
				judge(first+uint64(i), o)
			}
		}
		acc.trials++
		if r.isWeighted() {
			acc.addWeighted(r.series, o)
			return
		}
		acc.tallies.size(len(r.series))
		acc.metrics.size(len(r.series) * len(r.series[0].metrics))
		for _, s := range r.series {
			if s.running() {
				acc.add(s, o)
			}
		}
	}
}

func (s *series) running() bool { return !s.stopped.Load() }

// merge adds a chunk to the series that are still running.
func (r *runner) merge(from *partial) {
	r.trials += from.trials
	for _, s := range r.series {
		switch {
		case !s.running():
		case s.weighted != nil:
			s.mergeWeighted(from)
		default:
			s.total.Merge(&from.tallies[s.index])
			if s.finished != nil {
				s.finished.products.merge(&from.products[s.index])
			}
			if s.products != nil && s.common == nil {
				s.products.merge(&from.paired[s.index])
			}
			for k := range s.metrics {
				s.metrics[k].merge(&from.metrics[s.index*len(s.metrics)+k], s.common == nil)
			}
		}
	}
}

// row returns the series as a row without a posture.
func (s *series) row() row {
	r := row{sums: &s.total, metrics: s.metrics, horizon: s.horizon, finished: s.finished, baseline: s.baseline,
		products: s.products, writes: s.writes}
	if s.weighted != nil {
		r.weighted = &s.weighted.weightedRow
	}
	switch {
	case s.common != nil:
		r.paired, r.first = &s.common.own, &s.common.baseline
	case s.baseline != nil:
		r.paired, r.first = &s.total, &s.baseline.total
	}
	return r
}

// result returns the rows of the members.
func (r *runner) result() []row {
	if r.isWeighted() {
		r.boundByWiderRows()
	}
	postures := r.timelines[0].e.Postures
	rows := make([]row, len(r.rows))
	for i, s := range r.rows {
		rows[i] = s.row()
		rows[i].protection = postures[i%len(postures)]
		rows[i].posture = rows[i].protection.Name
		rows[i].experiment = &r.combinations[r.members[i/len(postures)]]
		if s.baseline != nil {
			other := &r.combinations[s.baseline.id.combination]
			rows[i].baselineSetup = &setup{other, other.Postures[s.baseline.id.index]}
		}
	}
	for _, s := range r.series {
		s.products = nil // the rows have them now; see takePairingNotes
	}
	return rows
}
