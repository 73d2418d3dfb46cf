package leasecmd_test

import (
	"testing"

	. "fence/cmd/fence/internal/clitest"
)

func TestCurveOfAGridHasIntervalsAndATrend(t *testing.T) {
	const grid = "grid --postures unprotected --heat work_destroyed --vary lease="
	CheckPictures(t, map[string][]string{
		grid + "10s,3s,5s --trials 150 --end cut --work 'uniform(0.13,0.95)'": {"a fall from 586 to 207",
			"95 % intervals", "“Lease” in seconds"},
		grid + "3s,3100ms --trials 20": {
			"Work destroyed by lease with no protection\n",
		},
		"grid --vary margin=0s,1s --trials 150 --end cut --heat abort_pct": {
			"a rise from 25.3 to 48.3 % with an expiry check"},
	})
}
