package sim_test

import (
	"testing"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// The two players send one message in each delay, from time 0 on.
func TestAWindowCountsTheMessagesFromItsStartUntilItsEnd(t *testing.T) {
	const delay = sim.DefaultDelay
	for window, want := range map[trace.Span]int64{
		{}:                               0,
		{To: delay}:                      1,
		{From: 3 * delay, To: 8 * delay}: 5,
	} {
		r, err := sim.Run(sim.Config{Window: window,
			Nodes: nodes(2, func(i int) sim.Process { return &player{i == 0, 20} })})
		if err != nil {
			t.Fatal(err)
		}
		if r.SentInWindow != want {
			t.Errorf("%v: got %d messages, want %d", window, r.SentInWindow, want)
		}
	}
}
