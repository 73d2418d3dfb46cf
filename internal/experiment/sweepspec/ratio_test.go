package sweepspec

import (
	"math"
	"math/rand/v2"
	"testing"

	"fence/fencekit/interval"
	"fence/internal/testenv"
)

// Each trial has events in both treatments, only in a, and only in b, with known means.
func TestPairedRatioCovers(t *testing.T) {
	const trials = 200
	repetitions := 400
	if testenv.Long() {
		repetitions = 20_000
	}
	random := rand.New(rand.NewPCG(1, 2))
	for _, events := range [][3]float64{{0, 0, 10}, {1, 0, 9}, {5, 0, 5}, {9, 0, 1}, {0, 5, 5}, {3, 30, 0}, {0, 60, 2},
		{2, 0, 60}, {20, 0, 20}, {20, 5, 5}, {60, 0, 3}, {0, 80, 80}, {150, 0, 150}, {150, 150, 10}} {
		for _, cluster := range []int{1, 3} {
			draw := func(kind int) float64 {
				if random.Float64() < events[kind]/trials {
					return float64(1 + random.IntN(cluster))
				}
				return 0
			}
			truth, misses := (events[0]+events[1])/(events[0]+events[2]), 0
			for range repetitions {
				var a, b, aa, bb, dd float64
				for range trials {
					both := draw(0)
					x, y := both+draw(1), both+draw(2)
					a, b, aa, bb, dd = a+x, b+y, aa+x*x, bb+y*y, dd+(x-y)*(x-y)
				}
				d := estimateOf(interval.RateDifference(a, b, dd, trials, 0.95))
				r := pairedRatio(estimateOf(interval.Rate(a, aa, trials, 0.95)),
					estimateOf(interval.Rate(b, bb, trials, 0.95)), d)
				if truth < r.low || truth > r.high {
					misses++
				}
				if r.low > r.value || r.high < r.value || b > 0 && math.IsNaN(r.low+r.high) {
					t.Fatalf("%v of %v events: the ratio is %v", a, b, r)
				}
			}
			share := float64(misses) / float64(repetitions)
			t.Logf("%v in clusters of up to %d: %.1f %% miss", events, cluster, 100*share)
			if share > 0.07+3*math.Sqrt(0.07*0.93/float64(repetitions)) {
				t.Errorf("%v in clusters of up to %d: %.1f %% of the intervals miss", events, cluster, 100*share)
			}
		}
	}
}

func estimateOf(v interval.Interval) estimate { return estimate{v.Estimate, v.Low, v.High} }

// With symmetric intervals the limits are Fieller's: a - r*b is then exactly one half-width from 0.
func TestPairedRatioIsFiellers(t *testing.T) {
	const wa, wb, covariance = 1.0, 2.0, 1.5
	wd := math.Sqrt(wa*wa + wb*wb - 2*covariance)
	got := pairedRatio(estimate{6, 6 - wa, 6 + wa}, estimate{10, 10 - wb, 10 + wb}, estimate{-4, -4 - wd, -4 + wd})
	for _, r := range []float64{got.low, got.high} {
		if half := math.Sqrt(wa*wa + r*r*wb*wb - 2*r*covariance); math.Abs(math.Abs(6-10*r)-half) > 1e-12 {
			t.Errorf("%v is no limit of %v", r, got)
		}
	}
	if !(got.low < 0.6 && got.value == 0.6 && 0.6 < got.high) {
		t.Errorf("got %v", got)
	}
}
