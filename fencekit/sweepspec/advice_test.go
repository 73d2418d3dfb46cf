package sweepspec

import (
	"slices"
	"strings"
	"testing"

	"fence/fencekit"
	"fence/fencekit/frame"
)

// Each duration has only two values, so the trials reach every extreme.
func TestCanBeOvertakenAgreesWithTrials(t *testing.T) {
	const model = "work=mix(0.5:100ms,0.5:500ms) wire=mix(0.5:10ms,0.5:210ms) wire-off=10ms pause=300ms gap=100ms " +
		"think=exp(100ms) postures=unprotected trials=5 " +
		"writes=1,3 sources=none,pauses,delay,all lease=350ms..1150ms/100ms"
	for _, e := range frame.Must(ReadGrid(strings.Fields(model), noFile)).Combinations {
		results := frame.Must(fencekit.Compare(t.Context(), e))
		destroyed := slices.Max(cellsOf(results, "work_destroyed")[0])
		if p := &e.Params; canBeOvertaken(p) != (destroyed > 0) {
			t.Errorf("lease %v, %d writes, sources %v: %v destroyed", p.Lease, p.Writes, p.Sources, destroyed)
		}
	}
}
