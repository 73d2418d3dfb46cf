package timetext

import (
	"errors"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"fence/internal/input/duration/durationtest"
)

func parse(t *testing.T, text string) time.Duration {
	t.Helper()
	d, err := time.ParseDuration(strings.NewReplacer(" min", "m", " ", "").Replace(text))
	if err != nil {
		t.Fatal(err)
	}
	return d
}

func TestForms(t *testing.T) {
	for text, want := range map[string][5]string{
		"0s":       {"0 s", "0 s", "0 s", "0 s", "0.000 s"},
		"12341ns":  {"12.341 µs", "12.3 µs", "12.4 µs", "12.3 µs", "0.000 s"},
		"999.4ms":  {"999.4 ms", "999 ms", "1 s", "999 ms", "0.999 s"},
		"2.7134s":  {"2.7134 s", "2.713 s", "2.714 s", "2.71 s", "2.713 s"},
		"-2.7136s": {"-2.7136 s", "-2.714 s", "-2.713 s", "-2.71 s", "-2.714 s"},
		"61.0005s": {"61.0005 s", "61.001 s", "61.001 s", "61 s", "61.001 s"},
		"20m":      {"20 min", "20 min", "20 min", "20 min", "1200.000 s"},
		"3h":       {"3 h", "3 h", "3 h", "3 h", "10800.000 s"},
	} {
		d := parse(t, text)
		if got := [5]string{Exact(d), Rounded(d), RoundedUp(d), Short(d), Instant(d)}; got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestRoughAndFixedForms(t *testing.T) {
	for text, want := range map[string][5]string{
		"0s":        {"0 s", "0 s", "0 ns", "0", "0"},
		"1ns":       {"0 s", "0.000000001 s", "1 ns", "0", "0.000001"},
		"12341ns":   {"12 µs", "0.0000123 s", "12 µs", "0.012ms", "0.012341"},
		"254ms":     {"250 ms", "0.254 s", "254 ms", "254ms", "254"},
		"-2.7136s":  {"-2.7 s", "−2.714 s", "−2.7 s", "−2.7136s", "-2713.6"},
		"137.26s":   {"137.3 s", "137.26 s", "2.3 min", "2min 17.26s", "137260"},
		"20m":       {"20 min", "1200 s", "20 min", "20min", "1200000"},
		"26h6m40s":  {"26 h 7 min", "94000 s", "26.1 h", "1566min 40s", "94000000"},
		"71h59m45s": {"72 h", "259185 s", "3 d", "4319min 45s", "259185000"},
	} {
		d := parse(t, text)
		if got := [5]string{Rough(d), Seconds(d), Brief(d), Compact(d), Millis(d)}; got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestSigned(t *testing.T) {
	for d, want := range map[time.Duration]string{0: "0", 1: "0", time.Second: "+1s", -time.Second: "−1s"} {
		if got := Signed(Compact, d); got != want {
			t.Errorf("%v: got %q, want %q", d, got, want)
		}
	}
}

func TestShortMillis(t *testing.T) {
	for ms, want := range map[float64]string{0: "0 s", 0.000123: "123 ns", 12.34: "12.3 ms", -1543: "-1.54 s",
		3e7: "500 min", 4e16: "4e+13 s", math.NaN(): "-"} {
		if got := ShortMillis(ms); got != want {
			t.Errorf("%v: got %q, want %q", ms, got, want)
		}
	}
}

func TestExactIsExactAndRoundedUpIsEnough(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	for range 10_000 {
		d := time.Duration(r.Int64N(1 << r.IntN(48)))
		if got := parse(t, Exact(d)); got != d {
			t.Fatalf("Exact(%v) = %v", d, got)
		}
		if got := parse(t, RoundedUp(d)); got < d || got > d+d/100 {
			t.Fatalf("RoundedUp(%v) = %v", d, got)
		}
	}
}

func TestPrintedDurationsCanBeTypedBack(t *testing.T) {
	err := errors.Join(
		durationtest.RoundTrip(Exact, 0),
		durationtest.RoundTrip(RoundedUp, 0),
		durationtest.RoundTrip(Rounded, time.Millisecond),
		durationtest.RoundTrip(Instant, time.Millisecond),
		durationtest.RoundTrip(Rough, 10*time.Nanosecond),
		durationtest.RoundTrip(Seconds, 0),
		durationtest.RoundTrip(Brief, 0),
		durationtest.RoundTrip(Compact, time.Microsecond),
		durationtest.RoundTrip(func(d time.Duration) string { return Signed(Brief, d) }, 0),
		durationtest.RoundTrip(func(d time.Duration) string { return Millis(d) + " ms" }, 0),
	)
	if err != nil {
		t.Error(err)
	}
}
