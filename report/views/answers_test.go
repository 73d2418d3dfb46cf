package views

import (
	"testing"

	"fence/fencekit/audit"
)

func TestAnUnknownVerdictDoesNotHold(t *testing.T) {
	got := VerdictAnswer("Here", "rule", []audit.Verdict{{Property: "a", Outcome: audit.OK}, {Property: "b", Outcome: audit.Unknown},
		{Property: "c", Outcome: audit.Violated}})
	if want := `Here, 1 of 3 rules is violated ("c"), 1 holds and 1 is unknown ("b").`; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
