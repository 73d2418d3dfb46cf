package fencekit

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"fence/internal/sliceutil"
	"fence/internal/sweep"
)

// A group is a part of an experiment that runs on its own: one combination of parameters, or several that run together.
type group struct {
	e       *Experiment                  // gives the trials, the workers and the progress function
	members []int                        // the indices of its combinations
	name    func(combination int) string // for example "lease 2s"
	// run returns the same number of rows for each member, and the number of trials completed.
	run func(ctx context.Context, opt sweep.Options) ([]row, int, error)
}

// run runs groups one after the other. It returns their rows in the order of the combinations, and the ID of each
// row. If ctx is cancelled, the rows cover the completed trials and the error is an *Interrupted.
func run(ctx context.Context, groups []group) (rows []row, of []rowID, err error) {
	results, err := runGroups(ctx, groups, func(g *group, opt sweep.Options) ([]row, int, error) {
		return g.run(ctx, opt)
	})
	type part struct {
		combination int
		rows        []row
	}
	var parts []part
	total := 0
	for i, result := range results {
		members := groups[i].members
		each := len(result) / len(members)
		for k, c := range members {
			parts = append(parts, part{c, result[k*each:][:each]})
		}
		total += len(result)
	}
	slices.SortFunc(parts, func(a, b part) int { return cmp.Compare(a.combination, b.combination) })
	rows, of = slices.Grow(rows, total), slices.Grow(of, total)
	for _, p := range parts {
		for k, r := range p.rows {
			rows = append(rows, r)
			of = append(of, rowID{p.combination, k})
		}
	}
	groups[0].e.warnUnfinished(unfinishedIn(rows))
	groups[0].e.warnAfterRun(endlessHolds(rows))
	groups[0].e.warnAfterRun(unreachedCaveats(rows))
	return rows, of, err
}

// runGroups calls do for one group after the other and returns the results. do returns the number of trials that it
// completed. Progress counts each trial once per combination, over all groups. If ctx is cancelled, the last result is
// partial and the error is an *Interrupted. After any other error there are no results.
func runGroups[T any](ctx context.Context, groups []group,
	do func(*group, sweep.Options) (T, int, error)) ([]T, error) {
	total, done := 0, 0
	for _, g := range groups {
		if err := g.e.Validate(); err != nil {
			return nil, err
		}
		total += g.e.Trials * len(g.members)
	}
	var results []T
	for i := range groups {
		g := &groups[i]
		opt := g.e.options()
		before, reported := done, 0
		if report := g.e.Progress; report != nil {
			opt.Progress = func(n, _ int) {
				reported = n
				report(before+n*len(g.members), total)
			}
		}
		result, n, err := do(g, opt)
		results = append(results, result)
		done += n * len(g.members)
		if err != nil && ctx.Err() != nil && errors.Is(err, ctx.Err()) {
			stopped := &Interrupted{Done: done, Total: total, groupDone: i > 0, err: ctx.Err()}
			stopped.covers(groups[i:], n, len(groups) == 1)
			return results, stopped
		}
		if err != nil {
			return nil, err
		}
		if opt.Progress != nil && reported < n { // the group reached its precision and skipped the other trials
			opt.Progress(n, n)
		}
	}
	return results, nil
}

// covers records which rows are incomplete or missing, given the unfinished groups and the number n of trials that the
// first of them completed. only is true if the experiment has no other group.
func (e *Interrupted) covers(unfinished []group, n int, only bool) {
	g := unfinished[0]
	if only && len(g.members) == 1 {
		return
	}
	if n > 0 {
		e.Last, e.LastDone = some(sliceutil.Map(g.members, g.name)), n
		unfinished = unfinished[1:]
	}
	for _, g := range unfinished {
		e.NotBegun = append(e.NotBegun, sliceutil.Map(g.members, g.name)...)
	}
}
