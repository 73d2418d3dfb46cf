package study

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/locks"
	"fence/internal/testenv"
)

// partSeed returns the argument that gives each part, counted from 0, its own trials.
func partSeed(part int) string { return fmt.Sprint("seed=", 1+part) }

// A pause makes up to 20 writes late, and about half of the small sweeps have no such pause.
func TestIntervalsCoverEventsInClusters(t *testing.T) {
	testenv.Slow(t)
	const model = "postures=unprotected writes=20 work=2s sources=pauses pause=uniform(1s,17s) pause-p=0.0006 "
	names := []string{"unlocked_applied_per_trial", "unlocked_applied_per_million", "unlocked_applied_per_hour"}
	truth, covered, empty := sweepWith(model+"trials=20000 "+partSeed(0)), map[string]int{}, 0
	for part := 1; part <= 200; part++ {
		small := sweepWith(model + "trials=50 " + partSeed(part))
		if small.Floats("unlocked_applied")[0] == 0 {
			empty++
		}
		for _, name := range names {
			if v, want := small.f.Limits(name, 0), truth.Floats(name)[0]; v.Low <= want && want <= v.High {
				covered[name]++
			}
		}
	}
	t.Logf("%d sweeps without events; covered: %v", empty, covered)
	for _, name := range names {
		if covered[name] < 180 || empty < 40 {
			t.Errorf("%s: %d of 200 intervals cover the rate, and %d have no event", name, covered[name], empty)
		}
	}
}

func TestNoEventAllowsForThreeHolds(t *testing.T) {
	table := sweepWith("postures=unprotected,check writes=20 work=1s sources=pauses pause-p=0 trials=100")
	for name, want := range map[string]float64{"unlocked_applied_per_trial_high": 0.6, "both_held_per_trial_high": 0.03,
		"unlocked_applied_diff_low": -0.6, "aborted_per_trial_high": 0.6} {
		if got := table.Floats(name)[1]; math.Abs(got-want) > 1e-3 {
			t.Errorf("%s = %v, want %v", name, got, want)
		}
	}
}

func TestUnseenWritesOfLocksHaveNoLimit(t *testing.T) {
	part := func(i int) Table {
		return SweepFamily(&locks.Family, append(strings.Fields("algorithm=kubernetes n=2 lead=1m lease=15s,20s "+
			"pause-every=exp(1000h) pause=30s runs=5"), partSeed(i))...)
	}
	pooled := Concat("", part(0), part(1)).GroupBy("lease").Mean("stale_per_hour", "lost_per_hour")
	for _, table := range []Table{part(0), pooled} {
		stale := table.f.Limits("stale_per_hour", 0)
		lost := table.f.Limits("lost_per_hour", 0)
		if stale.Estimate != 0 || !math.IsNaN(stale.High) || !(lost.High > 0) {
			t.Errorf("got the stale writes %v and the losses %v, want a limit only for the losses", stale, lost)
		}
		if got := table.Least("lease", "stale_per_hour<=1000").column("verdict").Text(0); got != string(undecided) {
			t.Errorf("the verdict is %q", got)
		}
	}
	if !part(0).column("stale_per_hour_diff_high").Missing(1) {
		t.Error("the difference of two unseen rates has a limit")
	}
}

func TestASumHasTheSameLimitsEverywhere(t *testing.T) {
	part := func(i int) Table { return sweepWith("postures=unprotected,check trials=200 " + partSeed(i)) }
	table := part(0)
	want := table.Floats("work_destroyed_per_trial_high")
	for row := range want {
		want[row] *= 200
	}
	for name, other := range map[string]Table{"Select": table.Select("work_destroyed"),
		"Bars": table.Bars("posture", "work_destroyed").t} {
		if got := other.Floats("work_destroyed_high"); !slices.Equal(got, want) {
			t.Errorf("%s: the upper limits are %v, want %v", name, got, want)
		}
	}
	pooled := Concat("", table, part(1)).GroupBy("posture").Mean("work_destroyed", "work_destroyed_per_trial")
	total, rate := pooled.Floats("work_destroyed_high")[1], pooled.Floats("work_destroyed_per_trial_high")[1]
	if math.Abs(total-400*rate) > 1e-9 {
		t.Errorf("the pooled upper limit is %v, want %v", total, 400*rate)
	}
	refuses(t, "sum over the trials", func() {
		sweepWith("postures=check margin=0s,1s trials=5").Select("work_destroyed").Least("margin", "work_destroyed<=1")
	})
}

func TestPosturesArePairedByDefault(t *testing.T) {
	const words, ratio = "postures=unprotected,check trials=200", "unlocked_applied_per_million_ratio"
	got, want := sweepWith(words).Select(ratio), sweepWith(words+" versus=posture:unprotected").Select(ratio)
	if a, b := got.f.Limits(ratio, 1), want.f.Limits(ratio, 1); a != b {
		t.Errorf("got %v, and %v with versus", a, b)
	}
}

func TestTooManySingleRunsAreRefused(t *testing.T) {
	refuses(t, "at most 2000000", func() {
		SweepFamily(&locks.Family, "algorithm=plain", "runs=1000000000", "rows=runs")
	})
}
