package study

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"testing"

	"gonum.org/v1/plot/plotter"

	"fence/fencekit/election"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/locks"
	"fence/internal/golden"
)

func plainLocks(words ...string) Table {
	return SweepFamily(&locks.Family, append([]string{"algorithm=plain"}, words...)...)
}

func crashSteps(words ...string) Table {
	return plainLocks(append(words, "renew=lease/3", "look=100ms", "lead=6s", "write-every=50ms", "runs=8",
		"rows=500ms")...)
}

// internalValue matches a column's name, a computed duration, the limit of faults, and the record of the origin.
var internalValue = regexp.MustCompile(`\w_\w|\d\.\d{6}|1000000|NaN|Inf\b|seeds? \d|fence \d|=`)

// checkForPaper checks the part of a caption before its caveats.
func checkForPaper(t *testing.T, name, caption string, caveats []evidence.Caveat) {
	t.Helper()
	const mostWords = 70
	for _, fact := range evidence.Facts(caveats) {
		caption, _, _ = strings.Cut(caption, strings.TrimSuffix(fact, "."))
	}
	if n := len(strings.Fields(caption)); n == 0 || n > mostWords {
		t.Errorf("%s: the caption has %d words, want 1 to %d: %s", name, n, mostWords, caption)
	}
	if value := internalValue.FindString(caption); value != "" {
		t.Errorf("%s: the caption has the internal value %q: %s", name, value, caption)
	}
}

func TestCaptionsForAPaper(t *testing.T) {
	const work = "work=uniform(400ms,2s)"
	margins := Sweep("lease=3s,5s", "margin=0s..2s/500ms", "postures=unprotected,check", work, "trials=200")
	checks := margins.Where("posture", "check")
	trials := Sweep("rows=trials", "postures=unprotected,check", "trials=50")
	steps := crashSteps("lease=500ms,1s", "fault=at 3s crash leader")
	killed := Concat("killed=leader,standby", crashSteps("lease=1s", "fault=at 3s crash leader"),
		crashSteps("lease=1s", "fault=at 3s crash P3"))
	takeovers := plainLocks("lease=3s,6s", "renew=lease/3", "lead=30s", "write-every=0s", "runs=30", "rows=takeovers",
		"fault=at uniform(10s,12s) crash leader")
	systems := SweepFamily(&locks.Family, "algorithm=kubernetes,etcd,consul", "lead=1h", "write-every=0s", "runs=6",
		"crash-every=exp(20m)", "downtime=10s", "pause-every=exp(2m)", "pause=lognormal(2s,1.2)")
	outages := SweepFamily(&locks.Family, "algorithm=kafka,etcd,zookeeper", "lease=4s,10s,30s,60s", "lead=10m",
		"write-every=0s", "runs=2", "outage-every=exp(2m)", "outage=exp(5s)")
	lossy := SweepFamily(&election.Family, "algorithm=raft,ring", "n=5", "loss=0,0.4", "runs=10", "until=3s")
	rare := Sweep("sampling=rare", "margin=0s..2s/1s", "postures=check", "sources=pauses", "trials=500")
	paused := func(pause string) Figure {
		table := Sweep("margin=0s,1s", "postures=check", "pause="+pause, "pause-p=0.29", "trials=50")
		return table.Plot("margin", "abort_pct")
	}
	aborts := checks.Plot("margin", "abort_pct")
	figures := []struct {
		name   string
		figure Figure
	}{
		{"curves", aborts},
		{"own first sentence", checks.Caption("A margin costs writes.").Plot("margin", "abort_pct")},
		{"points and a model", aborts.Points().Over("model", plotter.NewFunction(math.Sqrt))},
		{"facets", margins.Plot("margin", "work_destroyed_per_trial").Facet("lease").LogY()},
		{"trade-off", checks.Plot("abort_pct", "work_destroyed_per_trial").Along("margin").LabelPoints()},
		{"panels", Row(aborts, checks.Plot("margin", "work_destroyed_per_trial")).Letters()},
		{"panels of two sweeps", Row(paused("exp(1s)"), paused("exp(2s)")).Letters()},
		{"overlay", paused("exp(1s)").Overlay("long pauses", paused("exp(2s)"))},
		{"band", checks.Where("lease", "3s").Plot("margin", "abort_pct").Band("abort_pct_low", "abort_pct_high")},
		{"bars", margins.Where("margin", "1s").Bars("posture", "abort_pct")},
		{"stacked bars", checks.Bars("margin", "abort_pct").Stacked()},
		{"heat map", checks.Heatmap("margin", "lease", "abort_pct").Contour(20)},
		{"CDF", trials.CDF("work_destroyed")},
		{"CDF and tail", Row(takeovers.CDF("takeover_s"), takeovers.CDF("takeover_s").Tail()).Letters()},
		{"time steps", steps.Plot("time", "applied_per_s").XRange("2s", "5s")},
		{"joined sweeps", killed.Plot("time", "applied_per_s")},
		{"unsupported timings", outages.Plot("lease", "leaderless_pct")},
		{"unfinished runs", lossy.Plot("loss", "leaderless_ms")},
		{"systems", systems.Bars("algorithm", "takeover_s")},
		{"rare sampling", rare.Plot("margin", "work_destroyed_per_year").LogY()},
		{"search", checks.Least("margin", "work_destroyed_per_trial <= 0.1").Plot("lease", "margin")},
		{"slider", aborts.Slider("lease").At("3s")},
	}
	var all strings.Builder
	for _, c := range figures {
		_, caption, _ := c.figure.Words()
		checkForPaper(t, c.name, caption, c.figure.caveats())
		fmt.Fprintf(&all, "%s\n\t%s\n", c.name, caption)
	}
	for _, c := range []struct {
		name  string
		table Table
	}{
		{"all columns", margins},
		{"selected columns", checks.Select("abort_pct", "work_destroyed_per_trial")},
		{"across", checks.Select("abort_pct").Across("lease").PlusMinus()},
		{"own first sentence", checks.Select("abort_pct").Caption("A margin costs writes.")},
		{"systems", systems.Select("takeover_s", "lost_per_hour")},
		{"unfinished runs", lossy.Select("messages").Across("algorithm")},
		{"violations", systems.Select("violated_pct")},
		{"summary", takeovers.GroupBy("lease").Summarise(frame.Median("takeover_s").Interval())},
		{"search", checks.Least("margin", "work_destroyed_per_trial <= 0.1")},
		{"rare sampling", rare.Select("work_destroyed_per_year")},
		{"parameters", steps.Parameters()},
	} {
		caption := c.table.layout(false).Caption
		checkForPaper(t, c.name, caption, c.table.caveats(c.table.shownResults()...))
		fmt.Fprintf(&all, "table: %s\n\t%s\n", c.name, caption)
	}
	golden.Check(t, "testdata/captions.txt", all.String())
}

func TestParametersAreAsTyped(t *testing.T) {
	s := plainLocks("lease=500ms,1s", "renew=lease/3", "lead=1m", "runs=1", "write-every=0s", "outage-every=exp(1m)",
		"outage=exp(1s)").Parameters()
	labels := frame.Must(frame.Col[string](s.f, "parameter"))
	values := frame.Must(frame.Col[string](s.f, "value"))
	if !slices.Contains(values, "lease/3") || slices.Contains(labels, "log") || slices.Contains(labels, "outages") {
		t.Errorf("want the expression, and no row for the log or the count of outages:\n%s", s)
	}
	s = Sweep("lease=1s,2s", "margin=lease/3", "trials=2").Parameters()
	wantAll(t, "the lease model", s.String(), "lease/3")
}

func TestOnlyRatesDependOnTheLead(t *testing.T) {
	s := plainLocks("lease=6s", "renew=2s", "write-every=0s", "runs=5", "lead=30s",
		"fault=at uniform(10s,12s) crash leader")
	if got := s.caveats("takeover_s"); len(got) != 0 {
		t.Errorf("the takeover has the caveats %v", got)
	}
	if got := s.caveats("lost_per_hour"); len(got) != 1 {
		t.Errorf("the rate has the caveats %v, want one about the lead", got)
	}
}

func TestCaveatsFollowTheViewAndTheNames(t *testing.T) {
	const fact = "Doubtful"
	s := Sweep("lease=3s,5s", "margin=0s..2s/1s", "postures=check", "work=1s", "trials=20")
	doubting := func(column, value string) Figure {
		c, marked := s.column(column), s
		marked.f = s.f.WithNotes(func(row int) []frame.Note {
			if c.Text(row) != value {
				return nil
			}
			return evidence.CaveatNotes(evidence.Caveat{Fact: fact})
		})
		return marked.Plot("margin", "abort_pct")
	}
	wantAll(t, "the names", doubting("lease", "5000").Names("short", "long").Figure().Caption, fact+" (lease “long”)")
	wantAll(t, "all rows", doubting("margin", "2000").Figure().Caption, fact)
	zoomed := doubting("margin", "2000").XRange("0s", "1s").Figure()
	wantWithout(t, zoomed.Caption, fact)
	wantAll(t, "the description", zoomed.Alt, "from 0 to 1.", "4 points")
}

func TestOverlaysOfOneNameShareALook(t *testing.T) {
	f := Sweep("margin=0s,1s", "postures=check", "trials=20").Plot("margin", "abort_pct")
	for _, y := range []float64{20, 30, 40} {
		f = f.Over("model", plotter.NewFunction(func(float64) float64 { return y }))
	}
	dashes := regexp.MustCompile(`stroke-dasharray:[^;"]+`).FindAllString(string(frame.Must(f.Bytes("svg"))), -1)
	if len(dashes) < 3 || len(slices.Compact(dashes)) != 1 {
		t.Errorf("the lines have the dashes %q, want one pattern", dashes)
	}
	if caption := f.Figure().Caption; strings.Count(caption, "model") != 1 {
		t.Errorf("the caption does not name the model once: %s", caption)
	}
}

func TestAMedianOfUnfinishedTakeoversHasItsRange(t *testing.T) {
	s := SweepFamily(&locks.Family, "algorithm=etcd", "lease=30s", "lead=60s", "write-every=0s", "rows=takeovers",
		"runs=40", "fault=at uniform(35s,45s) crash leader")
	groups := s.GroupBy("algorithm")
	limits := func(m Table) (low, high float64) {
		wantAll(t, "the heading", m.String(), "takeover (s)")
		return m.column("takeover_s_median_low").Float(0),
			m.column("takeover_s_median_high").Float(0)
	}
	least, most := limits(groups.Summarise(frame.Median("takeover_s")))
	low, high := limits(groups.Summarise(frame.Median("takeover_s").Interval()))
	if !(low <= least && least < most && most <= high) {
		t.Errorf("the interval [%v, %v] must contain the range of the median, [%v, %v]", low, high, least, most)
	}
}

func TestSummariesOfOneDurationShareAUnit(t *testing.T) {
	ms := frame.Meta{Unit: "ms"}
	waits := From(frame.Must(frame.New(frame.Ints("n", []int64{1, 1}),
		frame.Floats("wait_ms", []float64{200, 4000}).WithMeta(ms),
		frame.Floats("other_ms", []float64{1, 3}).WithMeta(ms))), "n")
	table := waits.GroupBy("n").Summarise(frame.Min("wait_ms"), frame.Max("wait_ms"), frame.Max("other_ms"))
	if got := strings.Join(table.layout(false).Rows[0], " "); got != "1 0.2 4 3" {
		t.Errorf("got the cells %s, want the waits in s and the other duration in ms", got)
	}
}

func TestLanesGiveDurationsAsTyped(t *testing.T) {
	table := Sweep("lease=3s,90s", "margin=1500ms", "postures=check", "trials=1")
	wantAll(t, "the caption", table.Where("lease", "90s").Lanes(1).Figure().Caption, "lease=90s", "margin=1500ms")
	wantAll(t, "the caption", table.Where("lease", "3s").Lanes(1).Figure().Caption, "lease=3s")
}

func TestViolationsBlameNoOtherRow(t *testing.T) {
	lossy := SweepFamily(&election.Family, "algorithm=raft,bully", "n=5", "loss=0.4", "runs=20")
	wantAll(t, "the caption", lossy.Relabel("algorithm", "raft", "Ours").Bars("algorithm", "messages").Figure().Caption,
		"“all follow one leader” (Ours)")

	paused := plainLocks("lease=1s", "renew=lease/3", "lead=2m", "runs=3", "pause-every=exp(10s)", "pause=exp(1s)",
		"fence=none,lower")
	const unfenced = "no fence"
	wantAll(t, "no fence", paused.Where("fence", "none").Select("sent").layout(false).Caption, unfenced)
	wantAll(t, "a fence", paused.Where("fence", "lower").Select("sent").layout(false).Caption, "violated")
	wantAll(t, "both", paused.Select("sent").layout(false).Caption, "applied” (fence “lower”)")
	wantNone(t, "both", paused.Select("sent").layout(false).Caption, unfenced)
}

func TestACaptionOmitsOnlyWhatItsChartShows(t *testing.T) {
	hosts := readText(t, "host,delay_ms,took\na,5,1\nb,5,2\nc,5,99\n", "host", "delay_ms")
	hosts = hosts.Where("host", "a", "b").Where("delay_ms", 5)
	wantAll(t, "a pooled CDF", hosts.CDF("took").Figure().Caption, "“a” or “b”", "delay 5 ms")
	wantNone(t, "bars", hosts.Bars("host", "took").Figure().Caption, "“a” or “b”")

	lossy := SweepFamily(&election.Family, "algorithm=raft", "n=5", "loss=0,0.4", "runs=10", "until=3s")
	for _, f := range []Figure{lossy.Plot("loss", "messages"), lossy.Plot("messages", "loss"), lossy.CDF("messages")} {
		if caption := f.Figure().Caption; strings.Count(caption, "5 of 10 runs") != 1 {
			t.Errorf("want the unfinished runs once in %q", caption)
		}
	}
}

func TestSavedFilesKeepWhatAPresetAssumes(t *testing.T) {
	table := SweepFamily(&locks.Family, "algorithm=patroni,etcd", "lead=2m", "outages=1", "runs=1")
	figure := table.Bars("algorithm", "leaderless_pct").Figure()
	wantAll(t, "the caption", figure.Caption, "promoted")
	wantAll(t, "the description", figure.Alt, "gRPC")
	wantAll(t, "LaTeX", string(frame.Must(table.Select("leaderless_pct").Bytes("tex"))), "promoted", "gRPC")
}
