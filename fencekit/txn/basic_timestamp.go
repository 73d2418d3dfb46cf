package txn

import (
	"slices"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/action"
)

// basicTimestamps is timestamp ordering as database textbooks define it. A write takes effect at once, so no read or
// write ever waits.
//
//  1. A read with ts < write ts aborts. Otherwise it raises the read ts.
//  2. A write with ts < read ts aborts.
//  3. A write with ts < write ts aborts, or under Thomas's write rule is ignored. Otherwise it sets the write ts.
//
// An abort undoes values, but not timestamps. Since a read may see uncommitted data, the reader commits after the
// writer and aborts with it.
type basicTimestamps struct {
	thomas     bool
	items      []basicItem
	dirtyReads dirtyReads
}

type basicItem struct {
	readStamp, writeStamp int
	committed             version
	// uncommitted includes ignored writes: such a write becomes the value if all newer ones are undone.
	uncommitted []uncommittedVersion
	ignored     []attempt // the writers whose writes were ignored; recorded only for explanations
}

type uncommittedVersion struct {
	version
	client sim.NodeID
}

func (*basicTimestamps) checks(v verb) bool { return v == read || v == write }

func (o *basicTimestamps) serve(s turn, t *session) {
	switch {
	case t.Verb == read:
		o.read(s, t)
	case t.Verb == write:
		o.write(s, t)
	case o.dirtyReads.has(t):
		s.awaitWriters(t)
	default:
		o.commit(s, t)
	}
}

func (o *basicTimestamps) read(s turn, t *session) {
	x := &o.items[t.op().Item]
	if t.stamp < x.writeStamp {
		s.say(t, "ts %s < write ts %s: aborts", s.ts(t, t.stamp), s.ts(t, x.writeStamp), action.Abort)
		o.abort(s, t, lateRead)
		return
	}
	s.say(t, "ts %s %s write ts %s", s.ts(t, t.stamp), sign(t.stamp, x.writeStamp), s.ts(t, x.writeStamp))
	newest := uncommittedVersion{x.committed, t.client}
	for _, v := range x.uncommitted {
		if v.stamp > newest.stamp {
			newest = v
		}
	}
	if slices.Contains(x.ignored, newest.writer) {
		s.say(t, "newer writes were undone, so %s's takes effect", s.who(newest.writer))
	}
	if newest.client != t.client {
		o.dirtyReads = append(o.dirtyReads, dirtyRead{t.client, newest.client})
	}
	x.readStamp = max(x.readStamp, t.stamp)
	s.accessed(t, newest.writer)
	s.sayStamp(t, t.op().Item, read, x.readStamp)
}

func (o *basicTimestamps) write(s turn, t *session) {
	x := &o.items[t.op().Item]
	switch {
	case t.stamp < x.readStamp:
		s.say(t, "ts %s < read ts %s: aborts", s.ts(t, t.stamp), s.ts(t, x.readStamp), action.Abort)
		o.abort(s, t, lateWrite)
		return
	case t.stamp < x.writeStamp && !o.thomas:
		s.say(t, "ts %s < write ts %s: aborts", s.ts(t, t.stamp), s.ts(t, x.writeStamp), action.Abort)
		o.abort(s, t, lateWrite)
		return
	case t.stamp < x.writeStamp:
		s.say(t, "ts %s %s read ts %s", s.ts(t, t.stamp), sign(t.stamp, x.readStamp), s.ts(t, x.readStamp))
		s.say(t, "ts %s < write ts %s: ignored", s.ts(t, t.stamp), s.ts(t, x.writeStamp))
		if s.env.Explains() {
			x.ignored = append(x.ignored, t.Txn)
			s.env.Record(trace.KindSay, trace.S(ignoredField, t.notation(s.items)))
		}
	default:
		s.sayInTime(t, x.readStamp, x.writeStamp)
		x.writeStamp = t.stamp
		s.sayStamp(t, t.op().Item, write, x.writeStamp)
	}
	x.uncommitted = append(x.uncommitted, uncommittedVersion{version{t.Txn, t.stamp}, t.client})
	s.accessed(t, t.Txn)
}

func (o *basicTimestamps) commit(s turn, t *session) {
	for _, op := range t.Ops {
		if x := &o.items[op.Item]; op.Write && t.stamp > x.committed.stamp {
			x.committed = version{t.Txn, t.stamp}
		}
	}
	s.committed(t, versionField(t.stamp))
	for _, reader := range o.end(s, t) {
		if o.dirtyReads.mayCommit(reader) {
			o.commit(s, reader)
		}
	}
}

func (o *basicTimestamps) abort(s turn, t *session, why reply) {
	s.refuse(t, why)
	if s.env.Explains() {
		o.sayRevived(s, t)
	}
	s.cascade(t, o.end(s, t))
}

// sayRevived names each ignored write that becomes an item's value when the writes of an aborted session are undone.
func (o *basicTimestamps) sayRevived(s turn, t *session) {
	for item, x := range o.items {
		newest, remaining := x.committed, x.committed
		for _, v := range x.uncommitted {
			if v.stamp > newest.stamp {
				newest = v.version
			}
			if v.stamp > remaining.stamp && v.writer != t.Txn {
				remaining = v.version
			}
		}
		if newest != remaining && slices.Contains(x.ignored, remaining.writer) {
			s.env.SayOf(t.client, "its write of %s is undone: %s has %s's value, and write ts stays %s",
				s.items[item], s.items[item], s.who(remaining.writer), s.ts(t, x.writeStamp))
		}
	}
}

// end drops the uncommitted versions of a session, and returns the sessions that have read one.
func (o *basicTimestamps) end(s turn, t *session) (readers []*session) {
	for _, op := range t.tried() {
		x := &o.items[op.Item]
		x.uncommitted = slices.DeleteFunc(x.uncommitted, func(v uncommittedVersion) bool { return v.writer == t.Txn })
	}
	return o.dirtyReads.end(s, t)
}
