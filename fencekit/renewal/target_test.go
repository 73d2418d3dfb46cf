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

// One length says nothing about slower runs, so a limit just above it would be lost again at once.
func TestProposalForAFixedSectionLeavesRoom(t *testing.T) {
	for _, c := range []struct {
		system        string
		section, want time.Duration
	}{
		{"shedlock", 3 * time.Hour, 6 * time.Hour},
		{"shedlock", 6 * time.Minute, 10 * time.Minute}, // today's lease is long enough
		{"redlock", 9 * time.Second, 18 * time.Second},
		{"kafka", 10 * time.Minute, 20 * time.Minute},
		{"sqs", 7 * time.Hour, 7*time.Hour + time.Second}, // SQS allows no more than 12 h
	} {
		l := preset(t, c.system)
		l.Section = c.section
		a, err := Question{Lease: l, WriteEvery: time.Second, Target: 1}.answer(500)
		if err != nil || a.Proposed == nil {
			t.Fatalf("%s: no settings: %v", c.system, err)
		}
		if got := a.Proposed.workLimit(); got != c.want {
			t.Errorf("%s: proposed %v for a section of %v, want %v", c.system, got, c.section, c.want)
		}
	}
}
