package txn

import (
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/fencekit/txn/history"
)

// clockwork runs programs in which a request and its answer take 10 ms.
func clockwork(t *testing.T, algorithm, programs, fault string) *trace.Log {
	s := setting(2, "think=0s check=0s delay=5ms").With("programs", programs).With("fault", fault)
	return frame.Must(Family.Run(t.Context(), algorithm, s)).Log
}

func TestARepeatIsNewerThanWhatItLostTo(t *testing.T) {
	// P2 has counted to 3 when it reads x. Only the sites' answers can tell P1 of that.
	l := clockwork(t, "replicated-timestamp", "r(a) r(a) r(a) r(a) r(a) w(x); r(b); r(a); r(b); r(a); r(x)", "")
	var stamps []string
	for _, e := range l.Events {
		if strings.HasPrefix(e.First("text"), "T1") {
			stamps = append(stamps, e.First("text"))
		}
	}
	if got := strings.Join(stamps, "; "); got != "T1 has the timestamp (1, P1); T1r1 has the timestamp (4, P1)" {
		t.Errorf("got %s in %s", got, brief(l))
	}
}

// T1 writes at S1 at 5 ms and at S2 at 15 ms. The sites prepare at 25 ms, P1 decides at 30 ms, and they hear of it at 35 ms.
func TestPartitionsCommitAllOrNothing(t *testing.T) {
	const lostPart = "at 12ms crash S1; at 13ms restart S1"
	for _, c := range []struct{ name, programs, fault, want string }{
		{"a site loses its part", "w(x) w(y)", lostPart, "w1x w1y crash1 w1r1x w1r1y c1r1"},
		{"a prepared site keeps its lock and its write", "w(x) w(y); r(z) r(z) r(z) r(z) r(x)", "at 31ms crash S1; at 32ms restart S1; " +
			"at 29ms partition P1 <-> S1; at 40ms heal", "w1x r2z<0 w1y r2z<0 r2z<0 c1 r2z<0 wait2 r2x<1 c2"},
		{"the manager crashes before it decides", "w(x) w(y)", "at 27ms crash P1; at 50ms restart P1", "w1x w1y crash1 w1r1x w1r1y c1r1"},
		{"the manager crashes after it decides", "w(x) w(y)", "at 29ms lose 1 for 2ms; at 32ms crash P1; at 50ms restart P1",
			"w1x w1y c1"},
		{"every message comes twice", "w(x) r(y)", "at 0ms duplicate 1 for 1s", "w1x r1y<0 c1"},
	} {
		l := clockwork(t, "partitioned-2pl", c.programs, c.fault)
		if got := brief(l); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.name, got, c.want)
		}
		for _, v := range Family.Judge(l, protocol.Ended(l)) {
			if v.Outcome != audit.OK {
				t.Errorf("%s: %v", c.name, v)
			}
		}
	}
	if v := history.Atomic(clockwork(t, "partitioned-one-phase", "w(x) w(y)", lostPart)); v.Outcome != audit.Violated {
		t.Errorf("without votes: %v", v)
	}
	drawn := Family.Drawn(clockwork(t, "partitioned-2pl", "w(x) w(y)", lostPart))
	if frees := protocol.Count(protocol.Is(trace.KindFree))(drawn); frees != 4 {
		t.Errorf("%v of 4 locks end in the picture", frees)
	}
	l := clockwork(t, "partitioned-2pl", "w(x) w(y)", "at 27ms crash P1")
	if v := history.Decided(l); v.Outcome != audit.Violated {
		t.Errorf("with the manager down: %v", v)
	}
}
