package leaders

import (
	"slices"
	"time"

	"fence/fencekit/trace"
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

	assumedTo time.Duration // To, or later if it is taken to have led on
	renews    bool          // its host logs that it leads
	second    bool          // its host had the lock already
}

// lastWords is how long after a loss the exit of a process is taken to belong to it.
const lastWords = time.Minute

// handover is how late a host may log that it stepped down. It is the same as for the logs of applications.
const handover = 100 * time.Millisecond

func roleOf(e trace.Event) role { return role(e.First("shows")) }

// seat is one host at one lock.
type seat struct{ lock, host string }

// A seatState is what the lines so far say about a seat.
type seatState struct {
	term     *Term // its newest
	open     bool
	replaced *Term // an earlier one that was still open when the newest began
	seenIdle bool  // it has been seen without the lease
}

// termsOf follows the lines of a log, and returns the terms in the order in which they began.
func termsOf(l *trace.Log) []*Term {
	var terms []*Term
	seats, firsts := map[seat]*seatState{}, map[string]trace.Event{}
	for _, e := range l.Events {
		at := seat{e.First("lock"), e.Actor}
		if roleOf(e) == logBegins {
			firsts[e.Actor] = e
		}
		if at.lock == "" || roleOf(e) == "" {
			continue
		}
		if seats[at] == nil {
			seats[at] = new(seatState)
		}
		if t := seats[at].take(e, firsts[e.Actor]); t != nil {
			terms = append(terms, t)
		}
	}
	slices.SortStableFunc(terms, func(a, b *Term) int { return int(min(1, max(-1, a.From-b.From))) })
	settle(terms)
	return terms
}

// take takes a line, and returns the term that it begins, if any. First is its host's first line.
func (s *seatState) take(e, first trace.Event) (begun *Term) {
	shows := roleOf(e)
	ends := shows == loses || shows == releases
	switch {
	case shows == acquires && !(s.open && s.isRepeat(e)):
		if s.replaced = nil; s.open {
			s.term.Ending, s.term.Latest, s.replaced = Unlogged, e.At, s.term
		}
		begun = s.begin(e, e)
	case shows == leads && !s.open:
		begun = s.begin(e, e)
	case ends && s.term == nil && !s.seenIdle && e.First("guessed") == "": // a log is complete from its first line
		begun = s.begin(e, first)
	case ends && !s.open && s.replaced != nil && s.replaced.Expires != Never: // two threads of one host ran the job
		s.term.second, s.term, s.replaced, s.open = true, s.replaced, nil, true
	}
	switch t := s.term; {
	case shows == exits && !s.open && t != nil && t.Ending == Lost && e.At-t.To <= lastWords:
		t.To, t.Latest, t.Last = e.At, e.At, e.Seq
	case !s.open:
	case shows == asks || shows == follows:
		t.Ending, t.Latest, s.open = Unlogged, e.At, false
	case ends || shows == exits:
		t.To, t.Latest, t.Last, t.Ending, s.open = e.At, e.At, e.Seq, Lost, false
		if shows == releases {
			t.Ending = Released
		}
	case shows != other: // who tries to renew still takes itself for the leader
		t.To, t.Last, t.renews = e.At, e.Seq, t.renews || shows == leads
	}
	s.seenIdle = s.seenIdle || shows == asks || shows == follows
	return begun
}

// isRepeat reports whether a line says again that a term has begun. Patroni does when a promotion takes long.
func (s *seatState) isRepeat(e trace.Event) bool {
	return s.term.Expires == Never && e.At-s.term.To < time.Minute && s.term.renews || e.At == s.term.To && s.term.Expires == Never
}

func (s *seatState) begin(e, from trace.Event) *Term {
	s.term = &Term{Lock: e.First("lock"), Host: e.Actor, From: from.At, To: e.At, Latest: Never, Expires: Never,
		Acquired: roleOf(e) == acquires, Ending: Leading, First: from.Seq, Last: e.Seq}
	if until, err := e.Duration("until"); err == nil {
		s.term.Expires = until
	}
	s.open = true
	return s.term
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
