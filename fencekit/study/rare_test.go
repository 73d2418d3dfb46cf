package study

import (
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/testenv"
)

// oneFault has 1.323e-10 late writes per write without a check and 5.505e-12 with one, by quadrature.
func oneFault(more ...string) []string {
	return append([]string{"lease=10s", "work=2s", "pause-p=0.05", "sources=pauses", "think=0s", "horizon=30s",
		"pause=lognormal(100ms,0.75)", "sampling=rare"}, more...)
}

func TestRareOwnPostureEqualsTheBuiltInOne(t *testing.T) {
	mine := Posture("mine", func(c Client) bool { return c.Left > c.Margin })
	swept := With(mine).Sweep(oneFault("margin=0s,7s", "postures=unprotected,check,mine", "trials=6000")...)
	for _, column := range []string{"unlocked_applied_per_write", "unlocked_applied_diff_high", "abort_pct_high"} {
		got, want := floats(swept.Where("posture", "mine"), column), floats(swept.Where("posture", "check"), column)
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", column, got, want)
		}
	}
	seed := frame.Must(frame.Cell[int64](swept.Where("posture", "mine").f, "unlocked_applied_seed", 0))
	log := swept.Where("posture", "mine").Where("margin", "0s").log(uint64(seed))
	if n, _ := frame.Must(audit.Lease(log)).Get("unlocked_applied"); n == 0 {
		t.Errorf("the run of seed %d has no late write", seed)
	}
}

func TestRareMetricsAreWeighted(t *testing.T) {
	late := func(t Trial) float64 { return float64(t.Counts[lease.UnlockedApplied]) }
	swept := With(
		Metric("late", late),
		Metric("negative", func(t Trial) float64 { return -late(t) }),
		Metric("safe", func(t Trial) float64 { return 1 - late(t) }),
		Metric("both_signs", func(t Trial) float64 { return late(t) - 2*float64(t.Counts[lease.WorkDestroyed]) }),
		Metric("never", func(Trial) float64 { return 0 }),
	).Sweep(oneFault("postures=unprotected,check", "trials=8000")...)
	cell := func(column string, row int) float64 { return floats(swept, column)[row] }
	const rate = "unlocked_applied_per_trial"
	want, width := cell(rate, 0), cell("late_high", 0)-cell("late_low", 0)
	for name, c := range map[string]struct{ got, want float64 }{
		"a count":              {cell("late", 0), want},
		"its width":            {width, cell(rate+"_high", 0) - cell(rate+"_low", 0)},
		"its difference":       {cell("late_diff", 1), cell("unlocked_applied_diff", 1)},
		"negative":             {-cell("negative_low", 0), cell("late_high", 0)},
		"exceptions to 1":      {1 - cell("safe", 0), want},
		"the width of these":   {cell("safe_high", 0) - cell("safe_low", 0), width},
		"values of both signs": {cell("both_signs", 0), want - 2*cell("work_destroyed_per_trial", 0)},
	} {
		if !(math.Abs(c.got/c.want-1) < 0.02) {
			t.Errorf("%s: got %g, want %g", name, c.got, c.want)
		}
	}
	if high := cell("never_high", 0); !math.IsNaN(high) {
		t.Errorf("a metric without a hit has the upper limit %g", high)
	}
}

// Another lease changes the weight of each seed, so these differences cannot be paired.
func TestRareDifferenceBetweenTimelines(t *testing.T) {
	swept := Sweep("lease=9s,10s", "work=2s", "pause-p=0.05", "sources=pauses", "pause=lognormal(100ms,0.75)",
		"sampling=rare", "postures=unprotected", "versus=lease:10s", "trials=4000")
	rates := floats(swept, "unlocked_applied_per_trial")
	got, low := floats(swept, "unlocked_applied_diff")[0], floats(swept, "unlocked_applied_diff_low")[0]
	if got != rates[0]-rates[1] || !(low > 0) {
		t.Errorf("the difference of %g is %g, from %g", rates, got, low)
	}
}

func TestLeastTakesARatePerYear(t *testing.T) {
	testenv.Slow(t)
	args := []string{"lease=4s,6s,8s,10s", "work=2s", "pause-p=0.05", "sources=pauses", "pause=lognormal(100ms,0.75)",
		"think=0s", "horizon=30s", "postures=unprotected"}
	// A year has 15.5 million writes. Work is destroyed by 0.05 P(pause > lease) of them: 0.34, 0.019, 0.0020 and
	// 0.00032 times a year.
	rare := Sweep(append(args, "sampling=rare")...)
	for condition, want := range map[string]string{
		"work_destroyed<=1/year": "4000", "work_destroyed<=1/10years": "6000", "work_destroyed <= 5e-3/year": "8000",
		"work_destroyed_per_year<=1e-3": "10000", "work_destroyed_per_write<=1/200y": "8000",
	} {
		if got := rare.Least("lease", condition).column("lease").Text(0); got != want {
			t.Errorf("%s: got a lease of %q ms, want %s", condition, got, want)
		}
	}
	plain := Sweep(append(args, "trials=200")...)
	if got := verdictsOf(plain.Least("lease", "work_destroyed<=1/year")); got[0] != string(undecided) {
		t.Errorf("plain trials give the verdict %v", got)
	}
	wantAll(t, "a plain table", plain.String(), "4 rows with no destroyed work", "sampling=rare")
	// A recording that is too short for any loss is no all-clear.
	for _, wire := range []string{"wire=5ms", "wire=exp(5ms)"} {
		recorded := Sweep("lease=10s,20s", "work=2s", "sources=pauses+delay", "pause=file(../testdata/rare-pauses.csv)",
			"pause-p=0.05", "think=uniform(250ms,17.5s)", wire, "postures=unprotected", "sampling=rare", "trials=100")
		if got := verdictsOf(recorded.Least("lease", "work_destroyed<=1/year")); got[0] != string(undecided) {
			t.Errorf("a recording with %s gives the verdict %v", wire, got)
		}
	}
}

func TestPlainTablesGetTheNewRatesOnRequest(t *testing.T) {
	plain := Sweep("margin=0s,1s", "trials=50")
	fenced := plain.Where("posture", "fencing")
	if plain.f.Has("work_destroyed_per_year") || strings.Contains(fenced.String(), "sampling") {
		t.Errorf("got %v", plain)
	}
	asked := plain.Select("work_destroyed_per_year", "refused_per_write")
	for row, got := range floats(asked, "work_destroyed_per_year_high") {
		if want := 8766 * floats(plain, "work_destroyed_per_hour_high")[row]; math.Abs(got/want-1) > 1e-12 {
			t.Errorf("row %d: %g a year, want %g", row, got, want)
		}
		count := func(name string) float64 { return float64(frame.Must(frame.Cell[int64](plain.f, name, row))) }
		want := count("refused") / (count("sent") + count("aborted"))
		if got := floats(asked, "refused_per_write")[row]; math.Abs(got-want) > 1e-12 {
			t.Errorf("row %d: %g per write, want %g", row, got, want)
		}
	}
	plain.Plot("margin", "work_destroyed_per_year").LogY().Figure()
	// A released program may give a column of its own the same name.
	plain.Derive("work_destroyed_per_year", func(r Record) float64 { return r.Float("work_destroyed_per_write") })
}

func TestNothingIgnoresTheWeights(t *testing.T) {
	means, trials := Sweep(oneFault("trials=200")...), Sweep(oneFault("trials=2000", "rows=trials")...)
	copied := trials.Select("unlocked_applied").
		Derive("x", func(r Record) float64 { return r.Float("unlocked_applied") })
	faults := Faults("none", func(*lease.Schedule, *rand.Rand) {})
	for name, call := range map[string]func(){
		"a total":           func() { means.Bars("posture", "work_destroyed") },
		"a share of trials": func() { means.Select("trials_unlocked_applied_pct") },
		"a CDF":             func() { trials.CDF("both_held_ms").Figure() },
		"a plot":            func() { trials.Plot("seed", "unlocked_applied").Figure() },
		"bars":              func() { trials.Where("seed", 1).Bars("posture", "sent").Figure() },
		"a mean":            func() { trials.GroupBy("posture").Mean("unlocked_applied") },
		"a quantile":        func() { trials.GroupBy("posture").Summarise(frame.Median("both_held_ms")) },
		"a count":           func() { trials.GroupBy("work_destroyed").Summarise(frame.Count()) },
		"a copy":            func() { throughGob(t, copied).GroupBy("posture").Mean("x") },
		"Least":             func() { trials.Least("seed", "unlocked_applied>=1") },
		"own faults":        func() { With(faults).Sweep(oneFault()...) },
		"early release":     func() { Sweep(oneFault("early-release=true")...) },
	} {
		wantAll(t, name, mistake(call), "rare sampling")
	}
	weighted := copied.Derive("y", func(r Record) float64 { return r.Float("weight") * r.Float("x") })
	mean := weighted.GroupBy("posture").Mean("y")
	// A trial of 30 s has 15 writes.
	if got := floats(mean, "y")[0]; math.Abs(got/(15*1.323e-10)-1) > 0.3 {
		t.Errorf("the mean of the weighted counts is %g", got)
	}
}

func TestUnitsDoNotDependOnTheSampling(t *testing.T) {
	plain, rare := Sweep("trials=20"), Sweep("trials=20", "sampling=rare")
	for _, name := range rare.f.Columns() {
		if !plain.f.Has(name) && !strings.Contains(name, "_per_") {
			continue
		}
		if got, want := plain.Select(name).column(name).Meta.Unit, rare.column(name).Meta.Unit; got != want {
			t.Errorf("%s: the unit is %q in plain trials, and %q in weighted ones", name, got, want)
		}
	}
}

func TestRareSamplingIsSuggestedOnlyWhereDamageIsPossible(t *testing.T) {
	// The slowest write takes 2 s longer than the fastest, plus the pause.
	table := Sweep("sources=none,pauses", "pause=990ms,1010ms", "work=uniform(500ms,2500ms)", "wire-off=5ms",
		"pause-p=0.29", "postures=unprotected", "trials=5").Select("work_destroyed")
	for i, want := range []int{0, 0, 0, 1} {
		if got := row(table, i).Remarks(); len(got) != want {
			t.Errorf("row %d: got the remarks %q, want %d", i, got, want)
		}
	}
	for name, safe := range map[string]Table{
		"relabelled": table.Where("sources", "none").Relabel("sources", "none", "No faults"),
		"uncompared": Sweep("sources=none,pauses", "release="+lease.Uncompared.String(), "postures=unprotected"),
	} {
		if got := safe.Remarks(); got != nil {
			t.Errorf("%s: got the remarks %q", name, got)
		}
	}
}
