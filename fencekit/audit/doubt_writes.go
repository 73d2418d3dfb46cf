package audit

import "fence/fencekit/trace"

// weigh notes where the log leaves open whether the author of a write or a read had a lease.
func (a *auditor) weigh(e trace.Event, w *author) {
	var p proof
	if w.unlocked() {
		p = a.leaseless(e, w)
		w.excused = !p.holds()
	} else if a.doubt != nil && w.live {
		p = a.doubt.lasted(w.grant, e.Seq).and(a.doubt.madeUnder(e.Seq, w))
	}
	if e.Kind == trace.KindApplied {
		a.doubt.need(p, unlockedApplied)
	}
}

// leaseless proves that the author of a write or a read had no lease, as it seems in the order of the log.
func (a *auditor) leaseless(e trace.Event, w *author) proof {
	d := a.doubt
	if d == nil {
		return proof{}
	}
	p, current := d.notYetGranted(holderOf{w.client.name, e.First("lock")}, d.of(e.Seq)), a.ledger.Current(e.First("lock"))
	switch {
	case w.grant != nil:
		return p.and(d.madeUnder(e.Seq, w)).and(d.lapsed(w.grant.Lease, w.grant.ClosedSeq, d.of(e.Seq)))
	case d.Resolution == 0: // a timeline has all grants
		return p
	case current == nil, has(e, "perhaps"):
		return proof{flaw: ungranted, second: e.Seq}
	}
	// A lease from before the log has ended with the next grant.
	return p.and(d.beforeGrant(d.start(e.Seq), current.GrantSeq)).and(d.ordered(current.GrantSeq, e.Seq))
}

// start returns the last instant before the log, by the clock of an event.
func (d *doubt) start(seq int) moment { return moment{d.of(0).at - d.Resolution, seq} }

// madeUnder proves that a write was made under its author's grant, and not under the one before or after it.
func (d *doubt) madeUnder(seq int, w *author) (p proof) {
	switch g := w.grant; {
	case g == nil:
	case w.named, w.hasToken && w.token == g.TokenNumber, d.isOwn(seq) && d.isOwn(g.GrantSeq):
		return p
	case isAssumed(d.log.Events[g.GrantSeq]) && !has(d.log.Events[g.GrantSeq], "latest"):
		return proof{flaw: ungranted, second: seq}
	default:
		p = d.ordered(g.GrantSeq, seq)
	}
	return p.and(d.notYetGranted(holderOf{w.client.name, d.log.Events[seq].First("lock")}, d.of(seq)))
}

// ranked proves that the grants of two writes came in the order of the log.
func (d *doubt) ranked(x, y *value) proof {
	if d == nil {
		return proof{}
	}
	if x.writer.order() > y.writer.order() {
		x, y = y, x
	}
	p := d.madeUnder(x.seq, &x.writer).and(d.madeUnder(y.seq, &y.writer))
	switch {
	case y.writer.grant == nil:
		return proof{flaw: ungranted, second: y.seq}
	case x.writer.grant == nil:
		return p.and(d.beforeGrant(d.start(x.seq), y.writer.order()))
	}
	return p.and(d.older(x.writer.order(), y.writer.order()))
}

// overwritten returns the value of another client that a write replaces, or nil.
//
// With doubt, the two writes at a change of writers may be too close to be ordered. But if any write of the old writer came
// before any of the new, one replaced the other. So the first of the old writer's stands in, until a write is proved to follow it.
func (a *auditor) overwritten(e trace.Event, w *author, o *object) *value {
	over, d := o.current(), a.doubt
	if over == nil || over.writer.client == w.client {
		over = o.unproved
	} else if !d.need(d.ordered(over.seq, e.Seq), workDestroyed, newerOverwritten, lostUpdates) {
		d.unordered = d.unordered || w.destroys(&over.writer) || w.precedes(&over.writer)
		over = o.firstOfWriter
	}
	if o.unproved = nil; over == nil || over.writer.client == w.client {
		return nil
	}
	if !d.ordered(over.seq, e.Seq).holds() {
		o.unproved = over
		return nil
	}
	return over
}
