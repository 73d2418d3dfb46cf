package frame_test

import (
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"gonum.org/v1/gonum/stat/distuv"

	"fence/fencekit/frame"
	"fence/fencekit/interval"
	"fence/internal/testenv"
)

// limitsOf returns the interval of a summary over all rows of the columns.
func limitsOf(t *testing.T, s frame.Summary, columns ...frame.Column) (low, high float64) {
	t.Helper()
	out := must(t)(must(t)(frame.New(columns...)).Summarise(s.Interval().As("v")))
	return number(t, out, "v_low", 0), number(t, out, "v_high", 0)
}

// firstOf returns n values, of which the first k are x and the others rest.
func firstOf[T any](k, n int, x, rest T) []T {
	values := make([]T, n)
	for i := range values {
		values[i] = rest
		if i < k {
			values[i] = x
		}
	}
	return values
}

func TestMeanOfFewEvents(t *testing.T) {
	const n, one = 4000, 0.001393 // the upper limit for one event
	percent, ms := frame.Meta{Unit: "%"}, frame.Meta{Unit: "ms"}
	for name, c := range map[string]struct {
		column    frame.Column
		low, high float64
	}{
		"no event":           {frame.Ints("x", make([]int64, n)), 0, 0.00075},
		"one event":          {frame.Ints("x", firstOf[int64](1, n, 1, 0)), 6.329e-6, one},
		"one event as float": {frame.Floats("x", firstOf(1, n, 1.0, 0)), 6.329e-6, one},
		"one exception":      {frame.Ints("x", firstOf[int64](1, n, 0, 1)), 1 - one, 1 - 6.329e-6},
		"no exception":       {frame.Floats("x", firstOf(0, n, 0, 100.0)).WithMeta(percent), 99.925, 100},
		"one seed differs":   {frame.Ints("x", firstOf[int64](1, n, -1, 0)), -one, 0.000539},
		"no time":            {frame.Durations("x", make([]time.Duration, n)), 0, math.NaN()},
		"no milliseconds":    {frame.Floats("x", make([]float64, n)).WithMeta(ms), 0, math.NaN()},
		"a constant time":    {frame.Floats("x", firstOf(0, n, 0, 1.0)).WithMeta(ms), 1, 1},
	} {
		low, high := limitsOf(t, frame.Mean("x"), c.column)
		if !(math.Abs(low-c.low) < 2e-6) || !(math.Abs(high-c.high) < 2e-6 || math.IsNaN(high) && math.IsNaN(c.high)) {
			t.Errorf("%s: got %v to %v, want %v to %v", name, low, high, c.low, c.high)
		}
	}
}

func TestOtherMeansKeepStudentsT(t *testing.T) {
	for name, values := range map[string][]float64{
		"latencies":     {4, 6, 8, 10, 12},
		"signed values": {-3, 0, 1, 4, 2},
		"many events":   firstOf(500, 4000, 1.0, 0),
	} {
		f := must(t)(frame.New(frame.Floats("x", values).WithRole(frame.Role{Kind: frame.RoleSample})))
		out := must(t)(f.Summarise(frame.Mean("x").Interval(), frame.SD("x")))
		want := interval.MeanOf(number(t, out, "x_mean", 0), number(t, out, "x_sd", 0), len(values), 0.95)
		low, high := number(t, out, "x_mean_low", 0), number(t, out, "x_mean_high", 0)
		if low != want.Low || high != want.High {
			t.Errorf("%s: got %v to %v, want %v", name, low, high, want)
		}
	}
}

func TestRateOverGrowsWithTheEvents(t *testing.T) {
	const n = 1000
	writes := frame.Ints("y", firstOf[int64](0, n, 0, 20))
	before := 0.0
	for k := range 200 {
		_, high := limitsOf(t, frame.RateOver("x", "y"), frame.Ints("x", firstOf[int64](k, n, 1, 0)), writes)
		if high < before {
			t.Fatalf("%d events: upper limit %v, but %v with one fewer", k, high, before)
		}
		before = high
	}
}

// Each group is one sample. A fifth of the clusters have two events.
func TestSummariesOfFewEventsCover(t *testing.T) {
	testenv.Slow(t)
	const groups, rows, writes = 3000, 200, 40
	r := rand.New(rand.NewPCG(1, 2))
	for _, events := range []float64{0.3, 1, 3, 5, 10, 30, 100, 150, 500} {
		clusters := events / rows / 1.2
		singles, pairs := distuv.Poisson{Lambda: 0.8 * clusters, Src: r}, distuv.Poisson{Lambda: 0.2 * clusters, Src: r}
		group, x := make([]int64, groups*rows), make([]int64, groups*rows)
		rest, none, noneAsInt := make([]int64, len(x)), make([]bool, len(x)), make([]int64, len(x))
		for i := range x {
			group[i] = int64(i / rows)
			x[i] = int64(singles.Rand() + 2*pairs.Rand())
			rest[i] = writes - x[i]
			if x[i] == 0 {
				none[i], noneAsInt[i] = true, 1
			}
		}
		f := must(t)(frame.New(frame.Ints("group", group), frame.Ints("x", x), frame.Ints("rest", rest),
			frame.Bools("none", none), frame.Ints("none_int", noneAsInt),
			frame.Ints("y", firstOf[int64](0, len(x), 0, writes))))
		byGroup, err := f.GroupBy("group")
		if err != nil {
			t.Fatal(err)
		}
		for i, c := range []struct {
			summary frame.Summary
			truth   float64
		}{
			{frame.Mean("x"), events / rows},
			{frame.Rate("none"), math.Exp(-clusters)},
			{frame.Mean("none_int"), math.Exp(-clusters)},
			{frame.RateOver("x", "y"), events / rows / writes},
			{frame.RateOver("rest", "y"), 1 - events/rows/writes},
		} {
			out := must(t)(byGroup.Summarise(c.summary.Interval().As("v")))
			hits := 0.0
			for g := range groups {
				if number(t, out, "v_low", g) <= c.truth*(1+1e-12) && c.truth <= number(t, out, "v_high", g)*(1+1e-12) {
					hits++
				}
			}
			if hits/groups < 0.93 {
				t.Errorf("summary %d, %v events: coverage %.3f, want 0.93 at least", i, events, hits/groups)
			}
		}
	}
}
