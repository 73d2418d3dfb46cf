package sim

import (
	"fmt"
	"testing"

	"fence/fencekit/audit"
)

// A greeter sends a message to every other node when it starts.
type greeter struct{ nodes int }

type greeting struct{}

func (greeting) Type() string { return "greeting" }

func (g *greeter) Start(env *Env) {
	for to := range NodeID(g.nodes) {
		if to != env.Self() {
			env.Send(to, greeting{})
		}
	}
}

func (*greeter) Receive(*Env, NodeID, Message) {}
func (*greeter) Timeout(*Env, string)          {}

func TestAnExplorationStopsAtItsMemoryLimit(t *testing.T) {
	defer func(limit int64) { leastMemory = limit }(leastMemory)
	leastMemory = 1_000_000
	explore := func(n int, maxStates int64) *Exploration {
		anything := Property{Name: "any", Always: func(*View) error { return nil }}
		s := Space{MaxStates: maxStates, Properties: []Property{anything}}
		for i := range n {
			s.Nodes = append(s.Nodes, Node{Name: fmt.Sprint("P", i), New: func() Process { return &greeter{n} }})
		}
		x, err := Explore(t.Context(), s)
		if err != nil {
			t.Fatal(err)
		}
		return x
	}
	if x := explore(3, 5000); x.Verdicts[0].Outcome != audit.OK {
		t.Errorf("3 nodes: got %v, want a complete search", x.Verdicts)
	}
	// A world of 30 nodes takes 15 to 200 kB, and the first execution has 900 moves.
	if x := explore(30, 5000); x.Verdicts[0].Outcome != audit.Unknown || x.States > 100 {
		t.Errorf("30 nodes: got %v after %d states, want it stopped within 100", x.Verdicts, x.States)
	}
	if x := explore(30, 100_000); x.States <= 100 || x.States > 900 {
		t.Errorf("with 20 MB: stopped after %d states, want over 100, but no whole execution", x.States)
	}
}
