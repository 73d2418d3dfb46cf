package lease

import (
	"fmt"
	"hash/fnv"
	"math"
	"math/rand/v2"
	"reflect"
	"slices"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/internal/testenv"
)

func newSampler(t testing.TB, p Params) *Sampler {
	t.Helper()
	m, err := NewSampler(&p)
	if err != nil {
		t.Fatal(err)
	}
	return m
}

// A ratioSum estimates Σy / Σx over trials.
type ratioSum struct{ y, x, yy, xy, xx float64 }

func (s *ratioSum) add(y, x float64) {
	*s = ratioSum{s.y + y, s.x + x, s.yy + y*y, s.xy + x*y, s.xx + x*x}
}

// estimate returns the ratio and its standard error.
func (s *ratioSum) estimate() (r, se float64) {
	r = s.y / s.x
	return r, math.Sqrt(max(0, s.yy-2*r*s.xy+r*r*s.xx)) / s.x
}

const onePause = `'lease':'10s','work':'2s','pause-p':0.05,'sources':'pauses',`

const shortRivals = onePause + `'work':'uniform(1s,9s)','think':'0s','pause':'2500ms','pause-p':1e-9,`

// picture is the margin curve of the manual. It has work that overruns, several clock steps, and three lognormals.
const picture = `'lease':'5s','work':'lognormal(600ms,1.2)','pause-p':0.3,'pause':'lognormal(20ms,0.8)',
	'wire':'lognormal(5ms,0.9)','step':'exp(170ms)','step-every':'exp(20s)'`

// exactRates holds rates per write that were computed by quadrature, without any simulation.
var exactRates = []struct {
	name, params string
	posture      Posture
	counter      Counter
	want         float64
	within       float64 // the largest standard error of 10,000 trials, as a share of the rate
}{
	{"lognormal, late", onePause + `'think':'0s','horizon':'30s','pause':'lognormal(100ms,0.75)'`,
		Unprotected, UnlockedApplied, 1.323e-10, 0.05},
	{"lognormal, destroyed", onePause + `'think':'0s','horizon':'30s','pause':'lognormal(100ms,0.75)'`,
		Check, WorkDestroyed, 2.531e-13, 0.12},
	{"exp", onePause + `'pause':'exp(400ms)'`, Check, UnlockedApplied, 9.299e-12, 0.1},
	{"uniform", onePause + `'pause-p':1e-9,'pause':'uniform(1s,17s)'`, Check, UnlockedApplied, 8.819e-12, 0.06},
	{"mix", onePause + `'pause':'mix(0.99999999:exp(20ms),0.00000001:uniform(5s,20s))'`,
		Check, UnlockedApplied, 5.938e-12, 0.07},
	{"three writes", onePause + `'writes':3,'rmw':true,'pause':'lognormal(100ms,0.75)'`,
		Unprotected, UnlockedApplied, 6.630e-11, 0.06},
	{"few pauses at a rate", onePause + `'lease':'5s','pause-rate':0.5,'pause':'exp(100ms)'`,
		Unprotected, UnlockedApplied, 6.774e-11, 0.3},
	{"many small pauses", onePause + `'lease':'3.5s','horizon':'30s','pause-rate':10,'pause':'exp(20ms)'`,
		Unprotected, UnlockedApplied, 3.005e-9, 0.3},
	{"work, pause and delay", `'lease':'10s','work':'uniform(0.05,0.99)','pause-p':0.3,'margin':'2s',
		'pause':'lognormal(100ms,0.8)','wire':'lognormal(20ms,0.9)','sources':'pauses,delay'`,
		Check, UnlockedApplied, 1.201e-8, 0.3},
	{"step and pause", onePause + `'gap':'0s','pause':'lognormal(500ms,1.2)','step':'exp(500ms)','margin':'1s',
		'step-every':'exp(1h)','sources':'pauses,steps'`, Check, UnlockedApplied, 2.434e-8, 0.4},
	{"narrow window", onePause + `'gap':'0s','pause':'lognormal(500ms,1.2)','wire':'exp(50ms)',
		'sources':'pauses,delay'`, Check, UnlockedApplied, 7.335e-6, 0.12},
	{"beyond the horizon", onePause + `'lease':'30s','pause':'lognormal(5s,1.5)'`,
		Unprotected, UnlockedApplied, 0.006276, 0.04},
	// Work is destroyed if a paused hold works 7.5 s longer than its rival, which has the probability 1/512.
	{"short rival", shortRivals + `'horizon':'30s'`, Unprotected, WorkDestroyed, 1e-9 / 512, 0.12},
	{"short rival after the horizon", shortRivals + `'horizon':'1s','warm-up':'0s'`,
		Unprotected, WorkDestroyed, 1e-9 / 512, 0.12},
	// The write is late if the work exceeds 7.47 s, also when the rival loses the race. Every late write has one.
	{"short rival, late", shortRivals + `'horizon':'1s','warm-up':'0s','work':'uniform(0s,8s)'`,
		Unprotected, UnlockedApplied, 1e-9 * 0.53 / 8, 0.08},
	{"overrun and steps", picture, Check, UnlockedApplied, 1.026e-3, 0.1},
}

func TestWeightedTrialsGiveExactRates(t *testing.T) {
	testenv.Slow(t)
	trials := 10_000
	if testenv.Long() {
		trials = 100_000
	}
	for _, c := range exactRates {
		p := paramsOf(t, c.params)
		m := newSampler(t, p)
		var rate, weight ratioSum
		for seed := range uint64(trials) {
			run, w := m.Trial(seed)
			counts := Judge(run, c.posture, p.Margin)
			rate.add(w*float64(counts[c.counter]), w*float64(counts[Sent]+counts[Aborted]))
			weight.add(w, 1)
		}
		got, se := rate.estimate()
		t.Logf("%s: %.3f ± %.3f of the exact rate; mean weight %.4f", c.name, got/c.want, se/c.want, weight.y/weight.x)
		if !(math.Abs(got-c.want) < 4*se && se < c.within*c.want*math.Sqrt(10_000/float64(trials))) {
			t.Errorf("%s: got %.4g ± %.2g, want %v", c.name, got, se, c.want)
		}
		if mean, se := weight.estimate(); !(math.Abs(mean-1) < 4*se) {
			t.Errorf("%s: the mean weight is %.4f ± %.4f, want 1", c.name, mean, se)
		}
		if bound := m.LateBound(); bound < c.want {
			t.Errorf("%s: the bound %.3g is below the rate %v", c.name, bound, c.want)
		}
	}
}

// The horizons are short, so that a boosted hold decides much of its trial and a wrong ratio shows.
func TestWeightedTrialsAgreeWithPlainOnes(t *testing.T) {
	trials := uint64(6000)
	if testenv.Long() {
		trials = 100_000
	}
	for _, params := range []string{
		`'lease':'3s'`,
		`'writes':3,'rmw':true,'release':'uncompared','work':'exp(0.5)'`,
		`'pause-rate':0.7,'pause':'mix(0.9:100ms,0.1:exp(3s))','work':'lognormal(1s,0.6)','step-every':'exp(3s)'`,
		`'failover':'lossy','failover-every':'exp(1m)','think':'exp(1s)','step-every':'uniform(1s,5s)'`,
		`'step':'mix(0.5:forward(1s),0.5:exp(1s))','step-every':'exp(5s)','gap':'500ms','wire':'exp(400ms)'`,
	} {
		p := paramsOf(t, params+`,'horizon':'10s','margin':'500ms','end':'finish'`)
		m, r := newSampler(t, p), NewRunner(&p, []Posture{Check}, Parts{})
		var weighted, plain [NumCounters]ratioSum
		var weight ratioSum
		for seed := range trials {
			run, w := m.Trial(seed)
			weight.add(w, 1)
			for k, n := range Judge(run, Check, p.Margin) {
				weighted[k].add(w*float64(n), 1)
			}
			for k, n := range r.Trial(trials + seed)[0] {
				plain[k].add(float64(n), 1)
			}
		}
		if mean, se := weight.estimate(); !(math.Abs(mean-1) < 4*se) {
			t.Errorf("%s: the mean weight is %.4f ± %.4f, want 1", params, mean, se)
		}
		for k := range NumCounters {
			got, seGot := weighted[k].estimate()
			want, seWant := plain[k].estimate()
			if se := math.Hypot(seGot, seWant); plain[k].y >= 20 && !(math.Abs(got-want) <= 4*se) {
				t.Errorf("%s: %v: got %.4g per trial, want %.4g ± %.2g", params, k, got, want, se)
			}
		}
	}
}

func TestTheScheduleOfAWeightedSeedReplaysIt(t *testing.T) {
	testenv.Slow(t)
	for i := range uint64(120) {
		p := randomParams(rand.New(rand.NewPCG(i, 82)))
		p.EarlyRelease, p.Horizon = false, p.Horizon/4
		m := newSampler(t, p)
		m.Trial(i + 1) // nothing may carry over
		want, weight := m.Trial(i)
		s, w := m.Schedule(i)
		p.End = EndFinish
		if !reflect.DeepEqual(s.Params, p.withWarmUp(Parts{})) {
			t.Fatalf("set %d: the schedule has other parameters than those given", i)
		}
		got := Serve(stored(t, s), false)
		if w != weight || !slices.Equal(got.Grants, want.Grants) || !slices.Equal(got.Writes, want.Writes) {
			t.Fatalf("set %d: the replay differs from the trial; the weights are %v and %v", i, w, weight)
		}
	}
}

// Races are too rare among random parameters, and here most rivals begin after the horizon.
func TestTheScheduleOfARaceReplaysIt(t *testing.T) {
	m := newSampler(t, paramsOf(t, shortRivals+`'horizon':'1s','sources':'pauses,steps'`))
	won := int64(0)
	for seed := range uint64(1000) {
		want, weight := m.Trial(seed)
		if Judge(want, Unprotected, 0)[WorkDestroyed] == 0 {
			continue
		}
		won++
		s, w := m.Schedule(seed)
		got := Serve(stored(t, s), false)
		if w != weight || !slices.Equal(got.Grants, want.Grants) || !slices.Equal(got.Writes, want.Writes) {
			t.Fatalf("seed %d: the replay differs from the trial; the weights are %v and %v", seed, w, weight)
		}
	}
	if won < 10 {
		t.Errorf("only %d rivals wrote first", won)
	}
}

// Raised steps must have the density that stepRatio states. Then the mean of 1/ratio over raised holds is the
// probability that a plain hold has a step, whether that is common or very rare.
func TestRaisedStepsHaveTheirRatio(t *testing.T) {
	m := newSampler(t, paramsOf(t, `'lease':'1s','step':'exp(500ms)','step-every':'exp(2s)'`))
	var b boost
	b.raised[clockStep] = true
	for _, length := range []time.Duration{1, time.Microsecond, 100 * time.Millisecond, 2 * time.Second} {
		var inverse ratioSum
		for seed := range uint64(20_000) {
			m.boost.Reset(scrambled(seed), boostLabel)
			m.drawer.beginLazy(m.p, seed, &m.schedule)
			steps := m.drawSteps(0, time.Second, time.Second+length, b)
			if steps[0].At <= time.Second || steps[len(steps)-1].At > time.Second+length {
				t.Fatalf("%v: the steps %v are not all within the hold", length, steps)
			}
			inverse.add(1/m.stepRatio(steps, length), 1)
		}
		got, se := inverse.estimate()
		if want := -math.Expm1(-length.Seconds() / 2); !(math.Abs(got-want) < 4*se && se < 0.02*want) {
			t.Errorf("%v: got %.4g ± %.2g, want %.4g", length, got, se, want)
		}
	}
}

func TestLadderInvertsAndFindsRungs(t *testing.T) {
	for _, text := range []string{"lognormal(20ms,0.8)", "exp(170ms)", "pareto(10ms,3)", "weibull(100ms,0.7)"} {
		d := dist.Must(dist.Parse(text))
		l, tail := newLadder(d.Fast(), 5*time.Second, anyLength), d.Tail()
		for v := 0.9; v > 1e-22; v *= 0.93 {
			if got := tail(l.inverse(v)); !(math.Abs(got/v-1) < 1.001e-6) {
				t.Fatalf("%s: the inverse of %v has the tail %v", text, v, got)
			}
		}
		for j, r := range l.rungs[1:] {
			if l.ratio(r.above) != l.rungs[j].ratio || l.ratio(r.above+1) != r.ratio {
				t.Errorf("%s: the ratio does not change at rung %d", text, j+1)
			}
		}
	}
}

func TestLateBound(t *testing.T) {
	for params, want := range map[string][2]float64{
		`'pause':'uniform(1s,7s)'`:                    {0, 0},
		`'pause':'uniform(1s,8s)'`:                    {0.05 * 0.03 / 7, 0.01},
		`'pause':'exp(400ms)'`:                        {1.111e-10, 3e-10},
		`'pause':'exp(400ms)','release':'uncompared'`: {1, 1},
		`'pause':'1ms','pause-rate':1`:                {1, 1},
		`'pause':'1ms','failover':'lossy'`:            {1, 1},
	} {
		if got := newSampler(t, paramsOf(t, onePause+params)).LateBound(); got < want[0] || got > want[1] {
			t.Errorf("%s: got %.4g, want it within %v", params, got, want)
		}
	}
}

func TestTheSamplerRefusesEarlyRelease(t *testing.T) {
	if _, err := NewSampler(new(paramsOf(t, `'early-release':true`))); err == nil {
		t.Error("got no error")
	}
}

// The hash holds the weights to the same bits on every architecture. Changing it needs a line in CHANGELOG.md.
func TestGoldenWeights(t *testing.T) {
	hash := fnv.New64a()
	for _, c := range exactRates {
		m := newSampler(t, paramsOf(t, c.params+`,'warm-up':0`)).Clone()
		for seed := range uint64(20) {
			run, w := m.Trial(seed)
			fmt.Fprintln(hash, math.Float64bits(w), run.End())
		}
	}
	if got, want := hash.Sum64(), uint64(0xfc8861974998807a); got != want {
		t.Errorf("got %#x, want %#x", got, want)
	}
}

func BenchmarkWeighted(b *testing.B) {
	for _, c := range []struct{ name, params string }{
		{"defaults", ``},
		{"picture", picture},
		{"one-fault", onePause + `'think':'0s','horizon':'30s','pause':'lognormal(100ms,0.75)'`},
		{"pauses-at-a-rate", onePause + `'lease':'3.5s','horizon':'30s','pause-rate':10,'pause':'exp(20ms)'`},
	} {
		b.Run(c.name, func(b *testing.B) {
			m := newSampler(b, paramsOf(b, c.params))
			b.ReportAllocs()
			for seed := uint64(0); b.Loop(); seed++ {
				m.Trial(seed)
			}
		})
	}
}

func BenchmarkNewSampler(b *testing.B) {
	p := paramsOf(b, `'pause':'lognormal(100ms,1)'`)
	for b.Loop() {
		newSampler(b, p)
	}
}

func BenchmarkFinish(b *testing.B) {
	p := Default()
	p.End = EndFinish
	perTrial(b, p, func(r *Runner, seed uint64) { r.Trial(seed) })
}
