package audit_test

import (
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/internal/applog"
)

// Whichever rows spell the lock differently, a rule that holds with one spelling is not said to fail with one.
func TestTwoSpellingsInventNoViolation(t *testing.T) {
	for _, rows := range [][]string{
		{"00.100,w1,grant,1", "31.000,w2,grant,2", "32.000,w2,applied,2", "40.250,w1,applied,1", "41.000,w1,release,1",
			"45.000,w2,release,2"},
		{"00.100,w1,grant,1", "01.000,w1,applied,1", "02.000,w1,release,1", "31.000,w2,grant,2", "32.000,w2,applied,2",
			"45.000,w2,release,2"},
	} {
		holds := map[string]bool{}
		for upper := range 1 << len(rows) {
			text := "time,actor,event,token,lock\n"
			for i, row := range rows {
				text += "2026-03-14 12:00:" + row + []string{",billing\n", ",BILLING\n"}[upper>>i&1]
			}
			log := frame.Must(applog.Options{}.Read(strings.NewReader(text)))
			for _, v := range frame.Must(audit.Of(log)).Verdicts {
				if upper == 0 {
					holds[v.Property] = v.Outcome == audit.OK
				}
				if holds[v.Property] && strings.Contains(v.String(), "Violated") ||
					!holds[v.Property] && v.Outcome == audit.OK {
					t.Errorf("rows %06b in upper case: %s", upper, v)
				}
			}
		}
	}
}
