package election

import (
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
)

// TestOneSilenceOfFourCauses has a leader miss a heartbeat because it crashed, is cut off, stands still, or because the network is
// overloaded. What the others see until they suspect it is the same, event for event.
func TestOneSilenceOfFourCauses(t *testing.T) {
	for _, detector := range []string{"heartbeats", "pings"} {
		t.Run(detector, func(t *testing.T) { compareCauses(t, detector) })
	}
}

func compareCauses(t *testing.T, detector string) {
	var first []string
	for cause, fault := range map[string]string{
		"crash":     "at 50ms crash P4",
		"partition": "at 50ms partition P4 <-> P1,P2,P3",
		"pause":     "at 50ms pause P4 for 200ms",
		"overload":  "at 50ms hold P4 <-> P1,P2,P3; at 250ms release",
	} {
		r, err := Family.Run(t.Context(), "bully", protocol.Setting{N: 4, Seed: 1}.With("watch", "400ms").With("detector", detector).With("fault", fault))
		if err != nil {
			t.Fatal(err)
		}
		seen := seenBy("P3", r.Log)
		if len(seen) < 5 || first != nil && !slices.Equal(seen, first) {
			t.Errorf("%s: P3 sees\n%s\nand of another cause\n%s", cause, strings.Join(seen, "\n"), strings.Join(first, "\n"))
		}
		first = seen
		two := Family.JudgeBy(OneLeader, r.Log, true).Outcome == audit.Violated
		if two != (cause != "crash") {
			t.Errorf("%s: two leaders: %t", cause, two)
		}
	}
}

// seenBy returns what a process sees and does until it takes its leader for crashed.
func seenBy(name string, l *trace.Log) (seen []string) {
	for _, e := range l.Events {
		if e.Actor != name || e.Kind == trace.KindDrop { // nobody sees that a message is lost
			continue
		}
		seen = append(seen, e.At.String()+" "+string(e.Kind)+" "+e.First("from")+" "+e.First("type"))
		if e.Kind == trace.KindNote {
			return seen
		}
	}
	return nil
}
