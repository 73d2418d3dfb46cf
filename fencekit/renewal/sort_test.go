package renewal

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

func TestSortStepsEqualsSortFunc(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for n := range 500 {
		got := make([]step, n)
		weights := 1 + random.IntN(2)
		for i := range got {
			// The lengths have 1 to 64 bits, so some lists have ties and some have negative lengths.
			got[i] = step{time.Duration(random.Uint64() >> (n % 64)), float64(1 + random.IntN(weights))}
		}
		want := slices.Clone(got)
		slices.SortFunc(want, func(a, b step) int { return cmp.Compare(a.from, b.from) })
		sortSteps(got)
		if !slices.Equal(got, want) {
			t.Fatalf("got %v, want %v", got, want)
		}
	}
}
