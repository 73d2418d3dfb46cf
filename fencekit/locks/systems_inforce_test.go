package locks

import (
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/internal/userparams"
	"fence/fencekit/protocol"
	"fence/fencekit/renewal"
	"fence/fencekit/trace"
)

func TestPresetsDeriveAndCorrectTimings(t *testing.T) {
	for _, c := range []struct{ name, knobs, want string }{
		{"kubernetes", "lease=137s deadline=107s renew=26s", "look=uniform(26s,57.2s) timeout=53.5s"},
		{"kubernetes", "renew=1s look=3s", "look=3s"},
		{"kubernetes", "renew=1s system=none", "look=uniform(1s,2.2s)"},
		{"kubernetes", "P2.renew=1s", "look=uniform(2s,4.4s) P2.look=uniform(1s,2.2s)"},
		{"kubernetes", "renew=1s P2.renew=0s", "look=uniform(1s,2.2s) P2.look=uniform(2s,4.4s)"},
		{"kubernetes", "lease=15.9s deadline=lease*2/3", "lease=15s deadline=10.6s"},
		{"patroni", "lease=4s", "lease=20s renew=1s deadline=9s timeout=3s look=1s"},
		{"patroni", "lease=25s", "lease=25s renew=5s deadline=10s"},
		{"patroni", "lease=6s renew=lease/3 deadline=3s", "lease=20s renew=2s deadline=3s"},
		{"patroni", "lease=4s P2.lease=1m", "renew=1s P2.lease=1m P2.renew=10s P2.deadline=10s"},
		{"patroni", "P2.lease=4s", "lease=30s renew=10s P2.lease=20s P2.renew=1s P2.deadline=9s"},
		{"patroni", "lease=4s system=none", "lease=4s renew=10s deadline=10s"},
		{"etcd", "lease=3500ms", "lease=3s renew=1s deadline=3s"},
		{"etcd", "lease=1s renew=100ms", "lease=2s renew=100ms"},
		{"consul", "lock-delay=5m", "lock-delay=1m0s"},
		{"sqs", "lease=13h", "lease=12h0m0s"},
		{"redisson", "lease=3s", "renew=1s look=1s"},
		{"kafka", "lease=20s", "renew=3s"},
	} {
		got, want := evaluated(t, c.name, c.knobs), preset("", "", c.want).Preset
		for _, knob := range slices.Sorted(maps.Keys(want)) {
			if got[knob] != want[knob] {
				t.Errorf("%s %s: %s = %s, want %s", c.name, c.knobs, knob, got[knob], want[knob])
			}
		}
		again := frame.Must(Family.Config(c.name, protocol.Setting{N: 3, Knobs: got}))
		if _, s, _ := Family.Logged(again.Header); !maps.Equal(s.Knobs, got) {
			t.Errorf("%s %s: the corrected setting is corrected again, to %v", c.name, c.knobs, s.Knobs)
		}
	}
}

func TestASweepRunsWhatAdviseAccepts(t *testing.T) {
	for _, p := range renewal.Presets() {
		for lease := 700 * time.Millisecond; lease < 5*time.Hour; lease *= 3 {
			l := p.Lease
			l.Lasts, l.Section = lease, min(l.Section, lease/2)
			if l.Renewals > 0 {
				l.Retry = lease / time.Duration(l.Renewals)
			}
			knobs := "lease=" + lease.String()
			suited, _ := Family.Suited([]string{"plain", p.Name}, []protocol.Setting{setting(3, 0, knobs)})
			_, err := l.Accepted()
			if got, want := slices.Contains(suited, p.Name), err == nil; got != want {
				t.Errorf("%s %s: a sweep accepts it: %v, want %v", p.Name, knobs, got, want)
			}
			if err != nil {
				continue
			}
			want, _ := l.InForce()
			if got := evaluated(t, p.Name, knobs)["lease"]; got != want.Lasts.String() {
				t.Errorf("%s %s: lease = %s, want %v", p.Name, knobs, got, want.Lasts)
			}
		}
	}
}

func TestOnlySweepsRefuseWhatTheSystemRefuses(t *testing.T) {
	for knobs, want := range map[string]bool{
		"lease=10s": true, "P2.lease=10s": true, "deadline=2.4s": true, "lease=10s P1.renew=1s P2.renew=1s": true,
		"lease=10s system=none": false, "lease=12s": false, "lease=10s P1.lease=15s P2.lease=20s": false,
	} {
		_, err := Family.Costs(t.Context(), protocol.CostOptions{Algorithms: []string{"kubernetes"},
			Settings: []protocol.Setting{setting(2, 0, knobs)}, Runs: 1})
		if got := errors.Is(err, userparams.ErrUnsuited); got != want || !got && err != nil {
			t.Errorf("%s: got the error %v, want a refusal: %v", knobs, err, want)
		}
		run(t, "kubernetes", 2, 1, knobs)
	}
}

func TestARowShowsTheCorrectedValue(t *testing.T) {
	table := frame.Must(Family.Costs(t.Context(), protocol.CostOptions{Algorithms: []string{"patroni"}, Runs: 2,
		Settings: protocol.Vary([]protocol.Setting{setting(3, 0, "lead=5m write-every=0s")}, "lease", "4s", "30s")}))
	for column, want := range map[string][]float64{"lease_ms": {20_000, 30_000}, "lost_per_hour": {0, 0}} {
		if got := frame.Must(frame.Col[float64](table, column)); !slices.Equal(got, want) {
			t.Errorf("%s = %v, want %v", column, got, want)
		}
	}
}

// Version 0.11.0 ran such timings as they were given.
func TestALoggedRunIsNotCorrected(t *testing.T) {
	_, logged, _ := Family.Logged(run(t, "patroni", 3, 1, "").Header)
	logged = logged.With("lease", "4s")
	leaseOf := func(s protocol.Setting) time.Duration {
		return loggedDuration(&trace.Log{Header: frame.Must(Family.Config("patroni", s)).Header}, "lease")
	}
	if got := leaseOf(Family.Override(logged, nil)); got != 4*time.Second {
		t.Errorf("the logged run has a lease of %v, want 4s", got)
	}
	if got := leaseOf(Family.Override(logged, map[string]string{"lease": "5s"})); got != 20*time.Second {
		t.Errorf("the changed run has a lease of %v, want 20s", got)
	}
}

func TestATimeoutFollowsAFunction(t *testing.T) {
	const lossy = "lead=10m lose=renew lose-p=0.4 write-every=0s "
	f := withTiming(func(*userparams.Seen) time.Duration { return 8 * time.Second })
	renewals := func(f *protocol.Family, knobs string) int64 {
		return readLead(frame.Must(f.Run(t.Context(), "kubernetes", setting(2, 1, lossy+knobs))).Log, 0).renewals
	}
	for _, knob := range []string{"deadline", "P1.start=0s P1.deadline"} {
		want := renewals(&Family, knob+"=8s")
		if got := renewals(f, knob+"=f"); got != want {
			t.Errorf("%s: the function gives %d renewals, and its constant %d", knob, got, want)
		}
		if renewals(&Family, knob+"=8s timeout=0s") == want {
			t.Errorf("%s: the timeout changes nothing, so the case tests nothing", knob)
		}
	}
}

func TestRecurringOutagesNeedTheirLength(t *testing.T) {
	for _, c := range []struct {
		name, knobs string
		isRefused   bool
	}{
		{"kubernetes", "lead=10m outage-every=exp(2m)", true},
		{"plain", "outages=1 outage-every=3s", true},
		{"kubernetes", "lead=10m outage-every=exp(2m) outage=5s", false},
		{"kubernetes", "lead=10m outage-every=0s", false},
		{"jepsen-etcd", "outage-every=3s", false},
		{"plain", "P1.pause=25s", false},
	} {
		if _, err := Family.Config(c.name, setting(3, 1, c.knobs)); (err != nil) != c.isRefused {
			t.Errorf("%s %s: got the error %v, want a refusal: %v", c.name, c.knobs, err, c.isRefused)
		}
	}
}

func TestOnlyDefaultsWithAnEffectAreStated(t *testing.T) {
	for knobs, want := range map[string]int{
		"lead=1h": 0, "P1.pause=25s": 0, "outages=1": 2,
		"lead=1h crash-every=1h": 1, "lead=1h crash-every=1h downtime=1m": 0,
		"lead=1h P1.crash-every=1h": 1, "lead=1h P1.crash-every=1h P1.downtime=5s": 0,
		"lead=1h failover-every=1h": 1, "lead=1h failover-every=1h failover-takes=0s": 0,
	} {
		if got := Family.Assumptions("etcd", setting(3, 1, knobs)); len(got) != want {
			t.Errorf("%s: got %q, want %d assumptions", knobs, got, want)
		}
	}
}
