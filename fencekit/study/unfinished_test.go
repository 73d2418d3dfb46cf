package study

import (
	"html"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/election"
	"fence/fencekit/frame"
)

func TestLeastDecidesNothingByAMeanThatLeavesOutRuns(t *testing.T) {
	words := []string{"algorithm=raft", "n=5", "loss=0.3", "until=1s,10m", "runs=20"}
	means, runs := SweepFamily(&election.Family, words...), SweepFamily(&election.Family, append(words, "rows=runs")...)
	const name = "leaderless_ms"
	twice := func(t Table) Table { return t.Derive("x_ms", func(r Record) float64 { return 2 * r.Float(name) }) }
	grouped := func(t Table) Table { return t.GroupBy("until", "n").Mean(name) }
	for i, c := range []struct {
		table  Table
		column string
	}{
		{means, name}, {means.Select(name), name}, {twice(means).Select("x"), "x"}, {grouped(means), name},
		{grouped(runs), name}, {grouped(runs.Select(name)).Select(name), name}, {twice(grouped(runs)).Select("x"), "x"},
		{grouped(grouped(runs)), name},
	} {
		path := filepath.Join(t.TempDir(), "t.csv")
		c.table.Save(path)
		for _, table := range []Table{c.table, Read(path)} {
			for target, whole := range map[string]string{"<=1h": "reached", ">=1h": "not reached"} {
				least := table.Least("n", c.column+target)
				if got := verdictsOf(least); !slices.Equal(got, []string{"undecided", whole}) {
					t.Errorf("table %d, %s: the verdicts are %q", i, target, got)
				}
				wantAll(t, "the remark", least.column("remark").Text(0), "of 20 runs unfinished at 5")
			}
		}
	}
	exact := means.Derive("size", func(r Record) float64 { return r.Float("n") })
	if got := verdictsOf(exact.Least("n", "size<=5")); !slices.Equal(got, []string{"reached", "reached"}) {
		t.Errorf("a column that no run affects has the verdicts %q", got)
	}
}

func TestLeastAllowsForUndecidedRunsAndConditionalMetrics(t *testing.T) {
	shares := readText(t, "n,violated_pct,violated_pct_low,violated_pct_high,runs,undecided_runs\n"+
		"3,50.5,40,60,100,10\n", "n")
	for condition, want := range map[string]string{
		"<=65": "undecided", "<=70": "reached", "<=35": "undecided", "<=25": "not reached", ">=30": "reached",
	} {
		if got := verdictsOf(shares.Least("n", "violated_pct"+condition)); got[0] != want {
			t.Errorf("%s: got %s, want %s", condition, got[0], want)
		}
	}
	metric := readText(t, "n,late,late_low,late_high,trials,late_trials\n3,5.5,4,6,100,40\n", "n")
	least := metric.Least("n", "late<=6")
	if got := csvOf(least, "verdict", "remark"); got != "reached,60 of 100 trials without a value at 3\n" {
		t.Errorf("a conditional metric: got %q", got)
	}
}

func TestTheCaptionNamesNoRunThatIsNotShown(t *testing.T) {
	table := SweepFamily(&election.Family, "algorithm=ring,raft", "n=3", "until=1ms", "runs=2")
	caption := table.Where("algorithm", "raft").f.Caption()
	if strings.Contains(caption, "ring") || !strings.Contains(caption, "2 of 2 runs did not finish") {
		t.Errorf("got %q", caption)
	}
}

func TestRatesPerMillionNameTheirWrites(t *testing.T) {
	t.Chdir(t.TempDir())
	const rate = "work_destroyed_per_million"
	table := small().Select(rate)
	wantAll(t, "the axis", table.Plot("margin", rate).Figure().Caption, "per million writes sent")
	if tex := saved(table, "t.tex"); !strings.Contains(tex[strings.Index(tex, `\toprule`):], "sent") {
		t.Errorf("the heading does not name the writes:\n%s", tex)
	}
	if label, _ := axisOf(frame.Floats("defects_per_million", nil)).labelled(); label != "Defects per million" {
		t.Errorf("a column of the user's has the label %q", label)
	}
}

func TestMicrosecondsAndNanosecondsAreUnitsOfTime(t *testing.T) {
	table := readText(t, "n,late_us,late_ns,bytes_per_us\n1,1500,1500,1\n2,900,900,2\n", "n")
	for _, condition := range []string{"late_us<=1ms", "late_us<=1000", "late_ns<=1us", "late_ns<=1000"} {
		if got := csvOf(table.Least("n", condition), "n"); got != "2\n" {
			t.Errorf("%s: got %q, want 2", condition, got)
		}
	}
	for name, want := range map[string]string{
		"late_us": "Late (µs)", "late_ns": "Late (ns)", "bytes_per_us": "Bytes per us",
	} {
		if got, per := table.axis(name).labelled(); got != want || per != 1 {
			t.Errorf("%s: got %q and the divisor %v, want %q and 1", name, got, per, want)
		}
	}
	if y := table.Plot("n", "late_us").YRange(100, "2ms").finish.Y; y.From != 100 || y.To != 2000 {
		t.Errorf("the axis goes from %v to %v, want 100 to 2000", y.From, y.To)
	}
}

func TestSavedTablesKeepTheNoteOnTheHorizon(t *testing.T) {
	t.Chdir(t.TempDir())
	table := Sweep("lease=5s,10s", "trials=200", "end=cut").Select("unlocked_applied_per_trial")
	for _, name := range []string{"t.tex", "t.md", "t.html", "t.txt"} {
		wantAll(t, name, strings.ReplaceAll(html.UnescapeString(saved(table, name)), "\n% ", " "), "(end=cut)")
	}
	if tex := saved(table, "t.tex"); strings.Contains(tex[strings.Index(tex, `\begin`):], "set work to") {
		t.Errorf("the advice is part of the paper:\n%s", tex)
	} else if !strings.Contains(tex[strings.Index(tex, `\caption`):], "(end=cut)") {
		t.Errorf("the caption lacks the bias:\n%s", tex)
	}
}
