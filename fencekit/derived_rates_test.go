package fencekit

import (
	"math"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
)

// Without a failover, newer_overwritten counts the same writes as work_destroyed, whose rates the library computes.
func TestEveryCounterHasEveryRate(t *testing.T) {
	for _, sampling := range []Sampling{PlainSampling, RareSampling} {
		e := New()
		e.Postures, e.Trials, e.Sampling = []lease.Posture{lease.Unprotected, lease.Check}, 2000, sampling
		f := frame.Must(GridWith(t.Context(), e, GridOptions{}))
		for _, to := range conversions {
			f = WithRates(f, "newer_overwritten"+to.suffix, "work_destroyed"+to.suffix)
			got, want := readRate(f, "newer_overwritten"+to.suffix), readRate(f, "work_destroyed"+to.suffix)
			for row := range f.Rows() {
				width := want[2][row] - want[1][row]
				for i := range want {
					if !(math.Abs(got[i][row]-want[i][row]) < 0.05*width) {
						t.Errorf("%v, %s, row %d: got %v, want %v", sampling, to.suffix, row, got, want)
					}
				}
			}
		}
	}
}
