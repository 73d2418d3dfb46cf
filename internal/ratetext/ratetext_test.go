package ratetext

import (
	"testing"
	"time"

	"fence/internal/input/duration"
	"fence/internal/input/duration/durationtest"
)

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

func TestSpan(t *testing.T) {
	const day = 24 * time.Hour
	for d, want := range map[time.Duration]string{
		0: "0 ms", 1500 * time.Microsecond: "1.5 ms", 12612 * time.Millisecond: "12.6 s", 90 * time.Second: "90 s",
		3 * time.Minute: "3 min", 90 * time.Minute: "90 min", 90 * day: "90 days", 200 * day: "6.6 months",
		3 * duration.Year: "3 years", 250 * duration.Year: "250 years",
	} {
		if got := Span(d); got != want {
			t.Errorf("%v: got %q, want %q", d, got, want)
		}
	}
}

func TestPerWrite(t *testing.T) {
	for x, want := range map[float64]string{3e-11: "3 times in 10^11 writes", 9.97e-10: "once in 10^9 writes",
		2.54e-4: "2.5 times in 10,000 writes", 0.17: "1.7 times in 10 writes", 1.5: "1.5 times per write"} {
		if got := PerWrite(x); got != want {
			t.Errorf("PerWrite(%g) = %q, want %q", x, got, want)
		}
	}
}

func TestSpansCanBeTypedBack(t *testing.T) {
	if err := durationtest.RoundTrip(Span, 0); err != nil {
		t.Error(err)
	}
}
