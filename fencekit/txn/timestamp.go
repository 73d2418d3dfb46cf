package txn

import (
	"slices"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/action"
	"fence/internal/sliceutil"
)

// version is a value of an item, with its place among the item's values.
type version struct {
	writer attempt
	stamp  int
}

// stamped is an item under timestamp ordering.
type stamped struct {
	lastRead  int     // ts_read
	committed version // its stamp is ts_write
	tentative []version
}

// flaw is how a variant departs from the rules of timestamp ordering.
type flaw int

const (
	flawless       flaw = iota
	literal             // the textbook's words, which forget that a transaction may use an item twice
	uncheckedWrite      // without rule 1
	skipsOwn            // without rule 2
	keepsChoice         // without rule 3
	lastCommitWins      // without rule 4
)

// timestamps is pessimistic timestamp ordering. An attempt gets a new, higher stamp with its first request.
//
//  1. A write needs ts >= ts_read and ts > ts_write, and makes a tentative version.
//  2. A transaction reads its own tentative version at once.
//  3. A read that waited for a tentative version chooses its version again.
//  4. An older version that commits later never replaces a newer one.
//
// Only reads wait, and only for older transactions, so there is no deadlock.
type timestamps struct {
	flaw    flaw
	items   []stamped
	waiting []waitingRead
}

type waitingRead struct {
	client sim.NodeID
	chosen version
}

func (*timestamps) checks(v verb) bool { return v == read || v == write || v == prewrite }

func (o *timestamps) serve(s turn, t *session) {
	switch t.Verb {
	case read:
		if chosen, waits := o.read(s, t); waits {
			obj, from := trace.S("obj", s.items[t.op().Item]), trace.S("from", chosen.writer.String())
			s.env.Record(trace.KindWait, t.field(), obj, from)
		}
	case write, prewrite:
		o.write(s, t)
	default:
		o.commit(s, t)
	}
}

func (o *timestamps) write(s turn, t *session) {
	x := &o.items[t.op().Item]
	if !o.admits(s, t, x) {
		o.abort(s, t, lateWrite)
		return
	}
	x.tentative = append(x.tentative, version{t.Txn, t.stamp})
	o.show(s, t)
	s.accessed(t, t.Txn)
}

// admits reports whether a write may go ahead, and says which comparison decides that.
func (o *timestamps) admits(s turn, t *session, x *stamped) bool {
	var which verb
	var other int
	switch {
	case t.stamp < x.lastRead:
		which, other = read, x.lastRead
	case t.stamp <= x.committed.stamp:
		which, other = write, x.committed.stamp
	case t.stamp == x.lastRead && o.flaw == literal:
		which, other = read, x.lastRead
	default:
		s.sayInTime(t, x.lastRead, x.committed.stamp)
		return true
	}
	if o.flaw == uncheckedWrite {
		s.say(t, "ts %s %s %s ts %s: accepted unchecked", s.ts(t, t.stamp), sign(t.stamp, other), which, s.ts(t, other))
		return true
	}
	s.say(t, "ts %s %s %s ts %s: aborts", s.ts(t, t.stamp), sign(t.stamp, other), which, s.ts(t, other), action.Abort)
	return false
}

// read chooses the latest version that is not newer than the reader.
func (o *timestamps) read(s turn, t *session) (chosen version, waits bool) {
	x := &o.items[t.op().Item]
	chosen = x.committed
	for _, v := range x.tentative {
		own := v.writer == t.Txn
		if own && o.flaw != skipsOwn {
			chosen = v
			break
		} else if own {
			s.say(t, "ignores its own version")
		}
		if chosen.stamp < v.stamp && v.stamp < t.stamp {
			chosen = v
		}
	}
	switch {
	case chosen.stamp > t.stamp:
		s.say(t, "ts %s < write ts %s: aborts", s.ts(t, t.stamp), s.ts(t, chosen.stamp), action.Abort)
		o.abort(s, t, lateRead)
	case chosen == x.committed:
		o.deliver(s, t, chosen)
	case chosen.writer == t.Txn && o.flaw != literal:
		s.accessed(t, t.Txn) // no older write can change what it saw, so ts_read stays
	default:
		writer := s.who(chosen.writer)
		s.say(t, "%s's %s is tentative: waits", writer, s.items[t.op().Item], action.Wait, writer)
		o.waiting, waits = append(o.waiting, waitingRead{t.client, chosen}), true
		o.show(s, t)
	}
	return chosen, waits
}

func (o *timestamps) deliver(s turn, t *session, v version) {
	x := &o.items[t.op().Item]
	x.lastRead = max(x.lastRead, t.stamp)
	s.accessed(t, v.writer)
	s.sayStamp(t, t.op().Item, read, x.lastRead)
	o.show(s, t)
}

func (o *timestamps) commit(s turn, t *session) {
	for _, op := range t.Ops {
		switch x, name := &o.items[op.Item], s.items[op.Item]; {
		case !op.Write || x.committed.writer == t.Txn:
		case t.stamp > x.committed.stamp:
			s.sayStamp(t, op.Item, write, t.stamp)
			x.committed = version{t.Txn, t.stamp}
		case o.flaw == lastCommitWins:
			s.say(t, "ts %s < write ts %s, yet replaces %s", s.ts(t, t.stamp), s.ts(t, x.committed.stamp), name)
			s.sayStamp(t, op.Item, write, t.stamp)
			x.committed = version{t.Txn, t.stamp}
		default:
			s.say(t, "ts %s < write ts %s: drops its %s",
				s.ts(t, t.stamp), s.ts(t, x.committed.stamp), name, action.Drop)
		}
	}
	s.committed(t, versionField(t.stamp))
	o.end(s, t)
}

func (o *timestamps) abort(s turn, t *session, why reply) {
	s.refuse(t, why)
	o.end(s, t)
}

// end drops the tentative versions of a session, and resumes the reads that waited for them.
func (o *timestamps) end(s turn, t *session) {
	for _, op := range t.tried() {
		x := &o.items[op.Item]
		x.tentative = slices.DeleteFunc(x.tentative, func(v version) bool { return v.writer == t.Txn })
	}
	waited := func(w waitingRead) bool { return w.chosen.writer == t.Txn }
	resumed := sliceutil.Where(o.waiting, waited)
	o.waiting = slices.DeleteFunc(o.waiting, waited)
	o.show(s, t)
	for _, w := range resumed {
		switch reader := &s.sessions[w.client]; {
		case !reader.hasOp():
		case o.flaw == keepsChoice:
			s.say(reader, "does not choose again")
			o.deliver(s, reader, w.chosen)
		default:
			o.read(s, reader)
		}
	}
}
