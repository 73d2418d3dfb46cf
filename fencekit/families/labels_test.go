package families

import (
	"strings"
	"testing"

	"fence/internal/colname"
)

func TestEveryMeasureAndKnobHasALabel(t *testing.T) {
	for _, f := range All {
		seen := map[string]bool{"": true}
		for _, m := range f.Measures {
			if seen[m.Label] {
				t.Errorf("%s: measure %s needs a label of its own, but has %q", f.Name, m.Name, m.Label)
			}
			seen[m.Label] = true
			_, unit := colname.Split(m.Label)
			if (m.Share || strings.HasSuffix(m.Name, "_pct")) && !strings.Contains(unit, " of ") {
				t.Errorf("%s: the label %q must say of what it is a share", f.Name, m.Label)
			}
		}
		for _, k := range f.AllKnobs() {
			if k.Label == "" {
				t.Errorf("%s: knob %s has no label", f.Name, k.Name)
			}
		}
	}
}
