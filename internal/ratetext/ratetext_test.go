package ratetext

import "testing"

func TestOften(t *testing.T) {
	for x, want := range map[float64]string{1: "once a year", 0.7: "0.7 times a year", 2871: "2,900 times a year",
		0.1: "once in 10 years", 1 / 1412.0: "once in 1,400 years"} {
		if got := Often(x); got != want {
			t.Errorf("Often(%g) = %q, want %q", x, got, want)
		}
	}
}

func TestOftenAtMost(t *testing.T) {
	for x, want := range map[float64]string{1: "once a year", 1.04: "1.1 times a year", 0.7: "0.7 times a year",
		2810: "2,900 times a year", 99.1: "100 times a year", 0.1: "once in 10 years", 0.49: "once in 2 years",
		1 / 1490.0: "once in 1,400 years", 1 / 9.99: "once in 9.9 years"} {
		if got := OftenAtMost(x); got != want {
			t.Errorf("OftenAtMost(%g) = %q, want %q", x, got, want)
		}
	}
}

func TestScientific(t *testing.T) {
	for x, want := range map[float64]string{0: "0", 3e-11: "3.0e-11", 9.96e-5: "1.0e-4", -2e-3: "-2.0e-3", 1.5: "1.5"} {
		if got := Scientific(x); got != want {
			t.Errorf("Scientific(%g) = %q, want %q", x, got, want)
		}
	}
}

func TestSpanHasNoExponent(t *testing.T) {
	if got := Span(999_900_000); got != "1000 ms" {
		t.Errorf("got %q, want 1000 ms", got)
	}
}
