package player

import (
	"strings"
	"testing"
	"time"

	"fence/fencekit/trace"
)

func TestWhereBarsEnd(t *testing.T) {
	for text, want := range map[string]time.Duration{ // the place of an event is its number here
		"0|A|begin|span=cs\n5|A|crash\n9|B|note":       1,
		"0|A|begin|span=cs\n5|A|end\n9|B|note":         1,
		"0|A|begin|span=cs\n5|B|end|span=cs\n9|B|note": 3,
		"0|A|pause|for=7\n5|B|note\n9|B|note":          2,
		"0|A|pause|for=7\n5|A|crash\n9|B|note":         1,
		"0|A|pause|for=0\n5|B|note\n9|B|note":          0,
	} {
		l, err := trace.Read(strings.NewReader(text))
		if err != nil {
			t.Fatal(err)
		}
		var s scene
		s.lasting(l, map[string]int{"A": 0, "B": 1}, 0, []time.Duration{0, 1, 2, 3})
		if len(s.marks) != 1 || s.marks[0].end != want {
			t.Errorf("%q: got %+v, want one bar that ends at %d", text, s.marks, want)
		}
	}
}
