package protocol

import (
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
)

func TestAPassIsSharedOnlyWithinOneAudit(t *testing.T) {
	passes := 0
	pass := trace.Once(func(*trace.Log) *[]audit.Verdict { passes++; return new([]audit.Verdict) })
	c := Counter{Find: func(l *trace.Log) []audit.Verdict { return *pass(l) }}
	f, l := &Family{Counters: []Counter{c, c, c}}, &trace.Log{}
	for _, want := range []int{2, 4} {
		if _, err := f.audit(l); err != nil {
			t.Fatal(err)
		}
		if pass(l); passes != want {
			t.Errorf("got %d passes, want %d", passes, want)
		}
	}
}
