package fencekit

import (
	"context"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/clock"
	"fence/fencekit/frame"
	"fence/fencekit/interval"
	"fence/fencekit/lease"
	"fence/fencekit/sweep"
)

// DriftTrials is the number of seeds that shows what a rate error of 200 ppm does: it matters only to a check that comes
// within 0.6 ms after the end of a lease of 3 s.
const DriftTrials = 30_000

// DefaultRates returns the rate errors of [Drift], in ppm.
func DefaultRates() []float64 { return []float64{-10_000, -1000, -200, 200, 1000, 10_000} }

// Drift asks what a margin of the expiry check absorbs. It runs the experiment with pauses, so that checks come after the
// lease too, and clocks with each rate error, and judges the check at a margin of 0 and at one just above what the
// slowest such clock loses on a lease, rounded up to a millisecond; then with right clocks that step, at all of these
// margins. It returns a row a rate error, or steps, and margin, with the columns
//
//	sources, drift_ppm, margin_ms, trials
//	sent, aborted        under the check
//	sent_over            writes sent although the lease was over at their check, with its rate a trial and limits
//
// A clock that loses r·L on a lease makes a check believe in at most r·L too much, so a margin of that size absorbs it; a
// step may be larger than any margin. Params.Sources, Drift and Margin, Postures and a Judge among Parts are not used;
// EarlyRelease is an error, since an abort would change the run. For an interrupted run see [Compare].
func Drift(ctx context.Context, e Experiment, ppm []float64) (frame.Frame, error) {
	rows, err := driftRows(&e, ppm)
	if err != nil {
		return frame.Frame{}, err
	}
	var groups []group
	for _, r := range rows {
		groups = append(groups, group{r.e, r.what, r.run, func(int) string { return lease.Check.Name }})
	}
	done, of, err := run(ctx, groups)
	if done == nil && err != nil {
		return frame.Frame{}, err
	}
	f := driftFrame(rows, done, of)
	published := lease.Default()
	e.Params.Sources, e.Params.Drift, e.Params.Margin = published.Sources, published.Drift, published.Margin
	return f.WithCaption(e.caption(err) + "; every row sets its own sources, drift and margin"), err
}

// driftRow is a kind of clock and the margins that it is judged at.
type driftRow struct {
	e       Experiment
	what    string
	margins []time.Duration
}

// driftRows makes an experiment of each rate error, and one of steps.
func driftRows(e *Experiment, ppm []float64) ([]driftRow, error) {
	if e.Params.EarlyRelease {
		return nil, pkg.Errorf("drift: early-release = true: an abort would change the run; must be false")
	}
	var rows []driftRow
	all := []time.Duration{0}
	for _, r := range ppm {
		rate, err := clock.PPM(r)
		if err != nil {
			return nil, pkg.Errorf("drift: drift = %v: must be within [-1e6, 1e6] ppm", r)
		}
		one := *e
		one.Params.Sources, one.Params.Drift, one.Params.Margin = lease.Pauses|lease.Drift, r, 0
		above := rate.Over(e.Params.Lease).Abs().Truncate(time.Millisecond) + time.Millisecond
		rows = append(rows, driftRow{one, fmt.Sprintf("drift %v", r), []time.Duration{0, above}})
		all = append(all, above)
	}
	steps := *e
	steps.Params.Sources, steps.Params.Drift, steps.Params.Margin = lease.Pauses|lease.Steps, 0, 0
	slices.Sort(all)
	return append(rows, driftRow{steps, "steps", slices.Compact(all)}), nil
}

// run judges the check on every timeline at the row's margins. The writes sent although the lease was over are summed in
// the place of the margins cancelled: at a margin of 0 that is what those are.
func (r *driftRow) run(ctx context.Context, e Experiment) ([]lease.Tally, int, error) {
	return sweep.Run(ctx, e.Trials, e.options(), func() func(int, *tallies) {
		runner := e.Runner()
		return func(i int, acc *tallies) {
			t := runner.Timeline(e.Seed + uint64(i))
			all := acc.size(len(r.margins))
			for k, margin := range r.margins {
				over := int64(0)
				c := lease.Fates(t, lease.Check, margin, func(w *lease.Write, f lease.Fate, _ *lease.Resource) {
					if w.Counted && f != lease.IsAborted && w.Remaining <= 0 {
						over++
					}
				})
				c[lease.MarginsCancelled] = over
				all[k].Add(&c, &c)
			}
		}
	}, merge)
}

// sentOver are the columns of what a check let through.
var sentOver = []column{
	newColumn("sent_over", frame.Meta{Unit: "writes",
		Meaning: "writes sent although the lease had expired before their check", Method: "sum over trials"},
		func(r row) int64 { return r.sums.Total(lease.MarginsCancelled) }),
	overRate("sent_over_per_trial", "mean of sent_over over the trials",
		func(v interval.Interval) float64 { return v.Estimate }),
	overRate("sent_over_per_trial_low", "lower limit of sent_over_per_trial",
		func(v interval.Interval) float64 { return v.Low }),
	overRate("sent_over_per_trial_high", "upper limit of sent_over_per_trial",
		func(v interval.Interval) float64 { return v.High }),
}

func overRate(name, meaning string, of func(interval.Interval) float64) column {
	meta := frame.Meta{Unit: "writes per trial", Meaning: meaning, Method: "mean over trials, Student's t, 95 %, not below 0; 3/n where none"}
	return newColumn(name, meta, func(r row) float64 { return of(r.perTrial(lease.MarginsCancelled, 1)) })
}

func driftFrame(kinds []driftRow, rows []row, of [][2]int) frame.Frame {
	cols := []frame.Column{
		frame.ColumnOf("sources", of, func(at [2]int) string { return kinds[at[0]].e.Params.Sources.String() }),
		frame.ColumnOf("drift_ppm", of, func(at [2]int) float64 { return kinds[at[0]].e.Params.Drift }),
		frame.ColumnOf("margin_ms", of, func(at [2]int) float64 { return milliseconds(float64(kinds[at[0]].margins[at[1]])) }),
	}
	for i := range cols {
		cols[i] = cols[i].WithMeta(leads[cols[i].Name])
	}
	for i := range sums {
		if name := sums[i].name; name == "trials" || name == lease.Sent.String() || name == lease.Aborted.String() {
			cols = append(cols, sums[i].of(rows))
		}
	}
	for i := range sentOver {
		cols = append(cols, sentOver[i].of(rows))
	}
	return frame.Must(frame.New(cols...))
}
