package clocksync

import (
	"testing"
	"time"

	"fence/internal/input/duration/durationtest"
)

func TestPrintedDurationsCanBeTypedBack(t *testing.T) {
	inMilliseconds := func(d time.Duration) string { return inUnit(d, "ms") }
	err := durationtest.RoundTrip(inMilliseconds, time.Microsecond)
	if err != nil {
		t.Error(err)
	}
}
