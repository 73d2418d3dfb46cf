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
	locks   []string          // in order of their first grant
	leases  []*Lease          // in order of their beginning
	closed  []int             // for each lease, the event that closed it
	current map[string]*Grant // the newest grant of a lock
	holds   map[string]*Grant // the newest grant of a hold
	holders map[string]*holder
	dealt   int               // how many of all leases their holders have
	covers  map[party][]cover // in order, with time between any two
	highest byToken           // the leases that no failover has looked at
	ranked  int               // how many of all leases have been put there
}

// Grant is a grant and what has become of it. The ledger keeps it up to date.
type Grant struct {
	*Lease                  // its newest: a renew or an extend after its end begins another
	Promised  time.Duration // the end that its holder knows of: an extend does not move it
	GrantSeq  int
	ClosedSeq int // the first event that said it is over, even after it had run out; or -1

	index int // of Lease in the ledger
}

// holder is the leases of one client, by their indices.
type holder struct {
	live    []int // without those that are known to be over
	unfiled []int // not yet in covers, which take much memory and are made only for clients that somebody asks about
}

// party is one client at one lock.
type party struct{ client, lock string }

// cover is a time in which a party had leases without a gap. Joining them keeps the search for a gap short.
type cover struct {
	from time.Duration
	last int // the index of the last of them
}

// NewLedger returns a ledger without leases.
func NewLedger() *Ledger {
	return &Ledger{current: map[string]*Grant{}, holds: map[string]*Grant{}, holders: map[string]*holder{}, covers: map[party][]cover{}}
}

// holder returns the leases of a client. They are dealt to the clients only here, since in many logs nobody asks.
func (d *Ledger) holder(name string) *holder {
	named := func(name string) *holder {
		h := d.holders[name]
		if h == nil {
			h = &holder{}
			d.holders[name] = h
		}
		return h
	}
	for ; d.dealt < len(d.leases); d.dealt++ {
		h := named(d.leases[d.dealt].Holder)
		h.live, h.unfiled = append(h.live, d.dealt), append(h.unfiled, d.dealt)
	}
	return named(name)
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
	h := d.holder(by)
	for len(h.live) > 0 && d.leases[h.live[len(h.live)-1]].To <= e.At {
		h.live = h.live[:len(h.live)-1] // over for good: a renewal would begin another lease
	}
	return len(h.live) > 0
}

// Gap returns the first time, from an instant on, in which a client has no live lease of a lock. It also returns the event that
// closed the client's last lease before that, or -1.
func (d *Ledger) Gap(client, lock string, from time.Duration) (gap Span, closedSeq int) {
	covers, next := d.coversAt(client, lock, from)
	gap, closedSeq = Span{from, forever}, nothing
	if next > 0 {
		last := covers[next-1].last
		gap.From, closedSeq = max(from, d.leases[last].To), d.closed[last]
	}
	if next < len(covers) {
		gap.To = covers[next].from
	}
	return gap, closedSeq
}

// BeforeGap returns the client's last lease before the gap that [Ledger.Gap] finds, or nil.
func (d *Ledger) BeforeGap(client, lock string, from time.Duration) *Lease {
	if covers, next := d.coversAt(client, lock, from); next > 0 {
		return d.leases[covers[next-1].last]
	}
	return nil
}

// coversAt returns the covers of a party, and the index of the first that begins after an instant.
func (d *Ledger) coversAt(client, lock string, at time.Duration) (covers []cover, next int) {
	h := d.holder(client)
	for _, i := range h.unfiled {
		p, from := party{client, d.leases[i].Lock}, d.leases[i].From
		if all := d.covers[p]; len(all) > 0 && d.leases[all[len(all)-1].last].To == from {
			all[len(all)-1].last = i
		} else {
			d.covers[p] = append(all, cover{from, i})
		}
	}
	h.unfiled = h.unfiled[:0]
	covers = d.covers[party{client, lock}]
	return covers, sort.Search(len(covers), func(i int) bool { return covers[i].from > at })
}

// grant replaces the current grant of a lock.
func (d *Ledger) grant(e Event) {
	both := new(struct { // in one piece, since whoever looks at a grant looks at its lease
		grant Grant
		lease Lease
	})
	g, x := &both.grant, &both.lease
	*x = Lease{Service: e.Actor, Lock: e.First("lock"), Holder: e.First("to"), Token: e.First("token"), Hold: e.First("hold")}
	x.TokenNumber, x.HasToken = e.number("token")
	if old := d.current[x.Lock]; old != nil {
		x.Lock = old.Lock
		d.close(old, e, true)
	} else {
		x.Lock = strings.Clone(x.Lock) // keys that lie together in memory are found sooner than parts of lines
		d.locks = append(d.locks, x.Lock)
	}
	g.GrantSeq, d.current[x.Lock] = e.Seq, g
	if x.Hold != "" {
		d.holds[x.Hold] = g
	}
	d.begin(e, g, x)
	g.setUntil(e)
}

// begin gives a grant a new lease.
func (d *Ledger) begin(e Event, g *Grant, x *Lease) {
	x.From, x.Seq, x.EndSeq, x.Early = e.At, e.Seq, nothing, false
	g.Lease, g.index, g.ClosedSeq = x, len(d.leases), nothing
	d.leases, d.closed = append(d.leases, x), append(d.closed, nothing)
}

// prolong moves the end of a live lease. One that is over is not made longer in hindsight: it begins again.
func (d *Ledger) prolong(e Event, holder string) {
	g := d.current[e.First("lock")]
	if g == nil || g.Holder != holder {
		return
	}
	if e.At >= g.To {
		d.begin(e, g, new(*g.Lease))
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
	d.close(g, e, e.Kind == KindRevoke || e.Kind == KindRelease && e.differs("by", g.Holder))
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
			d.close(g, e, true)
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
	g.To = g.Until
	if e.Kind != KindExtend {
		g.Promised = g.Until
	}
}

// close notes the event that says a grant is over, and cuts its lease short if that is still live.
func (d *Ledger) close(g *Grant, e Event, early bool) {
	if g.ClosedSeq == nothing {
		g.ClosedSeq, d.closed[g.index] = e.Seq, e.Seq
	}
	if e.At < g.To {
		g.To, g.Early, g.EndSeq = e.At, early, e.Seq
	}
}

// differs reports whether an event has the field with another value.
func (e Event) differs(key, value string) bool {
	own, ok := e.Get(key)
	return ok && own != value
}
