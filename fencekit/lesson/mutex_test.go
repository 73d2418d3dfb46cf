package lesson_test

import (
	"testing"

	"fence/fencekit/mutex"
)

func TestMutexSolvesOtherInstances(t *testing.T) {
	clocksyncCheck(t, &mutex.Family, false, []clocksyncCase{
		{"token-ring\nsteps: [P3 asks, P1 requests]", "Order of entry: P1, P3."},
		{"token-ring-regenerating\nsteps: [P1 asks at 0ms, P2 asks]", "Order of entry: P1, P2."},
		{"token-ring-closing\nsteps: [P3 crashes, P2 asks, P1 asks]", "Order of entry: P1, P2."},
		{"token-ring\nsteps: [P2 asks, P1 asks at 1ms]", "Order of entry: P2, P1."},
		{"token-ring\nprocesses: [B, A]\nsteps: [A asks]", "assumed: B has the token first"},
		{"maekawa\nprocesses: [A, B, C, D]\nsteps: [D asks]", "the quorum of D is {B, C, D}"},
		{"ricart-agrawala\nprocesses: 2\nsteps: [P1 asks, P1 receives reply again]", "awaits no reply"},
	})
}
