package families_test

import (
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/families"
)

// A case of any family says what would have prevented it.
func TestEveryRuleAndCounterHasARemedy(t *testing.T) {
	for _, f := range families.All {
		if f.LogName() == "lease" {
			continue // its guards are computed
		}
		var names []string
		for _, r := range f.Rules {
			names = append(names, r.Name)
		}
		for _, c := range f.Counters {
			names = append(names, c.Name)
		}
		for _, name := range names {
			if audit.Remedy(name) == "" {
				t.Errorf("%s: add %q to fencekit/audit/remedies.txt", f.Name, name)
			}
		}
	}
}
