package screens

import (
	"slices"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/families"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
)

// A waived rule is shown as not guaranteed only if it applies, so that a plain run can decide it.
func TestARuleThatDoesNotApplyIsNotListed(t *testing.T) {
	omitted := 0
	for _, f := range families.All {
		for _, a := range f.Algorithms {
			if a.Waives == nil {
				continue
			}
			log := frame.Must(f.Run(t.Context(), a.Name, protocol.Setting{N: 4, Seed: 1})).Log
			for _, v := range f.Judge(log, protocol.Ended(log)) {
				if !slices.Contains(a.Waives, v.Property) {
					continue
				}
				isListed := costWordsByFamily[f.Name].isGeneral(v.Property)
				if isListed == (v.Outcome == audit.Unknown) {
					t.Errorf("%s/%s: listed = %v, but a run gives %v", f.Name, a.Name, isListed, v)
				}
				if !isListed {
					omitted++
				}
			}
		}
	}
	if omitted == 0 {
		t.Error("no rule is omitted")
	}
}
