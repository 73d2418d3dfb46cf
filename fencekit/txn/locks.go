package txn

import (
	"time"

	"fence/fencekit/internal/locktable"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// lockRequest names a transaction by its client, which runs one at a time.
type lockRequest = locktable.Request[sim.NodeID]

// locks is a site's lock table with its records in the log.
type locks struct {
	table    locktable.Table[sim.NodeID]
	patience time.Duration // how long a request may wait; 0 where this table has all locks, and so shows every deadlock
}

func (s turn) recordLock(kind trace.Kind, r lockRequest) {
	if s.env.Recording() {
		txn := s.sessions[r.Txn].field()
		s.env.Record(kind, txn, trace.S("lock", s.items[r.Item]), trace.S("mode", r.Mode.String()))
	}
}

// acquire reports whether a session has the lock for its operation now.
func (l *locks) acquire(s turn, t *session) bool {
	r := lockRequest{Txn: t.client, Item: t.op().Item, Mode: locktable.For(t.op().Write)}
	switch {
	case l.table.Holds(r.Txn, r.Item) >= r.Mode:
		if t.op().Lock {
			s.say(t, "has the lock already")
		} else if t.Verb == write {
			s.say(t, "writes %s", s.items[r.Item])
		}
		return true
	case l.table.Acquire(r.Txn, r.Item, r.Mode):
		l.sayGranted(s, r)
		s.recordLock(trace.KindHold, r)
		return true
	}
	l.sayWaits(s, t)
	s.recordLock(trace.KindWait, r)
	if l.patience > 0 {
		s.env.SetTimer(t.timer(), l.patience)
	}
	return false
}

// deadlocked reports whether a session is on a cycle of the wait-for graph. Only a new wait can close one.
// A session without a lock is then the last of its queue, so nobody waits for it.
func (l *locks) deadlocked(t *session) bool {
	return l.table.HeldBy(t.client) != nil && l.table.OnCycle(t.client)
}

// free releases a lock and returns the requests that get it.
func (l *locks) free(s turn, r lockRequest) []lockRequest {
	s.recordLock(trace.KindFree, r)
	granted := l.table.Release(r.Txn, r.Item)
	l.show(s, r.Txn)
	return l.granted(s, granted)
}

// freeAll is free for all locks of a session, and ends its wait.
func (l *locks) freeAll(s turn, t *session) []lockRequest {
	l.sayReleases(s, t)
	if s.env.Recording() {
		for _, r := range l.table.HeldBy(t.client) {
			s.recordLock(trace.KindFree, r)
		}
	}
	l.stopTimer(s, t)
	granted := l.table.ReleaseAll(t.client)
	l.show(s, t.client)
	return l.granted(s, granted)
}

func (l *locks) granted(s turn, all []lockRequest) []lockRequest {
	for _, r := range all {
		s.recordLock(trace.KindGot, r)
		l.stopTimer(s, &s.sessions[r.Txn])
	}
	return all
}

func (l *locks) stopTimer(s turn, t *session) {
	if l.patience > 0 {
		s.env.StopTimer(t.timer())
	}
}
