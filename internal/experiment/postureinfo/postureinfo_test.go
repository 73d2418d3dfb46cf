package postureinfo

import (
	"slices"
	"strings"
	"testing"

	"fence/fencekit/lease"
)

func TestEveryPostureHasACompleteRow(t *testing.T) {
	if len(Table) != len(lease.Postures()) {
		t.Errorf("the table has %d rows for %d postures", len(Table), len(lease.Postures()))
	}
	labels := map[string]bool{}
	for _, p := range lease.Postures() {
		i := slices.IndexFunc(Table, func(row Row) bool { return row.Posture == p })
		if i < 0 || Table[i].Rule == nil {
			t.Errorf("%s: add a row with its rule to Table", p.Name)
			continue
		}
		row := Table[i]
		if row.Label == "" || labels[row.Label] {
			t.Errorf("%s: label %q is empty or used twice", p.Name, row.Label)
		}
		labels[row.Label] = true
		for _, other := range Table {
			if (other.Posture.Rule == p.Rule) != (other.Rule.Storage == row.Rule.Storage) || row.Rule.Storage == "" {
				t.Errorf("%s and %s: each rule needs a Storage label of its own", p.Name, other.Posture.Name)
			}
		}
		if (row.Rule.Limit == nil) == (row.Rule.Needs == "") {
			t.Errorf("%s: the rule needs exactly one of Limit and Needs", p.Name)
		}
	}
}

// The table must describe what the engine does, for an older, an equal and a newer token, live or not.
func TestRowsAgreeWithTheEngine(t *testing.T) {
	const stored = 5
	for _, row := range Table {
		resource := lease.NewResource(row.Posture.Rule, lease.OnWrites)
		resource.Apply(&lease.Write{Token: stored})
		refusals := 0
		for i := range 6 {
			w := lease.Write{Client: 1, Token: stored - 1 + int64(i/2), Live: i%2 == 0}
			admitted := resource.Admits(&w)
			if limit := row.Rule.Limit; limit != nil && admitted != (stored <= limit(w.Token)) {
				t.Errorf("%s: Limit(%d) = %d disagrees with the engine", row.Posture.Name, w.Token, limit(w.Token))
			}
			if admitted {
				continue
			}
			refusals++
			if row.Rule.Refusal == nil {
				t.Fatalf("%s: the rule refuses writes, but has no Refusal", row.Posture.Name)
			}
			if reason := row.Rule.Refusal(w.Token, stored); reason.Story == "" || reason.Label == "" {
				t.Errorf("%s: token %d is refused with an incomplete reason: %+v", row.Posture.Name, w.Token, reason)
			}
		}
		if refusals == 6 || (refusals == 0) != (row.Posture.Rule == lease.Always) {
			t.Errorf("%s: refuses %d of 6 writes; does Rule.admits have its case?", row.Posture.Name, refusals)
		}
	}
}

func TestTheTableAndTheEngineKnowTheSameRules(t *testing.T) {
	params := lease.Default()
	for rule := lease.Rule(-2); rule < 20; rule++ {
		p := lease.Posture{Name: "mine", Rule: rule}
		_, engine := lease.Log(lease.Draw(&params, 1), p)
		table := Validate(p)
		if (engine == nil) != (table == nil) {
			t.Errorf("rule %d: the engine says %v, and the table says %v", rule, engine, table)
		}
		if table != nil && !strings.Contains(table.Error(), `posture "mine"`) {
			t.Errorf("rule %d: %q does not name the posture", rule, table)
		}
	}
}
