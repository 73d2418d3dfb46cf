package study_test

import (
	"fmt"
	"strings"

	"fence/fencekit/study"
)

func Example() {
	t := study.Sweep("lease=3s,5s", "margin=0s..2s/500ms", "work=uniform(390ms,2850ms)", "postures=check", "trials=50")
	a := t.Plot("margin", "abort_pct").By("lease").YLabel("Aborted (%)").YRange(0, 100)
	b := t.Plot("margin", "work_destroyed_per_trial").By("lease").LogY()
	figure := study.Stack(a, b).XLabel("Safety margin δ").Size("3.5in", "3.2in") // Save would write it

	first := strings.Split(figure.Figure().Caption, ". ")[:3]
	fmt.Println(strings.Join(first, ".\n"))
	// Output:
	// Aborted (%) (upper panel) and work destroyed per trial (lower panel) against safety margin δ, by lease.
	// Each setting has 50 trials with pauses, clock steps and network delay, and with an expiry check.
	// Bands are the 95 % intervals
}
