package trace

import (
	"math"
	"slices"
	"time"
)

// forever is the end of what has none.
const forever = time.Duration(math.MaxInt64)

// nothing is the index and the sequence number of what is not there.
const nothing = -1

// teller follows a log once, in order, and writes down its story. What it keeps are indices into the story.
type teller struct {
	*Story
	ledger *Ledger
	ends   []int            // see HoldEnds
	closes map[int][]party  // by event, whose holds it ends
	holds  map[party]int    // how many holds a party has open
	open   map[party]int    // the belief of a party that goes on
	checks map[string]int   // the newest check of a write
	sends  map[string]int   // the newest send of a write
	pauses map[string][]int // those of an actor since its last crash

	fences       map[[2]string]fenceState // by resource and object
	fencesReadOf func(client string) bool
}

func newTeller(l *Log) *teller {
	return &teller{Story: &Story{}, ledger: NewLedger(), ends: HoldEnds(l), closes: map[int][]party{}, holds: map[party]int{},
		open: map[party]int{}, checks: map[string]int{}, sends: map[string]int{}, fences: map[[2]string]fenceState{},
		pauses: map[string][]int{}, fencesReadOf: l.Header.FencesReads()}
}

// event takes the next event, which has the index i.
func (t *teller) event(i int, e Event) {
	t.ledger.Take(e)
	switch e.Kind {
	case KindFailover:
		t.failover(e)
	case KindBegin, KindEnd, KindRestart:
		t.believe(i, e)
	case KindCrash:
		t.believe(i, e)
		t.endPauses(e)
	case KindPause:
		length, _ := e.Duration("for") // one that is not told is 0
		stop := Span{e.At, later(e.At, max(0, length))}
		t.pauses[e.Actor] = append(t.pauses[e.Actor], len(t.Pauses))
		t.Pauses = append(t.Pauses, Pause{Span: stop, Actor: e.Actor, For: length, Seq: e.Seq})
	case KindClockStep:
		by, _ := e.Duration("by")
		t.Steps = append(t.Steps, ClockStep{e.At, e.Actor, by, e.Seq})
	case KindCheck:
		t.check(e)
	case KindAbort:
		t.abort(e)
	case KindSend:
		t.send(e)
	case KindApplied, KindRefused:
		t.write(e)
	case KindRead:
		t.reads = append(t.reads, reading{Actor: e.Actor, By: e.First("by"), Object: e.First("obj"), Seq: e.Seq})
		if t.fencesReadOf(e.First("by")) {
			t.see(e)
		}
	case KindFenceRaised:
		t.see(e)
	case KindFenceUndone:
		t.undoFence(e)
	}
}

// number returns the whole number in a field, or 0 and false.
func (e Event) number(key string) (int64, bool) {
	if _, ok := e.Get(key); !ok {
		return 0, false
	}
	n, err := e.Int(key)
	return n, err == nil
}

// until returns the promised end of a lease; a log that does not say promises for ever.
func (e Event) until() time.Duration {
	if _, ok := e.Get("until"); !ok {
		return forever
	}
	if d, err := e.Duration("until"); err == nil {
		return d
	}
	return forever
}

// endPauses cuts short the pauses of a process that crashes, since it restarts without them.
func (t *teller) endPauses(crash Event) {
	for _, i := range t.pauses[crash.Actor] {
		if p := &t.Pauses[i]; p.To > crash.At {
			p.To = crash.At
			p.For = p.Length()
		}
	}
	delete(t.pauses, crash.Actor)
}

func (t *teller) failover(e Event) {
	f := Failover{At: e.At, Actor: e.Actor, Lock: e.First("lock"), Seq: e.Seq}
	f.Lost, _ = e.number("lost")
	f.Counter, f.Told = e.number("counter")
	t.Failovers = append(t.Failovers, f)
}

// believe takes an event that begins or ends holds. A party believes for as long as it has one open, and each begin starts a new belief.
func (t *teller) believe(i int, e Event) {
	stop := func(p party) {
		if n, ok := t.open[p]; ok {
			b := &t.Beliefs[n]
			b.Open, b.To, b.EndSeq = false, e.At, e.Seq
			delete(t.open, p)
		}
	}
	for _, p := range t.closes[i] {
		if t.holds[p]--; t.holds[p] == 0 {
			stop(p)
		}
	}
	delete(t.closes, i)
	if e.Kind == KindBegin {
		p := party{e.Actor, e.First("lock")}
		stop(p)
		t.holds[p]++
		t.closes[t.ends[i]] = append(t.closes[t.ends[i]], p)
		t.open[p] = len(t.Beliefs)
		t.Beliefs = append(t.Beliefs, Belief{Span: Span{e.At, forever}, Actor: p.client, Lock: p.lock, Token: e.First("token"),
			Open: true, Seq: e.Seq, EndSeq: nothing})
	}
}

func (t *teller) check(e Event) {
	c := Check{At: e.At, Actor: e.Actor, ID: e.First("id"), Seq: e.Seq, AbortSeq: nothing}
	remaining, err := e.Duration("remaining")
	margin, noMargin := e.Duration("margin")
	if err == nil && noMargin == nil {
		c.Remaining, c.Margin, c.Told = remaining, margin, true
	}
	if c.ID != "" {
		t.checks[c.ID] = len(t.Checks)
	}
	t.Checks = append(t.Checks, c)
}

func (t *teller) abort(e Event) {
	a := Abort{At: e.At, Actor: e.Actor, ID: e.First("id"), Seq: e.Seq, CheckSeq: nothing}
	if n, ok := t.checks[a.ID]; ok && t.Checks[n].Actor == e.Actor {
		c := &t.Checks[n]
		c.Aborted, c.AbortSeq, a.CheckSeq = true, e.Seq, c.Seq
	}
	t.Aborts = append(t.Aborts, a)
}

func (t *teller) send(e Event) {
	s := Send{At: e.At, Actor: e.Actor, ID: e.First("id"), Object: e.First("obj"), Token: e.First("token"), Seq: e.Seq,
		ArrivalSeq: nothing}
	if s.ID != "" {
		t.sends[s.ID] = len(t.Sends)
	}
	t.Sends = append(t.Sends, s)
}

func (t *teller) write(e Event) {
	w := Arrival{At: e.At, Actor: e.Actor, By: e.First("by"), ID: e.First("id"), Object: e.First("obj"),
		Token: e.First("token"), Live: t.ledger.Live(e), Fate: Refused, Lease: nothing, Seq: e.Seq, SendSeq: nothing}
	w.TokenNumber, w.HasToken = e.number("token")
	if g := t.ledger.Named(e); g != nil {
		w.Lease = g.index
	}
	switch {
	case e.Kind == KindApplied && w.Live:
		w.Fate = Applied
	case e.Kind == KindApplied:
		w.Fate = AppliedUnlocked
	}
	if n, ok := t.sends[w.ID]; ok && t.Sends[n].ArrivalSeq == nothing {
		t.Sends[n].ArrivalSeq, w.SendSeq = e.Seq, t.Sends[n].Seq
	}
	if w.Fate == Refused {
		w.Highest = t.fences[[2]string{w.Actor, w.Object}].highest
	} else {
		t.see(e)
	}
	t.Arrivals = append(t.Arrivals, w)
}

// fenceState holds the highest token that a resource has seen for an object, and the highest before that.
type fenceState struct {
	highest, previous int64
	isUndone          bool // the next token replaces highest, even if it is lower
}

// see raises the highest token of a resource.
func (t *teller) see(e Event) {
	object := [2]string{e.Actor, e.First("obj")}
	token, _ := e.number("token")
	if f := t.fences[object]; f.isUndone {
		t.fences[object] = fenceState{highest: token}
	} else if token > f.highest {
		t.fences[object] = fenceState{highest: token, previous: f.highest}
	}
}

// undoFence forgets the highest token of a resource. The log does not say how much is forgotten. If the resource
// refuses a write before it accepts another token, it still has a fence, so it must have rolled back to an earlier one.
func (t *teller) undoFence(e Event) {
	object := [2]string{e.Actor, e.First("obj")}
	t.fences[object] = fenceState{highest: t.fences[object].previous, isUndone: true}
}

// finish completes the story, and cuts at the playhead what goes on there.
func (t *teller) finish(at time.Duration) {
	t.Locks, t.Leases = t.ledger.locks, slices.Grow(t.Leases, len(t.ledger.leases))
	for _, x := range t.ledger.leases {
		x.Open = cut(&x.Span, at)
		t.Leases = append(t.Leases, *x)
	}
	for i := range t.Beliefs {
		b := &t.Beliefs[i]
		cut(&b.Span, at)
		b.Bare = t.bare(b)
	}
	t.Races = races(t.Beliefs)
	for i := range t.Pauses {
		p := &t.Pauses[i]
		p.Open = cut(&p.Span, at)
	}
}

// cut shortens a span that reaches beyond the instant, and reports whether it goes on there.
func cut(s *Span, at time.Duration) bool {
	if s.To > at {
		s.To = at
		return true
	}
	return s.To == forever
}

// bare returns the parts of a belief that no lease of its own covers. A party's beliefs do not overlap, so all of them together
// have no more parts than there are beliefs and leases.
func (t *teller) bare(b *Belief) (parts []Span) {
	for from := b.From; from < b.To; {
		gap, _ := t.ledger.Gap(b.Actor, b.Lock, from)
		if gap.From < b.To {
			parts = appendSpan(parts, Span{gap.From, min(gap.To, b.To)})
		}
		from = gap.To
	}
	return parts
}
