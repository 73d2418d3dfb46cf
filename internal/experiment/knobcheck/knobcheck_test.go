package knobcheck

import (
	"strings"
	"testing"

	"fence/fencekit/locks"
	"fence/fencekit/protocol"
)

func TestAKnobThatEveryClientOverrides(t *testing.T) {
	for knobs, want := range map[string]bool{
		"P1.lease=15s P2.lease=15s":               true, // the preset's renew follows each client's lease
		"P1.lease=15s P2.lease=15s renew=lease/4": true,
		"P1.lease=15s":                            false,
		"P1.lease=15s P2.lease=15s lead=lease*20": false,
	} {
		setting := protocol.Setting{N: 2}
		for knob := range strings.FieldsSeq(knobs) {
			name, value, _ := strings.Cut(knob, "=")
			setting = setting.With(name, value)
		}
		o := protocol.CostOptions{Algorithms: []string{"etcd"},
			Settings: protocol.Vary([]protocol.Setting{setting}, "lease", "10s", "60s")}
		if _, err := locks.Family.Config("etcd", o.Settings[0]); err != nil {
			t.Fatal(err)
		}
		got := InSweep(t.Context(), &locks.Family, o)
		if warns := len(got) == 1 && strings.Contains(got[0], "P1.lease"); warns != want {
			t.Errorf("%s: got the warnings %q", knobs, got)
		}
	}
}
