package laws

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/sweepspec"
	"fence/internal/testenv"
)

// startBias is the relative bias that the start of a trial may leave in a rate of the lease model.
const startBias = 0.05

// mixed varies all parameters together. The other models keep most of them near their defaults.
var mixed = model{"mixed", func(r *rand.Rand) string {
	scale := func() time.Duration { return pick(r, time.Second, 3*time.Second, 10*time.Second, 30*time.Second) }
	q := parse("trials=10000 horizon=2m postures=all sources=all lease=" + pick(r, "1s", "3s", "5s", "10s", "30s", "60s"))
	share := pick(r, 0.15, 0.3, 0.6) // of the parameters; near the defaults, auto chooses no warm-up
	for _, k := range leaseKnobs {
		switch {
		case k.name == "lease" || slices.Contains(structural, k.name) || r.Float64() > share:
		case k.name == "think" || k.name == "pause" || k.name == "work":
			q[k.name] = distribution(r, scale())
		case k.name == "clients":
			q[k.name] = pick(r, "2", "3", "5", "10", "20")
		case k.name == "margin":
			q[k.name] = scaled(q["lease"], 0.2)
		default:
			q[k.name] = k.draw(r)
		}
	}
	return q.text()
}}

// failing is like mixed, but always has a fault that harms later holds.
var failing = model{"failing", func(r *rand.Rand) string {
	failovers := "failover=lossy failover-every=" + distribution(r, 5*time.Minute)
	return mixed.base(r) + " " + pick(r, "rmw=true", "release=uncompared", failovers)
}}

func (q question) experiment() fencekit.Experiment {
	return frame.Must(sweepspec.ReadGrid(q.words(), open)).Experiment
}

// autoGivesUp reports whether the question needs a warm-up, and the automatic choice is none.
func (q question) autoGivesUp() bool {
	if q.isLocks() {
		return false
	}
	e := q.with("warm-up", "").experiment()
	return e.Params.NeededWarmUp() > e.WarmUp()
}

// A rate is the count of a counter per hold, with its standard error.
type rate struct{ value, err, holds float64 }

// countersPerHold returns the rate of each counter under each posture.
func countersPerHold(e fencekit.Experiment) [][lease.NumCounters]rate {
	type sums struct{ counts, squares, products float64 }
	all := make([][lease.NumCounters]sums, len(e.Postures))
	runner := e.Runner()
	for i := range uint64(e.Trials) {
		for p, counts := range runner.Trial(e.Seed + i) {
			for k, count := range counts {
				s, x := &all[p][k], float64(count)
				s.counts += x
				s.squares += x * x
				s.products += x * float64(counts[lease.Grants])
			}
		}
	}
	rates := make([][lease.NumCounters]rate, len(all))
	for p := range all {
		holds := all[p][lease.Grants]
		for k, s := range all[p] {
			value := s.counts / holds.counts
			residuals := s.squares - 2*value*s.products + value*value*holds.squares
			rates[p][k] = rate{value, math.Sqrt(max(0, residuals)) / holds.counts, holds.counts}
		}
	}
	return rates
}

// contradicts reports whether a rate is further from the long run's than the start of a trial and chance explain.
//
// A setting has about 100 comparisons. Four standard errors are exceeded 3 times in 100,000, and a violation must
// recur on new seeds. A run with few events underestimates its error, so it has at least that which the other implies.
func (r rate) contradicts(long rate) bool {
	own := max(r.err, long.err*math.Sqrt(long.holds/r.holds))
	other := max(long.err, r.err*math.Sqrt(r.holds/long.holds))
	return math.Abs(r.value-long.value) > startBias*long.value+4*math.Hypot(own, other)
}

// countersInALongRun compares every counter with runs that last hours, and that owe nothing to the automatic warm-up.
func countersInALongRun(q question, _ *rand.Rand) (all []violation) {
	if q.autoGivesUp() {
		if _, err := q.with("trials", "2").ask(); err == nil {
			return []violation{{"refusal", fmt.Sprintf("the trials run without the warm-up that they need\n%v", q)}}
		}
		return nil
	}
	const longer = 200
	long := q.with("horizon", scaled(q["horizon"], longer)).with("warm-up", scaled(q["horizon"], longer/2))
	long = long.repeated(1.0 / longer).reseeded()
	e := q.experiment()
	got, want := countersPerHold(e), countersPerHold(long.experiment())
	for p, posture := range e.Postures {
		for k := range lease.NumCounters {
			if got[p][k].contradicts(want[p][k]) {
				all = append(all, violation{fmt.Sprintf("%v per hold with %s", k, posture.Name),
					fmt.Sprintf("%.4g and %.4g\n%v\n%v", got[p][k].value, want[p][k].value, q, long)})
			}
		}
	}
	return all
}

func TestLengthOfARunAndEveryCounter(t *testing.T) {
	testenv.Slow(t)
	law(countersInALongRun).check(t, mixed, failing, idle)
}

func TestLengthOfARunMattersWithoutAWarmUp(t *testing.T) {
	testenv.Slow(t)
	for _, setting := range []string{"rmw=true lease=30s work=0.5", "failover=lossy",
		"think=uniform(25s,35s) clients=5"} {
		q := parse("trials=10000 seed=1 horizon=2m postures=all " + setting)
		law(countersInALongRun).checkOne(t, q)
		if countersInALongRun(q.with("warm-up", "0s"), nil) == nil {
			t.Errorf("%s: the law does not detect the bias of warm-up=0s", setting)
		}
	}
}
