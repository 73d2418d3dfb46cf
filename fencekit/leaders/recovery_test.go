package leaders_test

import (
	"strings"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/leaders"
)

// These are lines of client-go 0.38 with the option Recovery.
const (
	wasDeleted   = ` 1 l.go:1] "Lease lock was deleted" lock="n/l"` + "\n"
	changedHands = ` 1 l.go:1] "Lease lock changed holder" lock="n/l" holder="b"` + "\n"
	noConnection = ` 1 l.go:1] "Error retrieving lease lock" err="connection refused" lock="n/l"` + "\n"
	recovers     = ` 1 l.go:1] "Attempting to recover leader lease..." lock="n/l"` + "\n"
	givesUp      = ` 1 l.go:1] "Stopped attempting to recover leader lease" lock="n/l" err="context canceled"` + "\n"
)

func TestALeaderWithRecoveryRunsOnAfterItsLoss(t *testing.T) {
	const exit = " 1 main.go:1] leaderelection lost\n"
	const hangs = ` 1 l.go:1] "Failed to release lease" err="dial tcp: timeout" lock="n/l"` + "\n"
	cutOff := klog("10:00:00", asks, "10:00:00", acquires, "10:05:02", noConnection, "10:05:08", noConnection,
		"10:05:12", loses, "10:05:12", recovers, "10:05:14", noConnection)
	returns := klog("10:05:30", noConnection, "10:05:40", changedHands, "10:05:40", givesUp)
	unsure := want{leaders.Unsure, 0, leaders.Unreachable, audit.Unknown}
	gap := want{leaders.Gap, 6, leaders.Unreachable, audit.OK}
	texts := goldenSentences(t)
	for name, c := range map[string]struct {
		log string
		want
	}{
		"it returns after the takeover": {cutOff + returns, unsure},
		"and then exits":                {cutOff + returns + klog("10:05:41", exit), unsure},
		"its log ends":                  {cutOff, unsure},
		"it gives up in time":           {cutOff + klog("10:05:15", givesUp), gap},
		"its release then hangs":        {cutOff + klog("10:05:15", givesUp, "10:05:25", hangs), unsure},
		"it restarts in time":           {cutOff + klog("10:05:16", asks), gap},
	} {
		s := files{"a": c.log, "b": klog("10:00:01", asks, "10:05:18", acquires)}.tell(t, leaders.Reader{})
		c.check(t, name, s)
		texts[name] = explanation(s) + "\n" + strings.Join(s.Changes[0].Remedy, " ")
	}
}

func TestADeletedLeaseDidNotExpire(t *testing.T) {
	began := klog("10:00:00", asks, "10:00:00", acquires)
	loss := func(at, reason string) string {
		return klog(at, reason, at, loses, at, recovers, at, reason, at, givesUp)
	}
	overlap := func(seconds float64, cause leaders.Cause) want {
		return want{leaders.Overlap, seconds, cause, audit.Violated}
	}
	texts := goldenSentences(t)
	for name, c := range map[string]struct {
		log, takeover string
		lease         time.Duration
		want
	}{
		"the holder sees it first": {began + loss("10:07:00", wasDeleted), "10:07:02", 0,
			want{leaders.Gap, 2, leaders.TakenAway, audit.OK}},
		"the rival sees it first": {began + loss("10:00:10", changedHands), "10:00:09", 0,
			overlap(1, leaders.TakenAway)},
		"without Recovery": {began + klog("10:00:20", loses), "10:00:09", 0, overlap(11, leaders.TakenAway)},
		"a shorter lease": {began + loss("10:00:10", changedHands), "10:00:09", 5 * time.Second,
			overlap(1, leaders.Silent)},
		"after a whole lease": {began + loss("10:00:40", changedHands), "10:00:20", 0, overlap(20, leaders.Silent)},
	} {
		logs := files{"a": c.log, "b": klog("10:00:01", asks, c.takeover, acquires)}
		s := logs.tell(t, leaders.Reader{Lease: c.lease})
		c.check(t, name, s)
		texts[name] = explanation(s)
	}
}
