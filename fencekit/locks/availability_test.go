package locks

import (
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/trace"
)

// steady is a leader without any chance. It is measured from 5 s to 105 s. P1 leads from 0 s, renews at every even
// second and writes at every second. P2 asks for the lock at every half second.
const steady = "lead=100s delay=0s lease=10s renew=2s look=1s P1.start=0s start=500ms "

func valueOf(t *testing.T, l *trace.Log, name string) float64 {
	t.Helper()
	for _, m := range Family.Measures {
		if m.Name == name {
			return m.Of(l)
		}
	}
	t.Fatalf("there is no measure %s", name)
	return 0
}

// The right answers are worked out by hand. One event in 100 s is 36 per hour.
func TestLeadMeasuresOfScriptedRuns(t *testing.T) {
	type values = map[string]float64
	for _, c := range []struct {
		name, knobs string
		want        values
	}{
		{"undisturbed", "", values{"leaderless_pct": 0, "takeover_s": math.NaN(), "lost_per_hour": 0,
			"overlap_s_per_hour": 0, "stale_per_hour": 0, "renewals_per_hour": 1800, "sent": 100}},
		// The lease ends at 30 s, and P2 gets the lock at 30.5 s.
		{"crash", "|at 21s crash P1", values{"leaderless_pct": 9.5, "takeover_s": 9.5, "lost_per_hour": 0}},
		{"crash of a follower", "|at 21s crash P2", values{"leaderless_pct": 0, "takeover_s": math.NaN()}},
		{"crash before the measured time", "|at 1s crash P1", values{"leaderless_pct": 5.5, "takeover_s": math.NaN()}},
		{"takeover after the measured time", "lease=4s renew=1s|at 101.5s crash P1",
			values{"leaderless_pct": 3.5, "takeover_s": 4}},
		{"crash too late for a whole takeover", "lease=30s|at 21s crash P2; at 95s crash P1",
			values{"leaderless_pct": 10, "takeover_s": math.NaN()}},
		{"takeover that never ends", "|at 1s crash P2; at 21s crash P1", values{"takeover_s": 89}},
		{"short pause", "|at 21.25s pause P1 for 3s", values{"leaderless_pct": 3, "lost_per_hour": 0}},
		// P1 wakes at 41.25 s and works for 2.5 s more. It writes at once, and then twice.
		{"long pause", "stop-delay=2500ms|at 21.25s pause P1 for 20s", values{"leaderless_pct": 9.25,
			"takeover_s": math.NaN(), "lost_per_hour": 36, "overlap_s_per_hour": 90, "stale_per_hour": 108}},
		{"long pause and a fence", "fence=lower stop-delay=2500ms|at 21.25s pause P1 for 20s",
			values{"overlap_s_per_hour": 90, "stale_per_hour": 0, "refused": 3}},
		// P1 is cut off from 21 s on. From 26 s it has no more than its margin left, and aborts every write.
		{"a holder that aborts its writes", "check=clock margin=4s|at 21s partition P1 <-> svc",
			values{"leaderless_pct": 4.5, "lost_per_hour": 36, "overlap_s_per_hour": 0, "stale_per_hour": 0}},
		{"the same without a check", "|at 21s partition P1 <-> svc",
			values{"leaderless_pct": 0.5, "overlap_s_per_hour": 74.5 * 36, "stale_per_hour": 74 * 36}},
		{"a loss without a successor", "deadline=5s|at 1s crash P2; at 21s partition P1 <-> svc",
			values{"lost_per_hour": 36, "leaderless_pct": 80}},
		{"work on an expired lease", "|at 1s crash P2; at 21s partition P1 <-> svc",
			values{"lost_per_hour": 36, "leaderless_pct": 75}},
		// P2 gets the lock at 30 s, although it has died. P3 gets it when P2's session ends, at 35.5 s.
		{"a grant to a dead waiter", "queue=session P3.start=700ms P2.lease=15s|at 21s crash P1; at 21s crash P2",
			values{"lost_per_hour": 0, "takeover_s": 14.5}},
	} {
		n := 2
		if strings.Contains(c.knobs, "P3") {
			n = 3
		}
		l := run(t, "plain", n, 1, steady+c.knobs)
		for name, want := range c.want {
			got := valueOf(t, l, name)
			if math.IsNaN(got) != math.IsNaN(want) || math.Abs(got-want) > 1e-6 {
				t.Errorf("%s: %s = %v, want %v", c.name, name, got, want)
			}
		}
	}
}

func TestALeaderThatContinuesAfterALossStopsWithinOneWork(t *testing.T) {
	for seed := range uint64(10) {
		l := run(t, "plain", 2, seed, steady+"on-loss=continue work=4s|at 21.25s pause P1 for 20s")
		if seconds := valueOf(t, l, "overlap_s_per_hour") / 36; seconds <= 0 || seconds > 4 {
			t.Errorf("seed %d: two clients worked for %v s, want more than 0 and at most 4", seed, seconds)
		}
	}
}

// workersAt returns the clients that work as the holder at an instant, and whether the one with the newest grant is
// among them. It reads the log from its start, and identifies a grant by its token, which readLead does not.
func workersAt(l *trace.Log, at time.Duration) (workers int, led bool) {
	type state struct {
		token  string
		aborts bool
		wakes  time.Duration
	}
	clients := map[string]*state{"P1": {}, "P2": {}, "P3": {}}
	newest := ""
	for _, e := range l.Events {
		if e.At > at {
			break
		}
		c := clients[e.Actor]
		switch e.Kind {
		case trace.KindGrant:
			newest = e.First("token")
		case trace.KindExpire:
			newest = ""
		case trace.KindBegin:
			c.token, c.aborts = e.First("token"), false
		case trace.KindEnd:
			c.token = ""
		case trace.KindCrash:
			*c = state{}
		case trace.KindAbort, trace.KindSend:
			c.aborts = e.Kind == trace.KindAbort
		case trace.KindPause:
			length, _ := e.Duration("for")
			c.wakes = e.At + length
		}
	}
	for _, c := range clients {
		if c.token != "" && !c.aborts && c.wakes <= at {
			workers++
			led = led || c.token == newest
		}
	}
	return workers, led
}

func TestLeadTimesAgreeWithSampling(t *testing.T) {
	const step, lead = 20 * time.Millisecond, time.Minute
	const knobs = "lead=1m lease=3s renew=1s stop-delay=4s crash-every=exp(40s) downtime=5s pause-every=exp(15s) " +
		"pause=exp(3s) outage-every=exp(20s) outage=5s outage-hits=1 "
	var overlaps float64
	for seed := range seeds(6) {
		l := run(t, "plain", 3, seed, knobs+[]string{"", "check=clock margin=1s"}[seed%2])
		var leaderless, overlap time.Duration
		for at := lead/20 + step/2; at < lead/20+lead; at += step {
			workers, led := workersAt(l, at)
			if !led {
				leaderless += step
			}
			if workers > 1 {
				overlap += step
			}
		}
		got := leadTotalsOf(l)
		if (got.leaderless-leaderless).Abs() > 5*step || (got.overlap-overlap).Abs() > 5*step {
			t.Errorf("seed %d: leaderless for %v and overlapping for %v, but sampling gives %v and %v",
				seed, got.leaderless, got.overlap, leaderless, overlap)
		}
		overlaps += overlap.Seconds()
	}
	if overlaps < 5 {
		t.Errorf("the runs overlap for only %v s, which tests too little", overlaps)
	}
}

// Designs are compared in pairs, so the faults of a seed must not depend on the design.
func TestLeadFaultsDoNotDependOnTheDesign(t *testing.T) {
	crashes := func(design string) (times []time.Duration) {
		l := run(t, "plain", 3, 4, "lead=10m crash-every=exp(2m) pause-every=exp(1m) pause=1s "+design)
		for _, e := range l.Events {
			if e.Kind == trace.KindCrash {
				times = append(times, e.At)
			}
		}
		return times
	}
	a, b := crashes("lease=3s renew=1s"), crashes("lease=20s renew=3s jitter=0.5 queue=fifo write-every=0s")
	if len(a) < 5 || !slices.Equal(a, b) {
		t.Errorf("the crashes are at %v in one design, and at %v in another", a, b)
	}
}
