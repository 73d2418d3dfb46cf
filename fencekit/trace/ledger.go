package trace

import (
	"container/heap"
	"sort"
	"strings"
	"time"
)

// Ledger follows the leases of a lock service, event by event. [ReadStory] and the audit both keep one, so they agree on who had
// a lease when. Its answers are about the events that it has taken so far.
type Ledger struct {
	locks   []string            // in order of their first grant
	leases  []*Lease            // in order of their beginning
	current map[string]*Grant   // the newest grant of a lock
	holds   map[string]*Grant   // the newest grant of a hold
	live    map[string][]*Lease // the leases of a holder, without those that are known to be over
	covers  map[party][]*cover  // in order, with time between any two
	highest byToken             // the leases that no failover has looked at
	ranked  int                 // how many of all leases have been put there
}

// Grant is a grant and what has become of it. The ledger keeps it up to date.
type Grant struct {
	*Lease                  // its newest: a renew or an extend after its end begins another
	Promised  time.Duration // the end that its holder knows of: an extend does not move it
	GrantSeq  int
	ClosedSeq int // the first event that said it is over, even after it had run out; or -1

	index int // of Lease in the ledger
	cover *cover
}

// party is one client at one lock.
type party struct{ client, lock string }

// cover is a time in which a party had leases without a gap. Joining them keeps the search for a gap short.
type cover struct {
	Span
	last      *Lease
	closedSeq int // of the last of them
}

// NewLedger returns a ledger without leases.
func NewLedger() *Ledger {
	return &Ledger{current: map[string]*Grant{}, holds: map[string]*Grant{}, live: map[string][]*Lease{}, covers: map[party][]*cover{}}
}

// Take takes the next event of a log. It ignores all but grant, renew, extend, expire, release, revoke and failover.
func (d *Ledger) Take(e Event) {
	switch e.Kind {
	case KindGrant:
		d.grant(e)
	case KindRenew:
		d.prolong(e, e.First("by"))
	case KindExtend:
		d.prolong(e, e.First("of"))
	case KindExpire, KindRelease, KindRevoke:
		d.end(e)
	case KindFailover:
		d.Failover(e)
	}
}

// Current returns the newest grant of a lock, live or not, or nil.
func (d *Ledger) Current(lock string) *Grant { return d.current[lock] }

// Named returns the grant of the hold that an event names, or nil. The name is in the field hold; without that it is the id, or
// the id up to its last dot.
func (d *Ledger) Named(e Event) *Grant {
	if hold, ok := e.Get("hold"); ok {
		return d.holds[hold]
	}
	id := e.First("id")
	if dot := strings.LastIndexByte(id, '.'); dot >= 0 && d.holds[id] == nil {
		id = id[:dot]
	}
	return d.holds[id]
}

// Live reports whether the next event, a write or a read, has a live lease: that of the hold that it names, or else any of the
// client in its field by, of the lock if it names one.
func (d *Ledger) Live(e Event) bool {
	if g := d.Named(e); g != nil {
		return e.At < g.To
	}
	by := e.First("by")
	if lock, named := e.Get("lock"); named {
		g := d.current[lock]
		return g != nil && g.Holder == by && e.At < g.To
	}
	live := d.live[by]
	for len(live) > 0 && live[len(live)-1].To <= e.At {
		live = live[:len(live)-1] // over for good: a renewal would begin another lease
	}
	d.live[by] = live
	return len(live) > 0
}

// Gap returns the first time, from an instant on, in which a client has no live lease of a lock. It also returns the event that
// closed the client's last lease before that, or -1.
func (d *Ledger) Gap(client, lock string, from time.Duration) (gap Span, closedSeq int) {
	covers, next := d.coversAt(client, lock, from)
	gap, closedSeq = Span{from, forever}, nothing
	if next > 0 {
		gap.From, closedSeq = max(from, covers[next-1].To), covers[next-1].closedSeq
	}
	if next < len(covers) {
		gap.To = covers[next].From
	}
	return gap, closedSeq
}

// BeforeGap returns the client's last lease before the gap that [Ledger.Gap] finds, or nil.
func (d *Ledger) BeforeGap(client, lock string, from time.Duration) *Lease {
	if covers, next := d.coversAt(client, lock, from); next > 0 {
		return covers[next-1].last
	}
	return nil
}

// coversAt returns the covers of a party, and the index of the first that begins after an instant.
func (d *Ledger) coversAt(client, lock string, at time.Duration) (covers []*cover, next int) {
	covers = d.covers[party{client, lock}]
	return covers, sort.Search(len(covers), func(i int) bool { return covers[i].From > at })
}

// grant replaces the current grant of a lock.
func (d *Ledger) grant(e Event) {
	x := Lease{Service: e.Actor, Lock: e.First("lock"), Holder: e.First("to"), Token: e.First("token"), Hold: e.First("hold")}
	x.TokenNumber, x.HasToken = e.number("token")
	if old := d.current[x.Lock]; old != nil {
		old.close(e, true)
	} else {
		d.locks = append(d.locks, x.Lock)
	}
	g := &Grant{GrantSeq: e.Seq}
	d.current[x.Lock] = g
	if x.Hold != "" {
		d.holds[x.Hold] = g
	}
	d.begin(e, g, x)
	g.setUntil(e)
}

// begin gives a grant a new lease.
func (d *Ledger) begin(e Event, g *Grant, x Lease) {
	x.From, x.Seq, x.EndSeq, x.Early = e.At, e.Seq, nothing, false
	g.Lease, g.index = &x, len(d.leases)
	d.leases, d.live[x.Holder] = append(d.leases, &x), append(d.live[x.Holder], &x)
	p := party{x.Holder, x.Lock}
	if all := d.covers[p]; len(all) > 0 && all[len(all)-1].To == e.At {
		g.cover = all[len(all)-1]
	} else {
		g.cover = &cover{Span: Span{From: e.At}}
		d.covers[p] = append(all, g.cover)
	}
	g.ClosedSeq, g.cover.closedSeq, g.cover.last = nothing, nothing, g.Lease
}

// prolong moves the end of a live lease. One that is over is not made longer in hindsight: it begins again.
func (d *Ledger) prolong(e Event, holder string) {
	g := d.current[e.First("lock")]
	if g == nil || g.Holder != holder {
		return
	}
	if e.At >= g.To {
		d.begin(e, g, *g.Lease)
	}
	g.setUntil(e)
}

// end closes the current grant of a lock, unless the event names another holder or token.
func (d *Ledger) end(e Event) {
	g := d.current[e.First("lock")]
	if g == nil || e.differs("of", g.Holder) || e.differs("token", g.Token) {
		return
	}
	if e.Kind == KindExpire && e.At == g.To && g.EndSeq == nothing {
		g.EndSeq = e.Seq // it ran out, and this says so
	}
	g.close(e, e.Kind == KindRevoke || e.Kind == KindRelease && e.differs("by", g.Holder))
}

// Failover is [Ledger.Take] for a failover: it closes the grants with a token above the counter that is left, of one lock or of all.
// It returns those that it closed.
func (d *Ledger) Failover(e Event) (closed []*Grant) {
	counter, told := e.number("counter")
	if !told {
		return nil
	}
	forget := func(lock string) {
		if g := d.current[lock]; g != nil && g.HasToken && g.TokenNumber > counter && g.ClosedSeq == nothing {
			g.close(e, true)
			closed = append(closed, g)
		}
	}
	if lock, one := e.Get("lock"); one {
		forget(lock)
		return closed
	}
	for ; d.ranked < len(d.leases); d.ranked++ {
		heap.Push(&d.highest, d.leases[d.ranked])
	}
	for len(d.highest) > 0 && d.highest[0].TokenNumber > counter {
		forget(heap.Pop(&d.highest).(*Lease).Lock)
	}
	return closed
}

// byToken is a heap with the highest token on top, so that a failover need not look at every lock.
type byToken []*Lease

func (h byToken) Len() int           { return len(h) }
func (h byToken) Less(i, j int) bool { return h[i].TokenNumber > h[j].TokenNumber }
func (h byToken) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *byToken) Push(x any)        { *h = append(*h, x.(*Lease)) }

func (h *byToken) Pop() (last any) {
	*h, last = (*h)[:len(*h)-1], (*h)[len(*h)-1]
	return last
}

// setUntil takes the end that a grant, renew or extend gives.
func (g *Grant) setUntil(e Event) {
	g.Until = max(e.At, e.until())
	g.To, g.cover.To = g.Until, g.Until
	if e.Kind != KindExtend {
		g.Promised = g.Until
	}
}

// close notes the event that says a grant is over, and cuts its lease short if that is still live.
func (g *Grant) close(e Event, early bool) {
	if g.ClosedSeq == nothing {
		g.ClosedSeq, g.cover.closedSeq = e.Seq, e.Seq
	}
	if e.At < g.To {
		g.To, g.cover.To, g.Early, g.EndSeq = e.At, e.At, early, e.Seq
	}
}

// differs reports whether an event has the field with another value.
func (e Event) differs(key, value string) bool {
	own, ok := e.Get(key)
	return ok && own != value
}
