package serial

import (
	"cmp"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"fence/internal/arith"
)

func series(n int, value func(i int) float64) []Point {
	points := make([]Point, n)
	for i := range points {
		points[i] = Point{Time: float64(i), Value: value(i), Row: i}
	}
	return points
}

func TestIndependentValuesAreRarelyTakenForASeries(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	event := func(p float64) func(int) float64 {
		return func(int) float64 { return float64(arith.One[int](r.Float64() < p)) }
	}
	for name, value := range map[string]func(int) float64{
		"normal":      func(int) float64 { return r.NormFloat64() },
		"log-normal":  func(int) float64 { return math.Exp(2 * r.NormFloat64()) },
		"Pareto":      func(int) float64 { return 1 / (1 - r.Float64()) },
		"rounded":     func(int) float64 { return math.Round(r.NormFloat64()) },
		"coin":        event(0.5),
		"rare events": event(0.03),
		"constant":    func(int) float64 { return 0.1 },
	} {
		for _, n := range []int{6, 10, 20, 60, 300} {
			const samples = 2000
			kept := 0
			for range samples {
				kept += arith.One[int](new(Tester).Batches(series(n, value)) == nil)
			}
			t.Logf("%s, %d values: %.1f %%", name, n, 100*float64(kept)/samples)
			if kept < 0.95*samples {
				t.Errorf("%s, %d values: only %d of %d samples count as independent", name, n, kept, samples)
			}
		}
	}
}

func TestCorrelationIsFoundInTheTailAndBelowOutliers(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for name, value := range map[string]func(int) float64{
		"one burst": func(i int) float64 { return r.Float64() + 1000*float64(arith.One[int](i/10 == 70)) },
		"outliers":  func(i int) float64 { return float64(i) + 1e9*float64(arith.One[int](i%97 == 5)) },
	} {
		if new(Tester).Batches(series(2000, value)) == nil {
			t.Errorf("%s: the values count as independent", name)
		}
	}
}

func TestEqualTimesCountAsOne(t *testing.T) {
	points := series(80, func(i int) float64 { return float64(i) })
	for i := range points {
		points[i].Time = float64(i % 2)
	}
	if got := new(Tester).Batches(points); got != nil {
		t.Errorf("sorted values at two times have the batches %v", got)
	}
	for i := range points {
		points[i] = Point{Time: float64(i / 4), Value: float64(i)}
	}
	want := slices.Concat(make([]int64, 40), slices.Repeat([]int64{1}, 40))
	if got := new(Tester).Batches(points); !slices.Equal(got, want) {
		t.Errorf("got the batches %v, want %v", got, want)
	}
}

func TestSortByTime(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for _, scale := range []float64{5e-324, 1e-3, 1, 1e9, math.MaxFloat64} {
		for n := 2; n < 200; n++ {
			points := series(n, func(int) float64 { return 0 })
			for i := range points {
				points[i].Time = scale * math.Pow(2*r.Float64()-1, float64(1+n%9))
			}
			new(Tester).sortByTime(points)
			isSorted := slices.IsSortedFunc(points, func(a, b Point) int { return cmp.Compare(a.Time, b.Time) })
			slices.SortFunc(points, func(a, b Point) int { return a.Row - b.Row })
			hasAll := len(slices.CompactFunc(points, func(a, b Point) bool { return a.Row == b.Row })) == n
			if !isSorted || !hasAll {
				t.Fatalf("%d times up to %g: sorted %t, complete %t", n, scale, isSorted, hasAll)
			}
		}
	}
}
