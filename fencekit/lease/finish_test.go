package lease

import (
	"bytes"
	"encoding/json"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/dist"
	"fence/internal/testenv"
)

// paramsOf returns the default parameters with some changed, which are given as the members of a JSON object. Single
// quotes stand for double ones.
func paramsOf(t testing.TB, members string) Params {
	t.Helper()
	p := Default()
	p.End = EndCut
	if err := json.Unmarshal([]byte("{"+strings.ReplaceAll(members, "'", `"`)+"}"), &p); err != nil {
		t.Fatal(err)
	}
	if err := p.Validate(); err != nil {
		t.Fatal(err)
	}
	return p
}

// countedInLongRun counts the holds that begin before p's horizon in a run that is cut much later. It uses no code
// that knows about finishing.
func countedInLongRun(p Params, seed uint64, posture Posture) Counts {
	horizon := p.Horizon
	p.End, p.Horizon = EndCut, 4*horizon
	t := Serve(Draw(&p, seed), posture.Check)
	for slices.ContainsFunc(t.Grants, func(g Grant) bool { return g.At < horizon && g.LetGo >= p.Horizon/2 }) {
		p.Horizon *= 2
		t = Serve(Draw(&p, seed), posture.Check)
	}
	for i := range t.Writes {
		t.Writes[i].Counted = t.Grants[t.Writes[i].Grant].At < horizon
	}
	t.Late = nil
	c := Judge(t, posture, p.Margin)
	c[Grants], c[ReleasedStranger], c[BothHeld], c[BothHeldTime] = 0, 0, 0, 0
	var instants []time.Duration
	for i, g := range t.Grants {
		instants = append(instants, g.At, g.LetGo)
		overlaps := func(h Grant) bool { return h.At < horizon && h.LetGo > g.At }
		if g.LetGo > g.At && slices.ContainsFunc(t.Grants[:i], overlaps) {
			c[BothHeld]++
		}
		if g.At >= horizon {
			continue
		}
		c[Grants]++
		if g.Freed != none && t.Grants[g.Freed].Client != g.Client {
			c[ReleasedStranger]++
		}
	}
	c[Attempts] = c[Grants]
	slices.Sort(instants)
	instants = slices.Compact(instants)
	for i := 1; i < len(instants); i++ {
		holders, counted := 0, false
		for _, g := range t.Grants {
			if g.At <= instants[i-1] && instants[i] <= g.LetGo {
				holders++
				counted = counted || g.At < horizon
			}
		}
		if holders > 1 && counted {
			c[BothHeldTime] += int64(instants[i] - instants[i-1])
		}
	}
	return c
}

func TestAWarmUpOmitsTheFirstHoldsOfALongRun(t *testing.T) {
	testenv.Slow(t)
	for i := range uint64(150) {
		p := randomParams(rand.New(rand.NewPCG(i, 83)))
		p.End, p.Horizon, p.WarmUp = EndFinish, p.Horizon/8, p.Horizon/6
		for _, every := range []*dist.Dist{&p.StepEvery, &p.FailoverEvery} { // others would get a random phase
			*every = dist.Must(dist.Parse("exp(" + every.Mean().String() + ")"))
		}
		if p.HasRandomPhases() { // and so would periodic clients
			p.Think = dist.Must(dist.Exponential(p.Think.Mean() + p.Lease))
		}
		got := NewRunner(&p, Postures(), Parts{}).Trial(i)
		whole, start := p, p
		whole.Horizon, start.Horizon = p.CountsUntil(), p.WarmUp
		for k, posture := range []Posture{Unprotected, Check} {
			want := countedInLongRun(whole, i, posture)
			for counter, early := range countedInLongRun(start, i, posture) {
				want[counter] -= early
			}
			if got[k] != want {
				t.Fatalf("set %d, %s: got %v, want %v", i, posture.Name, got[k], want)
			}
		}
	}
}

func TestFinishingCountsTheFirstHoldsOfALongRun(t *testing.T) {
	testenv.Slow(t)
	ranOn := 0
	for i := range uint64(150) {
		p := randomParams(rand.New(rand.NewPCG(i, 80)))
		p.End, p.Horizon, p.WarmUp = EndFinish, p.Horizon/5, 0
		s := Draw(&p, i)
		got := NewRunner(&p, Postures(), Parts{}).Trial(i)
		for k, posture := range []Posture{Unprotected, Check} {
			if want := countedInLongRun(p, i, posture); got[k] != want {
				t.Fatalf("set %d, %s: got %v, want %v", i, posture.Name, got[k], want)
			}
		}
		for k, posture := range Postures() {
			run := Serve(s, posture.Check)
			if whole := Judge(run, posture, p.Margin); got[k] != whole {
				t.Fatalf("set %d, %s: a trial counts %v, and its schedule %v", i, posture.Name, got[k], whole)
			}
			if run.End() > s.End() {
				t.Fatalf("set %d: the run ends at %v, after its schedule at %v", i, run.End(), s.End())
			}
		}
		if Serve(s, false).End() > p.Horizon {
			ranOn++
		}
	}
	if ranOn < 100 {
		t.Errorf("only %d runs went on after the horizon", ranOn)
	}
}

func TestEveryLoopFinishesAlike(t *testing.T) {
	testenv.Slow(t)
	var quick, other Server
	other.plain = true
	var got, want Timeline
	for i := range uint64(600) {
		p := randomParams(rand.New(rand.NewPCG(i, 81)))
		p.End, p.EarlyRelease = EndFinish, i%2 == 0
		if p.Validate() != nil {
			continue
		}
		s := Draw(&p, i)
		quick.Serve(s, true, &want)
		if p.EarlyRelease {
			other.ServeDeciding(s, &got, func(w *Write) bool { return w.Believed > p.Margin })
		} else {
			other.Serve(s, true, &got)
		}
		if !slices.Equal(got.Writes, want.Writes) || Judge(&got, Check, p.Margin) != Judge(&want, Check, p.Margin) {
			t.Fatalf("set %d: the timelines differ", i)
		}
	}
}

// perWrite returns the rate of each counter per write without protection.
func perWrite(p Params, trials uint64) (rates [NumCounters]float64) {
	r := NewRunner(&p, []Posture{Unprotected}, Parts{})
	var sum Tally
	for seed := range trials {
		c := &r.Trial(seed)[0]
		sum.Add(c, c)
	}
	for k := range rates {
		rates[k] = sum.Sum[k] / sum.Sum[Sent]
	}
	return rates
}

func TestFinishedRatesAreThoseOfALongHorizon(t *testing.T) {
	testenv.Slow(t)
	for _, c := range []struct {
		params    string
		late, cut float64 // the exact rate of late writes, and the share of them that cutting leaves
	}{
		{`'lease':'3s'`, 0.2890, 0.944},
		{`'lease':'10s','pause':'3m'`, 0.2901, 0},
		{`'lease':'10s','work':'2s','pause':'60s','pause-p':0.01,'sources':'pauses'`, 0.01, 0.5},
	} {
		p := paramsOf(t, c.params)
		cut := perWrite(p, 20_000)
		p.End = EndFinish
		finished := perWrite(p, 20_000)
		p.End, p.Horizon = EndCut, 48*time.Hour
		long := perWrite(p, 20)
		if got := cut[UnlockedArrived] / c.late; math.Abs(got-c.cut) > 0.03 {
			t.Errorf("%s: cutting leaves %.3f of the unlocked writes, want %v", c.params, got, c.cut)
		}
		if got := finished[UnlockedArrived]; math.Abs(got/c.late-1) > 0.04 {
			t.Errorf("%s: %.4g late writes per write, want %v", c.params, got, c.late)
		}
		// Overlaps need a rival that is awake, and at the start of a run all are.
		for k, within := range map[Counter]float64{WorkDestroyed: 0.06, BothHeld: 0.12, BothHeldTime: 0.12} {
			if math.Abs(finished[k]/long[k]-1) > within {
				t.Errorf("%s: %.4g of %v per write, but %.4g in a long run", c.params, finished[k], k, long[k])
			}
		}
	}
}

func TestARunOnIsLimited(t *testing.T) {
	for params, want := range map[string]time.Duration{
		`'horizon':'10s','pause':'1000h','think':'1s','pause-p':0.9`:               10_000 * time.Second,
		`'horizon':'10s','pause':'1000h','think':'0s','pause-p':1,'clients':10000`: 1665 * time.Second,
	} {
		p := paramsOf(t, params+`,'end':'finish','sources':'pauses'`)
		run := NewRunner(&p, nil, Parts{}).LazyTimeline(1)
		if got := run.End(); (got - want).Abs() > want/50 {
			t.Errorf("%s: the run ends at %v, want about %v", params, got, want)
		}
		if c := Judge(run, Unprotected, 0); c[Grants] <= c[Attempts] {
			t.Errorf("%s: %d grants and %d attempts show no hold that is cut off", params, c[Grants], c[Attempts])
		}
	}
}

func TestAFinishedRunIsStoredAndLoggedWhole(t *testing.T) {
	p := paramsOf(t, `'lease':'10s','pause':'3m','end':'finish'`)
	s := stored(t, Draw(&p, 1))
	run := Serve(s, false)
	if got, want := Judge(run, Fencing, 0), NewRunner(&p, []Posture{Fencing}, Parts{}).Trial(1)[0]; got != want {
		t.Errorf("the stored schedule counts %v, want %v", got, want)
	}
	log, err := Log(s, Fencing)
	if err != nil {
		t.Fatal(err)
	}
	if last := log.Events[len(log.Events)-1].At; last != run.End()-1 || last < 3*time.Minute {
		t.Errorf("the log ends at %v, and the run at %v", last, run.End())
	}
	p.End = EndCut
	if text, _ := json.Marshal(p); !bytes.Contains(text, []byte(`"end":"cut"`)) {
		t.Errorf("the parameters of a run that is cut lack the rule: %s", text)
	}
}

// stored writes a schedule and reads it back.
func stored(t *testing.T, s *Schedule) *Schedule {
	t.Helper()
	var file bytes.Buffer
	if err := WriteSchedule(&file, s); err != nil {
		t.Fatal(err)
	}
	read, err := ReadSchedule(&file)
	if err != nil {
		t.Fatal(err)
	}
	return read
}
