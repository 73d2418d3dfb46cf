package fencekit

import (
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/testenv"
)

func numbers(f frame.Frame, column string) []float64 {
	return frame.Must(frame.Col[float64](f, column))
}

// Where events are common, plain trials are an oracle for every weighted column.
func TestRareAgreesWithPlain(t *testing.T) {
	testenv.Slow(t)
	for _, settings := range []string{"", "writes=3 rmw=true", "failover=lossy failover-every=exp(5m) release=token"} {
		rare := rareExperiment(t, settings+" horizon=30s")
		rare.Trials, rare.Postures = 12_000, lease.Postures()
		plain := rare
		plain.Sampling, plain.Params.End, plain.Seed = PlainSampling, lease.EndFinish, 1e6
		got, want := frame.Must(Compare(t.Context(), rare)), frame.Must(Compare(t.Context(), plain))
		compared := 0
		for _, q := range rare.rates(defaultBaseline) {
			if _, err := want.Column(q.name); err != nil {
				continue
			}
			low, high := numbers(got, q.name+"_low"), numbers(got, q.name+"_high")
			wantLow, wantHigh := numbers(want, q.name+"_low"), numbers(want, q.name+"_high")
			for row := range low {
				// Two 95 % intervals miss each other once in 200 times, and twice as wide ones practically never.
				slack := (high[row] - low[row] + wantHigh[row] - wantLow[row]) / 2
				if low[row] > wantHigh[row]+slack || high[row] < wantLow[row]-slack {
					t.Errorf("%q, %s, %s: weighted [%g, %g], plain [%g, %g]", settings, rare.Postures[row].Name, q.name,
						low[row], high[row], wantLow[row], wantHigh[row])
				}
				if low[row] > 0 && high[row] < 1.3*low[row] {
					compared++
				}
			}
		}
		if compared < 25 {
			t.Errorf("%q: only %d intervals are narrow enough to compare", settings, compared)
		}
	}
}

func TestRareDoesNotDependOnCores(t *testing.T) {
	testenv.Slow(t)
	e := rareExperiment(t, rareCases[2].settings)
	for _, opt := range []GridOptions{{}, {Precision: "work_destroyed_per_year:15%", Versus: "margin:0s"}} {
		var first frame.Frame
		for _, workers := range []int{1, 7} {
			e.Workers = workers
			f := frame.Must(GridWith(t.Context(), e, opt, Axis{Name: "margin", Values: []string{"0s", "1s"}}))
			if workers == 1 {
				first = f
			} else if diff := frame.Diff(f, first); diff != "" {
				t.Errorf("%+v: %s", opt, diff)
			}
		}
		if trials := frame.Must(frame.Cell[int64](first, "trials", 0)); trials >= mostWithoutHit {
			t.Errorf("%+v: ran %d trials, although fencing prevents the damage", opt, trials)
		}
	}
}

func TestRareBases(t *testing.T) {
	testenv.Slow(t)
	const bounded = "lease=10s work=2s sources=pauses pause-p=0.5 "
	for _, c := range []struct {
		settings string
		posture  lease.Posture
		trials   int
		want     basis
		high     [2]float64 // the range of the upper limit per write
	}{
		{rareCases[2].settings, lease.Unprotected, 8192, basisEstimate, [2]float64{2e-11, 4e-11}},
		{rareCases[2].settings, lease.Check, 100, basisRough, [2]float64{2.531e-13, 1e-8}},
		{rareCases[2].settings, lease.Fencing, 100, basisPrevented, [2]float64{0, 0}},
		{onePause + "pause=uniform(7s,9s)", lease.Unprotected, 2048, basisNoneSeen, [2]float64{1e-5, 1e-2}},
		{onePause + "pause=exp(20ms)", lease.Unprotected, 2048, basisBelowRange, [2]float64{1e-18, 1e-18}},
		{bounded + "pause=uniform(0s,7s)", lease.Unprotected, 100, basisImpossible, [2]float64{0, 0}},
		// The recording has 1,000 pauses, so half of the holds may have a longer one with the chance 3/1,000.
		// A short run measures their effect.
		{fromFile + "lease=10s pause-rate=0 pause-p=0.5", lease.Unprotected, 100, basisImpossible,
			[2]float64{1.2e-3, 1.8e-3}},
	} {
		e := rareExperiment(t, c.settings)
		e.Trials, e.Postures = c.trials, []lease.Posture{c.posture}
		f := frame.Must(Compare(t.Context(), e))
		got := basis(frame.Must(frame.Cell[string](f, "work_destroyed_basis", 0)))
		estimate, high := numbers(f, "work_destroyed_per_write")[0], numbers(f, "work_destroyed_per_write_high")[0]
		hasEstimate := got == basisEstimate || high == 0
		if got != c.want || high < c.high[0] || high > c.high[1] || math.IsNaN(estimate) == hasEstimate {
			t.Errorf("%s, %s: got %s with %g, at most %g; want %s and a limit in %g", c.settings, c.posture.Name, got,
				estimate, high, c.want, c.high)
		}
		hasRecording := strings.Contains(c.settings, "file")
		if !strings.Contains(f.Caption(), "tails") || strings.Contains(f.Caption(), "1,000 recorded") != hasRecording {
			t.Errorf("%s: the caption is %q", c.settings, f.Caption())
		}
	}
}

// The rate per year is that per write times the writes of a year. Here three clients keep the lock busy, and a hold
// with its release takes 2.03 s, and 6.6 ms more for the pauses.
func TestRarePerYear(t *testing.T) {
	e := rareExperiment(t, rareCases[2].settings)
	e.Trials = 2048
	f := frame.Must(Compare(t.Context(), e))
	got := numbers(f, "work_destroyed_per_year")[0] / numbers(f, "work_destroyed_per_write")[0]
	if want := 8766 * 3600 / 2.0366; math.Abs(got/want-1) > 0.005 {
		t.Errorf("a year has %.0f writes, want %.0f", got, want)
	}
}

func TestRareExampleShowsTheEvent(t *testing.T) {
	e := rareExperiment(t, rareCases[2].settings)
	e.Trials = 4096
	f := frame.Must(Compare(t.Context(), e))
	for row, p := range e.Postures[:2] {
		seed := frame.Must(frame.Cell[int64](f, "work_destroyed_seed", row))
		s := frame.Must(e.Schedule(uint64(seed)))
		if counts := lease.Judge(lease.Serve(s, p.Check), p, 0); counts[lease.WorkDestroyed] == 0 {
			t.Errorf("%s: the run of seed %d destroys no work", p.Name, seed)
		}
	}
}

func TestRareRefusals(t *testing.T) {
	ctx, e := t.Context(), rareExperiment(t, "")
	e.Trials = 10
	failure := func(_ frame.Frame, err error) error { return err }
	with := func(change func(*Experiment)) error {
		changed := e
		change(&changed)
		return failure(Compare(ctx, changed))
	}
	_, _, marginTallies := e.MarginTallies(ctx, lease.Check, []time.Duration{0})
	_, each := EachTrial(ctx, e, func(Trial) error { return nil })
	trials := frame.Must(Trials(ctx, e))
	for name, err := range map[string]error{
		"early release":  with(func(e *Experiment) { e.Params.EarlyRelease = true }),
		"cut":            with(func(e *Experiment) { e.Params.End = lease.EndCut }),
		"parts":          with(func(e *Experiment) { e.Parts = func() lease.Parts { return lease.Parts{} } }),
		"margin tallies": marginTallies, "each trial": each,
		"top":      failure(Top(ctx, e, lease.WorkDestroyed, 3)),
		"control":  failure(Control(ctx, e)),
		"drift":    failure(Drift(ctx, e, []float64{100})),
		"mean":     failure(trials.Summarise(frame.Mean("work_destroyed"))),
		"maximum":  failure(trials.Summarise(frame.Max("both_held_ms"))),
		"describe": failure(trials.Describe()),
	} {
		if err == nil || !strings.Contains(err.Error(), "rare sampling") {
			t.Errorf("%s: got %v, want a refusal", name, err)
		}
	}
}

// A rate of exactly 0 is a strong claim, so it is checked against plain trials with harsh, random parameters.
func TestPreventedEventsNeverHappen(t *testing.T) {
	testenv.Slow(t)
	r := rand.New(rand.NewPCG(61, 1))
	choices := [][]string{
		{"failover=none", "failover=lossy", "failover=consensus"}, {"failover-every=exp(4s)"},
		{"rmw=true", "rmw=false"},
		{"release=token", "release=owner+token", "release=uncompared"}, {"fence=writes", "fence=reads+writes"},
		{"writes=1", "writes=3"}, {"clients=2", "clients=5"}, {"pause-p=0.3", "pause-p=0.9"},
		{"wire=exp(5ms)", "wire=exp(2s)"}, {"early-release=true", "early-release=false"}, {"sources=all"},
	}
	var happened [lease.NumCounters]bool
	for range 200 {
		var settings []string
		for _, values := range choices {
			settings = append(settings, values[r.IntN(len(values))])
		}
		e := rareExperiment(t, strings.Join(settings, " "))
		runner := lease.NewRunner(&e.Params, lease.Postures(), lease.Parts{})
		for seed := range uint64(30) {
			for i, counts := range runner.Trial(seed) {
				for k, n := range counts {
					p := lease.Postures()[i]
					happened[k] = happened[k] || n > 0
					if n > 0 && p.Prevents(&e.Params, lease.Counter(k)) {
						t.Fatalf("%v, seed %d: %s has %v = %d", settings, seed, p.Name, lease.Counter(k), n)
					}
				}
			}
		}
	}
	for k, seen := range happened {
		if !seen {
			t.Errorf("%v never happened, so the test shows nothing about it", lease.Counter(k))
		}
	}
}

// A heavy tail makes the writes per year far less certain than the rate per write. The limits must show that.
func TestRatePerYearIncludesTheErrorOfTheLongRun(t *testing.T) {
	e := rareExperiment(t, "lease=5s work=1s pause=lognormal(200ms,3) sources=pauses")
	e.Trials, e.Postures = 2000, []lease.Posture{lease.Unprotected}
	f := frame.Must(Compare(t.Context(), e))
	ratio := func(rate string) float64 { return numbers(f, rate+"_high")[0] / numbers(f, rate+"_low")[0] }
	if year, write := ratio("unlocked_applied_per_year"), ratio("unlocked_applied_per_write"); year < 1.02*write {
		t.Errorf("the upper limit is %.3f times the lower per year, and %.3f times per write", year, write)
	}
}

func TestSingleRunsCallReplacedPartsOnce(t *testing.T) {
	e, calls := rareExperiment(t, "pause=100ms work=1s"), 0
	e.Sampling, e.Trials = PlainSampling, 2000
	e.Parts = func() lease.Parts {
		return lease.Parts{Draw: func(p *lease.Params, seed uint64) *lease.Schedule {
			calls++
			return lease.Draw(p, seed)
		}}
	}
	if _, err := e.Schedule(7); err != nil || calls != 1 {
		t.Errorf("got %v after %d calls of Draw, want one", err, calls)
	}
}
