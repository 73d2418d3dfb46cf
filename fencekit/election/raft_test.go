package election

import (
	"math"
	"slices"
	"testing"

	"fence/fencekit/dist"
	"fence/fencekit/protocol"
	"fence/internal/testenv"
)

// TestDowntimes repeats figure 16 of the paper: five servers with logs of different lengths, whose leader crashes at any moment of half the
// shortest timeout after a heartbeat. The paper says that a broadcast takes about 15 ms. Its figures come out with messages of 1 to 5 ms;
// with 7.5 ms each way, timeouts that differ by 5 ms give a median above 1 s.
func TestDowntimes(t *testing.T) {
	testenv.Slow(t)
	for _, c := range []struct {
		timeout          string
		shortest         float64
		measure          func(sorted []float64) float64
		published, error float64
	}{
		{"uniform(150ms,155ms)", 150, median, 287, 0.15},
		{"uniform(150ms,200ms)", 150, slices.Max[[]float64], 513, 0.3},
		{"uniform(12ms,24ms)", 12, mean, 35, 0.15},
	} {
		crash := dist.NewStream(1, "crash")
		var all []float64
		for seed := range uint64(1000) {
			// The followers set their timers at the start, 3 ms after the heartbeat left.
			all = append(all, withoutLeader(t, seed, c.timeout)+3-c.shortest/2*crash.Float64())
		}
		slices.Sort(all)
		if is := c.measure(all); math.Abs(is/c.published-1) > c.error {
			t.Errorf("%s: got %.0f ms, published %.0f ms", c.timeout, is, c.published)
		}
	}
	for seed := range uint64(20) {
		if is := withoutLeader(t, seed, "150ms"); !math.IsNaN(is) {
			t.Errorf("seed %d: timeouts do not differ, and there is a leader after %v ms", seed, is)
		}
	}
}

func median(sorted []float64) float64 { return sorted[len(sorted)/2] }

func mean(all []float64) float64 {
	sum := 0.0
	for _, x := range all {
		sum += x
	}
	return sum / float64(len(all))
}

// withoutLeader returns how many ms four servers take to replace the fifth, or NaN if 10 s do not do.
func withoutLeader(t *testing.T, seed uint64, timeout string) float64 {
	t.Helper()
	s := protocol.Setting{N: 5, Seed: seed}.With("timeout", timeout).With("behind", "1").With("delay", "uniform(1ms,5ms)")
	r, err := Family.Run(t.Context(), "raft", s.With("fault", "at 0s crash P5").With("until", "10s"))
	if err != nil {
		t.Fatal(err)
	}
	return leaderless(r.Log)
}
