package views

import (
	"math"
	"testing"
)

func TestShortNumbers(t *testing.T) {
	for x, want := range map[float64]string{0: "0", 1: "1", 25.329: "25.3", 0.0791: "0.079", -0.5: "-0.5",
		1234.4: "1,234", -98765.4: "-98,765", 99.96: "99.96", 0.00012: "0.00012", 1e-7: "1e-07",
		-1e-7: "-1e-07", 7.5e-6: "7.5e-06"} {
		if got := Short(x); got != want {
			t.Errorf("%v: got %s, want %s", x, got, want)
		}
	}
	if got := Short(math.NaN()); got != "-" {
		t.Errorf("NaN: got %s, want -", got)
	}
}
