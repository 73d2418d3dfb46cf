package fencekit_test

import (
	"slices"
	"testing"

	"fence/fencekit"
	"fence/fencekit/frame"
	notes "fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
)

// exactRows returns the rows in which a column is 0 by construction.
func exactRows(f frame.Frame, name string) []int {
	c := frame.Must(f.Column(name))
	return sliceutil.Where(sliceutil.UpTo(f.Rows()), func(row int) bool { return notes.IsExact(c, row) })
}

// The law in test/laws shows that no mark is false. This test shows that the marks are there.
func TestZerosByConstructionAreMarked(t *testing.T) {
	experiment := func(edit func(*fencekit.Experiment)) fencekit.Experiment {
		e := fencekit.New()
		e.Trials, e.Params.End = 5, lease.EndCut
		e.Postures = []lease.Posture{lease.Fencing, lease.Check, lease.Validated}
		edit(&e)
		return e
	}
	compare := func(edit func(*fencekit.Experiment)) frame.Frame {
		return frame.Must(fencekit.Compare(t.Context(), experiment(edit)))
	}
	with := func(parts lease.Parts) frame.Frame {
		return compare(func(e *fencekit.Experiment) { e.Parts = func() lease.Parts { return parts } })
	}
	usual := compare(func(*fencekit.Experiment) {})
	lossy := compare(func(e *fencekit.Experiment) { e.Params.Failover = lease.Lossy })
	alone := compare(func(e *fencekit.Experiment) { e.Params.Clients = 1 })
	one := experiment(func(e *fencekit.Experiment) { e.Trials = 1 })
	drift := frame.Must(fencekit.Drift(t.Context(), one, []float64{-1000, 1000}))
	for i, c := range []struct {
		table  frame.Frame
		column string
		want   []int
	}{
		{usual, "work_destroyed", []int{0, 2}},
		{usual, "work_destroyed_per_hour", []int{0, 2}},
		{usual, "work_destroyed_diff", []int{2}},
		{usual, "abort_pct", []int{0, 2}},
		{usual, "trials_unlocked_applied_pct", []int{2}},
		{usual, "refused_live_per_trial", []int{0, 1, 2}},
		{lossy, "work_destroyed", []int{0}},
		{lossy, "newer_overwritten", []int{2}},
		{lossy, "newer_overwritten_diff", nil},
		{alone, "both_held_ms", []int{0, 1, 2}},
		{with(lease.Parts{Draw: lease.Draw}), "work_destroyed", []int{0}},
		{with(lease.Parts{Serve: lease.Serve}), "work_destroyed", nil},
		{frame.Must(fencekit.Compare(t.Context(), fencekit.Replay(lease.Draw(&one.Params, 1)))), "same_token",
			[]int{0, 1, 2}},
		{frame.Must(fencekit.Trials(t.Context(), one)), "work_destroyed", []int{0, 2}},
		{drift, "sent_over", []int{1, 2, 3}},
	} {
		if got := exactRows(c.table, c.column); !slices.Equal(got, c.want) {
			t.Errorf("case %d: %s is exact in rows %v, want %v", i, c.column, got, c.want)
		}
	}
	if high := frame.Must(frame.Cell[float64](usual, "work_destroyed_per_trial_high", 0)); high != 3.0/5 {
		t.Errorf("the stored upper limit is %v, want 3/5", high)
	}
}
