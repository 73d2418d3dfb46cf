package renewal

import (
	"cmp"
	"math"
	"slices"
	"time"
)

// An outageKind says what happens to requests during an outage. Its values are those of [Question.OutageKind].
type outageKind string

const (
	stalled     outageKind = "hold"     // requests wait, and are answered when the outage ends
	unreachable outageKind = "lose"     // requests fail at once, and leases run on
	restarting  outageKind = "failover" // requests fail at once, and some services then restart their leases
)

var outageKinds = []outageKind{stalled, unreachable, restarting}

func (k outageKind) check(f *faults) {
	f.add(!slices.Contains(outageKinds, k),
		"outage-kind = %q: must be hold (requests wait), lose (requests fail) or failover (the service restarts)",
		string(k))
}

// condition describes the kind, as in "outages in which requests wait".
func (k outageKind) condition() string {
	switch k {
	case stalled:
		return "requests wait"
	case restarting:
		return "the service restarts and requests fail at once"
	}
	return "requests fail at once"
}

// opposite returns the kind in which requests behave the other way.
func (k outageKind) opposite() outageKind {
	if k == stalled {
		return unreachable
	}
	return stalled
}

// An outage is one of some kind that begins at a moment of a lease. Its times count from that moment.
type outage struct {
	lease    *Lease
	behavior *Behavior
	kind     outageKind
	*moment
}

func (l *Lease) outage(kind outageKind, m *moment) outage { return outage{l, l.behavior(), kind, m} }

// retry returns the time between two renewals that fail at once.
func (o outage) retry() time.Duration { return cmp.Or(o.behavior.Retry, o.lease.Retry) }

func (o outage) restartsLease() bool { return o.kind == restarting && o.behavior.RestartsLeases }

// stops returns when the holder stops of its own accord, or never.
func (o outage) stops() time.Duration {
	b, givesUp := o.behavior, o.lease.givesUp()
	switch {
	case b.StopsAtError && o.kind != stalled:
		return 0
	case givesUp == never, b.BetweenTries && o.kind == stalled:
		return never
	case b.BetweenTries: // just after the attempt that fails
		return o.due + roundUp(givesUp-o.phase-o.due, o.retry()) + 1
	case o.kind != stalled && o.lease.Deadline > 0: // no request is left to outlast the deadline
		return givesUp - o.lease.Timeout - o.phase
	}
	return givesUp - o.phase
}

// releasesUntil returns when the holder's attempt to release the lease fails, or 0 if it makes none.
func (o outage) releasesUntil() time.Duration {
	switch wait := o.lease.releaseWait(); {
	case wait == 0:
		return 0
	case o.kind == stalled:
		return o.stops() + wait
	}
	return o.stops()
}

// expires returns from when the service refuses a renewal, or never.
func (o outage) expires() time.Duration {
	if o.lease.Seen || o.restartsLease() {
		return never
	}
	return o.lease.ends(o.moment)
}

// waits returns for how long after it was sent a renewal can still save the lease, or never.
func (o outage) waits() time.Duration {
	switch {
	case o.kind != stalled:
		return 0
	case o.behavior.TimeoutOf == "lease":
		return o.lease.Lasts / time.Duration(o.behavior.TimeoutDivisor)
	}
	return never // other clients wait or retry until they give up, so their timeouts do not matter
}

// limit returns by when a renewal must succeed, or never.
func (o outage) limit() time.Duration {
	if o.behavior.Suspends() {
		return min(o.stops()+o.lease.Lasts, o.expires())
	}
	return min(o.stops(), o.expires())
}

// fatal returns the length from which the outage loses the lease, or never.
func (o outage) fatal() time.Duration {
	limit := o.limit()
	first, retry := o.due, o.retry()
	if o.behavior.Suspends() {
		first, retry = 0, o.reconnect
	}
	waits := o.waits()
	if waits >= retry || limit == never {
		return limit
	}
	if limit <= first {
		return 1
	}
	// The outage need only cover the last attempt. The millisecond allows for a third of 10 s being rounded down.
	latest := limit
	if !o.behavior.BetweenTries {
		latest -= max(time.Millisecond, o.behavior.Reserve)
	}
	repeating := time.Duration(o.behavior.Repeats) * o.behavior.RepeatAfter
	lastAttempt := first + (latest - first).Truncate(repeating+retry)
	lastAttempt += min(repeating, max(0, latest-lastAttempt).Truncate(o.behavior.RepeatAfter))
	if o.lease.rules().restsAfterFailure && o.lease.Deadline > 0 { // a request that hangs can fail at any time
		lastAttempt = min(lastAttempt, limit-retry)
	}
	return max(1, min(lastAttempt+waits, limit))
}

// leaderless returns for how long no holder works under a live lease, if an outage of that length stops the holder.
func (o outage) leaderless(length time.Duration) time.Duration {
	worksUntil := max(o.stops(), min(length, o.releasesUntil()))
	from := min(worksUntil, o.lease.Lasts-o.phase) + o.behavior.Notice.At(0.5)
	if length >= o.fatal() {
		return o.recovers(length) - from
	}
	if o.kind == stalled { // the holder is only suspended
		return max(length-from, o.reconnect)
	}
	return roundUp(length, o.reconnect)
}

// recovers returns when the next holder works, after an outage that has lost the lease.
func (o outage) recovers(length time.Duration) time.Duration {
	l := o.lease
	afterWholeLease := length + o.phase + o.taken
	switch {
	case length < o.releasesUntil():
		return max(length, o.stops()) + Rejoin
	case o.restartsLease():
		return afterWholeLease + o.behavior.RestartExtra
	case o.behavior.Reenters && length < o.expires():
		return max(length, o.stops()+Rejoin) + l.Retry
	case o.kind == stalled && o.behavior.Stamps: // the delayed renewal extends the lease from the time it was sent
		return max(length, o.due+o.phase+o.taken)
	case o.kind == stalled && length < o.expires(): // the renewal that has waited arrives
		return afterWholeLease
	case o.kind != unreachable && l.wakesWaiters(): // the service ends the lease once it is back and the lease is due
		return max(length, l.ends(o.moment)) + l.delayOfWoken()
	case o.kind == stalled && o.behavior.Waiting == Queued: // the waiters need new sessions
		return length + l.Delay + Rejoin
	case o.kind == stalled:
		return length + l.Delay
	}
	interval := Rejoin
	if o.behavior.Waiting == Polls {
		interval = l.look().Mean()
	}
	firstAttempt := length + interval/time.Duration(l.Replicas)
	return min(max(o.informed, firstAttempt), afterWholeLease)
}

// byOutages returns what outages of a kind do to the lease. A holder that is not stopped by a loss has the lease beside
// another, if its work goes on for longer than the outage.
func (t *trial) byOutages(kind outageKind) cause {
	c := cause{evidence: t.outages.evidence, canStop: true}
	fatal := func(m *moment) time.Duration {
		o := t.outage(kind, m)
		if m.section > 0 && !t.Served && m.rest < min(o.stops(), o.expires()) { // the work is done by then
			return never
		}
		return o.fatal()
	}
	c.lost = from(t.moments, fatal)
	c.both = chancesOf(t.moments, func(m *moment) (from, to time.Duration) {
		if m.rest <= m.taken {
			return 0, 0
		}
		return fatal(m), m.rest
	})
	stops := fatal
	if t.suspends() {
		stops = func(m *moment) time.Duration { return max(1, min(t.outage(kind, m).stops(), fatal(m))) }
		c.stopped = from(t.moments, stops)
	}
	c.without = t.meanByLength(stops, func(m *moment, length time.Duration) time.Duration {
		return t.outage(kind, m).leaderless(length)
	})
	return c
}

// meanByLength returns a function that averages a time over the moments at which a stretch of some length stops the
// holder. It rounds lengths up to three digits and caches its results, because a recording can have a million.
func (t *trial) meanByLength(stops func(*moment) time.Duration,
	value func(*moment, time.Duration) time.Duration) func(time.Duration) float64 {
	cache := map[time.Duration]float64{}
	return func(length time.Duration) float64 {
		if length > never/2 {
			return math.NaN()
		}
		unit := time.Millisecond
		for length/unit > 1000 {
			unit *= 10
		}
		length = roundUp(length, unit)
		if mean, ok := cache[length]; ok {
			return mean
		}
		var sum, weights float64
		for i, hits := 0, 0; i < len(t.moments) && hits < few; i++ {
			if m := &t.moments[i]; stops(m) <= length {
				sum += float64(m.weight * value(m, length).Seconds())
				weights += m.weight
				hits++
			}
		}
		cache[length] = sum / cmp.Or(weights, 1)
		return cache[length]
	}
}
