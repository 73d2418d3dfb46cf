package study

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
)

func TestSumsOverUnequalTrials(t *testing.T) {
	table := Sweep("margin=0s,1s", "postures=check", "trials=3000", "precision=work_destroyed:25%")
	if table.combinations("trials") != 2 {
		t.Fatalf("the rows must differ in their trials:\n%v", table)
	}
	selected := table.Select("work_destroyed")
	path := filepath.Join(t.TempDir(), "t.csv")
	selected.Save(path)
	for _, draw := range []func(){
		func() { table.Plot("margin", "work_destroyed") },
		func() { table.Plot("work_destroyed", "abort_pct") },
		func() { table.Heatmap("margin", "posture", "work_destroyed") },
		func() { table.CDF("work_destroyed") },
		func() { Read(path).Plot("margin", "work_destroyed") },
		func() { selected.Bars("margin", "work_destroyed") },
	} {
		if got := mistake(draw); !strings.HasSuffix(got, "number of trials; use work_destroyed_per_trial") {
			t.Errorf("got %q", got)
		}
	}
	table.Where("margin", "0s").Bars("posture", "work_destroyed")
	if table.Select("abort_pct").f.Has("trials") || small().Select("work_destroyed").f.Has("trials") {
		t.Error("Select keeps trials although the rows can be compared")
	}
}

func TestUnequalSumsAreRefusedHoweverTheyWereCombined(t *testing.T) {
	const sum = "work_destroyed"
	sweep := func(words string) Table { return sweepWith("postures=check " + words) }
	first := sweep("margin=0s,1s trials=10")
	wider, more := sweep("margin=1500ms,2s trials=20"), sweep("margin=1s trials=10 seed=11")
	pooled := Concat("", first, more).GroupBy("margin").Mean(sum)
	total := frame.Sum(sum).As(sum)
	trials := Concat("", sweep("margin=0s,1s trials=5 rows=trials"), sweep("margin=2s trials=9 rows=trials"))
	t.Chdir(t.TempDir())
	pooled.Save("pooled.csv")
	for name, table := range map[string]Table{
		"Concat":          Concat("", first, wider),
		"frame.Concat":    From(frame.Must(frame.Concat(first.f, wider.f)), "margin"),
		"without trials":  From(frame.Must(Concat("", first, wider).f.Drop("trials"))),
		"selected before": Concat("", first.Select(sum), wider.Select(sum)),
		"a mean":          Concat("", first, wider).GroupBy("margin").Mean(sum),
		"pooled":          pooled,
		"a file":          Read("pooled.csv"),
		"a sum":           Concat("", first, more).GroupBy("margin").Summarise(total),
		"single trials":   trials.GroupBy("margin").Summarise(total),
	} {
		twice := table.Derive("twice", func(r Record) float64 { return 2 * r.Float(sum) })
		for _, draw := range []func(){func() { table.Plot("margin", sum) }, func() { twice.Bars("margin", "twice") }} {
			wantAll(t, name, mistake(draw), "differ in their number of trials")
		}
	}
	if got := floats(pooled, "trials"); !slices.Equal(got, []float64{10, 20}) {
		t.Errorf("the pooled totals are over %v trials, want 10 and 20", got)
	}

	evenly := Concat("", first, sweep("margin=0s,1s trials=30 seed=11")).GroupBy("margin")
	counted := trials.GroupBy("margin").Summarise(total, frame.Count())
	for name, draw := range map[string]func(){
		"an even mean": func() { evenly.Mean(sum).Plot("margin", sum) },
		"an even sum":  func() { evenly.Summarise(total).Plot("margin", sum) },
		"equal rows":   func() { pooled.Where("margin", "1s").Bars("margin", sum) },
		"a quotient": func() {
			mean := func(r Record) float64 { return r.Float(sum) / r.Float("count") }
			counted.Derive("mean", mean).Plot("margin", "mean")
		},
	} {
		wantNone(t, name, mistake(draw), "study:")
	}
}

func TestSumsOverUnequalRuns(t *testing.T) {
	const sum = "unfinished_takeovers"
	both := Concat("", leaderSweep("crash-every=exp(5s)", "runs=2"), leaderSweep("crash-every=exp(9s)", "runs=4"))
	wantAll(t, "the plot", mistake(func() { both.Bars("crash-every", sum) }), "differ in their number of trials")
	if !both.Select(sum).f.Has("runs") {
		t.Error("Select drops the number of runs")
	}
	perRun := func(r Record) float64 { return r.Float(sum) / r.Float("runs") }
	both.Derive("per_run", perRun).Bars("crash-every", "per_run")
}
