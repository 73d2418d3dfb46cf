package simlog

import (
	"testing"

	"fence/fencekit/trace"
)

func TestReadersDoNotModifyTheBuffer(t *testing.T) {
	b := Begin(NewContext(t.Context(), new(Buffer)))
	b.AddStep(0, trace.KindBegin)
	l := b.Attach(&trace.Log{Events: []trace.Event{{Kind: trace.KindBegin}}})
	if n := CountSteps(l, trace.KindBegin, trace.KindCrash); n != 1 {
		t.Errorf("counted %d steps, want 1", n)
	}
	for i := range StepsOf(l, trace.KindEnd) {
		t.Errorf("got event %d, but the log has no end", i)
	}
	if len(b.groups) != 1 {
		t.Errorf("the buffer has %d groups after reading, want 1", len(b.groups))
	}
}
