package durationtable

import (
	"testing"
	"time"

	"fence/internal/sliceutil"
)

func TestHasBurst(t *testing.T) {
	for name, c := range map[string]struct {
		seconds []time.Duration
		want    bool
	}{
		"even samples":     {[]time.Duration{0, 30, 59, 90, 120}, false},
		"a missing sample": {[]time.Duration{0, 30, 90, 120}, false},
		"a restart":        {[]time.Duration{0, 30, 35, 65, 95}, false},
		"a storm":          {[]time.Duration{0, 30, 32, 34, 60}, true},
		"newest first":     {[]time.Duration{100, 70, 50, 30, 0}, true},
	} {
		at := sliceutil.Map(c.seconds, func(s time.Duration) time.Duration { return s * time.Second })
		if got := hasBurst(at, 30*time.Second); got != c.want {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}
