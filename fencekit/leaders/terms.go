package leaders

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// An Ending is how a term ended.
type Ending string

// The endings.
const (
	Released Ending = "released" // its host stepped down of its own will
	Lost     Ending = "lost"     // its host said that it had lost the lease
	Unlogged Ending = "unlogged" // no line says; its host has been seen without the lease, or another has taken over
	Leading  Ending = "leading"  // it is the last, and its host says nothing of an end
)

// Never is the latest end of a term that nothing bounds.
const Never = time.Duration(1<<63 - 1)

// A Term is a time in which one host led. Times count from the origin of the log, and events by their place in it.
type Term struct {
	Lock string `json:"lock"`
	Host string `json:"host"`
	// The lines show that it led from From to To, and it may have until Latest.
	From   time.Duration `json:"from_ns"`
	To     time.Duration `json:"to_ns"`
	Latest time.Duration `json:"latest_ns"`
	// Acquired says that a line shows its beginning. Otherwise it began at From or before.
	Acquired bool   `json:"acquired"`
	Ending   Ending `json:"ending"`
	// Expires is when its lease was to end, if a line says so, and else Never.
	Expires time.Duration `json:"expires_ns"`
	First   int           `json:"first_event"`
	Last    int           `json:"last_event"`
	// Downtime is how long Patroni's primary did not work in the middle of the term, as during a restart.
	Downtime time.Duration `json:"downtime_ns,omitempty"`

	assumedTo      time.Duration // To, or later if it is taken to have led on
	granted        time.Duration // the length of the lease when it was last granted or extended, if a line says so
	resigned       time.Duration // its last line before the release, if its host announced that; else 0
	lapse          int           // the event at which an extension failed, or 0
	renews         bool          // its host logs that it leads
	restart        int           // the event at which its process started again, if that ended it; else 0
	sinceFirstLine bool          // of its host
	extended       bool          // no line says so, but a rival found the lock taken after the end of the lease
	second         bool          // its host had the lock already
	demotion       *demotion     // the latest, or nil
	ended          time.Duration // To, before an exit extended it
	retry          int           // the event from which its host tried to get the lost lease back, or 0
	strayExit      int           // the event of a later exit that may belong to it, or 0
}

// A demotion is a logged loss after which the host still had its lease.
type demotion struct {
	term    Term // a copy of the term at the logged loss; its demotion field links to the previous demotion
	renewal int  // the last event that shows the lease before the host led again
}

// lastWords is how long after a loss the exit of a process is assumed to belong to it, in any program.
const lastWords = time.Minute

// handover is how late a host may log that it stepped down. It is the same as for the logs of applications.
const handover = 100 * time.Millisecond

func roleOf(e trace.Event) role { return role(e.First("shows")) }

// isRenewal reports whether a line shows that its host still has the lease.
func isRenewal(e trace.Event) bool { return roleOf(e) == leads || roleOf(e) == renews }

// mayBeExtended reports whether a term's host may be extending its lease without logging that.
func (t *Term) mayBeExtended() bool { return t.Ending == Leading && !t.renews && t.lapse == 0 }

// hostLock is one host at one lock.
type hostLock struct{ lock, host string }

// termsOf follows the lines of a log, and returns the terms in the order in which they began.
func termsOf(l *trace.Log, a *about) []*Term {
	var terms []*Term
	states, firsts, newest := map[hostLock]*hostLockState{}, map[string]trace.Event{}, map[string]*Term{}
	lasts, lastAsks := map[string]time.Duration{}, map[string]trace.Event{}
	var end time.Duration // of all logs
	for _, e := range l.Events {
		at := hostLock{e.First("lock"), e.Actor}
		if roleOf(e) == logBegins {
			firsts[e.Actor] = e
		}
		if roleOf(e) == logEnds {
			lasts[e.Actor] = e.At
			end = max(end, e.At)
		}
		if at.lock == "" || roleOf(e) == "" {
			continue
		}
		if states[at] == nil {
			states[at] = new(hostLockState)
		}
		if roleOf(e) == asks {
			lastAsks[e.Actor] = e
		}
		states[at].lastAsk = lastAsks[e.Actor]
		states[at].overtaken = states[at].term != newest[at.lock]
		if t := states[at].take(e, firsts[e.Actor]); t != nil {
			terms = append(terms, t)
			states[at].lease = cmp.Or(a.Lease, max(a.programOf(e).Lease, a.Deadline), longestRenewal)
			states[at].releasesLate = a.programOf(e).Name == "client-go" // also in a copy of its patterns
			newest[at.lock] = t
		}
		t := newest[at.lock]
		if t == nil {
			continue
		}
		states[hostLock{t.Lock, t.Host}].watch(e)
		// A host that finds the lock taken after the end of the newest lease shows that this was extended.
		if roleOf(e) == other && t.mayBeExtended() && e.At-time.Second > t.Expires {
			t.Expires = Never
			t.extended = true
		}
	}
	for _, t := range terms {
		s := states[hostLock{t.Lock, t.Host}]
		if newest[t.Lock] == t && s.isRenewing() && !s.doubted && end-t.To < s.lease {
			s.reopen()
		}
		// A process that logs every way to end a term, and has logged none, led for as long as it logged anything.
		if s.term == t && s.open && s.logsEnds {
			t.To = max(t.To, lasts[t.Host])
		}
	}
	shorten(terms, states)
	slices.SortStableFunc(terms, func(a, b *Term) int { return cmp.Compare(a.From, b.From) })
	settle(terms)
	return terms
}

func untilOf(e trace.Event) time.Duration {
	if e.First("until") == "" {
		return Never
	}
	until, _ := e.Duration("until")
	return until
}

// shorten takes back that a host has led since its first line, where it would then have led beside one that began no
// later. It is likelier that its line of the takeover was filtered out, unless the other's lease left no time for one.
func shorten(terms []*Term, states map[hostLock]*hostLockState) {
	sorted := slices.SortedStableFunc(slices.Values(terms), func(a, b *Term) int { return cmp.Compare(a.To, b.To) })
	byEnd := sliceutil.GroupBy(sorted, func(t *Term) string { return t.Lock })
	for _, t := range sliceutil.Where(terms, func(t *Term) bool { return t.sinceFirstLine }) {
		rivals := byEnd[t.Lock]
		endsAfter := func(at time.Duration) int {
			return sort.Search(len(rivals), func(i int) bool { return rivals[i].To > at })
		}
		if slices.ContainsFunc(rivals[endsAfter(t.From):endsAfter(t.To)], func(u *Term) bool {
			isStillValid := u.renews && u.Ending == Leading && t.To-u.To < states[hostLock{u.Lock, u.Host}].lease
			return u != t && !isStillValid && (u.From <= t.From || u.sinceFirstLine)
		}) {
			t.From, t.First = t.To, t.Last
		}
	}
}

// settle decides about terms without an end. One that another follows has ended unlogged. If its host logs no
// renewals, it is taken to lead on until the next begins, as far as that overlaps a term before it.
func settle(terms []*Term) {
	next := map[string]time.Duration{}
	for _, t := range slices.Backward(terms) {
		t.assumedTo = t.Latest
		if from, followed := next[t.Lock]; followed && t.Ending == Leading {
			t.Ending, t.assumedTo = Unlogged, from
		} else if followed {
			t.assumedTo = min(t.Latest, from)
		}
		next[t.Lock] = t.From
	}
	reach := map[string]time.Duration{}
	for _, t := range terms {
		if t.assumedTo = max(t.To, min(t.assumedTo, reach[t.Lock])); t.renews {
			t.assumedTo = t.To
		}
		reach[t.Lock] = max(reach[t.Lock], t.To)
	}
}
