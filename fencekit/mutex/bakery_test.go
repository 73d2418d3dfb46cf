package mutex

import (
	"testing"

	"fence/fencekit/protocol"
	"fence/fencekit/trace"
)

func TestBakeryEntersOncePerRequestDespiteDuplicates(t *testing.T) {
	for seed := range uint64(10) {
		s := protocol.Setting{N: 3, Seed: seed + 1}.With("fault", "at 0s duplicate 0.5 for 10s")
		run, err := Family.Run(t.Context(), "bakery", s)
		if err != nil {
			t.Fatal(err)
		}
		hasAsked := map[string]bool{}
		for _, e := range run.Log.Events {
			switch e.Kind {
			case trace.KindRequest:
				hasAsked[e.Actor] = true
			case trace.KindBegin:
				if !hasAsked[e.Actor] {
					t.Fatalf("seed %d: %s enters at %v without a new request", s.Seed, e.Actor, e.At)
				}
				hasAsked[e.Actor] = false
			}
		}
	}
}
