package arith

import (
	"math"
	"testing"
	"time"
)

func TestNearestRank(t *testing.T) {
	values := []float64{50, 15, 40, 20, 35}
	for share, want := range map[float64]float64{0: 15, 0.3: 20, 0.4: 20, 0.5: 35, 1: 50} {
		if got := NearestRank(values, share); got != want {
			t.Errorf("share %v: got %v, want %v", share, got, want)
		}
	}
	if got := NearestRank(nil, 0.5); !math.IsNaN(got) {
		t.Errorf("no values: got %v, want NaN", got)
	}
}

func TestPlusSaturates(t *testing.T) {
	if got := Plus(time.Second, time.Minute); got != 61*time.Second {
		t.Errorf("got %v, want 1m1s", got)
	}
	if got := Plus(math.MaxInt64-1, 2); got != math.MaxInt64 {
		t.Errorf("got %v, want the largest duration", got)
	}
}

func TestRoundUp(t *testing.T) {
	for _, c := range []struct{ x, want float64 }{
		{0, 0}, {1.21, 1.3}, {0.1 + 0.2, 0.3}, {99.1, 100}, {-1.29, -1.2}, {-0.996, -0.99}, {3.01e-11, 3.1e-11},
		{math.Inf(1), math.Inf(1)},
	} {
		if got := RoundUp(c.x, 2); got != c.want {
			t.Errorf("RoundUp(%v, 2) = %v, want %v", c.x, got, c.want)
		}
	}
}
