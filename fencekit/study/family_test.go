package study

import (
	"math"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/election"
	"fence/fencekit/frame"
	"fence/fencekit/locks"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// leading returns the arguments of a short sweep of a leader that crashes and pauses, followed by more.
func leading(more string) []string {
	return strings.Fields("algorithm=plain lead=5m crash-every=exp(3m) downtime=10s pause-every=exp(30s) " +
		"pause=exp(4s) gap=200ms runs=4 " + more)
}

func constantTiming(name string, d time.Duration) Option {
	return Timing(name, func(Seen) time.Duration { return d })
}

func textsOf(t Table, column string) []string { return frame.Must(frame.Col[string](t.f, column)) }

var leadColumns = []string{"leaderless_pct", "takeover_s", "lost_per_hour", "overlap_s_per_hour", "stale_per_hour",
	"renewals_per_hour"}

func TestOnlyATableWithLeadHasItsMeasures(t *testing.T) {
	for _, rows := range []string{"rows=means", "rows=runs"} {
		for _, name := range SweepFamily(&locks.Family, "algorithm=plain,etcd", "runs=2", rows).f.Columns() {
			isLead := func(measure string) bool { return strings.HasPrefix(name, measure) }
			if slices.ContainsFunc(leadColumns, isLead) || strings.Contains(name, "_diff") {
				t.Errorf("%s: a table without lead has the column %s", rows, name)
			}
		}
	}
	shown := SweepFamily(&locks.Family, leading("renew=3s")...).f.Shown()
	if !slices.Equal(shown[2:8], leadColumns) {
		t.Errorf("a table with lead shows %q", shown)
	}
}

func TestWithoutEventsOnlyCountsHaveAnUpperLimit(t *testing.T) {
	table := SweepFamily(&locks.Family, "algorithm=etcd", "lead=30m", "runs=4")
	if got := floats(table.Select("lost_per_hour"), "lost_per_hour_high")[0]; got != 1.5 {
		t.Errorf("no loss in 2 hours: got the limit %v, want 3/2", got)
	}
	for _, name := range []string{"leaderless_pct_high", "overlap_s_per_hour_high", "takeover_s"} {
		if c := table.column(name); !c.Missing(0) {
			t.Errorf("%s is %s, want it missing", name, c.Text(0))
		}
	}
}

func TestTakeoverIsARatioOfSums(t *testing.T) {
	table := SweepFamily(&locks.Family, leading("renew=3s")...)
	m := locks.Family.Measures[slices.IndexFunc(locks.Family.Measures, func(m protocol.Measure) bool {
		return m.Name == "takeover_s"
	})]
	s := protocol.Setting{}
	for _, word := range leading("renew=3s") {
		if knob, value, _ := strings.Cut(word, "="); knob != "algorithm" && knob != "runs" {
			s = s.With(knob, value)
		}
	}
	var seconds, takeovers float64
	for s.Seed = 1; s.Seed <= 4; s.Seed++ {
		x, y := m.Ratio(frame.Must(locks.Family.Run(t.Context(), "plain", s)).Log)
		seconds, takeovers = seconds+x, takeovers+y
	}
	if got := floats(table, "takeover_s")[0]; !(math.Abs(got-seconds/takeovers) < 1e-9) {
		t.Errorf("got %v, want %v/%v", got, seconds, takeovers)
	}
}

func TestASweepSkipsUnsuitedAlgorithmsUnlessItNamesThem(t *testing.T) {
	var table Table
	remark := logged(func() { table = SweepFamily(&locks.Family, "lead=1m", "runs=1") })
	wantAll(t, "the remark", remark, "skipped plain", "lead needs a lease that is renewed")
	if got := textsOf(table, "algorithm"); slices.Contains(got, "plain") || !slices.Contains(got, "etcd") {
		t.Errorf("got the algorithms %q", got)
	}
	for _, word := range []string{"algorithm=plain,etcd", "renew=0s"} {
		got := mistake(func() { SweepFamily(&locks.Family, "lead=1m", word) })
		wantAll(t, word, got, "lead needs a lease that is renewed")
	}
}

func TestAConstantFunctionEqualsItsConstant(t *testing.T) {
	fence := Store("mine", func(a Arrival) bool { return a.Token >= a.Highest })
	table := With(constantTiming("five", 5*time.Second), fence).SweepFamily(&locks.Family,
		"algorithm=plain", "lead=5m", "warm-up=0s", "runs=4", "crash-every=exp(3m)", "lease=five,5s", "renew=lease/3",
		"fence=mine,lower", "pause-every=exp(30s)", "pause=15s", "gap=900ms") // most pauses delay a write
	for _, name := range append([]string{"refused", "messages"}, leadColumns...) {
		if got := floats(table, name); slices.Min(got) != slices.Max(got) || name == "refused" && got[0] == 0 {
			t.Errorf("%s: got %v, want four equal values above 0", name, got)
		}
	}
	wantAll(t, "the caption", table.f.Caption(), "own timing five", "own store mine")
	wantAll(t, "the origin", table.origin().text("command"), `study.With(study.Timing("five", ...), study.Store("mine"`)
}

func TestFunctionsGiveTheSameTableOnAnyNumberOfCores(t *testing.T) {
	random := Timing("random", func(s Seen) time.Duration {
		return 3*time.Second + time.Duration(s.Random()*s.Float("spread")*1e9)
	})
	sweep := func(cores int) string {
		defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(cores))
		return exactly(With(random, Param("spread", "2")).SweepFamily(&locks.Family,
			leading("lease=random,4s renew=lease/3 spread=1,2.5")...))
	}
	if sweep(1) != sweep(2) {
		t.Error("the tables differ")
	}
}

func TestExpressionsKeepTheirText(t *testing.T) {
	table := SweepFamily(&locks.Family, leading("lease=3s,6s renew=lease/3,lease/2 retry=lease/10")...)
	if got, want := table.parameters, []string{"algorithm", "n", "lease_ms", "renew"}; !slices.Equal(got, want) {
		t.Errorf("got the parameters %q, want %q", got, want)
	}
	if table.f.Has("retry") || table.f.Has("retry_ms") {
		t.Error("a knob with one expression has a column")
	}
	texts := strings.Join(textsIn(table.Plot("lease", "renewals_per_hour").By("renew")), "\n")
	wantAll(t, "the plot", texts, "lease/3", "lease/2")
}

func TestAParamIsAKnobOfAnyFamily(t *testing.T) {
	entries := ownCache(t)
	sweep := func(k string, words ...string) Table {
		return With(Param("k", k)).SweepFamily(&election.Family,
			append(words, "algorithm=bully", "runs=3", "loss=k/10")...)
	}
	want := floats(SweepFamily(&election.Family, "algorithm=bully", "runs=3", "loss=0,0.05"), "violated_pct")
	varied := sweep("1", "k=0,1/2")
	if got := floats(varied, "k"); !slices.Equal(got, []float64{0, 0.5}) {
		t.Errorf("got the column %v", got)
	}
	if got := floats(varied, "violated_pct"); !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
	measure := election.Family.Measures[0].Name
	if none, half := sweep("0"), sweep("5"); csvOf(none, measure) == csvOf(half, measure) {
		t.Error("the default has no effect, or is not in the cache's key")
	}
	before := len(entries())
	With(constantTiming("f", time.Second)).SweepFamily(&locks.Family, leading("renew=f")...)
	if len(entries()) != before {
		t.Error("a sweep with a function was cached")
	}
}

func TestACopyOfLocksKeepsItsMeasuresAndCallsFunctions(t *testing.T) {
	f := locks.Family
	f.Measures = append(slices.Clone(f.Measures),
		protocol.Measure{Name: "renews", Of: protocol.Count(protocol.Is(trace.KindRenew))})
	table := With(constantTiming("f", time.Second), Param("early", "-1s")).SweepFamily(&f,
		"algorithm=plain", "lead=100s", "warm-up=0s", "renew=f", "runs=1", "early=-1s,1s")
	if got := floats(table, "renews")[0]; got < 100 || got > 110 { // an abridged log would have none
		t.Errorf("got %v renewals in 110 s", got)
	}
	if got := floats(table, "early_ms"); !slices.Equal(got, []float64{-1000, 1000}) {
		t.Errorf("got the column %v", got)
	}
}

func TestPairedDifferencesOfAFamily(t *testing.T) {
	testenv.Slow(t)
	// A lock-delay lengthens each takeover by its own length. The tolerance is for the rivals' polling.
	words := strings.Fields("algorithm=plain lead=20m renew=3s look=250ms write-every=0s crash-every=exp(5m) " +
		"downtime=10s lock-delay=0s,2s lease=5s,10s runs=20")
	table := SweepFamily(&locks.Family, append(words, "versus=lock_delay:0ms")...)
	delayed := table.Where("lock-delay", "2s")
	for i, low := range floats(delayed, "takeover_s_diff_low") {
		if high := floats(delayed, "takeover_s_diff_high")[i]; !(low <= 2 && 2 <= high && high-low < 1) {
			t.Errorf("row %d: got [%v, %v], want a narrow interval around 2", i, low, high)
		}
	}
	wantAll(t, "the caption", table.f.Caption(), "differences are relative to lock-delay 0s")
	path := t.TempDir() + "/t.csv"
	table.Save(path)
	for _, table := range []Table{table, Read(path)} {
		c := table.column("takeover_s_diff")
		for row, delay := range floats(table, "lock-delay_ms") {
			if is := table.isBaselineOf(c, row); is != (delay == 0) || is != c.Missing(row) {
				t.Errorf("row %d: baseline %v, cell %q", row, is, c.Text(row))
			}
		}
		least := table.Least("lock-delay", "takeover_s_diff>=1s")
		if got := floats(least, "lock-delay_ms"); !slices.Equal(got, []float64{2000, 2000}) {
			t.Errorf("Least: got %v", got)
		}
	}
	byDefault := SweepFamily(&locks.Family, words...)
	if role := byDefault.column("lost_per_hour_diff").Role(); role.BaselineColumn != "lease_ms" {
		t.Errorf("the default baseline is %+v", role)
	}
	if csvOf(byDefault, leadColumns...) != csvOf(table, leadColumns...) {
		t.Error("the baseline changes the measures")
	}
}

func TestVersusInAnotherFamilyEqualsTheDifferenceOfRuns(t *testing.T) {
	words, measure := []string{"algorithm=bully,ring", "n=3,5", "runs=5"}, election.Family.Measures[0].Name
	table := SweepFamily(&election.Family, append(words, "versus=algorithm:ring")...)
	means, got := floats(table, measure), floats(table.Where("algorithm", "bully"), measure+"_diff")
	for i := range got {
		if want := means[i] - means[i+2]; !(math.Abs(got[i]-want) < 1e-9) {
			t.Errorf("row %d: got %v, want %v", i, got[i], want)
		}
	}
}

func TestMistakesInASweepOfAFamily(t *testing.T) {
	aged, yes := constantTiming("aged", time.Second), func(Arrival) bool { return true }
	late := Timing("late", func(s Seen) time.Duration { return s.Gaps(0)[0] })
	unknown := Timing("x", func(s Seen) time.Duration { return s.Duration("leese") })
	for _, c := range []struct {
		option      Option
		words, want string
	}{
		{Posture("p", func(Client) bool { return true }), "", `Posture "p": only Sweep runs a Posture`},
		{Faults("f", nil), "", `Faults "f": only Sweep runs Faults`},
		{Metric("m", nil), "", "use rows=runs"},
		{constantTiming("lease", 0), "", "already have a parameter"},
		{Param("runs", "1"), "", "already have a parameter"},
		{Param("a b", "1"), "", "a name must be"},
		{Param("tau", "fast"), "", "must be a number or a duration"},
		{Param("tau", "1"), "tau=1s", `tau = "1s": must be a number`},
		{Param("tau", "1s"), "tau=laese/2", `did you mean "lease"?`},
		{Store("lower", yes), "", "fence already has a value"},
		{constantTiming("yes", 0), "", "restart-ttl already has a value"},
		{aged, "lease=aegd", `did you mean "aged"?`},
		{aged, "aged=1s", "aged is a Timing"},
		{Store("timely", yes), "fence=timly", `did you mean "timely"?`},
		{aged, "versus=lease:3s", "nothing is varied"},
		{aged, "lease=aged,3s versus=lease:4s", "the values are aged, 3s"},
		{aged, "lease=aged,3s versus=laese:3s", `did you mean "lease"?`},
		{aged, "lease=aged,3s versus=lease:3s rows=runs", "versus cannot be combined"},
		{late, "lease=3s,late", `Timing "late", seed 1 (algorithm plain, lease late): panic: runtime error`},
		{late, "lease=late pause=1s pause-at=1h", "family_test.go:"},
		{unknown, "renew=x", `Duration("leese"): there is no such parameter; did you mean "lease"?`},
		{Store("s", func(Arrival) bool { panic("no") }), "fence=s", `Store "s", seed 1 (algorithm plain): panic: no`},
	} {
		words := strings.Fields("algorithm=plain runs=2 " + c.words)
		got := mistake(func() { With(c.option).SweepFamily(&locks.Family, words...) })
		if !strings.Contains(got, c.want) || strings.Contains(strings.TrimSpace(got), "\n") {
			t.Errorf("%s %s: got %q, want one line with %q", c.option.name, c.words, got, c.want)
		}
	}
	got := mistake(func() { With(aged).SweepFamily(&election.Family) })
	wantAll(t, "another family", got, "calls no functions")
	unused := With(aged, Store("s", yes), Param("k", "1"))
	got = logged(func() { unused.SweepFamily(&locks.Family, leading("renew=1s")...) })
	wantAll(t, "the remarks", got, `Timing "aged" is not run`, `Store "s" is not run`, `Param "k" is in no expression`)
}

func TestMemoryDoesNotGrowWithTheRuns(t *testing.T) {
	testenv.Slow(t)
	const runs = 1500
	var early, late uint64
	live := func() uint64 {
		var stats runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&stats)
		return stats.HeapAlloc
	}
	f := locks.Family
	f.Measures = append(slices.Clone(f.Measures), protocol.Measure{Name: "probe", Of: func(l *trace.Log) float64 {
		switch l.Header.Seed {
		case 100:
			early = live()
		case runs:
			late = live()
		}
		return 0
	}})
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	SweepFamily(&f, "algorithm=plain", "n=1", "lead=1s", "renew=1s,2s", "runs=1500")
	if early == 0 || late == 0 {
		t.Fatalf("the probe missed a run: it measured %d and %d bytes", early, late)
	}
	if late > early+200_000 { // less than 150 bytes a seed
		t.Errorf("the heap grew from %d to %d bytes", early, late)
	}
}
