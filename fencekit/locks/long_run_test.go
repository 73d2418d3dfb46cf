package locks

import (
	"math"
	"slices"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/testenv"
)

func costsOf(t *testing.T, f *protocol.Family, algorithm string, n, runs int, knobs string) frame.Frame {
	t.Helper()
	table, err := f.Costs(t.Context(), protocol.CostOptions{Algorithms: []string{algorithm},
		Settings: []protocol.Setting{setting(n, 0, knobs)}, Runs: runs})
	if err != nil {
		t.Fatalf("%s: %v", knobs, err)
	}
	return table
}

func takeoverOf(t *testing.T, algorithm string, n, runs int, knobs string) float64 {
	return frame.Must(frame.Col[float64](costsOf(t, &Family, algorithm, n, runs, knobs), "takeover_s"))[0]
}

const slowPolls = "lead=1h write-every=0s lease=30s renew=10s crash-every=exp(6h) "

// After a crash, the lease lasts 25 s on average. The first of nine standbys with random phases polls a tenth of their
// period later.
func TestStandbysPollAtRandomPhases(t *testing.T) {
	testenv.Slow(t)
	for _, look := range []string{"1m", "uniform(59s,61s)"} {
		if got := takeoverOf(t, "plain", 10, 1000, slowPolls+"look="+look); math.Abs(got-31) > 2 {
			t.Errorf("look=%s: the takeover lasts %v s, want about 31", look, got)
		}
	}
}

// The expectations are the results of version 0.9.0, which had no in-step.
func TestChosenPhasesKeepTheReleasedTakeovers(t *testing.T) {
	testenv.Slow(t)
	for knobs, want := range map[string]float64{
		"in-step=yes": 44.69894123850724, "start=0s": 47.26209381498701, "start=uniform(0s,1m)": 30.32508272985075,
	} {
		if got := takeoverOf(t, "plain", 10, 400, slowPolls+"look=1m "+knobs); got != want {
			t.Errorf("%s: the takeover lasts %v s, want %v", knobs, got, want)
		}
	}
	const scheduled = 458.7841616739445
	got := takeoverOf(t, "shedlock", 3, 20, "renew=lease/2 lead=4h write-every=0s crash-every=exp(4h)")
	if got != scheduled {
		t.Errorf("shedlock: the takeover lasts %v s, want %v", got, scheduled)
	}
}

// The first half of these runs lasts from 5 s to 55 s. The right answers are worked out by hand.
func TestFirstHalvesOfScriptedRuns(t *testing.T) {
	const pause = "stop-delay=2500ms|at 21.25s pause P1 for 20s"
	for _, c := range []struct {
		knobs, measure string
		want           float64
	}{
		{"", "sent", 50}, {"", "renewals_per_hour", 25},
		{pause, "lost_per_hour", 1}, {pause, "both_held", 1}, {pause, "unlocked_applied", 3},
		{"stop-delay=2500ms|at 61.25s pause P1 for 20s", "both_held", 0},
		{"|at 21s crash P1", "takeover_s", 9.5}, {"|at 71s crash P1", "takeover_s", 0},
		{"|at 51s crash P1", "leaderless_pct", 4},
	} {
		i := slices.IndexFunc(Family.Measures, func(m protocol.Measure) bool { return m.Name == c.measure })
		m := Family.Measures[i]
		if got, _ := m.FirstHalf(run(t, "plain", 2, 1, steady+c.knobs)); math.Abs(got-c.want) > 1e-6 {
			t.Errorf("%s with %q: the first half has %v, want %v", c.measure, c.knobs, got, c.want)
		}
	}
}

// The remedy of the caveat states both halves, so equal notes mean that the journal counts them as the full log does.
func TestAbridgedLogsGiveTheSameHalves(t *testing.T) {
	logged := Family
	logged.Title = "a modified family, which gets no shortcuts"
	for _, knobs := range []string{"P1.write-every=100ms", "P1.renew=200ms"} { // P1 leads first, but not for long
		knobs += " lead=2m warm-up=0s lease=3s renew=1s P1.start=0s start=500ms P1.revoke-after=40s P1.think=1h"
		got := evidence.Caveats(costsOf(t, &Family, "plain", 2, 6, knobs))
		want := evidence.Caveats(costsOf(t, &logged, "plain", 2, 6, knobs))
		isUnsettled := func(c evidence.Caveat) bool { return c.Fact == evidence.UnsettledCaveat("", 0, 0, "").Fact }
		if !slices.Equal(got, want) || !slices.ContainsFunc(got, isUnsettled) {
			t.Errorf("%s: abridged logs give %v, and full ones %v", knobs, got, want)
		}
	}
}

func TestAFaultThatFewRunsHadGetsACaveat(t *testing.T) {
	for _, c := range []struct{ algorithm, knobs, fault string }{
		{"plain", "crash-every", "crashes"}, {"plain", "P2.crash-every", "crashes"},
		{"plain", "pause=1s pause-every", "pauses"}, {"plain", "failover-every", "failovers"},
		{"plain", "outage=1s outage-every", "outages"}, {"plain", "outage=1s outage-kind=hold outage-every", "outages"},
		{"etcd", "outage=1s outage-kind=hold outage-every", "outages"},
	} {
		for every, want := range map[string][]string{"exp(1000h)": {c.fault}, "exp(1m)": nil} {
			knobs := "lead=3m warm-up=0s lease=6s renew=2s write-every=0s " + c.knobs + "=" + every
			got := evidence.Texts(costsOf(t, &Family, c.algorithm, 2, 8, knobs).Notes(), evidence.RareFault)
			if !slices.Equal(got, want) {
				t.Errorf("%s with %s: the rare faults are %q, want %q", c.algorithm, knobs, got, want)
			}
		}
	}
}

func TestTheFirstLeaderMattersIfClientsDifferAndSeldomCrash(t *testing.T) {
	testenv.Slow(t)
	for knobs, want := range map[string]bool{
		"P1.pause-every=exp(30m) crash-every=exp(500h)": true,
		"P1.pause-every=exp(30m)":                       false,
		"P1.pause-every=exp(30m) crash-every=exp(10m)":  false,
		"pause-every=exp(30m) crash-every=exp(500h)":    false,
	} {
		table := costsOf(t, &Family, "plain", 3, 1, "lead=1h lease=15s renew=5s write-every=0s pause=30s "+knobs)
		notes := frame.Must(table.Column("lost_per_hour")).Notes(0)
		if got := evidence.OfKind(notes, evidence.Warning) != nil; got != want {
			t.Errorf("%s: caveat = %v, want %v", knobs, got, want)
		}
	}
}

func TestMessagesCoverOnlyTheMeasuredTime(t *testing.T) {
	for warmUp, from := range map[string]time.Duration{"0s": 6 * time.Second, "5m": 5 * time.Minute} {
		knobs := "lead=2m lease=6s renew=2s warm-up=" + warmUp
		log := run(t, "plain", 3, 1, knobs+" log=messages")
		var want float64
		for _, e := range log.Events {
			if e.Kind == trace.KindSend && e.First("msg") != "" && e.At >= from && e.At < from+2*time.Minute {
				want++
			}
		}
		got := frame.Must(frame.Col[float64](costsOf(t, &Family, "plain", 3, 1, knobs), "messages"))[0]
		if logged := loggedMessages(log); got != want || logged != want || want == 0 {
			t.Errorf("%s: the table has %v messages and the log %v, want %v, above 0", knobs, got, logged, want)
		}
	}
}

// With lead=10m, the judged time begins 30 s before the measured time, and ends 30 s after it.
func TestAnAddedWarmUpAddsNoViolatedRuns(t *testing.T) {
	for _, c := range []struct {
		warmUp, pausedAt string
		want             float64
	}{
		{"0s", "5s", 100}, {"0s", "10m40s", 100},
		{"1h", "5s", 0}, {"1h", "59m", 0}, {"1h", "59m35s", 100}, {"1h", "65m", 100}, {"1h", "70m10s", 100},
		{"1h", "71m", 0},
	} {
		knobs := "lead=10m lease=6s renew=2s warm-up=" + c.warmUp + "|at " + c.pausedAt + " pause leader for 15s"
		if v := rule(Exclusion).Judge(run(t, "plain", 3, 1, knobs)); v.Outcome != audit.Violated {
			t.Errorf("%s: the whole run has the verdict %v, want a violation", knobs, v)
		}
		table := frame.Must(Family.Costs(t.Context(), protocol.CostOptions{Algorithms: []string{"plain"},
			Settings: []protocol.Setting{setting(3, 0, knobs)}, Runs: 2, Judged: true}))
		for _, column := range []string{"violated_pct", "violated_mutual_exclusion_pct"} {
			if got := frame.Must(frame.Col[float64](table, column))[0]; got != c.want {
				t.Errorf("%s: %s = %v, want %v", knobs, column, got, c.want)
			}
		}
	}
}

func TestEveryRuleHasACounterOfViolations(t *testing.T) {
	report := audited(run(t, "plain", 3, 1, ""))
	for _, r := range Family.Rules {
		if _, ok := report.Get(violationCounters[r.Name]); !ok {
			t.Errorf("the audit has no counter %q for the rule %q", violationCounters[r.Name], r.Name)
		}
	}
}

// A long run without an added warm-up is the oracle: its start is a small part of it.
func TestShortRunsOfRedlockHaveOldLeadersToo(t *testing.T) {
	testenv.Slow(t)
	for _, fault := range []string{"failover-every=pareto(2m,3) failover-takes=15s", "loss=0.1"} {
		knobs := "servers=5 renew=3s write-every=0s " + fault
		lost := func(runs int, length string) frame.Limits {
			return costsOf(t, &Family, "plain", 3, runs, knobs+" "+length).Limits("lost_per_hour", 0)
		}
		long := lost(6, "lead=3h warm-up=0s")
		if got := lost(100, "lead=3m"); got.High < long.Low || got.Low > long.High {
			t.Errorf("%s: short runs lose %v leases per hour, and long ones %v", fault, got, long)
		}
		if biased := lost(100, "lead=3m warm-up=0s"); biased.High >= long.Low {
			t.Errorf("%s: without a warm-up, got %v, want fewer than %v", fault, biased, long)
		}
	}
}

func TestLeadersOfRedlockThatAgeTooSlowlyGetACaveat(t *testing.T) {
	for knobs, want := range map[string]bool{
		"servers=5 loss=0.005":                     true,
		"servers=5 loss=0.2":                       false,
		"servers=5 loss=0.005 crash-every=exp(2m)": false,
		"servers=5":                                false,
		"servers=1 loss=0.005":                     false,
	} {
		table := costsOf(t, &Family, "plain", 3, 1, "lead=3m renew=3s write-every=0s downtime=10s "+knobs)
		notes := frame.Must(table.Column("lost_per_hour")).Notes(0)
		if got := evidence.OfKind(notes, evidence.Warning) != nil; got != want {
			t.Errorf("%s: caveat = %v, want %v: %v", knobs, got, want, notes)
		}
	}
}

// A long run is the oracle. Without a warm-up, a short one misses the takeovers that began before it.
func TestShortRunsHaveTheRatesOfLongOnes(t *testing.T) {
	testenv.Slow(t)
	const crashes = "write-every=0s crash-every=exp(5m) "
	long := costsOf(t, &Family, "etcd", 3, 40, crashes+"lead=4h")
	short := costsOf(t, &Family, "etcd", 3, 1500, crashes+"lead=1m")
	for _, column := range []string{"leaderless_pct", "takeover_s"} {
		got, want := short.Limits(column, 0), long.Limits(column, 0)
		if !(got.High >= want.Low && got.Low <= want.High) {
			t.Errorf("%s: short runs give %v, and long ones %v", column, got, want)
		}
	}
	biased := costsOf(t, &Family, "etcd", 3, 1500, crashes+"lead=1m warm-up=0s").Limits("leaderless_pct", 0)
	if want := long.Limits("leaderless_pct", 0); biased.High >= want.Low {
		t.Errorf("without a warm-up, got %v, want less than %v", biased, want)
	}
}

func TestASingleRunRepeatsOneOfASweep(t *testing.T) {
	const crashes = "lease=6s renew=2s write-every=0s crash-every=exp(1m) downtime=10s "
	for _, knobs := range []string{crashes + "lead=1m", crashes + "lead=3m P1.lease=9s"} {
		table := costsOf(t, &Family, "plain", 3, 1, knobs)
		s := frame.Must(Family.WithWarmUp(t.Context(), "plain", setting(3, 1, knobs)))
		l := frame.Must(Family.Run(t.Context(), "plain", s)).Log
		if got, want := timesOf(l).warmUp, evidence.WarmUpsByRow(table)[0]; !slices.Equal([]time.Duration{got}, want) {
			t.Errorf("%s: the run has a warm-up of %v, and the sweep %v", knobs, got, want)
		}
		if got, want := leadMeasures[0].Of(l), table.Limits("leaderless_pct", 0).Estimate; math.Abs(got-want) > 1e-9 {
			t.Errorf("%s: the run has no leader for %v %% of the time, and the sweep for %v %%", knobs, got, want)
		}
	}
}

func TestAFaultThatCannotRecurComesInEveryRun(t *testing.T) {
	const firstLeads, runs = "lead=5m write-every=0s P1.start=0s start=10s ", 6
	table := costsOf(t, &Family, "etcd", 3, runs, firstLeads+"P1.crash-every=uniform(100s,120s) downtime=1h")
	if got := frame.Must(frame.Col[int64](table, "takeovers"))[0]; got != runs {
		t.Errorf("got %d takeovers, want %d", got, runs)
	}
	if got := table.Limits("takeover_s", 0).Estimate; !(got >= 40 && got <= 61) { // from lease − renew to lease
		t.Errorf("the takeover lasts %v s, want 40 to 61", got)
	}
	table = costsOf(t, &Family, "etcd", 3, runs, firstLeads+"P1.pause-every=100s P1.pause=4m")
	if got := table.Limits("lost_per_hour", 0).Estimate; math.Abs(got-12) > 1e-9 {
		t.Errorf("got %v losses per hour, want 12, which is one in each run", got)
	}
}

func TestAWarmUpThatIsTooLongIsRefused(t *testing.T) {
	for knobs, want := range map[string]bool{
		"crash-every=720h": true, "crash-every=720h warm-up=0s": false, "crash-every=exp(720h)": false,
	} {
		_, err := Family.WithWarmUp(t.Context(), "kubernetes", setting(3, 1, "lead=10m "+knobs))
		if got := err != nil; got != want {
			t.Errorf("%s: got the error %v, want a refusal: %v", knobs, err, want)
		}
	}
}
