package fencekit

import (
	"context"
	"math"
	"slices"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/internal/recorded"
	"fence/fencekit/interval"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/sweep"
)

// This file makes the extra runs of package recorded for the lease model.

// newPlan returns the extra runs for some trials. A small sweep repeats all its trials in sections: that costs little,
// and fewer would show mostly noise.
func newPlan(uses []recorded.Use, trials int) *recorded.Plan {
	const leastProbe, leastHarmful = 64, 512
	plan := recorded.NewPlan(uses, trials, min(max(trials/16, 8), 300), leastProbe)
	for i := range plan.Runs {
		if run := &plan.Runs[i]; run.IsHarmful { // it may decide an upper limit alone, and few of its faults pass a check
			run.Trials = max(run.Trials, leastHarmful)
		}
	}
	return plan
}

// recordings returns the recordings that the trials draw from.
func (e *Experiment) recordings() []recorded.Use {
	if e.replay != nil {
		return nil
	}
	return listRecordings(&e.Params)
}

// restsOnFit reports whether the trials draw from a fitted tail, and have no pauses whose tail is merely assumed.
func (e *Experiment) restsOnFit() bool {
	p := &e.Params
	assumesPauses := p.Sources&lease.Pauses != 0 && p.Pause.Sources() == nil
	return recorded.HasFit(e.recordings()) && !assumesPauses
}

// inRun returns the experiment as an extra run has it. It keeps the chosen warm-up.
func (e *Experiment) inRun(run *recorded.Run) *Experiment {
	if run == nil {
		return e
	}
	changed := *e
	changed.Seed, changed.Trials, changed.automatic = e.Seed+uint64(run.First), run.Trials, false
	changed.Progress, changed.OnHorizon = nil, func(HorizonCheck) {} // the sweep has reported both
	p := &changed.Params
	for _, d := range []*dist.Dist{&p.Think, &p.Work, &p.Wire, &p.WireOff, &p.FailoverEvery} {
		*d = run.Change(*d)
	}
	if HasRecordedRate(p, "pause") {
		p.Pause, p.PauseRate = run.ChangeRated(p.Pause)
	} else {
		p.Pause = run.Change(p.Pause)
	}
	if HasRecordedRate(p, "step") {
		var rate float64
		p.Step, rate = run.ChangeRated(p.Step)
		p.StepEvery = intervalsAt(rate)
	} else {
		p.Step = run.Change(p.Step)
		p.StepEvery = run.Change(p.StepEvery)
	}
	return &changed
}

// extraRuns holds the results of the extra runs of some rows.
type extraRuns struct {
	*recorded.Plan
	uses      []recorded.Use
	estimates [][][]limits // by run, row and rate; nil if the sweep was interrupted
}

// measureRecordings makes the extra runs for the rows of some combinations, if they or their baselines have recordings.
func (d *design) measureRecordings(ctx context.Context, members []int, rows []row, workers int) error {
	var uses []recorded.Use
	notes := map[int][]frame.Note{} // by timeline
	for _, member := range members {
		for _, c := range []int{member, d.versus.of(rowID{combination: member}).combination} {
			if _, ok := notes[d.timelineOf(c)]; !ok {
				own := d.combinations[c].recordings()
				uses, notes[d.timelineOf(c)] = append(uses, own...), recorded.Notes(own)
			}
		}
	}
	trials := slices.Max(sliceutil.Map(rows, func(r row) int64 { return r.sums.Trials }))
	if uses == nil || trials < 2 {
		return nil
	}
	plan := newPlan(uses, int(trials))
	extra := &extraRuns{Plan: plan, uses: uses}
	for i := range rows {
		rows[i].extra, rows[i].indexInExtra = extra, i
		rows[i].recordingNotes = notes[d.timelineOf(members[i*len(members)/len(rows)])]
	}
	all, err := d.runPlan(ctx, plan, members, rows, workers)
	if err == nil {
		extra.estimates = all
	}
	return err
}

// runPlan returns the estimates of all extra runs.
func (d *design) runPlan(ctx context.Context, plan *recorded.Plan, members []int, rows []row,
	workers int) (all [][][]limits, err error) {
	type result struct {
		estimates [][]limits
		err       error
	}
	rates := d.rates()
	short := sliceutil.Count(plan.Runs, func(run recorded.Run) bool { return !run.IsWhole() })
	opt := sweep.Options{Workers: workers, Chunk: 1} // these runs are too short to share among the workers
	_, err = sweep.Each(ctx, short, opt, func() func(int) result {
		return func(i int) (r result) {
			r.estimates, r.err = d.estimateInRun(ctx, &plan.Runs[i], members, rows, rates, 1)
			return r
		}
	}, func(_ int, r result) error {
		all = append(all, r.estimates)
		return r.err
	})
	for i := short; i < len(plan.Runs) && err == nil; i++ {
		var estimates [][]limits
		estimates, err = d.estimateInRun(ctx, &plan.Runs[i], members, rows, rates, workers)
		all = append(all, estimates)
	}
	return all, err
}

// estimateInRun returns each rate of each row in one extra run.
func (d design) estimateInRun(ctx context.Context, run *recorded.Run, members []int, whole []row, rates []*rate,
	workers int) ([][]limits, error) {
	d.precision = nil
	d.isPaired = false
	d.extra = run
	rows, _, err := newRunner(&d, members).run(ctx, sweep.Options{Workers: workers})
	if err != nil {
		return nil, err
	}
	estimates := make([][]limits, len(rows))
	known := map[*lease.Tally][]limits{}
	for i := range rows {
		r := &rows[i]
		r.horizon = whole[i].horizon
		if run.IsWhole() {
			r.horizonError = whole[i].horizonError
		}
		if known[r.sums] == nil {
			known[r.sums] = sliceutil.Map(rates, func(q *rate) limits { return q.inRun(r, run) })
		}
		estimates[i] = known[r.sums]
	}
	return estimates, nil
}

// inRun returns a rate in a row of an extra run. Only a whole run has limits.
func (q *rate) inRun(r *row, run *recorded.Run) limits {
	x := q.value(r)
	if run.IsWhole() {
		v := q.of(r)
		return limits{x, v.Low, v.High}
	}
	// Weighted trials have no limit of their own for what no recorded value causes.
	if x == 0 && run.IsHarmful && r.weighted != nil && q.isRate() {
		x = q.of(r).High
	}
	return limits{Estimate: x}
}

func (q *rate) isRate() bool { return q.kind == frame.RoleRate || q.kind == frame.RoleShare }

// value returns the estimate of a rate, even if weighted trials have too few hits to show it.
func (q *rate) value(r *row) float64 {
	if r.weighted == nil {
		return q.of(r).Estimate
	}
	return q.raw(r)
}

// addRecordingErrors widens the row's intervals, which are those over its trials.
func (r *row) addRecordingErrors(rates []*rate) {
	if r.extra == nil {
		return
	}
	r.cells = make([]*recorded.Cell, len(rates))
	for k, q := range rates {
		v := &r.intervals[k]
		if math.IsNaN(v.Low) || r.recordingNotes == nil && !q.paired() {
			continue
		}
		if r.extra.estimates == nil { // limits without the recording's error would be too narrow
			v.Low, v.High = math.NaN(), math.NaN()
			continue
		}
		r.cells[k] = new(r.recordedCell(q, *v))
		wasImpossible := r.weighted != nil && *v == limits{}
		if v.Low, v.High = r.cells[k].Limits(); wasImpossible && v.High > 0 {
			v.Estimate = math.NaN() // as for any rate without hits, only the limits are known
		}
	}
}

// recordedCell returns the cell of a rate whose limits over trials are v.
func (r *row) recordedCell(q *rate, v limits) recorded.Cell {
	c := recorded.Cell{Value: v.Estimate, Low: v.Low, High: v.High, Least: math.Inf(-1), Most: math.Inf(1)}
	if math.IsNaN(c.Value) {
		c.Value = min(max(q.value(r), v.Low), v.High)
	}
	if q.isRate() {
		c.Least = 0
	}
	if q.kind == frame.RoleShare {
		c.Most = 100
	}
	return r.extra.Measure(c, int(r.sums.Trials), func(run int) interval.Interval {
		return r.extra.estimates[run][r.indexInExtra][q.at].interval()
	})
}

// withRecordedCells stores the rows' cells in their table.
func withRecordedCells(f frame.Frame, rows []row, rates []*rate) frame.Frame {
	if !slices.ContainsFunc(rows, func(r row) bool { return r.cells != nil }) {
		return f
	}
	byName := map[string]*rate{}
	for _, q := range rates {
		byName[q.name] = q
	}
	f = recorded.Widen(f, func(c frame.Column, i int) (recorded.Cell, bool) {
		if q := byName[c.Name]; q != nil && rows[i].cells != nil && rows[i].cells[q.at] != nil {
			return *rows[i].cells[q.at], true
		}
		return recorded.Cell{}, false
	})
	for _, k := range damage { // a total is displayed with the limits of its mean
		if _, err := f.Column(k.String()); err == nil {
			f = f.WithNotes(func(i int) []frame.Note {
				if !evidence.HasShortRecording(f, k.String()+"_per_trial", i) {
					return nil
				}
				return evidence.CaveatNotes(rows[i].cells[byName[k.String()+"_per_trial"].at].TooShort())
			}, k.String())
		}
	}
	return f
}

// withRecordingsOf returns the experiment with the sentence on the recordings of its rows.
func (e *Experiment) withRecordingsOf(rows []row) *Experiment {
	var uses []recorded.Use
	for _, extra := range sliceutil.Distinct(sliceutil.Map(rows, func(r row) *extraRuns { return r.extra })) {
		if extra != nil {
			uses = append(uses, extra.uses...)
		}
	}
	e = new(*e)
	e.recordingNote = recorded.Describe(uses)
	return e
}

// withDriftRecordings makes the intervals of the drift table include the error of its rows' recordings.
func (e *Experiment) withDriftRecordings(ctx context.Context, f frame.Frame, kinds []driftRow,
	of []rowID) (frame.Frame, error) {
	uses := sliceutil.Map(kinds, func(kind driftRow) []recorded.Use { return kind.e.recordings() })
	all := slices.Concat(uses...)
	if all == nil || e.Trials < 2 {
		return f, nil
	}
	e.recordingNote = recorded.Describe(all)
	tableOf := func(extra *recorded.Run) (frame.Frame, error) {
		changed := slices.Clone(kinds)
		for i := range changed {
			changed[i].e = *changed[i].e.inRun(extra)
		}
		rows, of, err := run(ctx, driftGroups(changed))
		return driftFrame(changed, rows, of), err
	}
	f = f.WithNotes(func(i int) []frame.Note { return recorded.Notes(uses[of[i].combination]) })
	return newPlan(all, e.Trials).WidenTable(f, e.Trials, tableOf,
		func(_ frame.Column, i int) bool { return uses[of[i].combination] != nil })
}

// ListRecorded returns what each recording holds that the trials draw from, such as "pause". It leaves out those with a
// fitted tail, since the trials go beyond them.
func ListRecorded(p *lease.Params) (nouns []string) {
	for _, u := range listRecordings(p) {
		if !u.IsFitted() {
			nouns = append(nouns, u.Noun)
		}
	}
	return nouns
}

// probedHolds is the share of a probe's holds that get an added value.
const probedHolds = 0.05

// listRecordings returns the recordings that the trials of the lease model draw from.
func listRecordings(p *lease.Params) (uses []recorded.Use) {
	add := func(isOn bool, d dist.Dist, noun string, perHold func() float64) {
		if !isOn {
			return
		}
		for _, r := range d.Sources() {
			// In this time the lease ends, and a rival takes the lock and writes.
			overtaken := 2 * min(p.Lease.Seconds()+p.MeanTurn(p.Horizon), lease.Longest.Seconds())
			u := recorded.Use{Source: r, Noun: noun, Lease: p.Lease, Harmful: time.Duration(overtaken * 1e9)}
			if perHold != nil {
				u.Share = probedHolds / perHold()
			}
			uses = append(uses, u)
		}
	}
	writes := func() float64 { return float64(p.Writes) }
	hasSteps := p.Sources&lease.Steps != 0 && p.Clock == lease.Wall
	pauses, pauseRate := p.Pause.Merged(), p.PauseRate
	if replay := p.Replay(); !replay.IsZero() {
		pauses, pauseRate = p.Pause, replay.Rate()
	}
	add(p.Sources&lease.Pauses != 0 && p.PauseP+p.PauseRate > 0, pauses, "pause", func() float64 {
		if pauseRate > 0 {
			return pauseRate * p.Work.Of(p.Lease).MeanUpTo(p.Horizon).Seconds()
		}
		return p.PauseP
	})
	add(p.Sources&lease.Delay != 0, p.Wire, "delay", writes)
	add(p.Sources&lease.Delay == 0, p.WireOff, "delay", writes)
	add(hasSteps, p.Step, "clock step", func() float64 { return p.Lease.Seconds() / p.StepEvery.Mean().Seconds() })
	add(true, p.Work, "work time", func() float64 { return 1 })
	add(true, p.Think, "think time", nil)
	add(hasSteps, p.StepEvery, "interval", nil)
	add(p.Failover == lease.Lossy, p.FailoverEvery, "interval", nil)
	return uses
}
