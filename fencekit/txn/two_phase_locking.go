package txn

import (
	"slices"

	"fence/fencekit/internal/locktable"
	"fence/fencekit/sim"
	"fence/fencekit/txn/workload"
)

// twoPhase locks an item before it reads it or writes it in place. A request that closes a cycle of waits is the victim.
//
// Invariant: a transaction acquires no lock after it has released one.
type twoPhase struct {
	locks
	// early reports whether a lock is released before the end, given the operations to come. Nil is the strict form.
	early func(l *locks, held lockRequest, rest []workload.Op) bool

	data       []attempt  // by item, the committed version
	dirty      []use      // uncommitted writes, oldest first
	dirtyReads dirtyReads // none in the strict form
}

// use is a read or a write of an item by the current attempt of a client.
type use struct {
	client sim.NodeID
	item   int
}

// shrinking is the basic form. A transaction that has all the locks it needs releases each after its last use.
func shrinking(l *locks, held lockRequest, rest []workload.Op) bool {
	return !slices.ContainsFunc(rest, func(op workload.Op) bool {
		return op.Item == held.Item || l.table.Holds(held.Txn, op.Item) < locktable.For(op.Write)
	})
}

// afterRead breaks the invariant. It is the isolation level "read committed".
func afterRead(_ *locks, held lockRequest, _ []workload.Op) bool {
	return held.Mode == locktable.Shared
}

func (*twoPhase) checks(v verb) bool { return v.locks() }

func (p *twoPhase) serve(s turn, t *session) {
	switch {
	case t.Verb == commit && p.dirtyReads.has(t):
		s.awaitWriters(t)
	case t.Verb == commit:
		p.commit(s, t)
	case t.Verb == unlock:
		p.unlock(s, t)
	case p.acquire(s, t):
		p.access(s, t)
	case p.deadlocked(t):
		p.sayCycle(s, t)
		p.abort(s, t, deadlocked)
	}
}

// access does what a session has got its lock for.
func (p *twoPhase) access(s turn, t *session) {
	switch t.Verb {
	case lock:
		s.answer(t, ok)
	case write:
		p.dirty = append(p.dirty, use{t.client, t.op().Item})
		s.accessed(t, t.Txn)
	default:
		s.accessed(t, p.read(s, t))
	}
	if p.early == nil || s.explicitUnlocks {
		return
	}
	for _, held := range p.table.HeldBy(t.client) {
		if p.early(&p.locks, held, t.Ops[t.Done+1:]) {
			s.say(t, "releases %s early", s.items[held.Item])
			p.resume(s, p.free(s, held))
		}
	}
}

// unlock releases a lock where the schedule of a lesson says so.
func (p *twoPhase) unlock(s turn, t *session) {
	item := t.op().Item
	held := p.table.HeldBy(t.client)
	at := slices.IndexFunc(held, func(r lockRequest) bool { return r.Item == item })
	if at < 0 {
		s.say(t, "has released %s already", s.items[item])
		s.answer(t, ok)
		return
	}
	s.say(t, "releases %s", s.items[item])
	s.answer(t, ok)
	p.resume(s, p.free(s, held[at]))
}

func (p *twoPhase) resume(s turn, granted []lockRequest) {
	for _, r := range granted {
		p.sayGranted(s, r)
		if t := &s.sessions[r.Txn]; t.hasOp() {
			p.access(s, t)
		}
	}
}

func (p *twoPhase) read(s turn, t *session) attempt {
	for _, w := range slices.Backward(p.dirty) {
		if w.item == t.op().Item {
			if w.client != t.client {
				p.dirtyReads = append(p.dirtyReads, dirtyRead{t.client, w.client})
			}
			return s.sessions[w.client].Txn
		}
	}
	return p.data[t.op().Item]
}

func (p *twoPhase) commit(s turn, t *session) {
	// Its writes cover earlier ones for good, whether those commit or abort.
	for i, w := range slices.Backward(p.dirty) {
		if w.client == t.client || p.data[w.item] == t.Txn {
			p.data[w.item], p.dirty = t.Txn, slices.Delete(p.dirty, i, i+1)
		}
	}
	s.committed(t)
	for _, reader := range p.end(s, t) {
		if p.dirtyReads.mayCommit(reader) {
			p.commit(s, reader)
		}
	}
}

func (p *twoPhase) abort(s turn, t *session, why reply) {
	s.refuse(t, why)
	s.cascade(t, p.end(s, t))
}

// end drops the uncommitted writes and the locks of a session, and returns those who have read from it.
func (p *twoPhase) end(s turn, t *session) (readers []*session) {
	readers = p.dirtyReads.end(s, t)
	p.dirty = slices.DeleteFunc(p.dirty, func(w use) bool { return w.client == t.client })
	p.resume(s, p.freeAll(s, t))
	return readers
}
