package study_test

import (
	"fmt"

	"fence/fencekit/election"
	"fence/fencekit/frame"
	"fence/fencekit/study"
)

func ExampleSweep() {
	t := study.Sweep("lease=3s,5s", "margin=0s..1s/1s", "work=uniform(400ms,2s)", "pause=lognormal(800ms,1.2)",
		"pause-p=0.29", "postures=check", "trials=20")
	fmt.Print(frame.Must(t.Frame().Select("lease_ms", "margin_ms", "aborted")).WithCaption(""))
	// Output:
	// lease_ms  margin_ms  aborted
	//     3000          0       49
	//     3000       1000      106
	//     5000          0       19
	//     5000       1000       30
}

func ExampleSweepFamily() {
	t := study.SweepFamily(&election.Family, "algorithm=bully,ring,raft", "n=5", "loss=0.2", "runs=100")
	fmt.Print(frame.Must(t.Frame().Select("algorithm", "violated_pct", "violated_one_leader_at_a_time_pct")))
	// Output:
	// The costs of leader election are based on 100 runs; n 5, loss 0.2. One process starts the first election (bully, ring)
	// algorithm  violated_pct  violated_one_leader_at_a_time_pct
	// bully                25                                 20
	// ring                 58                                 54
	// raft                  6                                 14
}
