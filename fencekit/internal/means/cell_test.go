package means

import (
	"math"
	"math/rand/v2"
	"testing"

	"fence/fencekit/interval"
)

func near(a, b float64) bool { return math.Abs(a-b) < 1e-9 }

// cellsOf returns the cells of a mean, of a ratio with the exposure 1, and of a difference, all with the same values.
func cellsOf(values []float64) map[string]*Cell {
	ratio := &Cell{Kind: Time}
	for _, x := range values {
		ratio.Ratios.Add(Ratio{Amount: x, Exposure: 1})
	}
	return map[string]*Cell{
		"mean":       {Kind: Time, Values: *sumsOf(values)},
		"ratio":      ratio,
		"difference": {Kind: Time, Values: *sumsOf(values), IsDifference: true},
	}
}

func TestOnlyTheLongerTailIsExtended(t *testing.T) {
	for _, c := range []struct {
		values    []float64
		low, high float64 // how far the limits move
	}{
		{[]float64{21, 22, 23, 24, 25}, 0, 0},
		{[]float64{21, 22, 23, 24, 35}, 0, 3.6},
		{[]float64{15, 26, 27, 28, 29}, -3.6, 0},
		{[]float64{21, 22, 23, 34}, 0, 0},
	} {
		student := sumsOf(c.values).Mean(Time, 0.95)
		for name, cell := range cellsOf(c.values) {
			got := cell.Interval(0.95)
			if !near(got.Low, student.Low+c.low) || !near(got.High, student.High+c.high) {
				t.Errorf("%s of %v: got %v, and Student's t gives %v", name, c.values, got, student)
			}
		}
	}
}

func TestUnseenEventsOfARatioAndItsDifference(t *testing.T) {
	ratio := Cell{Kind: Time, Unseen: 5}
	difference := Cell{Kind: Time, IsDifference: true}
	for range 10 {
		ratio.Ratios.Add(Ratio{Amount: 1, Exposure: 2})
		difference.Values.Add(0.25)
	}
	difference.Unseen = ratio.UnseenPerRun()
	const three = 3 * 5.0 / 20
	if got := ratio.Interval(0.95); !near(got.Low, 0.5) || !near(got.High, 0.5+three) {
		t.Errorf("the ratio is %v", got)
	}
	if got := difference.Interval(0.95); !near(got.Low, 0.25-three) || !near(got.High, 0.25+three) {
		t.Errorf("the difference is %v", got)
	}
}

// One run in 200 has an event of the size 5, which makes up five sixths of the mean.
func TestCellsCoverRareLargeEvents(t *testing.T) {
	const rounds, runs, truth = 1000, 50, 0.005 + 5.0/200
	r := rand.New(rand.NewPCG(5, 6))
	holds := func(v interval.Interval) bool { return v.Low <= truth && truth <= v.High }
	covered := map[string]int{}
	for range rounds {
		values := draw(runs, func() float64 {
			if r.IntN(200) == 0 {
				return 5 + r.Float64()/100
			}
			return r.Float64() / 100
		})
		for name, cell := range cellsOf(values) {
			cell.Unseen = 5
			if holds(cell.Interval(0.95)) {
				covered[name]++
			}
		}
	}
	for name := range cellsOf(nil) {
		if covered[name] < rounds*95/100 {
			t.Errorf("%s: %d of %d intervals cover", name, covered[name], rounds)
		}
	}
}

func TestADifferenceAllowsForPairsThatDiverge(t *testing.T) {
	differencesFrom := func(first, last int) *Cell {
		var a, b, differences Sums
		for x := first; x <= last; x++ {
			a.Add(float64(x + 100))
			b.Add(float64(x))
			differences.Add(100)
		}
		return DifferenceCell(Time, differences, a, b)
	}
	pooled := differencesFrom(1, 4)
	pooled.Merge(differencesFrom(5, 10))
	const margin = 3 * 9.0 / 10
	for _, cell := range []*Cell{differencesFrom(1, 10), pooled} {
		if got := cell.Interval(0.95); !near(got.Low, 100-margin) || !near(got.High, 100+margin) {
			t.Errorf("got %v, want 100 ± %v", got, margin)
		}
	}
}
