package lease

import (
	"math/rand/v2"
	"strings"
	"testing"
)

func TestEveryPostureAndRuleHasACompleteRow(t *testing.T) {
	labels := map[string]bool{"": true}
	for _, p := range Postures() {
		if labels[p.Label()] || p.Phrase() == "" {
			t.Errorf("%s: its row in postureRows needs a phrase, and a label of its own", p.Name)
		}
		labels[p.Label()] = true
	}
	for r := range numRules {
		if labels[r.Storage()] {
			t.Errorf("rule %d: its row in rules needs a storage label of its own", r)
		}
		labels[r.Storage()] = true
		if _, ok := r.Limit(1); ok != (r.Needs() == "") {
			t.Errorf("rule %d: its row in rules needs exactly one of limit and needs", r)
		}
	}
}

// The table must describe what the engine does, for an older, an equal and a newer token, live or not.
func TestRulesAgreeWithTheEngine(t *testing.T) {
	const stored = 5
	for r := range numRules {
		resource := NewResource(r, OnWrites)
		resource.Apply(&Write{Token: stored})
		refusals := 0
		for i := range 6 {
			w := Write{Client: 1, Token: stored - 1 + int64(i/2), Live: i%2 == 0}
			admitted := resource.Admits(&w)
			if limit, ok := r.Limit(w.Token); ok && admitted != (stored <= limit) {
				t.Errorf("rule %d: Limit(%d) = %d disagrees with the engine", r, w.Token, limit)
			}
			if admitted {
				continue
			}
			refusals++
			if reason := r.Refusal(w.Token, stored); reason.Story == "" || reason.Label == "" {
				t.Errorf("rule %d: token %d is refused with an incomplete reason: %+v", r, w.Token, reason)
			}
		}
		if refusals == 6 || (refusals == 0) != (r == Always) {
			t.Errorf("rule %d: refuses %d of 6 writes; does Rule.admits have its case?", r, refusals)
		}
	}
}

func TestValidateAndTheEngineKnowTheSameRules(t *testing.T) {
	params := Default()
	for rule := Rule(-2); rule < 20; rule++ {
		p := Posture{Name: "mine", Rule: rule}
		_, engine := Log(Draw(&params, 1), p)
		err := p.Validate()
		if (engine == nil) != (err == nil) {
			t.Errorf("rule %d: the engine says %v, and Validate says %v", rule, engine, err)
		}
		if err != nil && !strings.Contains(err.Error(), `posture "mine"`) {
			t.Errorf("rule %d: %q does not name the posture", rule, err)
		}
	}
}

// Tables print an exact 0 where Prevents holds, so no trial may ever count such an event.
func TestWhatAPosturePreventsNeverHappens(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	postures := Postures()
	var seen Counts
	for range 100 {
		p := randomParams(rng)
		for i, counts := range total(p, 5, postures...) {
			for k := range NumCounters {
				seen[k] += counts[k]
				if counts[k] > 0 && postures[i].Prevents(&p, k) {
					t.Fatalf("%s prevents %v, but has %d with %+v", postures[i].Name, k, counts[k], p)
				}
			}
		}
	}
	for _, k := range []Counter{Aborted, UnlockedApplied, WorkDestroyed, NewerOverwritten, SameToken, Refused} {
		if seen[k] == 0 {
			t.Errorf("no trial had %v, so the test says nothing about it", k)
		}
	}
}

func TestPosturesAreFoundByName(t *testing.T) {
	for _, p := range Postures() {
		if got := PostureNamed(p.Name); got != p || !got.IsBuiltIn() {
			t.Errorf("got %+v, want the built-in %+v", got, p)
		}
	}
	if own := PostureNamed("mine"); own != (Posture{Name: "mine"}) || own.IsBuiltIn() {
		t.Errorf("got %+v for a user's posture, want only its name", own)
	}
}
