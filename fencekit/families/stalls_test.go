package families_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/dist"
	"fence/fencekit/families"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/internal/testenv"
)

// callsSafe reports whether the notes on a run say that its faults can only stop progress.
func callsSafe(excuses []string) bool {
	return slices.ContainsFunc(excuses, func(s string) bool { return strings.Contains(s, "keeps its safety") })
}

func TestFaultsThatOnlyStopProgress(t *testing.T) {
	for _, c := range []struct {
		family, algorithm, fault string
		isSafe                   bool
	}{
		{"consensus", "raft", "at 1ms partition P1 <-> P2,P3", true},
		{"election", "raft", "at 1ms partition P1 <-> P2,P3", true},
		{"commit", "two-phase", "at 1ms partition C <-> P1,P2,P3", true},
		{"mutex", "ricart-agrawala", "at 1ms crash P1", true},
		{"mutex", "ricart-agrawala", "at 0ms lose 1 for 1s", true},
		{"mutex", "lamport-queue", "at 0ms lose 1 for 1s", false}, // a later message may overtake the lost one
		{"mutex", "ricart-agrawala", "at 1ms crash P1; at 2ms restart P1", false},
		{"mutex", "block-nothing", "at 1ms crash P1", false},
		{"election", "bully", "at 1ms partition P1 <-> P2,P3", false}, // each side elects a leader
		{"consensus", "raft", "at 1ms partition P1 <-> P2,P3; at 2ms crash P2 lose; at 3ms restart P2", false},
	} {
		isNamed := func(f *protocol.Family) bool { return f.Name == c.family }
		f := families.All[slices.IndexFunc(families.All, isNamed)]
		setting := protocol.Setting{N: 3, Seed: 1}.With("fault", c.fault).With("until", "2s")
		r := frame.Must(f.Run(t.Context(), c.algorithm, setting))
		if said := f.Excuses(c.algorithm, r.Log, nil); callsSafe(said) != c.isSafe {
			t.Errorf("%s/%s, %s: got %q, want safe = %v", c.family, c.algorithm, c.fault, said, c.isSafe)
		}
	}
}

// No run that is called safe violates a guaranteed rule, unless that rule is about the end of the run.
func TestRunsThatAreCalledSafeAreSafe(t *testing.T) {
	testenv.Slow(t)
	checked := 0
	for _, f := range families.All {
		for _, a := range f.Algorithms {
			if !a.Twin {
				checked += checkSafeRuns(t, f, &a)
			}
		}
	}
	if checked < 1000 {
		t.Errorf("only %d runs were called safe", checked)
	}
}

func checkSafeRuns(t *testing.T, f *protocol.Family, a *protocol.Algorithm) (checked int) {
	const seeds = 20
	forms := []string{
		"at %[1]v crash %[4]s",
		"at %[1]v lose %[6]v for %[3]v",
		"at %[1]v partition %[4]s <-> %[5]s",
		"at %[1]v partition %[4]s -> %[5]s",
		"at %[1]v partition %[4]s <-> %[5]s; at %[2]v heal",
	}
	for seed := range uint64(seeds * len(forms)) {
		s := protocol.Setting{N: cmp.Or(a.N, 3), Seed: seed + 1}
		nodes := frame.Must(f.Config(a.Name, s)).Nodes
		random := dist.NewStream(s.Seed, "faults")
		s = s.With("fault", drawFault(&random, forms[seed/seeds], nodes, 100*time.Millisecond))
		c, err := f.Config(a.Name, s)
		if err != nil {
			t.Fatal(err)
		}
		c.MaxEvents = 1000
		log := frame.Must(f.RunConfig(t.Context(), c)).Log.Frozen()
		if !callsSafe(f.Excuses(a.Name, log, nil)) {
			continue
		}
		checked++
		for i, v := range f.Judge(log, protocol.Ended(log)) {
			isPromised := !slices.Contains(slices.Concat(a.Breaks, a.Waives), v.Property)
			if v.Outcome == audit.Violated && isPromised && !f.Rules[i].Final {
				t.Errorf("fence run %s/%s %s: %v", f.Name, a.Name, s.Flags(), v)
				return checked
			}
		}
	}
	return checked
}
