package fencekit

import (
	"math"
	"strings"
	"testing"

	"fence/fencekit/frame"
)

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
