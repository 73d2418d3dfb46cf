package locks

import (
	"slices"
	"testing"
	"time"

	"fence/fencekit/trace"
)

// lostShare returns the share of acknowledged additions that the last value lacks, as Jepsen counts them.
func lostShare(l *trace.Log) float64 {
	size, read := map[string]float64{}, map[string]float64{} // of the set: by write, and as each client last read it
	var last, added float64
	for _, e := range l.Events {
		switch e.Kind {
		case trace.KindRead:
			read[e.First("by")] = size[e.First("saw")]
		case trace.KindApplied:
			last, added = read[e.First("by")]+1, added+1
			size[e.First("id")] = last
		}
	}
	return 1 - last/added
}

// Jepsen lost about 18 % of the updates under etcd 3.4.3's lock. Which servers were paused is not published, so this is a direction.
func TestJepsenEtcd(t *testing.T) {
	for _, hits := range []string{"1", "2", "3", "5"} {
		lost := func(knobs string) (percent float64) {
			for seed := range seeds(1) {
				percent += 100 * lostShare(run(t, "jepsen-etcd", 0, seed, "holds=99 quit=150s outages=15 outage-hits="+hits+" "+knobs))
			}
			return percent / float64(seeds(1))
		}
		asIs, mended, fenced := lost(""), lost("wake-dead=no"), lost("fence=lower")
		t.Logf("%s of 5 cut off: %.1f %% lost, %.1f %% without the bug, %.1f %% with a fence on writes", hits, asIs, mended, fenced)
		if asIs < 3 || mended >= asIs || fenced >= asIs || hits == "5" && fenced == 0 {
			t.Error("want losses, fewer without the bug, and fewer but some with the fence")
		}
		for _, safe := range []string{"outages=0", "fence=lower read=guarded", "fence=validated"} {
			if got := lost(safe); got != 0 {
				t.Errorf("%s: %.1f %% lost, want none", safe, got)
			}
		}
	}
}

const leader = "delay=0s P1.start=0s work=1h writes=0 timeout=1ms "

// client-go with 15 s, 10 s and 2 s.
func TestKubernetes(t *testing.T) {
	const cut = "until=1m|at 20s partition P1 <-> svc"
	var takeovers []time.Duration
	overlaps := 0.0
	for seed := range seeds(20) {
		l := run(t, "kubernetes", 3, seed, leader+cut)
		takeovers = append(takeovers, first(l, trace.KindBegin, "P2", "P3"))
		woken := run(t, "kubernetes", 3, seed, leader+"until=1m|at 21s pause P1 for 25s")
		if a, b := first(l, trace.KindEnd, "P1"), first(woken, trace.KindEnd, "P1"); a != 30*time.Second || b != 56*time.Second {
			t.Errorf("the leader stops at %v if cut off and at %v if paused, want 30s and 56s", a, b)
		}
		// The deadline starts one retry after the last renewal, so the safe ratio of clock rates is 15/12 and not 15/10.
		if count(run(t, "kubernetes", 2, seed, leader+"look=500ms P2.drift=249000 "+cut), "both_held") > 0 {
			t.Error("two leaders with a clock 1.249 times as fast")
		}
		overlaps += count(run(t, "kubernetes", 2, seed, leader+"P2.drift=490000 "+cut), "both_held")
	}
	slices.Sort(takeovers)
	early, median, late := takeovers[0], takeovers[len(takeovers)/2], takeovers[len(takeovers)-1]
	t.Logf("takeovers from %v to %v, median %v; two leaders in %v runs at a ratio of 1.49", early, late, median, overlaps)
	if early < 33*time.Second || late > 41800*time.Millisecond || median < 35*time.Second || median > 39*time.Second || overlaps == 0 {
		t.Error("want 33s to 41.8s, a median of 35s to 39s, and some overlaps")
	}
}

// library-go says of 137 s, 107 s and 26 s, without jitter: 78 s of downtime are survived, and another leads at most 163 s after
// it saw the last renewal, or 26 s after an unlock.
func TestOpenShift(t *testing.T) {
	for outage, survives := range map[string]bool{"60s": true, "78s": true, "104s": true, "105s": false} {
		l := run(t, "openshift", 1, 1, leader+"until=5m outages=1 outage-every=25.9s outage="+outage)
		if got := first(l, trace.KindEnd, "P1") < 0; got != survives {
			t.Errorf("an outage of %s: survived is %v", outage, got)
		}
	}
	for ends, want := range map[string]time.Duration{"P1.quit=2ms": 156 * time.Second, "P1.work=2ms": 26 * time.Second} {
		l := run(t, "openshift", 2, 1, leader+"until=5m look=26s P2.start=1ms "+ends)
		if got := first(l, trace.KindBegin, "P2") - time.Millisecond; got != want {
			t.Errorf("%s: another leads after %v, want %v", ends, got, want)
		}
	}
}

// noobaa/noobaa-core#9765: a deadline of 14 s, a request of up to 5 s and a sleep of 1 s leave nothing of a lease of 20 s.
func TestNoMargin(t *testing.T) {
	for deadline, want := range map[string]bool{"14s": true, "10s": false} {
		l := run(t, "plain", 2, 1, "lease=20s renew=1s deadline-from=between timeout=mix(0.5:5s,0.5:uniform(1s,5s)) delay=300ms "+
			"lose=renew queue=fifo look=1m work=1m holds=200 deadline="+deadline)
		t.Logf("deadline %s: %v of 400 holds outlive their lease", deadline, count(l, "outlived"))
		if got := count(l, "outlived") > 0; got != want {
			t.Errorf("deadline %s: a hold outlives its lease: got %v", deadline, got)
		}
	}
}

// The published vectors of Redlock.
func TestRedlock(t *testing.T) {
	const sides = "|at 0s partition P1 <-> R4,R5; at 0s partition P2 <-> R1,R2"
	for knobs, want := range map[string][3]bool{ // P1 gets it, P2 gets it, both hold it
		"P2.start=1s R3.step=20s R3.step-at=500ms" + sides: {true, true, true},
		"P2.start=1s" + sides:                              {true, false, false},
		"P2.start=10.5s":                                   {true, true, false},
		"P2.start=2s" + sides + "; at 1s crash R3 lose; at 1.5s restart R3":            {true, true, true},
		"P2.start=100ms|at 0s partition P1 <-> R3,R4,R5; at 0s partition P2 <-> R4,R5": {false, true, false},
		"servers=3 lease=1s P2.start=990ms|at 0s partition P1 <-> R3":                  {true, false, false},
		"P1.delay=4.95s P1.timeout=1m P2.start=1m":                                     {false, true, false},
	} {
		l := run(t, "redlock", 2, 1, leader+"lease=10s work=9s tries=1 unlock=none "+knobs)
		if got := [3]bool{first(l, trace.KindBegin, "P1") >= 0, first(l, trace.KindBegin, "P2") >= 0, count(l, "both_held") > 0}; got != want {
			t.Errorf("%s: got %v, want %v", knobs, got, want)
		}
	}
	for work, want := range map[string]float64{"987ms": 0, "988ms": 1, "990ms": 1} {
		if got := count(run(t, "redlock", 1, 1, leader+"servers=3 lease=1s check=clock writes=1 work="+work), "aborted"); got != want {
			t.Errorf("a lock of 1 s is valid for 988 ms: after %s, %v writes are aborted", work, got)
		}
	}
}
