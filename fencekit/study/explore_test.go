package study

import (
	"fmt"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/election"
	"fence/fencekit/mutex"
	"fence/fencekit/protocol"
	"fence/internal/label"
)

func ExampleExplore() {
	t := Explore(&mutex.Family, "algorithm=coordinator,ricart-agrawala", "n=2")
	fmt.Print(t.Select(mutex.Exclusion, mutex.Fairness))
	// Output:
	// algorithm        mutual exclusion  fair by happens-before
	// coordinator      holds             violated
	// ricart-agrawala  holds             holds
	// A search of all message orders in a small workload: 2 processes.
}

func TestExploreWithCrashes(t *testing.T) {
	for arg, want := range map[string]string{"crashes=0": "holds", "crashes=1": "violated"} {
		table := Explore(&mutex.Family, "algorithm=ricart-agrawala", "n=2", arg)
		if got := table.column(mutex.Liveness).Text(0); got != want {
			t.Errorf("%s: got %q, want %q", arg, got, want)
		}
	}
}

func TestExploreClaimsOnlyWhatItFound(t *testing.T) {
	a := &protocol.Algorithm{Breaks: []string{"fair"}}
	for want, got := range map[string]string{
		"violated":               outcomeText(a, audit.Verdict{Outcome: audit.Violated}, false),
		"search incomplete":      outcomeText(a, audit.Verdict{Outcome: audit.OK}, false),
		"not tested":             outcomeText(a, audit.Verdict{Outcome: audit.Unknown}, true),
		"holds here, not always": outcomeText(a, audit.Verdict{Outcome: audit.OK, Property: "fair"}, true),
	} {
		if got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestExploreRejectsWrongArguments(t *testing.T) {
	for arg, want := range map[string]string{
		"n": "a name and its values", "n=2,3": "one whole number", "crashes=-1": "0 or more", "crashs=1": `"crashes"`,
		"algorithm=maekwa": `"maekawa"`, "algorithm=maekawa,maekawa": "twice",
	} {
		if got := mistake(func() { Explore(&mutex.Family, arg) }); !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q in it", arg, got, want)
		}
	}
}

func TestARuleNamesItsColumn(t *testing.T) {
	for rows, suffix := range map[string]string{"rows=means": "_pct", "rows=runs": ""} {
		table := SweepFamily(&election.Family, "algorithm=ring", "runs=2", rows)
		for _, word := range []string{election.NoCircle, label.Rule(election.NoCircle), "termination"} {
			if got := table.Select(word); !got.f.Has("violated_no_election_circles" + suffix) {
				t.Errorf("%s: %q selects %v", rows, word, got.f.Columns())
			}
		}
	}
}
