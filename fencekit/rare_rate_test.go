package fencekit

import (
	"math"
	"strings"
	"testing"

	"fence/fencekit/frame"
)

func TestInWrites(t *testing.T) {
	for x, want := range map[float64]string{3e-11: "3 times in 10^11 writes", 9.97e-10: "once in 10^9 writes",
		2.54e-4: "2.5 times in 10,000 writes", 0.17: "1.7 times in 10 writes", 1.5: "1.5 times per write"} {
		if got := formatPerWrite(x); got != want {
			t.Errorf("formatPerWrite(%g) = %q, want %q", x, got, want)
		}
	}
}

func TestOnlyTheExampleOfAFirmRateIsTypical(t *testing.T) {
	firm := RareRate{PerWrite: frame.Limits{Estimate: 3e-11, Low: 2e-11, High: 4e-11},
		PerYear: frame.Limits{Estimate: 5e-4, Low: 4e-4, High: 6e-4}}
	rough := RareRate{PerWrite: frame.Limits{Estimate: math.NaN(), Low: 0, High: 4e-11},
		PerYear: frame.Limits{Estimate: math.NaN(), Low: 0, High: 1e-3}}
	const typical = "This happens once in 2,000 years. That is 3 times in 10^11 writes (95 % interval: 2 to 4). " +
		"The trial shown is typical of those in which it happens."
	if got := describeRarity(firm, true); got != typical {
		t.Errorf("got %q, want %q", got, typical)
	}
	for _, got := range []string{describeRarity(firm, false), describeRarity(rough, true),
		describeRarity(RareRate{}, true)} {
		if strings.Contains(got, "typical example") {
			t.Errorf("got %q", got)
		}
	}
	if got, want := rough.Often(), "at most once in 1,000 years"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
