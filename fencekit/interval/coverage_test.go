package interval_test

import (
	"math"
	"math/rand/v2"
	"testing"

	"gonum.org/v1/gonum/stat/distuv"

	"fence/fencekit/interval"
	"fence/internal/testenv"
)

// minCoverage is the least share of simulated samples in which a 95 % interval must hold the true value.
const minCoverage = 0.93

// trueEvents are the expected events in a sample. They are dense where the rule of three ends and around the switch to
// the normal approximation.
var trueEvents = []float64{
	0.3, 0.55, 1, 1.6, 2.2, 3, 3.05, 3.3, 3.7, 4.5, 5.6, 7.3, 10, 15, 30,
	60, 90, 100, 110, 120, 140, 170, 200, 300, 500,
}

// clustering is a distribution of the events in one cluster.
type clustering struct {
	name string
	mean float64
	size func(*rand.Rand) float64
}

var (
	single = clustering{"single", 1, func(*rand.Rand) float64 { return 1 }}
	pairs  = clustering{"a pair in 5", 1.2, func(r *rand.Rand) float64 { return float64(1 + r.IntN(5)/4) }}
	chains = clustering{"geometric", 1.25, func(r *rand.Rand) float64 {
		size := 1.0
		for r.IntN(5) == 0 {
			size++
		}
		return size
	}}
	amounts = clustering{"exponential amounts", 1, (*rand.Rand).ExpFloat64}
)

// draw returns the values of those of n trials that have any. Their expected sum is events.
func (c clustering) draw(r *rand.Rand, events float64, n int) []float64 {
	var values []float64
	last, gap := -1, float64(n)*c.mean/events
	for at := gap * r.ExpFloat64(); at < float64(n); at += gap * r.ExpFloat64() {
		if int(at) != last {
			last = int(at)
			values = append(values, 0)
		}
		values[len(values)-1] += c.size(r)
	}
	return values
}

// estimator returns an interval from the nonzero values of n trials, and the true value if events are expected.
type estimator func(values []float64, n int, events float64) (v interval.Interval, truth float64)

func rateBy(method func(sum, squares float64, n int, level float64) interval.Interval) estimator {
	return func(values []float64, n int, events float64) (interval.Interval, float64) {
		m := momentsOf(values)
		return method(m.sum, m.squares, n, 0.95), events / float64(n)
	}
}

type ratioMethod func(x, y, xx, yy, xy float64, n int, level float64) interval.Interval

// amongWrites estimates the events among 40 writes per trial, or the other writes if complement is set.
func amongWrites(method ratioMethod, complement bool) estimator {
	const writes = 40
	return func(values []float64, n int, events float64) (interval.Interval, float64) {
		m, y := momentsOf(values), float64(writes*n)
		if complement {
			squares := writes*y - 2*writes*m.sum + m.squares
			return method(y-m.sum, y, squares, writes*y, writes*(y-m.sum), n, 0.95), 1 - events/y
		}
		return method(m.sum, y, m.squares, writes*y, writes*m.sum, n, 0.95), events / y
	}
}

// coverage returns the share of samples whose interval holds the true value. Its standard error is 0.3 %.
func coverage(sample func(*rand.Rand) (interval.Interval, float64)) float64 {
	const rounds = 5000
	r := rand.New(rand.NewPCG(1, 2))
	hits := 0
	for range rounds {
		if v, truth := sample(r); v.Low <= truth && truth <= v.High {
			hits++
		}
	}
	return float64(hits) / rounds
}

// required returns the coverage that clusters must reach. No event is seen in exp(-clusters) of the samples, and the
// rule of three then misses more than 3 events: nothing in such a sample shows that events come in clusters.
func required(c clustering, events float64) float64 {
	if none := math.Exp(-events / c.mean); events > 3 && none > 0.05 {
		return minCoverage + 0.05 - none
	}
	return minCoverage
}

func TestFewEventsCover(t *testing.T) {
	testenv.Slow(t)
	estimators := map[string]estimator{
		"Rate":             rateBy(interval.Rate),
		"RateOver":         amongWrites(interval.RateOver, false),
		"ShareOver":        amongWrites(interval.ShareOver, false),
		"ShareOver near 1": amongWrites(interval.ShareOver, true),
	}
	for name, estimate := range estimators {
		for _, c := range []clustering{single, pairs, chains} {
			for _, n := range []int{10, 4000} {
				for _, events := range trueEvents {
					if events > float64(10*n) {
						continue // a trial would have more events than writes
					}
					got := coverage(func(r *rand.Rand) (interval.Interval, float64) {
						return estimate(c.draw(r, events, n), n, events)
					})
					if got < required(c, events) {
						t.Errorf("%s, %s, %v events in %d trials: coverage %.3f", name, c.name, events, n, got)
					}
				}
			}
		}
	}
}

// The mutant is the plain interval, with 3/n where nothing happened.
func TestCoverageCatchesStudentsT(t *testing.T) {
	mutant := rateBy(func(sum, squares float64, n int, level float64) interval.Interval {
		if sum == 0 {
			return interval.RuleOfThree(n, level)
		}
		return interval.Mean(sum, squares, n, level)
	})
	got := coverage(func(r *rand.Rand) (interval.Interval, float64) { return mutant(single.draw(r, 3, 4000), 4000, 3) })
	if got >= minCoverage {
		t.Errorf("Student's t covers 3 events in %.3f of the samples, want less than %v", got, minCoverage)
	}
}

// An amount has no upper limit if it was never seen, so such samples do not count against it.
func TestRareAmountsCover(t *testing.T) {
	testenv.Slow(t)
	const n = 1000
	for _, events := range trueEvents {
		got := coverage(func(r *rand.Rand) (interval.Interval, float64) {
			values := amounts.draw(r, events, n)
			v, truth := rateBy(interval.Rate)(values, n, events)
			if len(values) == 0 {
				v.High = math.Inf(1)
			}
			return v, truth
		})
		if got < minCoverage {
			t.Errorf("%v amounts: coverage %.3f", events, got)
		}
	}
}

// The coverage of a share is a sum of binomial probabilities, so it needs no simulation.
func TestShareCovers(t *testing.T) {
	testenv.Slow(t)
	worstOf := func(method func(k, n int, level float64) interval.Interval, n int) float64 {
		all := make([]interval.Interval, n+1)
		for k := range all {
			all[k] = method(k, n, 0.95)
		}
		worst := 1.0
		for events := 0.3; events < min(500, float64(n)); events *= 1.01 {
			for _, p := range []float64{events / float64(n), 1 - events/float64(n)} {
				covered := 0.0
				for k, v := range all {
					if v.Low <= p && p <= v.High {
						covered += distuv.Binomial{N: float64(n), P: p}.Prob(float64(k))
					}
				}
				worst = min(worst, covered)
			}
		}
		return worst
	}
	for _, n := range []int{1, 2, 3, 5, 20, 100, 250, 4000} {
		if got := worstOf(interval.Share, n); got < minCoverage {
			t.Errorf("%d trials: coverage falls to %.3f", n, got)
		}
	}
	if got := worstOf(interval.Wilson, 4000); got >= minCoverage {
		t.Errorf("the mutant, Wilson's interval, covers %.3f at least, want less than %v", got, minCoverage)
	}
}

func TestRateDifferenceCovers(t *testing.T) {
	testenv.Slow(t)
	const n = 4000
	for _, c := range []clustering{single, pairs, chains} {
		for _, shared := range []float64{0, 1000} { // events that both treatments have
			for _, part := range []float64{1, 0.8, 0.5} { // of the other events, those that only a has
				for _, events := range trueEvents {
					got := coverage(func(r *rand.Rand) (interval.Interval, float64) {
						a, b, squares := shared, shared, 0.0
						for _, x := range c.draw(r, events, n) {
							squares += x * x
							if r.Float64() < part {
								a += x
							} else {
								b += x
							}
						}
						return interval.RateDifference(a, b, squares, n, 0.95), (2*part - 1) * events / n
					})
					if got < required(c, events) {
						t.Errorf("%s, %v events differ, %v of them in a, %v shared: coverage %.3f",
							c.name, events, part, shared, got)
					}
				}
			}
		}
	}
}
