package election

import (
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// The case that gives bully its name: the highest process is back after the others have held further elections.
func TestTheHighestTakesOverWhenItIsBack(t *testing.T) {
	s := protocol.Setting{N: 4, Seed: 1}.With("delay", "5ms").With("fault", "at 0ms crash P4; at 12ms crash P3; at 200ms restart P4")
	for _, name := range []string{"bully", "ring"} {
		for _, s := range []protocol.Setting{s, s.With("watch", "2s"), s.With("watch", "2s").With("detector", "pings")} {
			l := frame.Must(Family.Run(t.Context(), name, s)).Log
			if v := Family.JudgeBy(Agreed, l,
				protocol.Ended(l)); v.Sentence != "every running process follows P4 (3 checked)" {
				t.Errorf("%s %s: %v", name, s.Flags(), v)
			}
			for _, p := range protocol.Spans(l, office) {
				if p.Actor != "P4" && p.To > 200*time.Millisecond+12*5*time.Millisecond {
					t.Errorf("%s %s: %s leads until %v, more than three rounds after P4 is back", name, s.Flags(), p.Actor, p.To)
				}
			}
		}
	}
}

func TestOthersNoticeWhenTheStarterIsDown(t *testing.T) {
	for _, name := range []string{"bully", "ring"} {
		l := frame.Must(Family.Run(t.Context(), name, protocol.Setting{N: 3, Seed: 1}.With("watch", "2s").With("fault",
			"at 0ms crash P1"))).Log
		if v := Family.JudgeBy(Agreed, l, protocol.Ended(l)); v.Outcome != audit.OK {
			t.Errorf("%s: %v", name, v)
		}
	}
}

// changed is the family with one algorithm, of which something is changed.
func changed(name string, change func(*protocol.Algorithm)) *protocol.Family {
	f := Family
	f.Algorithms = []protocol.Algorithm{*frame.Must(Family.Algorithm(name))}
	change(&f.Algorithms[0])
	return &f
}

// forgetful counts a vote as often as it arrives.
type forgetful struct{ raft }

func (f *forgetful) Receive(env *sim.Env, m *Member, from sim.NodeID, message sim.Message) {
	for i := range f.voters {
		f.voters[i] = env.Self()
	}
	f.raft.Receive(env, m, from, message)
}

// The suite bites: at claims that are too large, and at a fault that only duplicates show.
func TestStrainFindsAndShrinks(t *testing.T) {
	for want, f := range map[string]*protocol.Family{
		"partition": changed("bully", func(a *protocol.Algorithm) { a.Survives.Faults |= protocol.Partition }),
		"restart":   changed("ring", func(a *protocol.Algorithm) { a.Survives.Waives = nil }),
		"duplicate": changed("raft", func(a *protocol.Algorithm) {
			a.Survives.Faults, a.Survives.Knobs = protocol.Duplicates,
				map[string]string{"watch": "400ms", "timeout": "uniform(30ms,35ms)"}
			a.Survives.Within = 100 * time.Millisecond
			a.Nodes = setup{by: func(protocol.Setting, []sim.NodeID, int) Algorithm { return &forgetful{} }, random: true}.nodes
		}),
	} {
		found := frame.Must(f.Strain(t.Context(), f.Algorithms[0].Name, 1000))
		if found == nil {
			t.Errorf("%s: nothing is found", want)
		} else if fault := found.Setting.Knobs["fault"]; !strings.Contains(fault, want) || strings.Count(fault, ";") > 1 {
			t.Errorf("got %s, want one %s", fault, want)
		}
	}
}

func TestARunSaysWhatItCannotBeBlamedFor(t *testing.T) {
	for _, c := range [][3]string{
		{"bully", "at 50ms crash P4", "leaders are watched only until 0ms"},
		{"bully", "at 0ms crash P4; at 100ms restart P4",
			`the algorithm bully does not guarantee "one leader at a time" under such faults`},
		{"bully", "at 0ms partition P1 <-> P2,P3,P4; at 1s heal",
			"a healed partition, so the guarantees of bully may not hold. It tolerates a crash and a restart"},
		{"chang-roberts", "at 0ms lose 1 for 1s",
			"loss, so the guarantees of chang-roberts may not hold. It tolerates no fault"},
		{"raft", "at 0ms crash P1; at 0ms crash P2",
			"with P1 and P2 down for good, raft is safe but may make no progress"},
		{"ring-published", "at 2ms crash P1", "circulates forever"},
		{"bully", "", "no circling messages: Unknown"},
	} {
		r := frame.Must(Family.Run(t.Context(), c[0], protocol.Setting{N: 4, Seed: 1}.With("fault", c[1]).With("until", "30s")))
		verdicts := append(Family.Judge(r.Log, protocol.Ended(r.Log)), r.Verdict)
		said := Family.Excuses(c[0], r.Log, verdicts)
		for _, v := range verdicts {
			said = append(said, v.String())
		}
		if text := strings.Join(said, "\n"); !strings.Contains(text, c[2]) || c[0] == "ring-published" && r.Events > 1000 {
			t.Errorf("%v: got after %d events\n%s", c, r.Events, text)
		}
	}
	r := frame.Must(Family.Run(t.Context(), "raft", protocol.Setting{N: 4, Seed: 1}.With("fault", "at 0ms crash P1")))
	if said := Family.Excuses("raft", r.Log, []audit.Verdict{}); said != nil {
		t.Errorf("of a crash that it survives: got %v", said)
	}
}
