package sim_test

import (
	"slices"
	"testing"
	"time"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

type speaker struct {
	sim.Passive
	start func(*sim.Env)
}

func (s speaker) Start(env *sim.Env)                      { s.start(env) }
func (speaker) Receive(*sim.Env, sim.NodeID, sim.Message) {}

func speak(t *testing.T, explain bool, start func(*sim.Env)) (said []string) {
	r, err := sim.Run(sim.Config{Log: true, Explain: explain,
		Nodes: []sim.Node{{Name: "A", New: func() sim.Process { return speaker{start: start} }}}})
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range r.Log.Events {
		if e.Kind == trace.KindSay && e.First("text", "state") != "" {
			said = append(said, e.First("text", "state"))
		}
	}
	return said
}

func TestSayPrintsItsArguments(t *testing.T) {
	said := speak(t, true, func(env *sim.Env) {
		env.Say("%d < %d: defers %v", uint64(8), 12, env.Self())
		env.Show("%v %v %v", []sim.NodeID{0, 0}, []uint64{1, 0}, []string{"x", "y"})
		env.Say("%v %.1f %t %s", 1500*time.Millisecond, 0.25, true, "100%d")
		env.Say("%v", struct{}{})
	})
	if want := []string{"8 < 12: defers A", "A, A [1,0] x, y", "1.5s 0.2 true 100%d", "%!(struct)"}; !slices.Equal(said, want) {
		t.Errorf("said %q, want %q", said, want)
	}
}

func TestWordsThatNobodyAsksForAllocateNothing(t *testing.T) {
	testenv.Slow(t)
	said := speak(t, false, func(env *sim.Env) {
		n, name, ids := uint64(1000+env.Nodes()), env.Name(0), make([]sim.NodeID, env.Nodes())
		if allocations := testing.AllocsPerRun(10, func() {
			env.Say("%d %s %v %v", n, name, ids, time.Duration(n))
			env.Show("%d", n)
		}); allocations != 0 {
			t.Errorf("%v allocations", allocations)
		}
	})
	if said != nil {
		t.Errorf("the log has %q", said)
	}
}
