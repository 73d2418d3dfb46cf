package fencekit

import (
	"math"
	"math/rand/v2"
	"testing"

	"fence/fencekit/interval"
	"fence/internal/testenv"
)

// Each trial has events in both treatments, only in a, and only in b, with known means. The intervals of a few
// clustered events cover less than 93 %, and there the ratio must be no worse than its sources.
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
			size := float64(1+cluster) / 2 / trials
			meanA, meanB := (events[0]+events[1])*size, (events[0]+events[2])*size
			truths := [4]float64{meanA / meanB, meanA, meanB, meanA - meanB}
			var misses [4]float64
			for range repetitions {
				a, b, d := sample(trials, draw)
				r := pairedRatio(a, b, d)
				if r.Low > r.Estimate || r.High < r.Estimate || b.Estimate > 0 && math.IsNaN(r.Low+r.High) {
					t.Fatalf("%v over %v is %v", a, b, r)
				}
				for i, e := range []limits{r, a, b, d} {
					if truths[i] < e.Low || truths[i] > e.High {
						misses[i] += 1 / float64(repetitions)
					}
				}
			}
			allowed := max(0.07, misses[1], misses[2], misses[3]) + 3*math.Sqrt(0.07*0.93/float64(repetitions))
			if misses[0] > allowed {
				t.Errorf("%v in clusters of up to %d: the ratio and its sources miss %.3f", events, cluster, misses)
			}
		}
	}
}

// sample returns the means of two treatments and their difference.
func sample(trials int, draw func(kind int) float64) (a, b, d limits) {
	var sumA, sumB, aa, bb, dd float64
	for range trials {
		both := draw(0)
		x, y := both+draw(1), both+draw(2)
		sumA, sumB = sumA+x, sumB+y
		aa, bb, dd = aa+x*x, bb+y*y, dd+(x-y)*(x-y)
	}
	return estimateOf(interval.Rate(sumA, aa, trials, 0.95)), estimateOf(interval.Rate(sumB, bb, trials, 0.95)),
		estimateOf(interval.RateDifference(sumA, sumB, dd, trials, 0.95))
}

func estimateOf(v interval.Interval) limits { return limits{v.Estimate, v.Low, v.High} }

// With symmetric intervals the limits are Fieller's: a - r*b is then exactly one half-width from 0.
func TestPairedRatioIsFiellers(t *testing.T) {
	const wa, wb, covariance = 1.0, 2.0, 1.5
	wd := math.Sqrt(wa*wa + wb*wb - 2*covariance)
	got := pairedRatio(limits{6, 6 - wa, 6 + wa}, limits{10, 10 - wb, 10 + wb}, limits{-4, -4 - wd, -4 + wd})
	for _, r := range []float64{got.Low, got.High} {
		if half := math.Sqrt(wa*wa + r*r*wb*wb - 2*r*covariance); math.Abs(math.Abs(6-10*r)-half) > 1e-12 {
			t.Errorf("%v is no limit of %v", r, got)
		}
	}
	if !(got.Low < 0.6 && got.Estimate == 0.6 && 0.6 < got.High) {
		t.Errorf("got %v", got)
	}
}
