package audit

import (
	"cmp"
	"strings"
	"time"

	"fence/fencekit/trace"
)

// history keeps every hold and write of a lease audit for the [Story]. It judges nothing itself: the ledger says what is live, and
// the auditor what a write counts as.
type history struct {
	*auditor
	holds    []*hold
	writes   []write
	holdAt   []*hold // by event: the hold that it belongs to
	looks    map[lookKey]look
	inFlight map[string]*trace.Event // the sends that have not arrived, by id
	opened   map[tokenKey]int        // the fence-raised events
	objectID map[*object]int
	discards map[int]int // by applied event: the one that discarded it
	clocked  bool        // events carry their actors' clocks, so a clock-step must not be added again
	path     *codePath
	warmUp   time.Duration // from the header, whose JSON is too slow to parse for each write
	finished bool

	tightest int           // the write or renewal with the least of its lease left, or none
	slack    time.Duration // what was left then
}

// hold is a grant with the belief that it gave rise to. Either may be missing. Events that there are not are none.
type hold struct {
	party      *party
	grant      *trace.Grant
	before     *hold // the party's previous one
	begin, end int

	asked   int           // the grant, or its last renewal
	offset  time.Duration // of the holder's clock then
	longest time.Duration // between two such events
	used    time.Duration // when its belief ended or its last write arrived, whichever is later

	outcome string
	lease   *trace.Lease // the one that was lost, or else the last
	noticed int          // the first refusal, abort, notice or logged loss without a lease
	next    int          // the next grant of the lock
	clue    int          // a release that named another token; without a grant, the expiry of the client's place in the queue
}

// What becomes of a hold.
const (
	holdCovered   = "covered"
	holdUnleased  = "no lease needed"
	holdUngranted = "never granted"
	holdTooEarly  = "began before its grant"
	holdTooLate   = "began after its lease"
	holdRanOver   = "ran over"
	holdCutShort  = "cut short"
	holdLateWrite = "late write"
	holdUnknown   = "unknown"
)

func (x *hold) failed() bool {
	return x.outcome != holdCovered && x.outcome != holdUnleased && x.outcome != holdUnknown
}

// holder is what a history knows of a client.
type holder struct {
	hold    *hold          // its newest, of any lock
	offset  time.Duration  // of its clock from true time
	heard   bool           // the log has shown its clock
	since   []*trace.Event // its last begin or send, then its pauses and clock steps
	expired *trace.Event   // the last word of an expiry since its newest hold
}

// write is a write that reached the resource.
type write struct {
	author
	look
	seq, over  int // its arrival, and that of the value that it found there, or none
	object     int
	hold       *hold
	counters   uint64 // a bit for each counter that counted it
	stoppedBy  uint8  // a bit for each guard
	counted    bool   // no horizon cut its hold off
	superseded bool   // its lock had been granted with a higher token
	surprised  bool   // its lease was over before the end that its holder knew of
	released   bool   // its holder had released the lease
	inTime     bool   // its own lease was live
}

func (w *write) is(c counter) bool { return w.counters&(1<<c) != 0 }

func (h *history) start(a *auditor) {
	events := a.log.Events
	var arrivals, granted int // a list of a million that grows leaves several times its size to the collector
	clocked := a.cut
	for i := range events {
		e := &events[i]
		clocked = clocked || e.Clock != e.At
		switch e.Kind {
		case trace.KindApplied, trace.KindRefused:
			arrivals++
		case trace.KindGrant:
			granted++
		}
	}
	*h = history{
		auditor: a, writes: make([]write, 0, arrivals), holds: make([]*hold, 0, granted),
		holdAt: make([]*hold, len(events)), tightest: none, clocked: clocked,
		inFlight: map[string]*trace.Event{}, path: codePathOf(a.log.Header.Params), warmUp: a.log.Header.WarmUp(),
		looks: map[lookKey]look{}, opened: map[tokenKey]int{}, objectID: map[*object]int{}, discards: map[int]int{},
	}
	a.history, a.keep, a.undealt = h, maxTold, make([]*trace.Grant, 0, granted)
}

// take lets the auditor judge an event, and records the outcome.
func (h *history) take(e trace.Event) error {
	h.readClock(e)
	var old *trace.Grant
	if e.Kind == trace.KindGrant || e.Kind == trace.KindRenew {
		if old = h.ledger.Current(e.First("lock")); old != nil && e.Kind == trace.KindRenew && old.Holder == e.First("by") {
			h.renewed(e, old)
		}
	}
	var counts [64]int64
	copy(counts[:], h.counts)
	if err := h.event(e); err != nil {
		return err
	}
	if n := len(h.writes); n > 0 && h.writes[n-1].seq == e.Seq {
		for c, count := range h.counts {
			if count > counts[c] {
				h.writes[n-1].counters |= 1 << c
			}
		}
	}
	switch e.Kind {
	case trace.KindGrant:
		h.granted(e, old)
	case trace.KindBegin:
		h.began(e)
	case trace.KindCheck, trace.KindSend:
		h.looksAtClock(e)
	case trace.KindAbort:
		h.notice(e, h.holdBy(e, e.Actor))
	case trace.KindReleaseRefused:
		h.notice(e, h.holdBy(e, e.First("of")))
	case trace.KindRelease, trace.KindRevoke, trace.KindExtend:
		h.touched(e)
	case trace.KindFenceRaised:
		if token, ok, _ := number(e, "token"); ok {
			h.opened[tokenKey{partyKey{client: h.clients.get(e.First("by"), newClient)}, token}] = e.Seq
		}
	case trace.KindDiscard:
		if v := h.discarded(e); v != nil && v.discarded {
			h.discards[v.seq] = cmp.Or(h.discards[v.seq], e.Seq)
		}
	default:
		h.overhear(&h.log.Events[e.Seq])
	}
	if h.path != nil {
		h.follow(&h.log.Events[e.Seq])
	}
	return nil
}

// overhear takes what only the log's own words can tell: that a holder notices its loss, or that the lease of a waiter expires.
func (h *history) overhear(e *trace.Event) {
	switch word := string(e.Kind); {
	case strings.HasPrefix(word, "notice"), e.First("shows") == "loss": // applog's mark for "lease lost"
		h.notice(*e, h.holdBy(*e, e.Actor))
	case strings.HasSuffix(word, "expired"):
		h.clients.get(cmp.Or(e.First("of"), e.Actor), newClient).expired = e
	}
}

func (h *history) time(seq int) time.Duration { return h.log.Events[seq].At }

// open begins a hold.
func (h *history) open(p *party) *hold {
	x := &hold{party: p, before: p.hold, begin: none, end: none, asked: none, noticed: none, next: none, clue: none, outcome: holdCovered}
	if e := p.client.expired; e != nil && lockOf(*e) == p.lock.key {
		x.clue, p.client.expired = e.Seq, nil
	}
	h.holds, p.hold, p.client.hold = append(h.holds, x), x, x
	return x
}

// granted takes a grant that replaces an old one, or nil.
func (h *history) granted(e trace.Event, old *trace.Grant) {
	if old != nil {
		h.holdAt[old.GrantSeq].next = e.Seq
	}
	p := h.party(e.First("to"), e.First("lock"))
	x := p.hold
	if x == nil || x.grant != nil || p.beliefs == 0 || otherToken(h.log.Events[x.begin], p.newest) {
		x = h.open(p) // unless a belief is waiting for this grant
	}
	x.grant, x.asked, x.offset, x.clue, h.holdAt[e.Seq] = p.newest, e.Seq, p.client.offset, none, x
}

// otherToken reports whether an event names another token than that of a grant.
func otherToken(e trace.Event, g *trace.Grant) bool {
	return g.Token != "" && has(e, "token") && e.First("token") != g.Token
}

// renewed takes a renewal that the ledger has not seen yet.
func (h *history) renewed(e trace.Event, g *trace.Grant) {
	x := h.holdAt[g.GrantSeq]
	h.tighten(e, g)
	x.longest = max(x.longest, apart(e.At, h.time(x.asked)))
	x.asked, x.offset, h.holdAt[e.Seq] = e.Seq, x.party.client.offset, x
}

// tighten notes how much of a live lease is left at an event that needs it.
func (h *history) tighten(e trace.Event, g *trace.Grant) {
	if left := apart(g.To, e.At); left > 0 && g.To != forever && (h.tightest == none || left < h.slack) {
		h.tightest, h.slack = e.Seq, left
	}
}

// touched takes a release, a revoke or an extend.
func (h *history) touched(e trace.Event) {
	g := h.ledger.Current(e.First("lock"))
	if g == nil {
		return
	}
	x := h.holdAt[g.GrantSeq]
	if h.holdAt[e.Seq] = x; e.Kind != trace.KindExtend && e.At < g.To && otherToken(e, g) {
		x.clue = e.Seq
	}
}

// began joins a belief to its grant. One that is over and has had its belief counts only if the begin names its token.
func (h *history) began(e trace.Event) {
	p, x := h.party(e.Actor, lockOf(e)), h.holdBy(e, e.Actor)
	switch {
	case x == nil || x.party != p || x.grant == nil,
		e.At >= x.grant.To && (otherToken(e, x.grant) || x.begin != none && !has(e, "token")):
		x = h.open(p)
	case x.begin != none:
		earlier := x
		x = h.open(p)
		x.grant, x.asked, x.offset, x.longest, x.next = earlier.grant, earlier.asked, earlier.offset, earlier.longest, earlier.next
		h.holdAt[x.grant.GrantSeq] = x
	}
	x.begin, x.end, h.holdAt[e.Seq] = e.Seq, h.close[e.Seq], x
}

// holdBy returns the hold of a client that an event belongs to, or nil.
func (h *history) holdBy(e trace.Event, who string) *hold {
	w := author{client: h.clients.get(who, newClient), grant: h.ledger.Named(e)}
	if w.named = w.grant != nil; !w.named {
		w.token, w.hasToken, _ = number(e, "token") // here it may be a mere name
		w.grant = h.grantOf(&w, e.First("lock"), has(e, "lock"))
	}
	return h.holdFor(e, &w)
}

// holdFor returns the hold of an author's grant. If that was only its newest, a newer belief without a grant goes first.
func (h *history) holdFor(e trace.Event, w *author) *hold {
	newest := w.client.hold
	if has(e, "lock") && newest != nil && newest.party.lock.key != e.First("lock") {
		newest = nil
		if p := h.knownParty(w.client, h.locks.byName[e.First("lock")]); p != nil {
			newest = p.hold
		}
	}
	if w.grant == nil {
		return newest
	}
	certain := w.named || e.At < w.grant.To || w.hasToken && w.token == w.grant.TokenNumber
	if !certain && newest != nil && newest.grant == nil && h.isLeased(newest.party.lock.key) {
		return newest
	}
	return h.holdAt[w.grant.GrantSeq]
}

// notice takes an event from which a holder learns that it has no lease.
func (h *history) notice(e trace.Event, x *hold) {
	if h.holdAt[e.Seq] = x; x != nil && x.noticed == none && (x.grant == nil || e.At >= x.grant.To) {
		x.noticed = e.Seq
	}
}

// arrive takes a write before it changes its object.
func (h *history) arrive(e trace.Event, by author, o *object) {
	if _, ok := h.objectID[o]; !ok {
		h.objectID[o] = len(h.objectID)
	}
	x, sent := h.holdFor(e, &by), e.At
	w := write{author: by, seq: e.Seq, over: none, object: h.objectID[o], hold: x, counted: h.countsFor(by.grant)}
	if v := o.current(); v != nil {
		w.over = v.seq
	}
	if by.copied { // no client sent it, so it says nothing about a hold
		w.look = look{forever, none}
		h.writes = append(h.writes, w)
		return
	}
	k := h.locks.byName[e.First("lock")]
	if x != nil {
		k, x.used = x.party.lock, e.At
		if x.end != none {
			sent = min(sent, h.time(x.end)) // it left while its client still acted
		}
	} else if len(h.locks.all) == 1 {
		k = h.locks.all[0]
	}
	delete(h.inFlight, e.First("id"))
	w.look = h.lookOf(lookKey{by.client.name, e.First("id")}, look{x.believed(sent), e.Seq})
	if token, ok := h.tokenOf(&by); ok && k != nil && k.current != nil {
		w.superseded = k.topped != none && token < k.highest || k.topped == none && by.order() < k.current.GrantSeq
	}
	if x != nil && x.grant != nil {
		h.tighten(e, x.grant)
		w.inTime = e.At < x.grant.To
		w.surprised = !w.inTime && e.At < x.grant.Promised
		if end := x.grant.EndSeq; end != none {
			w.released = h.log.Events[end].Kind == trace.KindRelease && !x.grant.Early
		}
		if by.unlocked() && x.lease == nil {
			x.outcome, x.lease = holdLateWrite, x.grant.Lease
		}
	}
	if e.Kind == trace.KindRefused {
		h.notice(e, x)
	}
	h.writes, h.holdAt[e.Seq] = append(h.writes, w), x
}

// finish asks the ledger what became of each hold.
func (h *history) finish() {
	h.finished = true
	h.tokens, h.parties, h.until, h.reads, h.checks, h.sent, h.looks = nil, nil, nil, nil, nil, nil, nil // only the pass needed them
	for _, x := range h.holds {
		if x.lease == nil && x.grant != nil {
			x.lease = x.grant.Lease
		}
		switch {
		case x.grant == nil && !h.isLeased(x.party.lock.key):
			x.outcome = holdUnleased
		case x.begin != none && h.doubt != nil && !h.doubt.stretches[x.begin].outlived:
			h.spare(x)
		case x.begin != none:
			h.compare(x)
		case x.lease.Early && h.log.Events[x.lease.EndSeq].First("to") != x.lease.Holder:
			x.outcome = holdCutShort
		}
	}
}

// acted returns the time of a hold's belief.
func (h *history) acted(x *hold) trace.Span {
	if x.end == none {
		return trace.Span{From: h.time(x.begin), To: h.last}
	}
	return trace.Span{From: h.time(x.begin), To: h.time(x.end)}
}

// spare judges a hold that is not proved to have outlasted its lease. It is covered only if it cannot have.
func (h *history) spare(x *hold) {
	s := h.doubt.stretches[x.begin]
	if x.outcome == holdCovered && (x.grant == nil || isAssumed(h.log.Events[x.grant.GrantSeq]) ||
		min(s.latest, h.last) > x.grant.To && (!s.handsOver || s.contested || s.begin.at > x.grant.To)) {
		x.outcome = holdUnknown
	}
}

// compare sets a belief against the leases of its client.
func (h *history) compare(x *hold) {
	who, lock, acted := x.party.client.name, x.party.lock.key, h.acted(x)
	x.used = max(x.used, acted.To)
	switch gap, _ := h.ledger.Gap(who, lock, acted.From); {
	case gap.From >= acted.To:
	case gap.From > acted.From:
		x.outcome, x.lease = holdRanOver, h.ledger.BeforeGap(who, lock, acted.From)
		// Without a promised end, an expiry is not early.
		if l := x.lease; l.To < l.Until && (l.Until != forever || h.log.Events[l.EndSeq].Kind != trace.KindExpire) {
			x.outcome = holdCutShort
		}
	case x.grant == nil:
		x.outcome = holdUngranted
	case x.grant.GrantSeq > x.begin:
		x.outcome = holdTooEarly
	case h.doubt != nil && h.doubt.stretches[x.begin].earliest < x.grant.To: // it was not seen to begin
		x.outcome = holdRanOver
	default:
		x.outcome, x.lease = holdTooLate, h.ledger.BeforeGap(who, lock, acted.From)
	}
}
