package renewal

import (
	"testing"
	"time"

	"fence/fencekit/recordings"
)

// A lease that every section outlasts loses nothing to pauses. The search for a longer one must still allow for them.
func TestProposalDoesNotDependOnHowShortTheLeaseIs(t *testing.T) {
	pauses, err := recordings.LoadPauses("a", holding("pause_s\n20\n"), 1000*time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	var proposed []time.Duration
	for _, lasts := range []time.Duration{2 * time.Second, 50 * time.Second} {
		l := preset(t, "redlock")
		l.Lasts, l.Work = lasts, every("uniform(40s,60s)")
		q := Question{Lease: l, WriteEvery: time.Second, Target: 1, Stops: []recordings.Stops{pauses}}
		a, err := q.answer(500)
		if err != nil || a.Proposed == nil {
			t.Fatalf("no settings from a lease of %v: %v", lasts, err)
		}
		proposed = append(proposed, a.Proposed.Lasts)
	}
	if proposed[0] != proposed[1] {
		t.Errorf("proposed %v, want the same lease twice", proposed)
	}
}
