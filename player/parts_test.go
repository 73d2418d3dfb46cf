package player

import (
	"strings"
	"testing"
	"time"

	"fence/fencekit"
	"fence/fencekit/lease"
)

// If every check aborts, the race must end at the first margin of the dial, as the counts below it say.
func TestARaceFollowsAChangedModel(t *testing.T) {
	e := fencekit.New()
	picked, err := fencekit.Pick(t.Context(), e, fencekit.PauseWindow)
	if err != nil {
		t.Fatal(err)
	}
	picked.Phenomenon = fencekit.Destroyed // so that the race is framed without a check
	stock, err := newRace(e, picked)
	if err != nil {
		t.Fatal(err)
	}
	e.Parts = func() lease.Parts {
		return lease.Parts{Judge: func(t *lease.Timeline, p lease.Posture, each lease.Observer) lease.Counts {
			return lease.Fates(t, p, time.Hour, each)
		}}
	}
	changed, err := newRace(e, picked)
	if err != nil {
		t.Fatal(err)
	}
	if stock.stretches[1].runs[0].isAborted || !changed.stretches[1].runs[0].isAborted {
		t.Errorf("got the outcomes %v, and in the changed model %v", stock.outcomes, changed.outcomes)
	}
	if f, err := changed.figure(); err != nil || !strings.Contains(f.Caption, "Parts replaces Judge") {
		t.Errorf("got error %v, or a caption that does not name the change", err)
	}
}
