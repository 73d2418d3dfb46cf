package locks_test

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
		got, _ := locks.Family.CheckKnobs(t.Context(), o)
		if warns := len(got) == 1 && strings.Contains(got[0], "P1.lease"); warns != want {
			t.Errorf("%s: got the warnings %q", knobs, got)
		}
	}
}

func TestUnusedKnobsOfOneRun(t *testing.T) {
	for _, c := range []struct{ preset, knobs, want string }{
		{"plain", "P1.stall=45s", "P1.stall had no effect: it needs renew"},
		{"plain", "P1.stall=45s P1.renew=1s", ""},
		{"plain", "count-from=reply check=gate", "it needs check=clock"},
		{"plain", "pause=20s pause-at=5s", "no client paused"},
		{"etcd", "renew=0s", ""}, // its retry is not the user's
		{"etcd", "crash-every=1m", "it needs lead"},
		{"etcd", "lead=1m holds=3", "a run with lead ignores it"},
		{"etcd", "lead=1m pause=1s", "it needs pause-every"},
	} {
		setting := protocol.Setting{N: 3}
		for knob := range strings.FieldsSeq(c.knobs) {
			name, value, _ := strings.Cut(knob, "=")
			setting = setting.With(name, value)
		}
		o := protocol.CostOptions{Algorithms: []string{c.preset}, Settings: []protocol.Setting{setting}, Runs: 1}
		unused, err := locks.Family.CheckKnobs(t.Context(), o)
		got := strings.Join(unused, "")
		if err != nil {
			got += strings.ReplaceAll(err.Error(), " has no effect", " had no effect")
		}
		if !strings.Contains(got, c.want) || c.want == "" && got != "" {
			t.Errorf("%s: got %q, want %q", c.knobs, got, c.want)
		}
	}
}
