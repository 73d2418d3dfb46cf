package study_test

import (
	"fmt"
	"time"

	"fence/fencekit/study"
)

func ExampleFromStructs() {
	type result struct {
		Lease      time.Duration
		LeasesLost int
		AbortPct   float64
	}
	t := study.FromStructs([]result{{3 * time.Second, 12, 25.5}, {10 * time.Second, 2, 8.5}}, "lease")
	fmt.Println(t.Frame().Columns())
	fmt.Print(t)
	// Output:
	// [lease leases_lost abort_pct]
	// lease  leases lost  abort (%)
	//   3 s           12       25.5
	//  10 s            2        8.5
}
