package fencekit

import (
	"slices"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
)

// With short pauses as the only fault, a margin of 0 aborts no write, and one of the whole lease aborts all.
const shortPauses = "lease=5s work=1s sources=pauses pause=1ms pause-p=0.29"

func checkCells[T frame.Value](t *testing.T, f frame.Frame, name string, want ...T) {
	t.Helper()
	if got, err := frame.Col[T](f, name); !slices.Equal(got, want) {
		t.Errorf("%s: got %v and the error %v, want %v", name, got, err, want)
	}
}

func TestRowsOfExtremeMargins(t *testing.T) {
	for _, sampling := range []Sampling{PlainSampling, RareSampling} {
		e := fewTrials(t, sampling, shortPauses)
		e.Postures, e.Trials = nil, 100
		f := frame.Must(CompareMargins(t.Context(), e, []time.Duration{0, 5 * time.Second}))
		checkCells(t, f, "posture", "check", "check", "unprotected", "fencing")
		checkCells(t, f, "margin_ms", 0., 5000, 0, 0)
		// Rare sampling gives no estimate for the first row, which has no event.
		checkCells(t, frame.Must(f.Take(1, 2, 3)), "abort_pct", 100., 0, 0)
	}
}

func TestAMarginThatFollowsTheLease(t *testing.T) {
	e := fewTrials(t, PlainSampling, shortPauses)
	e.Postures = []lease.Posture{lease.Check}
	f := frame.Must(Grid(t.Context(), e, Axis{Name: "margin", Values: []string{"0s", "lease"}}))
	checkCells(t, f, "margin", "0s", "lease")
	checkCells(t, f, "abort_pct", 0., 100)

	// Each margin needs a run of its own if the work depends on it: 3s of work leave less than a margin of 3s.
	checkRefusal(t, "work", e.Set("work", "margin"), "")
	f = frame.Must(Grid(t.Context(), e, Axis{Name: "margin", Values: []string{"1s", "3s"}}))
	checkCells(t, f, "abort_pct", 0., 100)
}
