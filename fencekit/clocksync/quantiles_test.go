package clocksync

import (
	"math"
	"slices"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/internal/testenv"
)

func p99Of(t *testing.T, n, runs int, eachRun bool) []float64 {
	table, err := Family.Costs(t.Context(), protocol.CostOptions{Algorithms: []string{"cristian"},
		Settings: []protocol.Setting{{N: n}}, Runs: runs, EachRun: eachRun})
	if err != nil {
		t.Fatal(err)
	}
	return frame.Must(frame.Col[float64](table, "error_ms_p99"))
}

// With few clients, a run has fewer than 100 estimates, and the mean of the runs' own quantiles would be too low.
func TestAQuantileCoversTheEstimatesOfAllRuns(t *testing.T) {
	testenv.Slow(t)
	const runs = 400
	for _, n := range []int{1, 4} {
		var all []float64
		for seed := range uint64(runs) {
			r, err := Family.Run(t.Context(), "cristian", protocol.Setting{N: n, Seed: 1 + seed})
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, errorsOf(r.Log)...)
		}
		slices.Sort(all)
		rank := int(0.99 * float64(len(all)-1))
		if got := p99Of(t, n, runs, false)[0]; got < all[rank] || got > all[rank+1] {
			t.Errorf("n = %d: got %v, want %v to %v", n, got, all[rank], all[rank+1])
		}
	}
}

func TestTheMeanOfTheRunsIsTheReleasedQuantile(t *testing.T) {
	const released = 22.23175205 // by version 0.9.0
	mean := 0.0
	for _, x := range p99Of(t, 3, 20, true) {
		mean += x / 20
	}
	if math.Abs(mean-released) > 1e-9 {
		t.Errorf("got %v, want %v", mean, released)
	}
}
