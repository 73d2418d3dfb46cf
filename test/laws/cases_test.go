package laws

import (
	"math"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/locks"
	"fence/fencekit/study"
	"fence/internal/testenv"
)

// This file has cases whose answers are known, and those that drawn settings do not reach.

const rarePauses = "sampling=rare trials=10240 seed=1 lease=10s work=2s gap=10us wire-off=0s pause=pareto(1ms,2) " +
	"pause-p=0.29 think=uniform(250ms,17.5s) "

func TestKnownRatesOfALeader(t *testing.T) {
	testenv.Slow(t)
	const leader = "algorithm=plain n=3 lease=15s renew=5s deadline=10s look=2s lead=1h write-every=0s runs=40 "
	for _, c := range []struct {
		knobs, column string
		want          float64
	}{
		{"outage=30s outage-every=2h", "lost_per_hour", 0.5},
		{"outage=30s outage-every=uniform(0s,4h)", "lost_per_hour", 0.5},
		{"outage=1h outage-every=30m", "lost_per_hour", 2.0 / 3},
		{"failover-takes=1h failover-every=30m", "leaderless_pct", 200.0 / 3},
		{"outage=20m outage-every=10m deadline=0s", "leaderless_pct", 66},
		{"outage=20m outage-every=10m deadline=0s queue=fifo look=30s", "leaderless_pct", 66},
		{"crash-every=30m", "takeover_s", 13.2},
	} {
		q := parse(leader + c.knobs)
		got := frame.Must(q.ask()).Frame.Limits(c.column, 0)
		if (comparison{tolerance: 0.05}).differ(got, frame.Limits{Estimate: c.want, Low: c.want, High: c.want}) {
			t.Errorf("%v: %s = %v, want %v", q, c.column, got, c.want)
		}
	}
}

// A write is late if a pause of over 2 s follows 1 s of work. The lock is mostly free, so a turn lasts 1.3 s longer
// than the think time.
func TestKnownRatesOfIdleClients(t *testing.T) {
	testenv.Slow(t)
	const idle = "trials=40000 postures=unprotected sources=pauses work=1s gap=10us wire-off=0s " +
		"pause=exp(1s) pause-p=0.3"
	for think, mean := range map[string]float64{"25s": 25, "41s": 41, "1m": 60, "100s": 100, "exp(1m)": 60,
		"uniform(50s,70s)": 60, "uniform(0s,5m)": 150} {
		for _, clients := range []int{1, 3} {
			q := parse(idle).with("think", think).with("clients", strconv.Itoa(clients))
			f := fencekit.WithRates(frame.Must(q.ask()).Frame, "unlocked_arrived_per_year")
			hourly := float64(clients) * 0.3 * math.Exp(-2) * 3600 / (mean + 1.3)
			for column, want := range map[string]float64{"unlocked_applied_per_hour": hourly,
				"unlocked_arrived_per_year": 8766 * hourly} {
				got := f.Limits(column, 0)
				exact := frame.Limits{Estimate: want, Low: want, High: want}
				if !(got.Estimate > 0) || (comparison{tolerance: 0.1}).differ(got, exact) {
					t.Errorf("%v: %s = %.4g, want %.4g", q, column, got, want)
				}
			}
		}
	}
}

func TestALimitAllowsForAnUnreachedCause(t *testing.T) {
	testenv.Slow(t)
	const failovers, steps = "sources=pauses failover=lossy failover-every=", "sources=pauses+steps step=1m step-every="
	for _, c := range []struct{ reached, unreached, name string }{
		{failovers + "exp(720h)", failovers + "720h", "failover-every"},
		{failovers + "exp(720h)", failovers + "uniform(0s,1440h)", "failover-every"},
		{steps + "exp(20h)", steps + "weibull(20h,1.01)", "step-every"},
		{steps + "exp(20s) step=mix(0.0001:1m,0.9999:0s)",
			steps + "exp(20s) step=mix(0.0001:1m,0.9999:forward(1ms))", "step ="},
	} {
		q := parse(rarePauses + "postures=check " + c.unreached)
		for _, v := range (comparison{}).of(parse(rarePauses+"postures=check "+c.reached), q) {
			t.Error(v)
		}
		if got := frame.Must(q.ask()).warnings; !mentions(got, "cannot reach") || !mentions(got, c.name) {
			t.Errorf("%v: got the warnings %q", q, got)
		}
		wantVerdict(t, study.Sweep(q.with("margin", "0s,1s").words()...).Least("margin", "work_destroyed<=1/hour"),
			"undecided", "too few")
	}
}

func TestALimitAllowsForARareDecision(t *testing.T) {
	testenv.Slow(t)
	sloppy := study.Posture("sloppy", func(c study.Client) bool { return c.Left > c.Margin || c.Random() < 1e-4 })
	q := parse(rarePauses + "sources=pauses postures=unprotected,sloppy")
	for range 5 {
		q = q.reseeded()
		f := study.With(sloppy).Sweep(q.words()...).Frame()
		all := f.Limits("work_destroyed_per_write", 0)
		got := f.Limits("work_destroyed_per_write", 1)
		if !(got.High >= all.Low*1e-4) {
			t.Errorf("seed %s: got %v, which is below a 10,000th of %v", q["seed"], got, all)
		}
	}
}

func TestALimitAllowsForAnUnlikelyRival(t *testing.T) {
	q := parse(rarePauses + "sources=pauses postures=unprotected pause=exp(300ms) work=mix(0.00001:1ms,0.99999:5s)")
	a := frame.Must(q.ask())
	late := a.Frame.Limits("unlocked_applied_per_write", 0)
	got := a.Frame.Limits("work_destroyed_per_write", 0)
	if !(got.High >= late.Low*1e-5) || !mentions(a.warnings, "rival") {
		t.Errorf("got %v and %q, but one in 100,000 of %v meets a fast rival", got, a.warnings, late)
	}
}

func wantVerdict(t *testing.T, found study.Table, verdict, remark string) {
	t.Helper()
	cell := func(name string) string { return frame.Must(found.Frame().Column(name)).Text(0) }
	if cell("verdict") != verdict || !strings.Contains(cell("remark"), remark) {
		t.Errorf("got %s (%s), want %s (%s)", cell("verdict"), cell("remark"), verdict, remark)
	}
}

func TestAShortRecordingProvesNoRate(t *testing.T) {
	path := filepath.Join(t.TempDir(), "pauses.csv")
	text := "# recorded: 10m\npause_ms\n" + strings.Repeat("700\n200\n100\n", 20)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	pause := "file(" + path + ")"
	for _, sampling := range []string{"plain", "rare"} {
		q := parse("trials=5000 work=2s think=uniform(250ms,17.5s) lease=5s,1m sources=pauses postures=unprotected " +
			"sampling=" + sampling)
		wantVerdict(t, study.Sweep(q.with("pause", pause).words()...).Least("lease", "unlocked_applied<=1/day"),
			"undecided", "recording")
	}
	q := parse("algorithm=plain renew=20s look=1m lead=1h write-every=0s lease=1m,2m pause-every=exp(1m) runs=10")
	least := func(pause, target string) study.Table {
		table := study.SweepFamily(&locks.Family, q.with("pause", pause).words()...)
		return table.Least("lease", "lost_per_hour"+target)
	}
	wantVerdict(t, least(pause, "<=8/day"), "undecided", "recording")
	wantVerdict(t, least("1s", "<=8/day"), "reached", "") // the limit is 3 in 10 hours
	wantVerdict(t, least("1s", "<=7/day"), "undecided", "")
}

func TestANameOfAnotherModelGetsItsCounterpart(t *testing.T) {
	for words, want := range map[string]string{"runs=3": "trials", "n=3": "clients", "lead=1h": "horizon",
		"algorithm=etcd trials=3": "runs", "algorithm=etcd clients=3": "n", "algorithm=etcd horizon=1h": "lead"} {
		if _, err := parse(words).ask(); err == nil || !strings.Contains(err.Error(), "use "+want+" instead") {
			t.Errorf("%s: got %v, want %s", words, err, want)
		}
	}
}

func TestRegularCrashesGetAWarmUp(t *testing.T) {
	for every, want := range map[string]bool{"2h": true, "uniform(0s,4h)": true, "exp(2h)": false} {
		q := parse("algorithm=etcd n=3 runs=1 lead=1h write-every=0s crash-every=" + every)
		if got := evidence.WarmUpsByRow(frame.Must(q.ask()).Frame)[0]; (got != nil) != want {
			t.Errorf("%v: got the warm-up %v", q, got)
		}
	}
}

// Once the holder has given up, only a client that sees its lease expire can end the time without a leader.
func TestFrozenClocksPreventEveryTakeover(t *testing.T) {
	for knobs, want := range map[string]bool{
		"algorithm=dynamodb clock=frozen":                 true,
		"algorithm=dynamodb P1.clock=frozen":              false,
		"algorithm=dynamodb clock=frozen revoke-after=1m": false,
		"algorithm=etcd clock=frozen":                     false,
	} {
		q := parse("n=3 runs=1 lead=1h write-every=0s outage=1m outage-every=exp(10m) " + knobs)
		if got := frame.Must(q.ask()).warnings; mentions(got, "depend on lead") != want {
			t.Errorf("%v: got the warnings %q", q, got)
		}
	}
}

func TestLimitsAllowForWhatStepsCanDo(t *testing.T) {
	testenv.Slow(t)
	limits := func(knobs, column string) frame.Limits {
		q := parse(rarePauses + "trials=2048 sources=pauses+steps " + knobs)
		return frame.Must(q.ask()).Frame.Limits(column, 0)
	}
	const forward = "postures=check step=forward(1m) step-every="
	if got, want := limits(forward+"20h", "abort_pct"), limits(forward+"exp(20h)", "abort_pct"); got.High < want.Low {
		t.Errorf("regular steps abort %v %%, and exponential ones %v %%", got, want)
	}
	path := filepath.Join(t.TempDir(), "steps.csv")
	if err := os.WriteFile(path, []byte("step_ms\n1\n2\n3\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if got := limits("postures=unprotected step=file("+path+")", "unlocked_applied_per_write"); !(got.High < 1e-6) {
		t.Errorf("a posture that reads no clock has the limits %v", got)
	}
}
