package interval_test

import (
	"encoding/binary"
	"hash/fnv"
	"math"
	"math/rand/v2"
	"strings"
	"testing"

	"gonum.org/v1/gonum/mathext"

	"fence/fencekit/interval"
	"fence/internal/testenv"
)

func within(got, want, relative float64) bool { return near(got, want, relative*math.Abs(want)) }

// The expected values are those of gamma.ppf and gamma.isf in SciPy 1.10.
func TestGammaQuantiles(t *testing.T) {
	for _, c := range []struct{ level, shape, low, high float64 }{
		{0.95, 0.3, 3.1856790317392e-06, 1.9002636428388},
		{0.95, 1, 0.02531780798429, 3.6888794541139},
		{0.95, 1.7, 0.15617727286925, 5.0411113272174},
		{0.95, 11.5, 5.8442759612262, 19.037813625178},
		{0.95, 99.5, 80.913091196823, 119.97984091382},
		{0.95, 5000.5, 4862.8522592288, 5140.0420194126},
		{0.5, 2.5, 1.3373014047161, 3.3128398819146},
		{0.999999, 1.5, 7.6164167665435e-05, 16.047019165469},
		{0.999999, 40, 16.278711967739, 78.891435955943},
	} {
		tolerance := 1e-13 / (1 - c.level)
		low, high := interval.GammaLimits(c.level, c.shape)
		if !within(low, c.low, tolerance) || !within(high, c.high, tolerance) {
			t.Errorf("shape %v at %v: got %v to %v, want %v to %v", c.shape, c.level, low, high, c.low, c.high)
		}
	}
}

func TestQuantilesInvertGonumsDistributions(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 2))
	for range 20_000 {
		level := []float64{0.01, 0.5, 0.9, 0.95, 0.99, 0.9999}[r.IntN(6)]
		a, b := 0.2*math.Pow(1000, r.Float64()), 0.2*math.Pow(1e6, r.Float64())
		low, high := interval.GammaLimits(level, a)
		lowOdds, highOdds := interval.BetaOddsLimits(level, a, b)
		for i, got := range []float64{
			mathext.GammaIncReg(a, low), mathext.GammaIncRegComp(a, high),
			mathext.RegIncBeta(a, b, lowOdds/(1+lowOdds)), mathext.RegIncBeta(b, a, 1/(1+highOdds)),
		} {
			if want := (1 - level) / 2; !within(got, want, 1e-7) {
				t.Fatalf("shapes %v and %v: limit %d leaves out %v, want %v", a, b, i, got, want)
			}
		}
	}
}

// The expected values are those of beta.ppf and beta.isf in SciPy 1.10.
func TestShareOfFewIsClopperPearson(t *testing.T) {
	for _, c := range []struct {
		k, n      int
		low, high float64
	}{
		{1, 4000, 6.32943196513e-06, 0.00139211512197},
		{1, 10, 0.00252857854446, 0.445016117028},
		{5, 10, 0.187086028447, 0.812913971553},
		{9, 10, 0.554983882972, 0.997471421456},
		{10, 10, 0.691502892181, 1},
		{81, 263, 0.252736745585, 0.367621922601},
		{3997, 4000, 0.997809761337, 0.999845305255},
		{2, 1e9, 2.42209278636e-10, 7.22468770783e-09},
	} {
		if got := interval.Share(c.k, c.n, 0.95); !within(got.Low, c.low, 1e-7) || !within(got.High, c.high, 1e-7) {
			t.Errorf("%d of %d: got %v to %v, want %v to %v", c.k, c.n, got.Low, got.High, c.low, c.high)
		}
	}
}

func TestRateOfSingleEventsIsExactPoisson(t *testing.T) {
	if got := interval.Rate(1, 1, 4000, 0.95).High; !near(got, 0.00139, 5e-6) {
		t.Errorf("one event in 4,000 trials: upper limit %v, want 0.00139", got)
	}
	for _, n := range []int{2, 10, 100, 4000, 1e9} {
		for k := 1.0; k <= min(100, float64(n)); k++ {
			low, high := mathext.GammaIncRegInv(k, 0.025), mathext.GammaIncRegInv(k+1, 0.975)
			got := interval.Rate(k, k, n, 0.95)
			if !within(got.Low*float64(n), low, 1e-9) || !within(got.High*float64(n), high, 1e-9) {
				t.Errorf("%v events in %d trials: got %v, want %v to %v events", k, n, got, low, high)
			}
		}
	}
}

// Weighted is the formula of Fay and Feuer with a known largest weight. Rate infers that weight from the sums, and
// finds it exactly if only one trial has several events.
func TestRateOfAClusterIsFayFeuer(t *testing.T) {
	const n = 1_000_000
	values := []float64{4, 1, 1, 1}
	m := momentsOf(values)
	got, want := interval.Rate(m.sum, m.squares, n, 0.95), interval.Weighted(values, 4, n, 0.95)
	if !within(got.Low, want.Low, 1e-5) || !within(got.High, want.High, 1e-5) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestMoreEventsNeverLowerTheUpperLimit(t *testing.T) {
	const n = 4000
	estimators := map[string]estimator{
		"Rate":      rateBy(interval.Rate),
		"RateOver":  amongWrites(interval.RateOver, false),
		"ShareOver": amongWrites(interval.ShareOver, false),
		"RateDifference": rateBy(func(sum, squares float64, n int, level float64) interval.Interval {
			return interval.RateDifference(sum, 0, squares, n, level)
		}),
	}
	r := rand.New(rand.NewPCG(1, 2))
	for name, estimate := range estimators {
		for _, first := range []float64{1, 2, 3, 10, 40} {
			for _, c := range []clustering{single, pairs, chains} {
				var values []float64
				before, _ := estimate(values, n, 0)
				for next := first; len(values) < 800; next = c.size(r) {
					values = append(values, next)
					after, _ := estimate(values, n, 0)
					if after.High < before.High {
						t.Fatalf("%s, %v and then %s: %v, but with one trial fewer %v",
							name, first, c.name, after, before)
					}
					before = after
				}
			}
		}
	}
	for _, n := range []int{1, 2, 3, 4, 20, 230, 4000} {
		for k := range n {
			before, after := interval.Share(k, n, 0.95), interval.Share(k+1, n, 0.95)
			if after.High < before.High || after.Low < before.Low {
				t.Errorf("Share: %v, but with one event fewer %v", after, before)
			}
		}
	}
}

func TestManyEventsKeepTheNormalApproximation(t *testing.T) {
	const n = 4000
	r := rand.New(rand.NewPCG(1, 2))
	for range 100 {
		values := chains.draw(r, 400, n)
		m := momentsOf(values)
		ratio := func(method ratioMethod, complement bool) interval.Interval {
			v, _ := amongWrites(method, complement)(values, n, 0)
			return v
		}
		for i, pair := range [][2]interval.Interval{
			{interval.Rate(m.sum, m.squares, n, 0.95), interval.Mean(m.sum, m.squares, n, 0.95)},
			{interval.Share(m.n, n, 0.95), interval.Wilson(m.n, n, 0.95)},
			{interval.RateDifference(900, 900-m.sum, m.squares, n, 0.95),
				interval.Difference(m.sum, m.squares, n, 0.95)},
			{ratio(interval.RateOver, false), ratio(interval.Ratio, false)},
			{ratio(interval.ShareOver, false), ratio(interval.Ratio, false)},
			{ratio(interval.ShareOver, true), ratio(interval.Ratio, true)},
		} {
			if pair[0] != pair[1] {
				t.Fatalf("pair %d: got %v, want %v", i, pair[0], pair[1])
			}
		}
	}
}

func TestRateOfAmountsIsTheSameInAnyUnit(t *testing.T) {
	seconds := momentsOf([]float64{0.013, 0.002, 0.0071})
	want := interval.Rate(seconds.sum, seconds.squares, 500, 0.95)
	got := interval.Rate(1e3*seconds.sum, 1e6*seconds.squares, 500, 0.95)
	if !within(got.Low, 1e3*want.Low, 1e-9) || !within(got.High, 1e3*want.High, 1e-9) {
		t.Errorf("got %v in milliseconds, and %v in seconds", got, want)
	}
}

// eachRandomInterval calls check with the intervals of small samples of all kinds, at several levels.
func eachRandomInterval(check func(v interval.Interval, lowest, highest float64)) {
	r := rand.New(rand.NewPCG(3, 4))
	for range 20_000 {
		n, most, level := 2+r.IntN(1+r.IntN(30)), 1+r.IntN(1+r.IntN(100)), []float64{0.8, 0.95, 0.999}[r.IntN(3)]
		unit := []float64{1, 0.37}[r.IntN(2)]
		var x, y, xx, yy, xy, dd float64
		for range n {
			whole := 1 + r.IntN(most)
			a, b := float64(unit*float64(r.IntN(1+r.IntN(whole+1)))), float64(unit*float64(whole))
			x += a
			y += b
			xx += float64(a * a)
			yy += float64(b * b)
			xy += float64(a * b)
			dd += float64((a - b) * (a - b))
		}
		check(interval.Rate(x, xx, n, level), math.Inf(-1), math.Inf(1))
		check(interval.RateOver(x, y, xx, yy, xy, n, level), math.Inf(-1), math.Inf(1))
		check(interval.RateDifference(x, y, dd, n, level), math.Inf(-1), math.Inf(1))
		check(interval.Share(r.IntN(n+1), n, level), 0, 1)
		if v := interval.ShareOver(x, y, xx, yy, xy, n, level); strings.HasPrefix(v.Method, "few events") {
			check(v, 0, 1)
		}
	}
}

func TestLimitsEncloseTheEstimate(t *testing.T) {
	eachRandomInterval(func(v interval.Interval, lowest, highest float64) {
		finite := !math.IsInf(v.High-v.Low, 0)
		if !(finite && lowest <= v.Low && v.Low <= v.Estimate && v.Estimate <= v.High && v.High <= highest) {
			t.Fatalf("got %v, want finite limits around the estimate, from %v to %v", v, lowest, highest)
		}
	})
}

func TestSameBitsOnEveryArchitecture(t *testing.T) {
	testenv.Slow(t)
	hash := fnv.New64a()
	eachRandomInterval(func(v interval.Interval, _, _ float64) {
		hash.Write(binary.LittleEndian.AppendUint64(nil, math.Float64bits(v.Low)))
		hash.Write(binary.LittleEndian.AppendUint64(nil, math.Float64bits(v.High)))
	})
	if got, want := hash.Sum64(), uint64(0xce07867d7d84a498); got != want {
		t.Errorf("the limits hash to %#x, want %#x", got, want)
	}
}

func BenchmarkIntervals(b *testing.B) {
	const n, y = 4000, 80_000
	for _, c := range []struct {
		name string
		of   func(k float64) interval.Interval
	}{
		{"Mean", func(k float64) interval.Interval { return interval.Mean(k, k, n, 0.95) }},
		{"Rate/single", func(k float64) interval.Interval { return interval.Rate(k, k, n, 0.95) }},
		{"Rate/clustered", func(k float64) interval.Interval { return interval.Rate(k+2, k+4, n, 0.95) }},
		{"Share", func(k float64) interval.Interval { return interval.Share(int(k), n, 0.95) }},
		{"ShareOver", func(k float64) interval.Interval { return interval.ShareOver(k, y, k, 20*y, 20*k, n, 0.95) }},
		{"RateDifference", func(k float64) interval.Interval { return interval.RateDifference(k, 3, k+3, n, 0.95) }},
	} {
		b.Run(c.name, func(b *testing.B) {
			for i := 0; b.Loop(); i++ {
				c.of(float64(1 + i%100))
			}
		})
	}
}
