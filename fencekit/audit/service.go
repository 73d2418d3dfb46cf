package audit

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/trace"
	"fence/internal/timetext"
)

// lock is one lock at the lock service.
type lock struct {
	key     string // what [lockOf] returns
	name    string
	current *trace.Grant // the newest, live or over
	highest int64        // the highest token granted
	topped  int          // the event that granted it, or none

	firstParties []seat // the rest are in auditor.parties

	acting []*party // those that act as holders
	since  int      // the event since which two or more do
}

// seat finds a party at its lock. Most locks have few, and a short list is searched much sooner than a map of millions.
type seat struct {
	client *client
	party  *party
}

const mostSeats = 16

// client is one client, at all locks.
type client struct {
	name    string
	newest  *trace.Grant   // of any lock
	unfiled []*trace.Grant // those with a token that are not yet in auditor.tokens
	hasLock bool           // it is a party at some lock
	leased  bool           // one of those locks is granted in the log
	holder                 // only if a history is kept
}

// party is one client at one lock.
type party struct {
	lock   *lock
	client *client
	newest *trace.Grant
	hold   *hold // its newest, if a history is kept

	beliefs int // those in which it acts as holder
	since   int // the event since which it has one
	place   int // in lock.acting, while it has one
}

const forever = time.Duration(math.MaxInt64)

// tokenKey finds the newest grant of a token to a client; lock is nil where any lock will do.
type tokenKey struct {
	partyKey
	token int64
}

type partyKey struct {
	client *client
	lock   *lock
}

func newLock(key string) *lock {
	return &lock{key: key, name: strings.TrimSuffix(key, ofSpan), topped: none}
}

// String returns the name of the lock, if it has one.
func (k *lock) String() string { return cmp.Or(k.name, "the lock") }

func newClient(name string) *client { return &client{name: name} }

// isLeased reports whether a lock is granted anywhere in the log. What else is held has no leases to judge by.
func (a *auditor) isLeased(lock string) bool {
	if a.leased == nil {
		if a.ledger.Current(lock) != nil {
			return true
		}
		a.leased = map[string]bool{}
		for _, e := range a.log.Events {
			if e.Kind == trace.KindGrant {
				a.leased[e.First("lock")] = true
			}
		}
	}
	return a.leased[lock]
}

// party returns a client at a lock.
func (a *auditor) party(who, at string) *party {
	k, c := a.locks.get(at, newLock), a.clients.get(who, newClient)
	p := a.knownParty(c, k)
	if p == nil {
		p = &party{lock: k, client: c}
		if len(k.firstParties) < mostSeats {
			k.firstParties = append(k.firstParties, seat{c, p})
		} else {
			a.parties[partyKey{c, k}] = p
		}
		c.hasLock, c.leased = true, c.leased || a.isLeased(at)
	}
	return p
}

// knownParty returns a client at a lock, or nil if it has not been there. The lock may be nil.
func (a *auditor) knownParty(c *client, k *lock) *party {
	if k == nil {
		return nil
	}
	for _, s := range k.firstParties {
		if s.client == c {
			return s.party
		}
	}
	return a.parties[partyKey{c, k}]
}

// grant takes a grant: it ends what was granted before.
func (a *auditor) grant(e trace.Event) error {
	to, err := name(e, "to")
	if err != nil {
		return err
	}
	if _, _, err := number(e, "token"); err != nil {
		return err
	}
	if !has(e, "until") || slices.Contains([]string{"inf", "never", "forever", "none"}, e.First("until")) {
		a.seen.endless = true
	} else if _, err := durationField(e, "until"); err != nil {
		return err
	}
	if !a.runOn.excludesHold(e.At) {
		a.counts[grants]++
	}
	a.ledger.Take(e)
	p := a.party(to, e.First("lock"))
	k := p.lock
	if old := k.current; cutShort(old, e) && old.Holder != to {
		a.findIf(a.doubt.takenEarly(old, e.Seq), earlyTakeover, e.At, func() (string, []int) {
			return fmt.Sprintf("%s was granted %s while %s's lease on it was still valid%s", to, k, old.Holder, a.goodUntil(old, e)),
				[]int{old.GrantSeq, e.Seq}
		})
	}
	a.doubt.succeeds(k.current, e.Seq)
	a.settle(k, e.Seq)
	g := a.ledger.Current(k.key)
	k.current, p.newest, p.client.newest = g, g, g
	if g.HasToken {
		a.undealt = append(a.undealt, g)
		a.regress(e, k)
	}
	return nil
}

// cutShort reports whether an event that the ledger has taken ended a grant while it was live.
func cutShort(g *trace.Grant, e trace.Event) bool {
	return g != nil && g.ClosedSeq == e.Seq && e.At < g.Until
}

// goodUntil gives the end that the holder was promised, if the log has one and it comes after an event.
func (a *auditor) goodUntil(g *trace.Grant, e trace.Event) string {
	if g == nil || g.Promised == forever || g.Promised <= e.At {
		return ""
	}
	return " until " + a.log.When(g.Promised)
}

// regress checks that the token of a lock's new grant is above all that were granted before.
func (a *auditor) regress(e trace.Event, k *lock) {
	a.seen.tokens = true
	g := k.current
	var inOrder proof // a token that two clients get is wrong in either order
	if k.topped != none && (g.TokenNumber != k.highest || a.log.Events[k.topped].First("to") == g.Holder || isAssumed(e)) {
		inOrder = a.doubt.grantedEarlier(k.topped, e.Seq)
	}
	if k.topped == none || g.TokenNumber > k.highest {
		a.doubt.need(inOrder, tokenRegress)
		k.highest, k.topped = g.TokenNumber, e.Seq
		return
	}
	a.findIf(inOrder, tokenRegress, e.At, func() (string, []int) {
		return fmt.Sprintf("%s was granted %s with token %d, although token %d had already been granted",
			g.Holder, k, g.TokenNumber, k.highest), []int{k.topped, e.Seq}
	})
}

// settle counts the overstay of a lock's current grant if the given event closed it; with none, if no event did.
func (a *auditor) settle(k *lock, closedBy int) {
	if g := k.current; g != nil && g.ClosedSeq == closedBy {
		a.overstays(k, g.To)
	}
}

// overstays counts how long a lock's current lease has lived beyond its promise, up to an instant.
func (a *auditor) overstays(k *lock, to time.Duration) {
	g := k.current
	if over := lasting(max(g.Promised, g.From), to); over > 0 {
		a.add(overstay, over, to, func() (string, []int) {
			lasted := "lasted"
			if to > a.last {
				lasted = "was due to last"
			}
			return fmt.Sprintf("%s's lease on %s %s until %s, %s ms longer than %[1]s had last been promised",
					g.Holder, k, lasted, a.log.When(to), timetext.Millis(time.Duration(over))),
				witness(g.GrantSeq, g.ClosedSeq)
		})
	}
}

// prolong takes a renew or an extend; whose is the field that names the holder.
func (a *auditor) prolong(e trace.Event, whose string) error {
	who, err := name(e, whose)
	if err != nil {
		return err
	}
	until, err := durationField(e, "until")
	if err != nil {
		return err
	}
	k := a.locks.get(e.First("lock"), newLock)
	if e.Kind == trace.KindExtend {
		a.find(unrequestedExtension, e.At, func() (string, []int) {
			return fmt.Sprintf("%s's lease on %s was extended until %s although %s had not asked",
				who, k, a.log.When(until), who), []int{e.Seq}
		})
	}
	if g := k.current; g == nil || g.Holder != who {
		a.assume(e, notTheHolder)
	} else if g.ClosedSeq == none && (e.Kind == trace.KindRenew || g.To <= e.At) {
		// A new promise or a new lease would hide the overstay so far.
		a.overstays(k, min(g.To, e.At))
	}
	a.ledger.Take(e)
	return nil
}

// ends takes an expire, a release or a revoke.
func (a *auditor) ends(e trace.Event) {
	a.ledger.Take(e)
	k := a.locks.get(e.First("lock"), newLock)
	a.settle(k, e.Seq)
	if e.Kind == trace.KindRelease {
		by, of := e.First("by"), e.First("of")
		stranger := has(e, "by") && has(e, "of") && by != of
		if stranger && (a.runOn == nil || a.countsFor(a.party(by, e.First("lock")).newest)) {
			a.find(releasedStranger, e.At, func() (string, []int) {
				return fmt.Sprintf("a release by %s freed %s's lease on %s", by, of, k), []int{e.Seq}
			})
		}
		return
	}
	// Without a promised end, a revocation is early and an expiry is not.
	if g := k.current; cutShort(g, e) && e.At < g.Promised && (e.Kind == trace.KindRevoke || g.Promised != forever) {
		a.findIf(a.doubt.endedEarly(g, e.Seq), earlyRevoke, e.At, func() (string, []int) {
			return fmt.Sprintf("the lock service ended %s's lease on %s early: it had been promised%s", g.Holder, k,
				cmp.Or(a.goodUntil(g, e), " without an end")), []int{g.GrantSeq, e.Seq}
		})
	}
}

// failover takes a failover, which may close grants of any lock.
func (a *auditor) failover(e trace.Event) error {
	if _, ok, err := number(e, "counter"); !ok {
		return err
	}
	for _, g := range a.ledger.Failover(e) {
		a.settle(a.locks.byName[g.Lock], e.Seq)
	}
	return nil
}

func (a *auditor) refusedRelease(e trace.Event) {
	a.find(releaseRefused, e.At, func() (string, []int) {
		who := e.First("of")
		events := []int{e.Seq}
		p := a.party(who, e.First("lock"))
		if p.newest != nil {
			events = witness(e.Seq, p.newest.ClosedSeq)
		}
		return fmt.Sprintf("%s asked to release %s but no longer had a lease on it", who, p.lock), events
	})
}
