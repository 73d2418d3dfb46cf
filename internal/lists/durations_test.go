package lists

import (
	"testing"

	"fence/internal/duration/durationtest"
)

func TestPrintedDurationsCanBeTypedBack(t *testing.T) {
	err := durationtest.RoundTrip(Brief, 0)
	if err != nil {
		t.Error(err)
	}
}
