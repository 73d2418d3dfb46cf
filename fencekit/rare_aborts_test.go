package fencekit

import (
	"math"
	"testing"
	"time"

	"fence/fencekit/frame"
)

// With one pause in a hold, a write is aborted if the pause precedes the check and exceeds what the work and the margin
// leave of the lease. Without a gap, every pause precedes it.
func TestAbortsKeepTheirEstimateAtWiderMargins(t *testing.T) {
	const seeds = 10
	e := checkedWith(t, 1000, "lease=8s work=2s gap=0s pause=pareto(50ms,2.2) pause-p=0.05")
	e.Sampling = RareSampling
	margins := []time.Duration{0, time.Second, 2 * time.Second, 3 * time.Second, 4 * time.Second, 5 * time.Second}
	misses := 0
	for e.Seed = 1; e.Seed <= seeds; e.Seed++ {
		f := frame.Must(MarginSweep(t.Context(), e, margins))
		for row, margin := range margins {
			want := 100 * 0.05 * math.Pow(0.05/(6-margin.Seconds()), 2.2)
			got := f.Limits("abort_pct", row)
			if !(want/3 < got.Estimate && got.Estimate < 3*want) {
				t.Errorf("seed %d, margin %v: got %v, want about %.3g", e.Seed, margin, got, want)
			}
			if want < got.Low || got.High < want {
				misses++
			}
		}
	}
	if cells := seeds * len(margins); misses > cells/8 {
		t.Errorf("%d of %d intervals miss the true share", misses, cells)
	}
}
