package study

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/election"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/locks"
)

func TestSummariesDoNotSkipUnfinishedTakeovers(t *testing.T) {
	groups := func(lead string) Groups {
		return SweepFamily(&locks.Family, "algorithm=plain", "lease=2s", "renew=lease/3", "look=100ms", lead,
			"write-every=0s", "fault=at uniform(3500ms,3600ms) crash leader", "runs=100", "rows=takeovers").GroupBy("n")
	}
	short, long := groups("lead=5s"), groups("lead=20s")
	median := frame.Median("takeover_s").As("x").Interval()
	for _, name := range []string{"x", "x_low", "x_high"} {
		if got, want := csvOf(short.Summarise(median), name), csvOf(long.Summarise(median), name); got != want {
			t.Errorf("the median in short runs has %s, want %s", got, want)
		}
	}
	p99 := short.Summarise(frame.Quantile("takeover_s", 0.99).As("takeover_s").Interval())
	for _, table := range []Table{p99, short.Mean("takeover_s")} {
		for _, name := range []string{"takeover_s", "takeover_s_low", "takeover_s_high"} {
			if c := table.column(name); !c.Missing(0) {
				t.Errorf("%s is %s, although it depends on unfinished takeovers", name, c.Text(0))
			}
		}
	}
}

func TestSettingsWithoutTakeoversAreNamed(t *testing.T) {
	table := leaderSweep("start=0s,10s", "fault=at 3s crash leader", "runs=3", "rows=takeovers")
	got := strings.Join(evidence.Texts(table.f.Notes(), evidence.Warning), "; ")
	if !strings.Contains(got, "start 10s (3 of 3 runs") || strings.Contains(got, "start 0s") {
		t.Errorf("the warnings are %q", got)
	}
}

func TestStepsShareTheirRuns(t *testing.T) {
	steps := leaderSweep("fault=at 300ms crash leader", "runs=20", "rows=5s")
	want := steps.column("no_leader_runs").Text(0)
	for _, by := range []string{"n", "time_s"} {
		means := steps.GroupBy(by).Mean("applied_per_s")
		last := means.f.Rows() - 1
		runs, got := means.column("runs").Text(last), means.column("no_leader_runs").Text(last)
		if runs != "20" || got != want {
			t.Errorf("by %s: %s of %s runs have no leader, want %s of 20", by, got, runs, want)
		}
	}
}

func TestTakeoversBesideRunsKeepTheirIntervals(t *testing.T) {
	rows := func(kind string) Table { return leaderSweep("crash-every=exp(5s)", "downtime=10ms", "runs=10", kind) }
	means := Concat("rows=a,b", rows("rows=takeovers"), rows("rows=runs")).GroupBy("rows").Mean("takeover_s")
	if !means.f.Has("takeover_s_low") || means.column("takeover_s_low").Missing(1) {
		t.Errorf("no intervals in\n%v", means)
	}
}

// With equal timeouts, Raft never elects a first leader, so each run reaches its limit and nothing crashes.
func TestRunsThatNeverElectHaveNoLeader(t *testing.T) {
	words := []string{"algorithm=raft", "n=5", "timeout=uniform(150ms,150ms)", "until=5s", "fault=at 3s crash leader",
		"runs=2"}
	single := SweepFamily(&election.Family, slices.Concat(words, []string{"rows=runs"})...)
	for _, table := range []Table{SweepFamily(&election.Family, words...), single.GroupBy("n").Mean("leaderless_ms")} {
		if got := evidence.Omissions(table.f, "leaderless_ms")[0]; got.Omitted != 2 || got.IsUnknown() {
			t.Errorf("the mean omits %v", got)
		}
	}
	got := mistake(func() { single.CDF("leaderless_ms").Save(filepath.Join(t.TempDir(), "cdf.svg")) })
	if !strings.Contains(got, "without a leader") {
		t.Errorf("a CDF without any value gives the error %q", got)
	}
}
