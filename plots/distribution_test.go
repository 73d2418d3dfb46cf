package plots

import (
	"math"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
)

// The oracle fills in the missing values, all below or all above the known ones, and sorts.
func TestAQuantileRangeIsWhatTheMissingValuesAllow(t *testing.T) {
	known := []float64{1, 2, 2, 5, 8, 13, 21}
	for n := range len(known) + 1 {
		for missing := max(0, 1-n); missing < 9; missing++ {
			g := valueGroup{sorted: known[:n], omission: evidence.Omission{Omitted: int64(missing)}}
			for _, percent := range []int{1, 25, 50, 90, 99} {
				filled := func(with float64) float64 {
					all := append(slices.Repeat([]float64{with}, missing), known[:n]...)
					slices.Sort(all)
					if percent == 50 { // the mean of the middle values
						return (all[(len(all)-1)/2] + all[len(all)/2]) / 2
					}
					return all[(percent*len(all)+99)/100-1]
				}
				agrees := func(got, want float64) bool { return got == want || math.IsNaN(got) && math.IsInf(want, 0) }
				r := g.quantileRange(float64(percent) / 100)
				if !agrees(r.low, filled(math.Inf(-1))) || !agrees(r.high, filled(math.Inf(1))) {
					t.Errorf("%d values, %d missing, p%d: got %v", n, missing, percent, r)
				}
			}
		}
	}
}

func TestADistributionWithMissingValuesIsABound(t *testing.T) {
	f := frame.Must(frame.New(frame.Floats("took", []float64{1, 2, 3, 4, math.NaN()}))).WithCaption("up to 5 runs")
	for tail, bound := range map[bool]string{false: "a lower bound", true: "an upper bound"} {
		figure := frame.Must(ECDF{Column: "took", Tail: tail}.Figure(f))
		for text, wanted := range map[string][]string{
			figure.Caption: {bound, ". Up to 5 runs"},
			figure.Alt:     {"median is between 2 and 3", "p99 is at least 4", bound},
		} {
			for _, want := range wanted {
				if !strings.Contains(text, want) {
					t.Errorf("%q lacks %q", text, want)
				}
			}
		}
	}
}
