package sim_test

// What is part of a state, and which moves there are: an exploration that leaves something out says that all is well.

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/clock"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// The order in which two processes ask is part of a state where a property asks for it.
func TestExploreKeepsTheOrderOfRecords(t *testing.T) {
	first := sim.Property{Name: "first come, first served", Always: func(v *sim.View) error {
		var asked, served []string
		for _, e := range v.Recorded() {
			switch text, _ := e.Get("text"); text {
			case "ask":
				asked = append(asked, e.Actor)
			case "served":
				served = append(served, e.Actor)
			}
		}
		if len(served) == 2 && served[0] != asked[0] {
			return fmt.Errorf("asked %v, served %v", asked, served)
		}
		return nil
	}}
	// A and B ask when they start; C starts and serves A first and then B, whoever asked first.
	space := sim.Space{Properties: []sim.Property{first}, FIFO: true, Nodes: []sim.Node{
		{Name: "A", New: func() sim.Process { return &client2{} }},
		{Name: "B", New: func() sim.Process { return &client2{} }},
		{Name: "C", New: func() sim.Process { return &server2{} }},
	}}
	x := explore(t, space)
	if !x.Violated() {
		t.Errorf("B may ask first and A is served first, always: got %v", x.Verdicts)
	}
}

type client2 struct{}

func (*client2) Start(env *sim.Env) { env.Note("ask"); env.Send(2, word("ask")) }
func (*client2) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	env.Note("served")
	env.Send(2, word("done"))
}
func (*client2) Timeout(*sim.Env, string) {}

type server2 struct{ asked int }

func (s *server2) Start(*sim.Env) {}
func (s *server2) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	if m.Type() == "ask" {
		if s.asked++; s.asked == 2 {
			env.Send(0, word("go"))
		}
	} else if from == 0 {
		env.Send(1, word("go"))
	}
}
func (s *server2) Timeout(*sim.Env, string) {}

// neverBad explores what B may do with x, y and z of A, which comes to a bad end in one of their orders.
func neverBad(t *testing.T, what string, receiver func() sim.Process, change func(s *sim.Space)) {
	t.Helper()
	bad := sim.Property{Name: "never bad", Always: func(v *sim.View) error {
		for _, e := range v.Recorded() {
			if text, _ := e.Get("text"); text == "bad" {
				return fmt.Errorf("bad")
			}
		}
		return nil
	}}
	s := sim.Space{Properties: []sim.Property{bad}, Nodes: pair(func() sim.Process {
		return &told{start: func(env *sim.Env) {
			env.Send(1, word("x"))
			env.Send(1, word("y"))
			env.Send(1, word("z"))
		}}
	}, receiver)}
	if change != nil {
		change(&s)
	}
	x, err := sim.Explore(t.Context(), s)
	if err != nil {
		t.Errorf("%s: error %v", what, err)
		return
	}
	if !x.Violated() {
		t.Errorf("%s: a violation is there and the verdict is %v", what, x.Verdicts)
	}
}

// nilly tells nil and empty slices apart.
type nilly struct {
	n    int
	list []int
}

func (p *nilly) Start(*sim.Env) {}
func (p *nilly) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	p.n++
	switch m.Type() {
	case "x": // a question is out, and has no answers yet
		p.list = []int{}
	case "y":
		p.list = nil
	case "z":
		if p.n == 3 && p.list != nil { // y, x, z
			env.Note("bad")
		}
	}
}
func (p *nilly) Timeout(*sim.Env, string) {}

func TestExploreTellsNilFromEmpty(t *testing.T) {
	neverBad(t, "nil and empty slice", func() sim.Process { return &nilly{} }, nil)
}

// What a closure remembers is in no state, and is found.
func TestExploreFindsClosures(t *testing.T) {
	_, err := sim.Explore(t.Context(), sim.Space{Nodes: pair(func() sim.Process {
		return &told{start: func(env *sim.Env) { env.Send(1, word("x")); env.Send(1, word("y")); env.Send(1, word("z")) }}
	}, func() sim.Process {
		last := ""
		return &told{receive: func(env *sim.Env, _ sim.NodeID, m sim.Message) {
			if m.Type() == "z" && last == "x" {
				env.Send(0, word("bad"))
			}
			last = m.Type()
		}}
	})})
	if err == nil || !strings.Contains(err.Error(), "must keep all its state in fields, not in closures") {
		t.Errorf("got %v, want that B remembers something in a closure", err)
	}
}

// next has a function as its state: what it does next.
type next struct {
	n    int
	then func(env *sim.Env, m sim.Message)
}

func (p *next) Start(*sim.Env) {}
func (p *next) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if p.n++; p.n == 3 && p.then != nil { // y, x, z
		p.then(env, m)
	}
	p.then = nil
	if m.Type() == "x" {
		p.then = afterX
	}
}
func afterX(env *sim.Env, m sim.Message) {
	if m.Type() == "z" {
		env.Note("bad")
	}
}
func (p *next) Timeout(*sim.Env, string) {}

func TestExploreTellsFunctionsApart(t *testing.T) {
	neverBad(t, "a function as state", func() sim.Process { return &next{} }, nil)
}

// looker looks at its clock, which shows the number of moves.
type looker struct{}

func (looker) Start(env *sim.Env) {
	if env.Self() == 0 {
		env.Send(1, word("write"))
		env.Send(2, word("x"))
	}
}
func (looker) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	if m.Type() == "write" && env.Now() >= clock.WallTime(5*ms) { // the lease is over
		env.Note("bad")
	}
}
func (looker) Timeout(*sim.Env, string) {}

func TestExploreOfProcessesThatReadTheirClocks(t *testing.T) {
	neverBad(t, "a look at the clock", nil, func(s *sim.Space) { s.Nodes = nodes(3, func(int) sim.Process { return looker{} }) })
	neverBad(t, "a look at the clock, every move made", nil, func(s *sim.Space) {
		s.Nodes, s.Count = nodes(3, func(int) sim.Process { return looker{} }), true
	})
}

// payer pays when it starts, and forgets to save that it has a receipt.
type payer struct{ acked bool }

func (p *payer) Start(env *sim.Env) {
	env.Note("pays")
	env.Send(1, word("pay"))
}
func (p *payer) Receive(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	p.acked = true // and forgets to save it
	env.Note("has the receipt")
}
func (p *payer) Timeout(*sim.Env, string) {}

type till struct{}

func (till) Start(*sim.Env)                                       {}
func (till) Receive(env *sim.Env, from sim.NodeID, _ sim.Message) { env.Send(from, word("receipt")) }
func (till) Timeout(*sim.Env, string)                             {}

var paysOnce = sim.Property{Name: "does not pay again what it has a receipt for", Always: func(v *sim.View) error {
	receipt := false
	for _, e := range v.Recorded() {
		text, _ := e.Get("text")
		if text == "has the receipt" {
			receipt = true
		} else if text == "pays" && receipt {
			return fmt.Errorf("pays again")
		}
	}
	return nil
}}

func TestExploreCrashesWhenAllIsQuiet(t *testing.T) {
	x := explore(t, sim.Space{Crashes: 1, Restarts: 1, Properties: []sim.Property{paysOnce},
		Nodes: pair(func() sim.Process { return &payer{} }, func() sim.Process { return till{} })})
	if !x.Violated() {
		t.Errorf("start A, start B, B receives, A receives, crash A, restart A pays again: got %v", x.Verdicts)
	}
}

// A message that reaches a node that is down is lost, in an exploration as in a run.
func TestExploreLosesWhatReachesANodeThatIsDown(t *testing.T) {
	heard := func(n int) error {
		if n == 0 {
			return fmt.Errorf("nobody hears")
		}
		return nil
	}
	talk := func() []sim.Node {
		return pair(func() sim.Process { return &told{start: func(env *sim.Env) { env.Send(1, word("x")) }} },
			func() sim.Process { return &hears{} })
	}
	x := explore(t, sim.Space{Crashes: 1, Restarts: 1, Crashing: []sim.Fault{sim.Crash("B")}, Nodes: talk(),
		Properties: []sim.Property{{Name: "a message is heard, once all is up", Finally: func(v *sim.View) error {
			n := 0
			for _, e := range v.Recorded() {
				if e.Kind == trace.KindNote {
					n++
				}
			}
			if v.Down(1) {
				return nil
			}
			return heard(n)
		}}}})
	r := run(t, sim.Config{Nodes: talk(), Faults: []sim.Fault{sim.At(ms/2, sim.Crash("B")), sim.At(2*ms, sim.Restart("B"))}})
	if inRun := heard(int(r.Count("x").Received)); inRun != nil && !x.Violated() {
		t.Errorf("a run with one crash and one restart: %v; an exploration with one of each: %v", inRun, x.Verdicts)
	}
}

type hears struct{}

func (*hears) Start(*sim.Env)                                    {}
func (*hears) Receive(env *sim.Env, _ sim.NodeID, _ sim.Message) { env.Note("heard") }
func (*hears) Timeout(*sim.Env, string)                          {}

// What does not hold before the first move.
func TestExploreOfWhatNeverHolds(t *testing.T) {
	x, err := sim.Explore(t.Context(), sim.Space{Nodes: pair(silent, silent), Properties: []sim.Property{{Name: "A is up",
		Always: func(v *sim.View) error {
			if v.Process(0) == nil {
				return fmt.Errorf("A is not up")
			}
			return nil
		}}}})
	if err != nil || !x.Violated() {
		t.Errorf("got %v, %v, want a violation after 0 moves", x, err)
	}
}

// A process that draws behind the Env's back is an error, and no panic.
func TestExploreFindsDrawsOfItsOwn(t *testing.T) {
	defer func() {
		if r := recover(); r != nil {
			t.Errorf("a panic that says nothing of the process: %v", r)
		}
	}()
	_, err := sim.Explore(t.Context(), sim.Space{Nodes: nodes(3, func(int) sim.Process {
		return &told{start: func(env *sim.Env) { env.Send(sim.NodeID((int(env.Self())+1+rand.IntN(2))%3), word("x")) }}
	})})
	if err == nil {
		t.Error("no error: a process that draws on its own")
	}
}

// boxed is a message that holds a pointer, of which each execution has another.
type boxed struct{ P *[64]int }

func (boxed) Type() string { return "boxed" }

func TestExploreKeepsNoMessages(t *testing.T) {
	testenv.Slow(t)
	size := func(make func() sim.Message) (int64, int64) {
		before := testenv.LiveHeap()
		most := int64(0)
		s := sim.Space{Nodes: nodes(3, func(int) sim.Process {
			return &told{start: func(env *sim.Env) {
				for range 2 {
					env.Send((env.Self()+1)%3, make())
					env.Send((env.Self()+2)%3, make())
				}
			}}
		}), Duplicates: 2}
		s.Properties = []sim.Property{{Name: "x", Always: func(v *sim.View) error { return nil }}}
		s.Progress = func(_, states int64) {
			most = max(most, testenv.LiveHeap()-before)
		}
		x := explore(t, s)
		return most, x.States
	}
	plain, n := size(func() sim.Message { return word("x") })
	kept, m := size(func() sim.Message { return boxed{new([64]int)} })
	t.Logf("%d states: %d bytes; %d states: %d bytes", n, plain, m, kept)
	if kept > 4*plain {
		t.Errorf("%d states with messages that hold a pointer keep %d bytes, and without %d", n, kept, plain)
	}
}

// Of a span that nobody enters nothing is known.
func TestExploreOfWhatNeverIs(t *testing.T) {
	s := permissionSpace(nil)
	s.Properties = []sim.Property{sim.MutualExclusion("sc"), sim.MutualExclusion("cs")}
	x := explore(t, s)
	if x.Verdicts[0].Outcome != audit.Unknown || x.Verdicts[1].Outcome != audit.OK {
		t.Errorf("got %v, want Unknown for sc and OK for cs", x.Verdicts)
	}
}

// Finally, where no execution has an end.
func TestExploreWithoutAnEnd(t *testing.T) {
	token := sim.Space{Nodes: nodes(3, func(i int) sim.Process { return &ring{} }),
		Properties: []sim.Property{served(3)}}
	if x := explore(t, token); x.Verdicts[0].Outcome == audit.OK {
		t.Errorf("a token goes round and nobody is ever served: got %v", x.Verdicts)
	}
}

type ring struct{}

func (*ring) Start(env *sim.Env) {
	if env.Self() == 0 {
		env.Send(1, word("token"))
	}
}
func (*ring) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) { env.Send((env.Self()+1)%3, m) }
func (*ring) Timeout(*sim.Env, string)                          {}

// The script of a counterexample lets a timer run out though its clock stands still.
func TestCounterexampleOnAStillClock(t *testing.T) {
	n := pair(func() sim.Process {
		return &told{start: func(env *sim.Env) { env.SetTimer("t", ms) }, timeout: func(env *sim.Env, _ string) { env.Note("bad") }}
	}, silent)
	n[0].Clock = clock.Clock{Drift: -clock.MaxRate}
	x := explore(t, sim.Space{Nodes: n, Properties: []sim.Property{{Name: "no note", Always: func(v *sim.View) error {
		if len(v.Recorded()) > 0 {
			return fmt.Errorf("a note")
		}
		return nil
	}}}})
	if !x.Violated() {
		t.Fatalf("got %v", x.Verdicts)
	}
	if got := lines(&sim.Result{Log: x.Counterexample.Log}, trace.KindNote); got == "" {
		t.Errorf("the moves %v violate, and the log of the script has no note:\n%s", x.Counterexample.Moves, x.Counterexample.Config.Script)
	}
}
