package study

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/trace"
)

// comparedCounters are columns that differ whenever two rows ran with different parameters.
var comparedCounters = []string{"sent", "aborted", "work_destroyed", "unlocked_applied"}

func integers(t Table, column string) []int64 { return frame.Must(frame.Col[int64](t.f, column)) }

func wantSameCounts(t *testing.T, what string, got, want Table) {
	t.Helper()
	for _, name := range comparedCounters {
		if a, b := integers(got, name), integers(want, name); !slices.Equal(a, b) {
			t.Errorf("%s: %s is %v, want %v", what, name, a, b)
		}
	}
}

func sweepOf(m Model, words string) Table {
	return m.Sweep(strings.Fields("trials=20 postures=check end=cut " + words)...)
}

func TestAnExpressionEqualsItsValue(t *testing.T) {
	m := With(Param("k", "3"), Param("max-offset", "100ms"))
	const rest = " lease=2s pause-p=0.29 work=uniform(390ms,2850ms)"
	for words, same := range map[string]string{
		"margin=lease/3 lease=6s":                   "margin=2s lease=6s",
		"margin=lease/k k=2":                        "margin=1.5s",
		"pause=uniform(lease,2*lease)" + rest:       "pause=uniform(2s,4s)" + rest,
		"margin=max-offset-50ms max-offset=lease/k": "margin=950ms",
		"writes=k-1":                                "writes=2",
	} {
		wantSameCounts(t, words, sweepOf(m, words), sweepOf(Model{}, same))
	}
}

func TestAnExpressionFollowsAVariedParameter(t *testing.T) {
	table := sweepOf(Model{}, "margin=lease-4s lease=5s,6s") // at the default lease, the margin would be negative
	wantSameCounts(t, "5s", table.Where("lease", "5s"), sweepOf(Model{}, "margin=1s lease=5s"))
	wantSameCounts(t, "6s", table.Where("lease", "6s"), sweepOf(Model{}, "margin=2s lease=6s"))
	wantAll(t, "the caption", table.f.Caption(), "margin lease-4s")
}

// Rows that differ only in their margin usually share one simulated run. They must not if the margin changes the run.
func TestAnExpressionOfTheMarginChangesTheRun(t *testing.T) {
	table := sweepOf(With(Param("k", "1s")), "margin=500ms,1s k=4*margin lease=k")
	wantSameCounts(t, "1s", table.Where("margin", "1s"), sweepOf(Model{}, "margin=1s lease=4s"))
}

func TestVariedExpressionsKeepTheirText(t *testing.T) {
	table := sweepOf(Model{}, "lease=3s,6s margin=1s,lease/3 versus=margin:lease/3")
	if got, want := textsOf(table, "margin"), []string{"1s", "lease/3", "1s", "lease/3"}; !slices.Equal(got, want) {
		t.Errorf("got the margins %q, want %q", got, want)
	}
	wantSameCounts(t, "equal margins", table.Where("lease", "3s").Where("margin", "1s"),
		table.Where("lease", "3s").Where("margin", "lease/3"))
	row := table.Where("lease", "6s").Where("margin", "lease/3")
	wantSameCounts(t, "a third of 6s", row, sweepOf(Model{}, "lease=6s margin=2s"))
	if got := row.experiment().Params.Margin; got != 2*time.Second {
		t.Errorf("the lanes have the margin %v", got)
	}
}

func TestEveryKindOfFunctionReadsAParam(t *testing.T) {
	m := With(Param("slack", "0s"), Param("slow", "1"),
		Posture("mine", func(c Client) bool { return c.Left > c.Duration("slack")+c.Duration("margin") }),
		Metric("seen", func(t Trial) float64 { return t.Float("slow") + t.Duration("slack").Seconds() }),
		Faults("slower", func(s *lease.Schedule, _ *rand.Rand) {
			for i := range s.Clients[0].Attempts {
				s.Clients[0].Attempts[i].Think *= time.Duration(s.Float("slow"))
			}
		}))
	table := m.Sweep("trials=20", "postures=mine", "end=cut", "slack=0s,1s", "slow=1,50")
	if got, want := floats(table, "seen"), []float64{1, 50, 2, 51}; !slices.Equal(got, want) {
		t.Errorf("the metric saw %v, want %v", got, want)
	}
	wantSameCounts(t, "the posture", table.Where("slack", "1s").Where("slow", 1), sweepOf(Model{}, "margin=1s"))
	if sent := integers(table, "sent"); sent[1] >= sent[0] {
		t.Errorf("a client that thinks 50 times as long must lower the writes: got %v", sent)
	}
}

func TestAVariedParamOfAStoreIsPairedAndDrawn(t *testing.T) {
	m := With(Param("grace", "0s"), Store("timely", func(a Arrival) bool {
		return a.Token >= a.Highest && a.Left > -a.Duration("grace")
	}))
	table := m.Sweep("trials=50", "postures=timely", "grace=0s,1h", "versus=grace:0s")
	wantSameCounts(t, "0s", table.Where("grace", "0s"), Sweep("trials=50", "postures=validated"))
	wantSameCounts(t, "1h", table.Where("grace", "1h"), Sweep("trials=50", "postures=fencing"))
	if table.f.Columns()[0] != "grace_ms" || floats(table, "unlocked_applied_diff")[1] <= 0 {
		t.Errorf("want the column grace_ms, and more unlocked writes with a grace; got\n%v", table)
	}
	differ := false
	for seed := range uint64(20) {
		strict, lenient := table.Where("grace", "0s").log(seed), table.Where("grace", "1h").log(seed)
		differ = differ || !slices.EqualFunc(strict.Events, lenient.Events, trace.Event.Equal)
	}
	if !differ {
		t.Error("the lanes do not follow the parameter")
	}
}

func TestMistakesInExpressionsOfTheLeaseModelTakeOneLine(t *testing.T) {
	m := With(Param("k", "3"))
	for words, want := range map[string]string{
		"margin=gap*2 gap=margin/2": "depends on itself",
		"margin=lease+3":            `margin = "lease+3"`,
		"margin=lease/lease":        "is 1, but must be a duration",
		"margin=lease/0":            `margin = "lease/0"`,
		"margin=leese/3":            `did you mean "lease"`,
		"margin=lease-4s":           "with margin = lease-4s",
		"margin=pause/2":            "is the distribution",
		"writes=k/2":                "is 1.5, but must be a whole number",
		"k=2s":                      "must be a number, like its default 3",
		"margin=soon":               "must be a duration",
	} {
		if got := mistake(func() { sweepOf(m, words) }); !strings.Contains(got, want) || strings.Contains(got, "\n") {
			t.Errorf("%s: got %q, want one line with %q", words, got, want)
		}
	}
	for want, option := range map[string]Option{
		"already have a parameter":         Param("pause_p", "1"),
		"must be a number or a duration":   Param("k", "soon"),
		"the lease model has no renewals":  constantTiming("five", 5*time.Second),
		"words of letters, digits and _, ": Param("a b", "1"),
	} {
		wantAll(t, option.name, mistake(func() { sweepOf(With(option), "") }), want)
	}
}
