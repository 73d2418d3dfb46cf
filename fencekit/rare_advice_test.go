package fencekit

import (
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
)

// Each duration has only two values, so the trials reach every extreme.
func TestCanBeOvertakenAgreesWithTrials(t *testing.T) {
	base := New()
	base.Postures, base.Trials = []lease.Posture{lease.Unprotected}, 5
	var axes []Axis
	for word := range strings.FieldsSeq("work=mix(0.5:100ms,0.5:500ms) wire=mix(0.5:10ms,0.5:210ms) wire-off=10ms " +
		"pause=300ms pause-p=0.29 gap=100ms think=exp(100ms) writes=1|3 sources=none|pauses|delay|all " +
		"lease=350ms|450ms|550ms|650ms|750ms|850ms|950ms|1050ms|1150ms") {
		name, values, _ := strings.Cut(word, "=")
		axes = append(axes, Axis{Name: name, Values: strings.Split(values, "|")})
	}
	results := frame.Must(Grid(t.Context(), base, axes...))
	for row, e := range frame.Must(Combinations(base, axes)) {
		destroyed := results.Float("work_destroyed", row)
		if p := &e.Params; canBeOvertaken(p) != (destroyed > 0) {
			t.Errorf("lease %v, %d writes, sources %v: %v destroyed", p.Lease, p.Writes, p.Sources, destroyed)
		}
	}
}
