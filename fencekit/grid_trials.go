package fencekit

import (
	"context"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/sweep"
)

// maxTrialRows limits a grid with one row per trial. At this size it needs about 1 GB while it is built.
const maxTrialRows = 2_000_000

// checkEachTrial returns an error if the design cannot be run with one row per trial.
func (d *design) checkEachTrial(opt GridOptions) error {
	e := &d.combinations[0]
	perSeed := len(d.combinations) * len(e.Postures)
	switch {
	case opt.Versus != "":
		return pkg.Errorf("versus cannot be combined with one row per trial: such rows have no _diff columns; " +
			"leave out one of the two")
	case opt.Precision != "":
		return pkg.Errorf("precision cannot be combined with one row per trial: such rows have no intervals; " +
			"leave out one of the two")
	case e.Trials == 0:
		return pkg.Errorf("rare sampling with one row per trial needs the number of trials, such as 10000")
	case e.Trials > maxTrialRows/perSeed:
		return pkg.Errorf("%s trials with %s rows each exceed the limit of %s rows; "+
			"use fewer trials, values or postures", grouped(e.Trials), grouped(perSeed), grouped(maxTrialRows))
	}
	return e.checkSeedsFit()
}

// recorded holds the outcome of every trial of a group.
type keptTrials struct {
	*layout
	outcomes []*outcome // by seed
}

// record runs the given combinations together and keeps the outcomes.
func (d *design) record(ctx context.Context, members []int, opt sweep.Options) (*keptTrials, int, error) {
	r := &keptTrials{layout: newLayout(d, members)}
	e := r.timelines[0].e
	n, err := sweep.Each(ctx, e.Trials, opt, func() func(int) *outcome {
		judges := r.judges()
		return func(i int) *outcome {
			o := r.newOutcome()
			for _, judge := range judges {
				judge(e.Seed+uint64(i), o)
			}
			return o
		}
	}, func(_ int, o *outcome) error {
		r.outcomes = append(r.outcomes, o)
		return nil
	})
	return r, n, err
}

// A trialRow locates the results of one trial in an outcome.
type trialRow struct {
	outcome  *outcome
	source   int
	timeline int
	seed     int64
}

// eachTrial returns the frame with one row per combination, posture and seed, in that order. e provides the caption,
// and lead returns the columns of the axes, given each row's combination and posture.
func (d *design) eachTrial(ctx context.Context, e *Experiment,
	lead func(of []rowID) []frame.Column) (frame.Frame, error) {
	groups := d.groups()
	results, stopped := runGroups(ctx, groups, func(g *group, opt sweep.Options) (*keptTrials, int, error) {
		return d.record(ctx, g.members, opt)
	})
	byCombination, total := make([]*keptTrials, len(d.combinations)), 0
	for i, r := range results {
		for _, c := range groups[i].members {
			byCombination[c] = r
			total += len(r.outcomes) * len(e.Postures)
		}
	}
	if total == 0 {
		return frame.Frame{}, stopped
	}
	rows, of := make([]trialRow, 0, total), make([]rowID, 0, total)
	for c, r := range byCombination {
		if r == nil {
			continue
		}
		for k := range e.Postures {
			source := r.source(rowID{c, k})
			for i, o := range r.outcomes {
				rows = append(rows, trialRow{outcome: o, source: source, timeline: r.positions[c].timeline,
					seed: int64(d.combinations[c].Seed) + int64(i)})
				of = append(of, rowID{c, k})
			}
		}
	}
	var cut unfinished
	for _, r := range rows {
		cut.add(&r.outcome.counts[r.source])
	}
	if !e.isRare() { // boosted trials have far too many such holds
		e.warnUnfinishedTrials(cut)
	}
	posture := frame.ColumnOf("posture", of, func(at rowID) string { return e.Postures[at.index].Name })
	seeds := frame.ColumnOf("seed", rows, func(r trialRow) int64 { return r.seed })
	labels := append(asParameters(append(lead(of), posture.WithMeta(sums[0].meta))),
		seeds.WithMeta(leads["seed"]).WithRole(seedRole))
	counters := counterColumns(rows, func(r trialRow) *lease.Counts { return &r.outcome.counts[r.source] })
	for k, name := range e.metrics() {
		values := frame.ColumnOf(name, rows, func(r trialRow) float64 { return r.outcome.metricsOf(r.source)[k] })
		counters = append(counters, values.WithMeta(metricMeta(name, "your metric "+name, "")).WithRole(sampleRole))
	}
	if e.isRare() {
		labels = append(labels, weightColumn(rows))
		for i, c := range counters {
			counters[i] = c.WithRole(frame.Role{Kind: frame.RoleWeighted})
		}
	}
	f, err := frame.New(slices.Concat(labels, counters)...)
	if err != nil {
		return frame.Frame{}, pkg.Errorf("table: %w", err)
	}
	front := sliceutil.Map(labels, func(c frame.Column) string { return c.Name })
	front = append(front, sliceutil.Map(mainCounters, lease.Counter.String)...)
	front = append(front, e.metrics()...)
	return e.withTrialEvidence(frame.Must(f.Front(front...)), d.combinations, of, stopped), stopped
}

func weightColumn(rows []trialRow) frame.Column {
	weights := frame.ColumnOf("weight", rows, func(r trialRow) float64 { return r.outcome.trials[r.timeline].weight })
	return weights.WithMeta(weightMeta).WithRole(frame.Role{Kind: frame.RoleWeight})
}
