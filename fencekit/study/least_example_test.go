package study_test

import (
	"fmt"

	"fence/fencekit/frame"
	"fence/fencekit/study"
)

func ExampleTable_Least() {
	t := study.Sweep("lease=3s,5s", "margin=0s..2s/500ms", "work=uniform(390ms,2850ms)",
		"postures=unprotected,check", "trials=2000")
	least := t.Least("margin", "work_destroyed_per_trial<=0.05")
	f := frame.Must(least.Frame().Select("lease_ms", "posture", "margin_ms", "verdict", "abort_pct"))
	fmt.Print(f.WithCaption(""))
	// Output:
	// lease_ms  posture      margin_ms  verdict      abort_pct
	//     3000  unprotected          -  not reached          -
	//     3000  check             1500  reached          64.25
	//     5000  unprotected          -  not reached          -
	//     5000  check                -  not reached          -
}

func ExampleTable_Derive() {
	t := study.Sweep("lease=2s,4s", "margin=500ms,1s", "work=1s", "postures=check", "trials=20")
	t = t.Derive("margin_pct", func(r study.Record) float64 { return 100 * r.Float("margin_s") / r.Float("lease_s") })
	fmt.Print(t.Select("margin_pct").Frame().WithCaption(""))
	// Output:
	// lease_ms  margin_ms  posture  margin_pct
	//     2000        500  check          25.0
	//     2000       1000  check          50.0
	//     4000        500  check          12.5
	//     4000       1000  check          25.0
}

// Differences to a baseline are paired by seed. Their limits are in the _diff_low and _diff_high columns.
func ExampleSweep_versus() {
	t := study.Sweep("margin=0s,250ms,500ms", "postures=check", "versus=margin:0s", "trials=2000")
	fmt.Print(frame.Must(t.Frame().Select("margin_ms", "work_destroyed_diff")).WithCaption(""))
	// Output:
	// margin_ms  work_destroyed_diff
	//         0                    -
	//       250              -0.0090
	//       500              -0.0205
}

func ExampleSweep_precision() {
	t := study.Sweep("postures=unprotected,check,fencing", "precision=work_destroyed:10%", "trials=20000")
	fmt.Print(frame.Must(t.Frame().Select("posture", "trials", "work_destroyed", "precise")).WithCaption(""))
	// Output:
	// posture      trials  work_destroyed  precise
	// unprotected    1024            4650  true
	// check          4096             452  true
	// fencing       20000               0  false
}
