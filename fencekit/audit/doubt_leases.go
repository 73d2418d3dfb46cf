package audit

import (
	"sort"

	"fence/fencekit/trace"
)

// holderOf is a client at a lock, by their names.
type holderOf struct{ client, lock string }

// beforeGrant proves that an instant came before a grant. One that is assumed may have come at any earlier time.
func (d *doubt) beforeGrant(x moment, grant int) proof {
	if isAssumed(d.log.Events[grant]) {
		return proof{flaw: ungranted, second: grant}
	}
	return d.before(x, d.of(grant))
}

// grantedEarlier proves the order of two grants by their times alone.
func (d *doubt) grantedEarlier(older, newer int) proof {
	if d == nil {
		return proof{}
	}
	p := d.beforeGrant(moment{extreme(d.log.Events[older], "latest", forever), older}, newer)
	if p.flaw == tooClose && isAssumed(d.log.Events[older]) {
		return proof{flaw: ungranted, second: older}
	}
	return p
}

// older proves the order of two grants, by their tokens if those can be trusted.
func (d *doubt) older(first, second int) proof {
	x, y := d.log.Events[first], d.log.Events[second]
	low, hasLow, _ := number(x, "token")
	high, hasHigh, _ := number(y, "token")
	if lock := y.First("lock"); hasLow && hasHigh && low < high && x.First("lock") == lock && !d.regressed[lock] && !isAssumed(y) {
		return proof{}
	}
	return d.grantedEarlier(first, second)
}

// notYetGranted proves that a client's next grant came after an instant.
func (d *doubt) notYetGranted(who holderOf, x moment) proof {
	if d.grantsTo == nil {
		d.grantsTo = map[holderOf][]int{}
		for _, e := range d.log.Events {
			if e.Kind == trace.KindGrant {
				for _, key := range []holderOf{{e.First("to"), e.First("lock")}, {e.First("to"), ""}} {
					d.grantsTo[key] = append(d.grantsTo[key], e.Seq)
				}
			}
		}
	}
	grants := d.grantsTo[who]
	i := sort.SearchInts(grants, x.seq)
	if i == len(grants) {
		return proof{}
	}
	if source, _ := d.source(x.seq); source == who.client && d.isOwn(grants[i]) {
		return proof{}
	}
	return d.beforeGrant(x, grants[i])
}

// isOwn reports whether a client logged an event about itself.
func (d *doubt) isOwn(seq int) bool {
	who, _ := d.source(seq)
	return who == d.log.Events[seq].First("to", "by")
}

// lapsed proves that a lease was over at an instant. closedBy is the event that says so, or none.
func (d *doubt) lapsed(l *trace.Lease, closedBy int, x moment) proof {
	byTime := proof{flaw: tooClose, first: l.Seq, second: x.seq}
	if l.To == l.Until {
		byTime = d.before(moment{l.Until, l.Seq}, x)
		byTime.unrenewed = !d.renewals && d.isOwn(l.Seq)
	}
	if closedBy == none || byTime.holds() && !byTime.unrenewed {
		return byTime
	}
	if e := d.log.Events[closedBy]; e.Kind == trace.KindExpire && isAssumed(e) && closedBy+1 < len(d.log.Events) {
		closedBy++ // the grant that it was assumed for
	}
	byEvent := d.before(d.of(closedBy), x)
	if d.log.Events[closedBy].Kind == trace.KindGrant {
		byEvent = byEvent.and(d.older(l.Seq, closedBy))
	}
	if byTime.holds() && !byEvent.holds() {
		return byTime
	}
	return byEvent
}

// lasted proves that a lease which is live in the order of the log was still live at an event.
func (d *doubt) lasted(g *trace.Grant, seq int) (p proof) {
	if d == nil || g == nil {
		return p
	}
	if g.Until != forever {
		p = d.before(d.of(seq), moment{g.Until, g.Seq})
	}
	if next := int(d.next[g.GrantSeq]); next > seq {
		p = p.and(d.beforeGrant(d.of(seq), next))
	}
	if s := d.stretches[g.GrantSeq]; s != nil && !d.isOwn(seq) && d.isOwn(g.GrantSeq) {
		if s.latest > d.of(s.end.seq).at && s.end.seq < seq {
			return proof{flaw: unreleased, first: s.end.seq, second: seq}
		}
		p = p.and(d.before(d.of(seq), d.of(s.end.seq)))
	}
	return p
}

// takenEarly proves that a lock was granted while an older lease on it was live. Where workers keep the log, the older one
// may have given the lock up without a word, so it must be seen to act afterwards.
func (d *doubt) takenEarly(old *trace.Grant, grant int) proof {
	if d == nil {
		return proof{}
	}
	p := d.older(old.GrantSeq, grant).and(d.before(d.of(grant), moment{old.Until, old.Seq}))
	if s := d.stretches[old.GrantSeq]; s != nil && (d.isOwn(old.GrantSeq) || s.handsOver && isAssumed(d.log.Events[s.end.seq])) {
		p = p.and(d.before(d.of(grant), s.end))
	}
	return p
}

// outlasted proves that a belief went on in a gap between its client's leases, and notes what that means for its stretch.
func (a *auditor) outlasted(b *belief, gap trace.Span, closedBy int) (p proof) {
	d := a.doubt
	if d == nil {
		return p
	}
	s, who := d.stretches[b.seq], holderOf{b.party.client.name, b.party.lock.key}
	if l := a.ledger.BeforeGap(who.client, who.lock, b.from); l != nil {
		p = d.lapsed(l, closedBy, moment{min(s.end.at, gap.To), s.end.seq})
		// Who releases a lease that has run out hands nothing over.
		s.handsOver = s.handsOver && (l.To < l.Until || p.unrenewed)
	}
	if gap.From == b.from && b.grant == nil {
		p = p.and(d.notYetGranted(who, s.begin))
	}
	if s.perhaps {
		p = proof{flaw: ungranted, second: b.seq}
	}
	s.outlived = p.holds()
	return p
}

// succeeds notes that a grant may have come before the one above it, which would then have ended its lease.
func (d *doubt) succeeds(old *trace.Grant, grant int) {
	if d != nil && old != nil && d.open[unlockedApplied] == "" {
		d.need(d.older(old.GrantSeq, grant), unlockedApplied)
	}
}

// endedEarly proves that an event came before the promised end of a lease.
func (d *doubt) endedEarly(g *trace.Grant, seq int) proof {
	if d == nil {
		return proof{}
	}
	return d.before(d.of(seq), moment{g.Promised, g.Seq})
}
