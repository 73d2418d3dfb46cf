package families_test

import (
	"fmt"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/families"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/golden"
)

// In each of these runs, a sentence written for a run without faults would be false.
func TestVerdictsAfterFaults(t *testing.T) {
	var b strings.Builder
	for _, c := range []struct {
		name  string
		seed  uint64
		fault string
	}{
		{"multicast/sequencer", 1, "at 0s crash S"},
		{"multicast/sequencer", 1, "at 0s crash P1"},
		{"termination/tanenbaum", 1, "at 5ms crash P1"},
		{"termination/dijkstra-scholten", 3, "at 23.582ms crash P3"},
		{"termination/dijkstra-scholten", 1, "at 0s lose 1 for 1s"},
		{"clocksync/ntp-broadcast", 1, "at 0s crash P1"},
		{"commit/timeout-commits", 2, "at 0s crash P2"},
		{"deadlock/walk-away", 1, "at 0s lose 0.3 for 5ms"},
		{"deadlock/one-lap", 1, "at 0s crash P2"},
		{"election/bully", 1, "at 3.952ms crash P3"},
		{"election/bully", 1, "at 0s crash P1"},
		{"election/ring-published", 1, "at 32.642ms lose 1 for 2us"},
		{"mutex/token-ring", 3, "at 0s crash P3"},
		{"ordering/partitions", 3, "at 0s lose 0.3 for 5.7ms"},
		{"ordering/two-authorities", 3, "at 5.997ms crash P3"},
		{"snapshot/lai-yang", 2, "at 0s lose 1 for 2.035ms"},
		{"workflow/any-approval", 3, "at 6.889ms lose 0.3 for 35.4ms"},
	} {
		family, algorithm, _ := strings.Cut(c.name, "/")
		f := families.Named(family)
		s := f.Small(algorithm, protocol.Setting{N: 3, Seed: c.seed})
		r, err := f.Run(t.Context(), algorithm, s.With("fault", c.fault))
		if err != nil {
			t.Fatal(err)
		}
		fmt.Fprintf(&b, "%s, %s\n", c.name, c.fault)
		for _, v := range f.Judge(r.Log, protocol.Ended(r.Log)) {
			fmt.Fprintf(&b, "  %v\n", v)
		}
	}
	golden.Check(t, "testdata/verdicts.txt", b.String())
}

// A multicast is all or none only if every member delivers it, its sender too. The witness is a real delivery.
func TestAllOrNoneFollowsTheDeliveries(t *testing.T) {
	f := families.Named("multicast")
	for _, a := range f.Algorithms {
		for seed := range uint64(30) {
			s := protocol.Setting{N: 3, Seed: seed + 1}.With("senders", "1").With("posts", "1").With("answers", "0")
			r, err := f.Run(t.Context(), a.Name, s.With("fault", "at 0s lose 0.2 for 10s"))
			if err != nil {
				t.Fatal(err)
			}
			delivers := map[string]bool{}
			for _, e := range r.Log.Events {
				if e.Kind == trace.KindDeliver {
					delivers[e.Actor] = true
				}
			}
			v := f.JudgeBy("all or none", r.Log, true)
			if (v.Outcome == audit.OK) != (len(delivers) == 3) {
				t.Errorf("%s, seed %d: %v deliver, and the verdict is %v", a.Name, s.Seed, delivers, v)
			}
			if v.Outcome == audit.Violated && (len(v.Witness) == 2) != (len(delivers) > 0) {
				t.Errorf("%s, seed %d: %v deliver, and the witness is %v", a.Name, s.Seed, delivers, v.Witness)
			}
		}
	}
}
