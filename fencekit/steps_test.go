package fencekit_test

import (
	"strings"
	"testing"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
)

func TestOnlyAClockThatFallsBehindEndangersALease(t *testing.T) {
	run := func(name, value, sources string) (late, aborted int64) {
		e := fencekit.New()
		e.Postures = []lease.Posture{lease.Check}
		for name, value := range map[string]string{name: value, "sources": sources, "step-every": "exp(18s)"} {
			if name == "step-every" && !strings.Contains(sources, "steps") {
				continue
			}
			if err := e.Set(name, value); err != nil {
				t.Fatal(err)
			}
		}
		f := frame.Must(fencekit.Compare(t.Context(), e))
		return frame.Must(frame.Cell[int64](f, "unlocked_applied", 0)), frame.Must(frame.Cell[int64](f, "aborted", 0))
	}
	late, aborted := run("step", "0s", "pauses,steps")
	for _, c := range [][4]string{{"step", "2s", "forward(2s)", "pauses,steps"}, {"drift", "-200000", "200000", "pauses,drift"}} {
		if l, a := run(c[0], c[1], c[3]); l <= late || a >= aborted {
			t.Errorf("%s %s: %d late and %d aborted, want more than %d and fewer than %d", c[0], c[1], l, a, late, aborted)
		}
		if l, a := run(c[0], c[2], c[3]); l > late || a <= aborted {
			t.Errorf("%s %s: %d late and %d aborted, want at most %d and more than %d", c[0], c[2], l, a, late, aborted)
		}
	}
}
