package scene

import (
	"testing"
	"time"
)

func TestANoteInAStoreFindsItsWrite(t *testing.T) {
	s := scene{lanes: []lane{{}, {ticks: []laneTick{{}}}}, glyphs: []glyph{
		{lane: 1, at: place{at: 10}}, {lane: 1, at: place{at: 14}}, {lane: 0, at: place{at: 11}},
	}}
	for at, want := range map[time.Duration]*glyph{11: &s.glyphs[0], 13: &s.glyphs[1], 30: nil} {
		if got := s.writeNear(1, at, 5); got != want {
			t.Errorf("at %v: got %v, want %v", at, got, want)
		}
	}
	if got := s.writeNear(0, 11, 5); got != nil {
		t.Errorf("a note on a client points at %v", got)
	}
}
