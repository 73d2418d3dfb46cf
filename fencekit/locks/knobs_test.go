package locks

import (
	"os"
	"regexp"
	"strings"
	"testing"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
)

// Two clients, of which P1 comes first, and some troubles that several rows share.
const (
	pair    = "delay=1ms P1.start=0s P2.start=1s writes=1 "
	long    = "P1.work=30s renew=3s "
	cutOff  = long + "P1.lose=renew "
	zombie  = "P1.pause=20s P1.pause-at=1s "            // writes at 24 s, after P2
	between = "P1.pause=8s P1.pause-at=1s fence=lower " // writes at 12 s, while P2 works
	revoked = long + "P1.revoke-after=4s lock-delay=1s "
	twice   = "failovers=1 failover-every=500ms failover-loses=1 " // both have token 1
	stalled = long + "P1.stall=12s P2.work=8s "
)

// In each row a counter is 0 with the first change, and above 0 with the second.
var effects = []struct{ counter, knobs, without, with string }{
	{"both_held", long, "", "renew=0s"},
	{"both_held", long, "P1.stall=5s", "P1.stall=15s"},
	{"outlived", long + "renew=8s P1.work=100s", "jitter=0.2", "jitter=2"},
	{"both_held", long + "renew=6s outages=1 outage=2s", "retry=500ms", ""},
	{"both_held", long + "renew=6s outages=1 outage=2s", "outage-kind=hold", ""},
	{"both_held", cutOff, "deadline=8s", ""},
	{"both_held", cutOff, "lose-p=0", ""},
	{"both_held", cutOff + "deadline=8s", "", "deadline-from=attempt"},
	{"both_held", cutOff + "deadline=9s", "", "deadline-from=between"},
	{"both_held", cutOff + "deadline=8s", "notice=1s", "notice=3s"},
	{"both_held", cutOff + "deadline=8s", "stop-delay=1s", "stop-delay=3s"},
	{"both_held", cutOff + "deadline=8s", "", "on-loss=continue"},
	{"both_held", cutOff + "deadline=8s", "P1.drift=300000", "P1.drift=-300000"},
	{"both_held", cutOff + "deadline=8s", "svc.drift=-500000", "svc.drift=500000"},
	{"both_held", cutOff + "deadline=12s", "lock-delay=3s", ""},
	{"both_held", cutOff + "deadline=12s", "tick=7s", ""},
	{"both_held", cutOff, "tries=3", ""},
	{"both_held", cutOff, "P1.quit=9s", ""},
	{"both_held", cutOff, "|at 5s crash P1", ""},
	{"both_held", revoked, "watch=yes", ""},
	{"both_held", "reenter=yes", "", "identity=pod"},
	{"both_held", "", "P1.start-delay=5s", "P1.start-delay=8s"},
	{"both_held", "", "|at 1s crash svc; at 2s restart svc", "|at 1s crash svc lose; at 2s restart svc"},
	{"unlocked_applied", cutOff + "deadline=8s writes=30 check=gate", "stop-delay=5s", "notice=5s"},
	{"unlocked_applied", zombie, "check=clock", ""},
	{"unlocked_applied", zombie + "check=clock", "", "clock=frozen"},
	{"unlocked_applied", zombie + "check=clock P1.step=-1m step-at=2s", "", "clock=wall"},
	{"unlocked_applied", zombie + "check=clock gap=1s", "", "P1.pause-at=4.5s"},
	{"unlocked_applied", "check=clock", zombie, "P1.suspend=20s P1.suspend-at=1s"},
	{"unlocked_applied", "check=clock work=9s write-delay=2s timeout=5s", "margin=2s", ""},
	{"unlocked_applied", "check=clock queue=fifo", "|at 2s pause P2 for 15s", "count-from=reply|at 2s pause P2 for 15s"},
	{"unlocked_applied", between, "raise=grant", ""},
	{"unlocked_applied", between, "raise=open", ""},
	{"unlocked_applied", between, "fence=validated", ""},
	{"unlocked_applied", zombie + "fence=lower token=store writes=3", "on-refusal=stop", "on-refusal=reopen"},
	{"lost_updates", between, "read=guarded", "read=plain"},
	{"stale_read", zombie + "read=plain writes=2 P1.pause-at=3s", "", "cache=yes"},
	{"work_destroyed", zombie, "fence=lower", ""},
	{"work_destroyed", zombie + "fence=lower", "forget=1m", "forget=5s"},
	{"work_destroyed", "P1.duplicate-delay=10s", "", "P1.duplicate-p=1"},
	{"work_destroyed", "P1.write-delay=10s resends=1", "timeout=20s lease=30s", "lease=30s"},
	{"outlived", "delay=1s timeout=5s work=0s", "writes=100", "writes=1000"}, // it waits for answers after every hundred
	{"acked_lost", "", "", "rollback-at=5s"},
	{"fence_undone", "fence=lower", "|at 5s crash S; at 6s restart S", "|at 5s crash S lose; at 6s restart S"},
	{"same_token", twice, "fence=owner", "fence=lower"},
	{"refused_live", "writes=2", "fence=lower", "fence=strict"},
	{"released_stranger", between, "unlock=token", "unlock=name"},
	{"released_stranger", twice, "unlock=owner", "unlock=token"},
	{"unrequested_extension", stalled, "renew-by=owner", "renew-by=name"},
	{"token_regress", stalled, "", "renew-by=overwrite"},
	{"overstay_ms", zombie + "failovers=1 failover-every=8s", "", "restart-ttl=yes"},
	{"token_regress", "queue=session failovers=1 failover-every=2s", "", "failover-loses=2"},
	{"both_held", "queue=session wake-dead=yes P1.work=12s P1.renew=3s P1.holds=2 failovers=1 failover-every=8s", "restart-ttl=yes", ""},
	{"early_revoke", long, "", revoked},
	{"early_revoke", "svc.step=1m svc.step-at=2s", "", "service-clock=wall"},
	{"early_takeover", "P2.offset=1m", "expiry=seen", "expiry=stamp"},
	{"early_takeover", long + "expiry=stamp P1.stall=10.6s P2.start=10s P2.delay=400ms", "", "takeover=blind"},
	{"outlived", long + "servers=5", "|at 1s crash R1; at 1s crash R2", "|at 1s crash R1; at 1s crash R2; at 1s crash R3"},
	{"release_refused", "servers=3", "", zombie},
}

func TestEachKnobHasItsEffect(t *testing.T) {
	for _, c := range effects {
		of := func(change string) float64 {
			return count(run(t, "plain", 2, 1, pair+"until=2m "+c.knobs+" "+change), c.counter)
		}
		if without, with := of(c.without), of(c.with); without != 0 || !(with > 0) {
			t.Errorf("%s: %s is %v with %q and %v with %q, want 0 and more", c.knobs, c.counter, without, c.without, with, c.with)
		}
	}
}

// A waiter that leaves or dies is passed over, and those behind it keep their order.
func TestQueueOrder(t *testing.T) {
	for _, leaves := range []string{"P3.tries=1", "P3.quit=2.5s"} {
		l := run(t, "plain", 4, 1, pair+"delay=0s queue=session lease=2s renew=500ms P3.start=2s P4.start=3s "+leaves)
		for client, want := range map[string]time.Duration{"P2": 4 * time.Second, "P3": -1, "P4": 8 * time.Second} {
			if got := first(l, trace.KindGrant, client); got != want {
				t.Errorf("%s: %s is granted the lock at %v, want %v", leaves, client, got, want)
			}
		}
	}
}

func TestMessagesInTheLogChangeNoCounter(t *testing.T) {
	short, whole := run(t, "jepsen-etcd", 0, 1, ""), run(t, "jepsen-etcd", 0, 1, "log=messages")
	if first(whole, trace.KindRecv, "P1") < 0 || len(sketch(whole).Events) != len(short.Events) || summary(short)[2] != summary(whole)[2] {
		t.Errorf("got %v, want %v", summary(whole), summary(short))
	}
}

func TestEachIncidentOfThePageShowsItsCounter(t *testing.T) {
	page := string(frame.Must(os.ReadFile("../../docs/guide/incident.md")))
	rows := regexp.MustCompile("`(.*=.*)` \\| `(\\w+)`").FindAllStringSubmatch(page, -1)
	if len(rows) < 20 {
		t.Fatalf("found only %d rows", len(rows))
	}
	for _, row := range rows {
		l := run(t, "plain", 0, 1, strings.NewReplacer("'fault=", "|", "'", "").Replace(row[1]))
		if lines := summary(l); !(count(l, row[2]) > 0) || len(lines) > 3 {
			t.Errorf("want %s and no warning, got %q", row[2], lines)
		}
	}
}

func TestPausesFromAGCLog(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("gc.log", []byte("[30.0s][info][gc] GC(0) Pause Full (System.gc()) 24M->4M(256M) 23000.000ms\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	l := run(t, "plain", 1, 1, "start=0s delay=0s pause=file(gc.log) pause-at=1s")
	if got := first(l, trace.KindEnd, "P1"); got != 27*time.Second {
		t.Errorf("4s of work and a pause of 23s end at %v", got)
	}
}

func TestARestartedClientIsANewHolder(t *testing.T) {
	for _, crash := range []string{"crash P1", "crash P1 lose"} {
		if l := run(t, "plain", 1, 1, "|at 3s "+crash+"; at 4s restart P1"); count(l, "grants") != 2 {
			t.Errorf("%s: %v, want 2 grants", crash, summary(l))
		}
	}
}

// R1 and R2 grant at 0s and 2s, R3 at 3s: a majority has the key until 12s.
func TestRedlockLastsAsLongAsItsMajority(t *testing.T) {
	for work, want := range map[string]float64{"9s": 0, "11s": 1} {
		l := run(t, "plain", 1, 1, "servers=3 start=1ms delay=0s timeout=5s work="+work+"|at 0s pause R2 for 2s; at 0s pause R3 for 3s")
		if got := count(l, "unlocked_applied"); got != want {
			t.Errorf("work of %s: %v unlocked writes, want %v", work, got, want)
		}
	}
}
