package sweepspec

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestSliderMarginsAreRound(t *testing.T) {
	const ms = time.Millisecond
	for length, want := range map[time.Duration][2]time.Duration{
		3000 * ms: {50 * ms, 2500 * ms}, 10_000 * ms: {200 * ms, 8200 * ms}, time.Minute: {1000 * ms, 50_000 * ms},
		1: {1000, 1000},
	} {
		if m := SliderMargins(length); m[1] != want[0] || m[len(m)-1] != want[1] {
			t.Errorf("lease %v: steps of %v up to %v, want %v", length, m[1], m[len(m)-1], want)
		}
	}
}

func TestShownMarginsSuitAnyLease(t *testing.T) {
	for length := time.Millisecond; length < 100*time.Hour; length += length / 7 {
		m := ShownMargins(length)
		digits := strings.TrimRight(fmt.Sprint(int64(m[1])), "0")
		isRound := slices.Contains([]string{"1", "2", "25", "5"}, digits)
		if last := m[len(m)-1]; !isRound || len(m) < 6 || len(m) > 11 || last >= length || last < length*2/3 {
			t.Errorf("lease %v: got %v", length, m)
		}
	}
}
