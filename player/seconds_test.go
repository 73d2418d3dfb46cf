package player

import (
	"testing"
	"time"
)

func TestSecondsHaveNoExponent(t *testing.T) {
	for d, want := range map[time.Duration]string{0: "0 s", 20 * time.Minute: "1200 s",
		999600 * time.Millisecond: "1000 s", 1234 * time.Millisecond: "1.23 s", 12 * time.Microsecond: "0.000012 s"} {
		if got := seconds(d); got != want {
			t.Errorf("seconds(%v) = %q, want %q", d, got, want)
		}
	}
}
