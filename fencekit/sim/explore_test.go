package sim_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// served is that everyone who wanted to enter did, finally.
func served(n int) sim.Property {
	return sim.Property{Name: "every request is served", Finally: func(v *sim.View) error {
		entered := 0
		for _, e := range v.RecordedComparing() {
			if e.Kind == trace.KindBegin {
				entered++
			}
		}
		if entered < n {
			return fmt.Errorf("only %d of %d requests were served", entered, n)
		}
		return nil
	}}
}

func permissionSpace(before func(own, other uint64, self, from sim.NodeID) bool) sim.Space {
	return sim.Space{
		Nodes:      nodes(3, func(int) sim.Process { return &permission{entries: 1, before: before} }),
		Timers:     -1,
		Properties: []sim.Property{sim.MutualExclusion("cs"), served(3)},
	}
}

func explore(t *testing.T, s sim.Space) *sim.Exploration {
	t.Helper()
	x, err := sim.Explore(t.Context(), s)
	if err != nil {
		t.Fatal(err)
	}
	t.Log(x)
	return x
}

// Three processes, one request each: safe and live in every order. With one crash it is safe, and not live: the crash
// of one blocks the others, which is the algorithm's known price.
func TestExplorePermission(t *testing.T) {
	s := permissionSpace(nil)
	s.Count = true
	x := explore(t, s)
	for _, v := range x.Verdicts {
		if v.Outcome != audit.OK {
			t.Error(v)
		}
	}
	if x.Interleavings < 1e6 || x.States < 300 {
		t.Errorf("%g interleavings of %d states are too few to be all", x.Interleavings, x.States)
	}
	if quick := explore(t, permissionSpace(nil)); quick.States != x.States || quick.Moves >= x.Moves {
		t.Errorf("without counting: %d states by %d moves, want %d by fewer than %d", quick.States, quick.Moves, x.States, x.Moves)
	}
	s = permissionSpace(nil)
	s.Crashes, s.Timers = 1, 1
	s.Properties = s.Properties[:1]
	if x := explore(t, s); x.Violated() || x.Verdicts[0].Outcome != audit.OK {
		t.Errorf("with a crash and a timer against a message: %v", x.Verdicts)
	}
	s = permissionSpace(nil)
	s.Crashes = 1
	x = explore(t, s)
	if x.Verdicts[1].Outcome != audit.Violated || x.Verdicts[0].Outcome != audit.Unknown {
		t.Errorf("a crash blocks: got %v", x.Verdicts)
	}
	if n := len(x.Counterexample.Moves); n > 12 || !strings.Contains(strings.Join(x.Counterexample.Moves, "; "), "crash") {
		t.Errorf("the counterexample has %d moves: %v", n, x.Counterexample.Moves)
	}
}

// A comparison that forgets the ids lets two in. What comes back is short, and its script runs to the same end.
func TestExploreFindsTheTie(t *testing.T) {
	x := explore(t, permissionSpace(func(own, other uint64, _, _ sim.NodeID) bool { return own < other }))
	if !x.Violated() || x.Verdicts[0].Outcome != audit.Violated {
		t.Fatalf("not found: %v", x.Verdicts)
	}
	if want := "after 11 moves P1 and P2 are in cs at once"; x.Verdicts[0].Sentence != want {
		t.Errorf("got %s, want %s", x.Verdicts[0].Sentence, want)
	}
	checkCounterexample(t, x.Counterexample, 11)
	if overlaps(x.Counterexample.Log) == 0 {
		t.Error("the script does not come to the violation")
	}
}

// Whoever thinks before asking asks by a timer. Two requests of the same stamp are there only if timers may run out while
// messages are under way: a comparison that forgets the ids passes for right without that.
func TestExploreLetsTimersRunOutAtAnyTime(t *testing.T) {
	forgets := func(own, other uint64, _, _ sim.NodeID) bool { return own < other }
	for name, c := range map[string]struct {
		before func(own, other uint64, self, from sim.NodeID) bool
		timers int
		want   audit.Outcome
	}{
		"right":                 {nil, 0, audit.OK},
		"wrong":                 {forgets, 0, audit.Violated},
		"wrong, any number":     {forgets, -1, audit.Violated},
		"wrong, one early":      {forgets, 1, audit.Violated},
		"wrong, with them last": {forgets, sim.TimersLast, audit.OK},
	} {
		x := explore(t, sim.Space{Timers: c.timers, Properties: []sim.Property{sim.MutualExclusion("cs")},
			Nodes: nodes(3, func(int) sim.Process { return &permission{entries: 1, think: ms, before: c.before} })})
		if got := x.Verdicts[0]; got.Outcome != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

// checkCounterexample holds that a counterexample has so many moves and that its script, read from its text, runs to its
// log.
func checkCounterexample(t *testing.T, c *sim.Counterexample, moves int) {
	t.Helper()
	if len(c.Moves) != moves {
		t.Errorf("%d moves, want %d: %v", len(c.Moves), moves, c.Moves)
	}
	config := c.Config
	var err error
	if config.Script, err = sim.ReadScript(strings.NewReader(c.Config.Script.String()), "counterexample"); err != nil {
		t.Fatal(err)
	}
	again, err := sim.Run(config)
	if err != nil {
		t.Fatal(err)
	}
	if !again.Log.Equal(c.Log) {
		t.Error("the script comes to another log")
	}
}

// shout sends two messages to all, and hears those of the others.
type shout struct {
	sends int
	heard []said
}

type said struct {
	By sim.NodeID
	N  int
}

func (said) Type() string     { return "said" }
func (s said) String() string { return fmt.Sprintf("said(%d)", s.N) }

func (p *shout) Start(env *sim.Env) {
	for n := range p.sends {
		env.Broadcast(said{env.Self(), n})
	}
}

func (p *shout) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	p.heard = append(p.heard, m.(said))
	env.Record(trace.KindDeliver, trace.S("msg", fmt.Sprint(m)))
}

func (p *shout) Timeout(*sim.Env, string) {}

var inOrder = sim.Property{Name: "heard in the order of sending", Always: func(v *sim.View) error {
	for i := range v.Nodes() {
		p, ok := v.Process(sim.NodeID(i)).(*shout)
		if !ok {
			continue
		}
		for _, by := range []sim.NodeID{0, 1, 2} {
			n := -1
			for _, s := range p.heard {
				if s.By == by && s.N <= n {
					return fmt.Errorf("%s hears %v of %s after %d", v.Name(sim.NodeID(i)), s, v.Name(by), n)
				} else if s.By == by {
					n = s.N
				}
			}
		}
	}
	return nil
}}

// Order on a channel is what FIFO gives, and what is not there without it, with a copy, and is after a loss.
func TestExploreChannels(t *testing.T) {
	space := func(change func(s *sim.Space)) sim.Space {
		s := sim.Space{Nodes: nodes(3, func(i int) sim.Process { return &shout{sends: max(0, 2-i)} }), Properties: []sim.Property{inOrder}}
		change(&s)
		return s
	}
	for name, c := range map[string]struct {
		change func(s *sim.Space)
		moves  int // of the counterexample; 0 for none
	}{
		"not FIFO": {func(*sim.Space) {}, 4},
		"FIFO":     {func(s *sim.Space) { s.FIFO = true }, 0},
		"a loss":   {func(s *sim.Space) { s.FIFO, s.Losses = true, 1 }, 0},
		"a copy":   {func(s *sim.Space) { s.FIFO, s.Duplicates = true, 1 }, 5},
		"restart":  {func(s *sim.Space) { s.FIFO, s.Crashes, s.Restarts = true, 1, 1 }, 7},
	} {
		x := explore(t, space(c.change))
		if x.Violated() != (c.moves > 0) {
			t.Errorf("%s: got %v", name, x.Verdicts)
			continue
		}
		if x.Violated() {
			checkCounterexample(t, x.Counterexample, c.moves)
			t.Log(name, x.Counterexample.Moves)
		}
	}
}

// Limits end an exploration in Unknown, with the reason; a circle is followed once.
func TestExploreLimits(t *testing.T) {
	s := permissionSpace(nil)
	s.MaxStates = 50
	if x := explore(t, s); x.Verdicts[0].Outcome != audit.Unknown || !strings.HasPrefix(x.Verdicts[0].Sentence, "the limit of 50 states was reached") {
		t.Errorf("states: got %v", x.Verdicts)
	}
	s = permissionSpace(nil)
	s.MaxMoves = 5
	if x := explore(t, s); x.Verdicts[0].Outcome != audit.Unknown || x.Interleavings != 0 {
		t.Errorf("moves: got %v", x.Verdicts)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	s = permissionSpace(nil)
	if x, err := sim.Explore(ctx, s); err != nil || x.Verdicts[0].Outcome != audit.Unknown {
		t.Errorf("interrupted: got %v, %v", x.Verdicts, err)
	}
	token := sim.Space{Nodes: nodes(3, func(i int) sim.Process {
		return &told{
			start:   func(env *sim.Env) { env.Send((env.Self()+1)%3, word("token")) },
			receive: func(env *sim.Env, _ sim.NodeID, m sim.Message) { env.Send((env.Self()+1)%3, m) },
		}
	}), Properties: []sim.Property{{Name: "none", Always: func(*sim.View) error { return nil }}}}
	if x := explore(t, token); x.Verdicts[0].Outcome != audit.OK || x.Interleavings != 0 {
		t.Errorf("a token that goes round: got %v and %v interleavings, want OK and 0", x.Verdicts, x.Interleavings)
	}
}

func TestExploreErrors(t *testing.T) {
	_, err := sim.Explore(t.Context(), sim.Space{Crashes: -1, Timers: -3, MaxStates: -1, Properties: []sim.Property{{Name: "x"}}})
	for _, want := range []string{"Crashes = -1; must be 0 or more", "Timers = -3; must be -2 or more", "MaxStates = -1; must be 1 or more",
		"property 0 (x) must have a name and a check function"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("the error lacks %q: %v", want, err)
		}
	}
	if _, err := sim.Explore(t.Context(), sim.Space{}); err == nil || err.Error() !=
		"sim: there are no processes; need at least one" {
		t.Errorf("no nodes: got %v", err)
	}
	crowd := sim.Space{Nodes: nodes(101, func(int) sim.Process { return &told{} })}
	if _, err := sim.Explore(t.Context(), crowd); err == nil || !strings.Contains(err.Error(), "at most 100") {
		t.Errorf("101 nodes: got %v", err)
	}
	withMap := sim.Space{Nodes: nodes(1, func(int) sim.Process { return &forgetful{seen: map[int]bool{}} })}
	want := "sim: explore: *sim_test.forgetful.seen is a map, whose content has no defined order; use another type, " +
		"such as a slice"
	if _, err := sim.Explore(t.Context(), withMap); err == nil || err.Error() != want {
		t.Errorf("a map: got %v, want %s", err, want)
	}
}

type forgetful struct {
	told
	seen map[int]bool
}

// What processes record is there for properties, in order, with its actor.
func TestViewRecorded(t *testing.T) {
	var got []string
	s := sim.Space{Nodes: nodes(2, func(i int) sim.Process {
		return &told{start: func(env *sim.Env) {
			env.State("idle", "busy")
			env.Begin("x")
			env.Local("e", "done", trace.S("more", "1"))
		}}
	}), Properties: []sim.Property{{Name: "look", Finally: func(v *sim.View) error {
		for _, e := range v.RecordedComparing() {
			got = append(got, e.String())
		}
		if in := v.In("x"); !slices.Equal(in, []sim.NodeID{0, 1}) || v.Flying() != 0 || v.Down(0) {
			return fmt.Errorf("in x: %v", in)
		}
		return nil
	}}}}
	if x := explore(t, s); x.Violated() {
		t.Error(x.Verdicts)
	}
	want := "1 | P1 | state | from=idle to=busy; 1 | P1 | begin | span=x; 1 | P1 | local | id=e text=done more=1; " +
		"2 | P2 | state | from=idle to=busy; 2 | P2 | begin | span=x; 2 | P2 | local | id=e text=done more=1"
	if text := strings.Join(got, "; "); text != want {
		t.Errorf("got %s, want %s", text, want)
	}
}

// What a property was shown stays as it was: package protocol knows by its address that it has judged it.
func TestRecordsStayAsTheyWereShown(t *testing.T) {
	var shown [][]trace.Event
	var texts []string
	s := causalSpace(correctly)
	s.Properties = []sim.Property{{Name: "look", Always: func(v *sim.View) error {
		shown, texts = append(shown, v.Recorded()), append(texts, fmt.Sprint(v.Recorded()))
		return nil
	}}}
	explore(t, s)
	for i, events := range shown {
		if got := fmt.Sprint(events); got != texts[i] {
			t.Fatalf("state %d: got %s, want %s", i, got, texts[i])
		}
	}
}

// What may be lost, what is lost at once, and who may crash, is as the space says. A counterexample's script has it all.
func TestExploreRisks(t *testing.T) {
	heard := func(n int) sim.Property {
		return sim.Property{Name: "all is heard", Finally: func(v *sim.View) error {
			if got := len(v.Recorded()); got < n {
				return fmt.Errorf("%d of %d deliveries", got, n)
			}
			return nil
		}}
	}
	only := func(to sim.NodeID, risk sim.Risk) func(_, _ sim.NodeID, _ sim.Message) sim.Risk {
		return func(_, at sim.NodeID, _ sim.Message) sim.Risk {
			if at == to {
				return risk
			}
			return 0
		}
	}
	for name, c := range map[string]struct {
		change func(s *sim.Space)
		moves  string // that the counterexample has; "" for no counterexample
	}{
		"any may be lost":         {func(s *sim.Space) { s.Losses = 1 }, "lose said(0) from P1 to P"},
		"one may":                 {func(s *sim.Space) { s.Losses, s.Risks = 1, only(1, sim.MayBeLost) }, "lose said(0) from P1 to P2"},
		"none of those sent may":  {func(s *sim.Space) { s.Losses, s.Risks = 1, only(0, sim.MayBeLost) }, ""},
		"doubling is no loss":     {func(s *sim.Space) { s.Losses, s.Risks = 1, only(1, sim.MayBeDoubled) }, ""},
		"lost at once":            {func(s *sim.Space) { s.Risks = only(1, sim.IsLost) }, "P3 receives said(0) from P1"},
		"any may crash":           {func(s *sim.Space) { s.Crashes = 1 }, "crash P"},
		"the one that may crash":  {func(s *sim.Space) { s.Crashes, s.Crashing = 1, []sim.Fault{sim.CrashAndLose("P3")} }, "crash P3"},
		"nobody that may crashes": {func(s *sim.Space) { s.Crashes, s.Crashing = 1, []sim.Fault{} }, ""},
	} {
		s := sim.Space{Nodes: nodes(3, func(i int) sim.Process { return &shout{sends: max(0, 1-i)} }), Properties: []sim.Property{heard(2)}}
		if c.change(&s); strings.HasPrefix(c.moves, "crash") {
			s.Properties = []sim.Property{{Name: "nobody is down", Always: func(v *sim.View) error {
				for i := range v.Nodes() {
					if v.Down(sim.NodeID(i)) {
						return fmt.Errorf("%s is down", v.Name(sim.NodeID(i)))
					}
				}
				return nil
			}}}
		}
		x := explore(t, s)
		if x.Violated() != (c.moves != "") {
			t.Errorf("%s: got %v", name, x.Verdicts)
			continue
		}
		if x.Violated() {
			checkCounterexample(t, x.Counterexample, len(x.Counterexample.Moves))
			if moves := strings.Join(x.Counterexample.Moves, "; "); !strings.Contains(moves, c.moves) {
				t.Errorf("%s: got %s", name, moves)
			}
			if text := x.Counterexample.Config.Script.String(); name == "lost at once" && !strings.Contains(text, "message P1 -> P2 #1 lost loss") ||
				name == "the one that may crash" && !strings.Contains(text, "crash P3 ") {
				t.Errorf("%s: got the script\n%s", name, text)
			}
		}
	}
	s := sim.Space{Nodes: nodes(1, func(int) sim.Process { return &shout{} }), Crashing: []sim.Fault{sim.Crash("P9")}}
	if _, err := sim.Explore(t.Context(), s); err == nil || !strings.Contains(err.Error(),
		"must be a crash fault on an existing process") {
		t.Errorf("a crash of nobody: got %v", err)
	}
}

// alarms rings what it is told, by a timer of that name.
type alarms struct{}

type alarm string

func (a alarm) Type() string { return string(a) }

func (alarms) Start(env *sim.Env) {
	if env.Self() == 0 {
		env.Send(1, alarm("x"))
		env.Send(1, alarm("y"))
	}
}

func (alarms) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) { env.SetTimer(m.Type(), 0) }
func (alarms) Timeout(env *sim.Env, timer string)                { env.Note(timer) }

// Two timers of one node are two, although each is the first that was set.
func TestExploreTellsTimersApart(t *testing.T) {
	for _, one := range []string{"x", "y"} {
		x := explore(t, sim.Space{Nodes: nodes(2, func(int) sim.Process { return alarms{} }), Losses: 1,
			Properties: []sim.Property{{Name: "not " + one + " alone", Finally: func(v *sim.View) error {
				if text, _ := v.Recorded()[0].Get("text"); len(v.Recorded()) == 1 && text == one {
					return fmt.Errorf("%s alone", one)
				}
				return nil
			}}}})
		if !x.Violated() {
			t.Errorf("%s: never rings alone", one)
		}
	}
}
