package numfmt

import "testing"

func TestRoundingReachesTheNextPowerOfTen(t *testing.T) {
	for x, want := range map[float64]float64{9.96e-5: 1e-4, -9.96e-5: -1e-4, 9.97e6: 1e7} {
		if got := Compact(x); got != Compact(want) {
			t.Errorf("%v: got %s, want %s", x, got, Compact(want))
		}
	}
	if got := Prose(999.7); got != Prose(1000) {
		t.Errorf("got %s, want %s", got, Prose(1000))
	}
	if got := Prose(9.996e-6); got != Prose(1e-5) {
		t.Errorf("got %s, want %s", got, Prose(1e-5))
	}
}

func TestALimitIsRoundedUp(t *testing.T) {
	for x, want := range map[float64]string{
		0.0121: "0.013", 0.012: "0.012", 1234.2: "1235", 1.21e-5: "1.3·10^{−5}", 9.91: "10", 0: "0",
	} {
		if got := SignificantUp(x, 2); got != want {
			t.Errorf("%v: got %s, want %s", x, got, want)
		}
	}
}
