package study

import (
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/nb"
	"fence/internal/notebook/sweepcache"
)

func TestLongPausesAreAsLateAsShortOnes(t *testing.T) {
	table := Sweep("lease=10s", "pause=30s,60s,120s,180s", "pause-p=0.05", "sources=pauses", "postures=unprotected",
		"trials=1000")
	for _, rate := range floats(table, "unlocked_applied_per_million") {
		if math.Abs(rate/50_000-1) > 0.1 {
			t.Errorf("%.0f late writes per million, want 50,000", rate)
		}
	}
	if !strings.Contains(string(table.origin()), `"end":"finish"`) {
		t.Errorf("the origin does not name the rule: %s", table.origin())
	}
}

func TestOwnPosturesAndMetricsFinish(t *testing.T) {
	asCheck := Posture("own", func(c Client) bool { return c.Left > c.Margin })
	writes := Metric("counted", func(t Trial) float64 { return float64(len(t.Writes)) })
	for _, set := range [][]string{{}, {"early-release=true", "writes=2"}} {
		words := append([]string{"lease=10s", "pause=3m", "pause-p=0.29", "margin=0s,2s", "trials=30"}, set...)
		got := With(asCheck, writes).Sweep(append(words, "postures=own")...)
		want := Sweep(append(words, "postures=check")...)
		for _, name := range []string{"abort_pct", "unlocked_applied_per_hour_high", "both_held_ms"} {
			if !slices.Equal(floats(got, name), floats(want, name)) || floats(want, name)[0] == 0 {
				t.Errorf("%v: %s is %v, want %v", set, name, floats(got, name), floats(want, name))
			}
		}
		got.Where("margin", "2s").log(3) // it is audited
	}
}

// Each quantity has its own random stream, so an edit that lengthens the pauses must equal the parameter.
func TestLongPausesOfOwnFaultsAreFinished(t *testing.T) {
	for _, length := range []time.Duration{3 * time.Minute, time.Hour} {
		longer := eachAttempt(func(a *lease.Attempt, _ *rand.Rand) {
			for i := range a.Pauses {
				a.Pauses[i].For = length
			}
		})
		words := []string{"pause-p=0.1", "failover=lossy", "warm-up=0s", "trials=20"}
		got := With(longer).Sweep(append(words, "pause=1s")...)
		want := Sweep(append(words, "pause="+length.String())...)
		for _, name := range []string{"work_destroyed_per_trial", "unlocked_applied_per_hour", "abort_pct",
			"both_held_ms", "margins_cancelled_per_trial"} {
			if !slices.Equal(floats(got, name), floats(want, name)) {
				t.Errorf("%v: %s is %v, want %v", length, name, floats(got, name), floats(want, name))
			}
		}
	}
}

func TestLanesHaveTheRuleOfTheWholeTable(t *testing.T) {
	t.Setenv(sweepcache.Env, t.TempDir())
	for range 2 { // the second comes from the cache
		table := Sweep("lease=10s", "pause=5s,3m", "pause-p=0.29", "postures=unprotected", "trials=8", "rows=trials")
		var decoded Table
		nb.Check(decoded.GobDecode(nb.Must(table.GobEncode())))
		for _, table := range []Table{table, decoded} {
			for seed := range uint64(8) {
				row := table.Where("pause", "5s").Where("seed", nb.Must(table.f.Column("seed")).Text(int(seed)))
				got, _ := nb.Must(audit.Lease(row.log(seed + 1))).Get("attempts")
				if want := nb.Must(row.f.Column("attempts")).Text(0); frame.Grouped(got) != want {
					t.Errorf("seed %d: the log has %d attempts, and the row %s", seed+1, got, want)
				}
			}
		}
	}
}

func TestACachedSweepKeepsItsNoteAndWarnings(t *testing.T) {
	t.Setenv(sweepcache.Env, t.TempDir())
	for range 2 {
		var table Table
		got := logged(func() {
			table = Sweep("lease=5s,10s", "step=uniform(150ms,2.5s)", "step-every=1h", "sources=all", "trials=200",
				"end=cut")
		})
		if strings.Count(got, "warning: the warm-up") != 1 {
			t.Errorf("the warnings are %q", got)
		}
		short := table.Where("lease", "5s")
		wantAll(t, "the table", unwrapped(short.String()), "are not counted", "warm-up is too short")
		if got := short.Remarks(); len(got) != 1 || !strings.Contains(got[0], "longer horizon") {
			t.Errorf("the remarks are %q", got)
		}
	}
	if got := Sweep("margin=0s,1s", "trials=200").Remarks(); got != nil {
		t.Errorf("the default parameters have the remarks %q", got)
	}
}
