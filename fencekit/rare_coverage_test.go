package fencekit

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

// An exactRate is a rate per write that was computed without package lease: by quadrature, unless its case says
// otherwise.
type exactRate struct {
	posture lease.Posture
	margin  time.Duration
	counter lease.Counter
	rate    float64
}

func late(margin time.Duration, rate float64) exactRate {
	return exactRate{lease.Check, margin, lease.UnlockedApplied, rate}
}

func lateUnchecked(rate float64) exactRate {
	return exactRate{lease.Unprotected, 0, lease.UnlockedApplied, rate}
}

func destroyed(p lease.Posture, rate float64) exactRate {
	return exactRate{p, 0, lease.WorkDestroyed, rate}
}

// A rareCase has parameters with exact rates.
type rareCase struct {
	name, settings string
	trials         int // for a fixed number
	rates          []exactRate
}

const (
	onePause  = "lease=10s work=2s pause-p=0.05 sources=pauses "
	saturated = onePause + "think=0s horizon=30s "
	fromFile  = "work=2s sources=pauses pause=file(testdata/rare-pauses.csv) "
	// picture has work that overruns, several clock steps, and a rival that writes in time.
	picture = "lease=5s work=lognormal(600ms,1.2) pause-p=0.3 pause=lognormal(20ms,0.8) wire=lognormal(5ms,0.9) " +
		"step=exp(170ms) step-every=exp(20s)"
)

// With one pause in a hold, a write without a check is late if the pause exceeds the 7.97 s that the work, the gap and
// the delay leave of the lease. That gives the rates of the last two cases in closed form.
var rareCases = []rareCase{
	{"lognormal-4", saturated + "pause=lognormal(100ms,1.5)", 10_000, []exactRate{lateUnchecked(8.783e-5),
		late(0, 1.779e-6), destroyed(lease.Unprotected, 5.335e-5), destroyed(lease.Check, 6.586e-7)}},
	{"lognormal-7", saturated + "pause=lognormal(100ms,0.95)", 10_000, []exactRate{lateUnchecked(1.013e-7),
		late(0, 3.136e-9), destroyed(lease.Unprotected, 3.113e-8), destroyed(lease.Check, 3.843e-10)}},
	{"lognormal-10", saturated + "pause=lognormal(100ms,0.75)", 10_000, []exactRate{lateUnchecked(1.323e-10),
		late(0, 5.505e-12), destroyed(lease.Unprotected, 2.050e-11), destroyed(lease.Check, 2.531e-13)}},
	{"exp", onePause + "pause=exp(400ms)", 10_000, []exactRate{lateUnchecked(1.111e-10), late(0, 9.299e-12)}},
	{"uniform", "lease=10s work=2s sources=pauses pause-p=1e-9 pause=uniform(1s,17s)", 10_000,
		[]exactRate{lateUnchecked(5.644e-10), late(0, 8.819e-12)}},
	{"mix", onePause + "pause=mix(0.99999999:exp(20ms),0.00000001:uniform(5s,20s))", 10_000,
		[]exactRate{lateUnchecked(4.010e-10), late(0, 5.938e-12)}},
	{"file", fromFile + "lease=3s pause-rate=0 pause-p=1e-6", 10_000, []exactRate{lateUnchecked(1e-9)}},
	{"file-at-rate", fromFile + "lease=5s pause-rate=0.5", 10_000, []exactRate{lateUnchecked(2.076e-10)}},
	{"few-exp-at-rate", "lease=5s work=2s sources=pauses pause-rate=0.5 pause=exp(100ms)", 10_000,
		[]exactRate{lateUnchecked(6.774e-11)}},
	{"many-small-pauses", "lease=3500ms work=2s horizon=30s sources=pauses pause-rate=10 pause=exp(20ms)", 10_000,
		[]exactRate{lateUnchecked(3.005e-9)}},
	{"three-writes", onePause + "writes=3 rmw=true pause=lognormal(100ms,0.75)", 10_000,
		[]exactRate{lateUnchecked(6.630e-11)}},
	{"curve", "lease=10s work=uniform(0.05,0.99) pause-p=0.3 pause=lognormal(100ms,0.8) wire=lognormal(20ms,0.9) " +
		"sources=pauses+delay", 20_000, []exactRate{late(250*time.Millisecond, 3.403e-5), late(time.Second, 2.567e-7),
		late(2*time.Second, 1.201e-8), late(6*time.Second, 5.741e-11), late(8*time.Second, 1.328e-11)}},
	{"narrow-window", "lease=10s work=2s gap=0s pause-p=0.05 pause=lognormal(500ms,1.2) wire=exp(50ms) " +
		"sources=pauses+delay", 10_000, []exactRate{late(0, 7.335e-6), late(500*time.Millisecond, 4.020e-10)}},
	{"step-and-pause", "lease=10s work=2s gap=0s pause-p=0.05 pause=lognormal(500ms,1.2) step=exp(500ms) " +
		"step-every=exp(1h) sources=pauses+steps", 40_000, []exactRate{late(time.Second, 2.434e-8),
		late(4*time.Second, 6.086e-11), late(6*time.Second, 1.121e-12)}},
	// Destroyed work needs long work, a long pause and a long delay, and then a rival with short work. These rates come
	// from conditional Monte Carlo in a separate model, with standard errors below 0.2 %.
	{"short-rival", "lease=5s work=uniform(0.13,0.95) pause=lognormal(20ms,0.8) sources=all", 80_000,
		[]exactRate{destroyed(lease.Unprotected, 7.10e-10), destroyed(lease.Check, 1.507e-10)}},
	{"pareto", onePause + "pause=pareto(20ms,3.5)", 10_000,
		[]exactRate{lateUnchecked(0.05 * math.Pow(0.02/7.97, 3.5))}},
	{"weibull", onePause + "pause=weibull(100ms,0.7)", 10_000,
		[]exactRate{lateUnchecked(0.05 * math.Exp(-math.Pow(79.7, 0.7)))}},
}

// rareExperiment returns an experiment with weighted trials and the given settings.
func rareExperiment(t testing.TB, settings string) Experiment {
	e := *experimentWith(t, settings)
	e.Sampling, e.Trials, e.OnHorizon = RareSampling, 0, func(HorizonCheck) {}
	e.AllowAssumed() // the essay's values complete the faults
	return e
}

// repeat runs a case with the given first seed, and returns the row of each exact rate. mutate, if set, changes the
// weights.
func (c *rareCase) repeat(t *testing.T, seed uint64, trials int, mutate func(float64) float64) []*weightedRow {
	e := rareExperiment(t, c.settings)
	e.Seed, e.Trials = seed, trials
	e.Postures = sliceutil.Distinct(sliceutil.Map(c.rates, func(x exactRate) lease.Posture { return x.posture }))
	margins := sliceutil.Distinct(sliceutil.Map(c.rates, func(x exactRate) string { return x.margin.String() }))
	d := frame.Must(newDesign(e, GridOptions{}, []Axis{{Name: "margin", Values: margins}}))
	if err := d.settle(t.Context(), &e); err != nil {
		t.Fatal(err)
	}
	r := newRunner(d, sliceutil.UpTo(len(margins)))
	if newTrials := r.timelines[0].newTrials; mutate != nil {
		r.timelines[0].newTrials = func() func(uint64) (*lease.Timeline, float64) {
			trial := newTrials()
			return func(seed uint64) (*lease.Timeline, float64) {
				run, weight := trial(seed)
				return run, mutate(weight)
			}
		}
	}
	rows, _, err := r.run(t.Context(), e.options())
	if err != nil {
		t.Fatal(err)
	}
	return sliceutil.Map(c.rates, func(x exactRate) *weightedRow {
		combination := slices.Index(margins, x.margin.String())
		return rows[combination*len(e.Postures)+slices.Index(e.Postures, x.posture)].weighted
	})
}

// A score says how well the repetitions of a case met one exact rate.
type score struct {
	covered, firm int
	mean          float64 // of the estimates, also of those that a table would not show, over the exact rate
	trials        float64 // on average
}

func (c *rareCase) scores(t *testing.T, repetitions, trials int, mutate func(float64) float64) []score {
	scores := make([]score, len(c.rates))
	for k := range repetitions {
		for i, row := range c.repeat(t, 1+uint64(k)*MaxAutomaticTrials, trials, mutate) {
			x, s := c.rates[i], &scores[i]
			v := row.perWrite(x.counter)
			if v.Low <= x.rate && x.rate <= v.High {
				s.covered++
			}
			if v.basis == basisEstimate {
				s.firm++
			}
			s.mean += row.observed(x.counter).Estimate / x.rate / float64(repetitions)
			s.trials += float64(row.trials) / float64(repetitions)
		}
	}
	return scores
}

// checkCoverage requires of each rate that its interval covers it at least a number of times, and that its mean is
// within a tolerance. With very few repetitions, the mean counts only if some estimate was firm.
func (c *rareCase) checkCoverage(t *testing.T, trials, repetitions, least int, tolerance float64) []score {
	scores := c.scores(t, repetitions, trials, nil)
	for i, s := range scores {
		x := c.rates[i]
		text := fmt.Sprintf("%s %v %v: covered in %d and firm in %d of %d, mean %.3f, %.0f trials",
			x.posture.Name, x.margin, x.counter, s.covered, s.firm, repetitions, s.mean, s.trials)
		t.Log(text)
		if s.covered < least || math.Abs(s.mean-1) > tolerance && (repetitions >= 20 || s.firm > 0) {
			t.Error(text)
		}
	}
	return scores
}

// TestRareCoverage is the acceptance test of rare sampling: each interval covers its exact rate in at least 180 of 200
// repetitions, and the mean is within 5 %. Outside make long it runs 4 repetitions, and can only catch a gross error.
func TestRareCoverage(t *testing.T) {
	testenv.Slow(t)
	repetitions, least, tolerance := 4, 2, 0.3
	if testenv.Long() {
		repetitions, least, tolerance = 200, 180, 0.05
	}
	for _, c := range rareCases {
		t.Run("fixed/"+c.name, func(t *testing.T) {
			t.Parallel()
			c.checkCoverage(t, c.trials, repetitions, least, tolerance)
		})
	}
	if testenv.Long() {
		t.Run("automatic", checkAutomaticCoverage)
	}
}

// checkAutomaticCoverage tests the stopping rule, which all cases share. Three cases get all repetitions, and the
// costly ones pool theirs. The remaining cases stop at the least number of trials, and would repeat their fixed runs.
func checkAutomaticCoverage(t *testing.T) {
	const automatic, few = 0, 20
	covered, intervals := 0, 0
	named := func(name string) *rareCase {
		return &rareCases[slices.IndexFunc(rareCases, func(c rareCase) bool { return c.name == name })]
	}
	// An estimate of short-rival has a standard deviation of 7 %, so the mean of a few can miss by chance.
	for _, name := range []string{"curve", "few-exp-at-rate", "short-rival"} {
		t.Run(name, func(t *testing.T) { named(name).checkCoverage(t, automatic, 200, 180, 0.05) })
	}
	costly := []string{"file", "file-at-rate", "many-small-pauses", "narrow-window", "step-and-pause"}
	for _, name := range costly {
		t.Run(name, func(t *testing.T) {
			for _, s := range named(name).checkCoverage(t, automatic, few, 0, 0.05) {
				covered += s.covered
				intervals += few
			}
		})
	}
	if 200*covered < 180*intervals {
		t.Errorf("%d of %d pooled intervals cover their rate, want at least 90 %%", covered, intervals)
	}
}

// The same cases must tell right weights from wrong ones.
func TestRareMutantsFail(t *testing.T) {
	testenv.Slow(t)
	c := &rareCases[2]
	passes := func(mutate func(float64) float64) bool {
		s := c.scores(t, 6, 4096, mutate)[0]
		return s.covered >= 4 && math.Abs(s.mean-1) < 0.08
	}
	if !passes(nil) {
		t.Fatal("the right weights fail")
	}
	for name, mutate := range map[string]func(float64) float64{
		"ignored":              func(float64) float64 { return 1 },
		"inverted":             func(w float64) float64 { return 1 / max(w, 1e-30) },
		"a wrong exponent":     func(w float64) float64 { return math.Pow(w, 1.01) },
		"a floor":              func(w float64) float64 { return max(w, 1e-8) },
		"a wrong boost chance": func(w float64) float64 { return w / (1 + 0.2*max(0, 1-w)) },
	} {
		if passes(mutate) {
			t.Errorf("the test misses weights with this fault: %s", name)
		}
	}
}

// BenchmarkRare measures a rate of 1e-10 from one fault to ±10 %, and the margin curve of the manual. plain-trial gives
// the cost of one plain trial, from which the work of plain sampling follows.
func BenchmarkRare(b *testing.B) {
	one := rareExperiment(b, rareCases[2].settings)
	one.Workers, one.Postures = 1, []lease.Posture{lease.Unprotected}
	b.Run("one-fault", func(b *testing.B) {
		for b.Loop() {
			f := frame.Must(GridWith(b.Context(), one, GridOptions{Precision: "unlocked_applied:10%"}))
			b.ReportMetric(float64(frame.Must(frame.Cell[int64](f, "trials", 0))), "trials")
		}
	})
	b.Run("plain-trial", func(b *testing.B) {
		plain := one
		plain.Sampling, plain.Trials, plain.Params.End = PlainSampling, b.N, lease.EndFinish
		if _, _, err := talliesOf(b.Context(), plain); err != nil {
			b.Fatal(err)
		}
	})
	b.Run("picture", func(b *testing.B) {
		e := rareExperiment(b, picture)
		e.Workers = 1
		var margins []time.Duration
		for m := time.Duration(0); m <= 4*time.Second; m += 250 * time.Millisecond {
			margins = append(margins, m)
		}
		b.ReportAllocs()
		for b.Loop() {
			f := frame.Must(CompareMargins(b.Context(), e, margins))
			b.ReportMetric(float64(frame.Must(frame.Cell[int64](f, "trials", 0))), "trials")
		}
	})
}
