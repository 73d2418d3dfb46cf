package main

import (
	"strings"
	"testing"
)

// After a lossy failover, the panel of work_destroyed alone would say that fencing loses nothing.
func TestRareMarginChartShowsWritesOverANewerGrant(t *testing.T) {
	const command = "margin --sampling rare --trials 300 --margins 0s,1s --failover lossy -f svg --per "
	for _, unit := range []string{"trial", "hour", "million"} {
		r := fence(words(command + unit)...)
		want := "writes that overwrite newer work, per " + unit
		if r.code != exitFine || !strings.Contains(r.out, want) {
			t.Errorf("--per %s: exit code %d, %s; want %q in the picture", unit, r.code, r.errors, want)
		}
	}
}
