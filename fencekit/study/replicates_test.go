package study

import (
	"fmt"
	"math"
	"testing"

	"fence/fencekit/locks"
)

func TestMeanPoolsReplicates(t *testing.T) {
	for column, sweep := range map[string]func(seed string) Table{
		"unlocked_applied_per_trial": func(seed string) Table {
			return Sweep("postures=check", "margin=0s,1s", "trials=200", seed)
		},
		"leaderless_pct": func(seed string) Table {
			return SweepFamily(&locks.Family, "algorithm=kubernetes", "lead=10m", "check=clock", "margin=0s,1s", "runs=10", seed)
		},
	} {
		var parts []Table
		for seed := 1; seed <= 4; seed++ {
			parts = append(parts, sweep(fmt.Sprint("seed=", seed)))
		}
		want := Concat("", parts...).GroupBy("margin").Mean(column)
		got := sweep("seed=1..4").GroupBy("margin").Mean(column)
		for _, name := range []string{column, column + "_low", column + "_high"} {
			for row, v := range floats(want, name) {
				if own := floats(got, name)[row]; math.Abs(own-v) > 1e-9*v {
					t.Errorf("%s in row %d is %v for replicates, and %v for parts", name, row, own, v)
				}
			}
		}
	}
}
