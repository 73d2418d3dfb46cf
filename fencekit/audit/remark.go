package audit

import (
	"fence/fencekit/trace"
)

// What [Lease] takes for granted.
const (
	noEnd assumption = iota
	noLock
	noObject
	noCounter
	tokenIsName
	noBegin
	neverGranted
	ownCopies
	notTheHolder
)

var leaseAssumed = []string{
	noEnd:        noLeaseEnd,
	noLock:       NoLockName,
	noObject:     NoObjectName,
	noCounter:    "a failover with no counter field lost no grant",
	tokenIsName:  "a non-integer token is only a name, in events other than grants, writes and reads",
	noBegin:      "an end has no matching begin (client, lock and token): it is ignored",
	neverGranted: "a lock or span is never granted: the only check is whether two clients hold it at once",
	ownCopies: "each store has its own copy of an object; if stores share the object, " +
		"give their events the same store field",
	notTheHolder: "a renew or extend has no effect unless its client has the lock's newest grant; " +
		"if it did take effect, log a grant",
}

// leavesOut notes what an event does not say.
func (a *auditor) leavesOut(e trace.Event) {
	switch e.Kind {
	case trace.KindGrant:
		a.without(e, "until", noEnd)
		a.without(e, "lock", noLock)
	case trace.KindRenew, trace.KindExtend:
		a.without(e, "lock", noLock)
	case trace.KindBegin, trace.KindEnd, trace.KindExpire, trace.KindRevoke, trace.KindRelease, trace.KindReleaseRefused:
		if lockOf(e) == "" {
			a.without(e, "lock", noLock)
		}
		if e.Kind == trace.KindBegin && a.granting && !a.isLeased(lockOf(e)) {
			a.assume(e, neverGranted)
		}
		if _, _, err := number(e, "token"); err != nil {
			a.assume(e, tokenIsName)
		}
	case trace.KindApplied, trace.KindRefused, trace.KindRead:
		a.without(e, "obj", noObject)
	case trace.KindFailover:
		a.without(e, "counter", noCounter)
	}
}

// without notes that an event lacks a field.
func (a *auditor) without(e trace.Event, key string, what assumption) {
	if _, ok := e.Get(key); !ok {
		a.assume(e, what)
	}
}
