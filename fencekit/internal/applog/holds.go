package applog

import (
	"fmt"
	"math"
	"slices"
	"sort"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
)

// hold is one period in which a worker has a lock. All its numbers are rows, or none.
//
// Its worker certainly acted as holder from first to last. It may have done so from since to until; where one of these
// is none and the row at that end is neither a grant nor an end, that reaches to the end of the log.
type hold struct {
	*claim
	token string
	ttl   time.Duration // 0 if the log does not say

	start, grant, closed int // its first row, its grant, and the row that ends its lease, whoever logged them
	first, used, last    int // of its worker's own rows; used is the last before its end
	since, until         int

	end       role // releases or loses, if its worker logged that
	certain   bool // more than a stray row speaks for it
	worked    bool // it has a row that only a holder would log
	afterEnd  bool // its rows follow its worker's end without a new grant, so they are no evidence
	unmatched bool // it has had a second grant, which may be a re-entry whose last release is missing

	assumptions
}

// never is a row after all others.
const never = math.MaxInt

// crashAfter returns the first row after another in which the actor crashes or restarts, or never.
func (a *actor) crashAfter(row int) int {
	crashes := a.host().crashes
	if i := sort.SearchInts(crashes, row); i < len(crashes) {
		return crashes[i]
	}
	return never
}

// formHolds gives each row its hold, if it has one.
func (s *leases) formHolds() {
	for i := range s.rows {
		r := &s.rows[i]
		switch {
		case r.claim == nil || r.dropped:
		case r.role == asks:
			r.claim.asked = i
		case r.role == takes:
			s.grant(i)
		case r.own && r.role != unrelated:
			s.addOwnRow(i)
		default:
			s.addServerRow(i)
		}
		if kind := s.events[i].Kind; r.hold != nil && r.hold.closed == none &&
			(kind == trace.KindRelease || kind == trace.KindExpire || kind == trace.KindRevoke) {
			r.hold.closed = i
		}
	}
}

// open begins a hold with a row.
func (s *leases) open(i int) *hold {
	r := &s.rows[i]
	h := &hold{claim: r.claim, token: s.events[i].First("token"), start: i, grant: none, closed: none,
		first: none, used: none, last: none, since: none, until: none}
	if r.own {
		h.since = r.claim.asked
		crashes := r.claim.worker.host().crashes
		if n := sort.SearchInts(crashes, i); n > 0 {
			h.since = max(h.since, crashes[n-1])
		}
	}
	if r.own || r.role == takes {
		if before := r.claim.hold; before != nil {
			h.since = max(h.since, before.last)
			if before.until == none {
				before.until = i
			}
		}
		r.claim.hold = h
	}
	s.holds, r.track.hold, r.hold = append(s.holds, h), h, h
	return h
}

// lasts reports whether nothing has ended a hold before a row.
func (h *hold) lasts(row int) bool {
	return h != nil && !h.end.ends() && h.worker.crashAfter(h.start) > row
}

// grant handles the row of a grant.
func (s *leases) grant(i int) {
	e, r := &s.events[i], &s.rows[i]
	h, k := r.track.hold, r.claim.lock
	lasts, sameToken := h.lasts(i), h != nil && e.First("token") != ""
	switch {
	case r.inner && lasts:
		e.Kind = trace.KindRenew
		s.assume(e.Line, audit.Reentry)
	case mayRepeat(e) && (lasts || sameToken):
		s.drop(i)
		h.unmatched = h.unmatched || lasts
		return
	case h != nil && h.grant == none && !s.timeline && (sameToken && (!r.own || h.first == none) || lasts && s.hasBegin(h)):
		h.grant, k.hold, h.claim.hold = i, h, h // another clock, or a begin, has put rows before it
	case lasts && sameToken && h.closed == none && (k.hold == h || k.hold == nil):
		e.Kind, h.unmatched = trace.KindRenew, true
		s.assume(e.Line, "a holder gets its lock again with the same token: this is taken as a renewal")
	default:
		h = s.open(i)
		h.grant, h.since, h.unmatched, k.hold = i, i, lasts, h
	}
	if r.hold = h; r.own {
		s.extend(h, i)
	}
}

func (s *leases) hasBegin(h *hold) bool { return h.first != none && s.rows[h.first].role == begins }

// addServerRow handles a row that the service or the store logged. It extends no hold.
func (s *leases) addServerRow(i int) {
	e, r := &s.events[i], &s.rows[i]
	if partyOf(e.Kind) == "" {
		return
	}
	switch r.hold = r.track.hold; {
	case r.hold == nil && r.role == uses && e.First("perhaps") == "":
		s.open(i)
	case r.hold != nil && r.hold.until == none && r.role == releases &&
		slices.Contains([]string{"", r.claim.worker.name}, e.First("by")):
		r.hold.until = i
	}
}

// addOwnRow handles a row that a worker logged about itself.
func (s *leases) addOwnRow(i int) {
	e, r := &s.events[i], &s.rows[i]
	h := r.track.hold
	mere := r.role == works || r.role == unclear || e.Kind == trace.KindAbort // others than holders log such rows too
	switch token, holder := e.First("token"), r.claim.lock.hold; {
	case r.role == unclear && h == nil && lockWord.MatchString(string(e.Kind)):
		r.hold = s.open(i)
		s.assume(e.Line, "this word is unknown, but may mean that a lock is held; say what it means with --words")
		return
	case r.role == unclear && (token == "" || !h.lasts(i)):
		if h.lasts(i) && !r.goesOn {
			s.assume(e.Line, "this word does not count as evidence that the worker still holds the lock; "+
				"to count it, use --words WORD=work")
		}
		return
	case mere && h.lasts(i) && h.asked > h.last && !(r.ended && token != ""), // it has said since that it lacks the lock
		mere && h == nil && holder != nil && token != "" && token == holder.token: // it only names the holder's token
		return
	case h.lasts(i) && s.continues(h, i):
	case e.Kind == trace.KindEnd && h != nil && s.hasBegin(h) && s.events[h.last].Kind != trace.KindEnd:
	case mayRepeat(e) && r.role == releases:
		s.drop(i)
		return
	case s.showsNewHold(i):
		before := h
		h = s.open(i)
		h.certain = before == nil && e.First("token") != "" && s.mayHold(h.worker) && (!mere || h.asked == none || !s.logsGrants(h.worker))
		h.afterEnd = before != nil && before.end.ends() && !before.unmatched && s.logsGrants(h.worker) && r.role != begins
		h.leaseLost = h.afterEnd && before.end == loses && e.Kind != trace.KindRenew
	default:
		if r.hold = h; h != nil && h.end == loses && r.role == works {
			s.assume(e.Line, "a worker keeps working after losing its lock; this does not count as holding it, "+
				"but may have caused damage")
		}
		return
	}
	r.hold = h
	s.extend(h, i)
	if !e.Kind.Known() {
		s.explainWord(e, r.role)
	}
}

// continues reports whether a row belongs to its worker's open hold. It might not where a new grant would leave no trace.
func (s *leases) continues(h *hold, i int) bool {
	e := &s.events[i]
	switch {
	case h.last == none:
		return true
	case e.Kind == trace.KindBegin:
		return !s.hasBegin(h)
	case e.First("token") != "" || s.logsGrants(h.worker) || s.hasBegin(h):
		return true
	case h.asked > h.last:
		return false
	case h.lock.active == h:
		return true
	case h.releases == 1 && s.rows[h.last].ended && h.lock.active.lasts(i) && s.rows[h.lock.active.last].goesOn:
		s.assume(e.Line, "the log has no grants: a worker that releases its lock once is taken to have held it until then")
		return true
	}
	// To give the lock to another who renews it, and to get it back and renew it, takes twice the time between renewals.
	silence, paces := e.At-s.events[h.last].At, h.lock.paces
	if ttl, err := e.Duration("ttl"); e.Kind != trace.KindRenew || s.events[h.last].Kind != trace.KindRenew ||
		err == nil && silence > ttl || len(paces) < 2 || silence > paces[len(paces)/4]*3/2 {
		return false
	}
	s.assume(e.Line, "the log has neither grants nor releases: evenly spaced renewals are assumed to belong "+
		"to one hold")
	return true
}

// showsNewHold reports whether a row outside any hold comes from one whose grant is missing, and is not merely late.
func (s *leases) showsNewHold(i int) bool {
	e, r := &s.events[i], &s.rows[i]
	h := r.track.hold
	switch {
	case r.role == begins:
		return true
	case r.role == loses && r.claim.asked != none && (h == nil || r.claim.asked > h.last) && s.logsGrants(r.claim.worker): // it has only failed to get the lock
		return false
	case r.role == works && !r.ended && e.Kind.Known() && e.First("token") == "":
		return false
	case h == nil || !h.end.ends():
		return true
	case e.Kind == trace.KindRenew:
		return e.At-s.events[h.last].At > time.Second // a watchdog may log its last renewal after the release
	case s.hasBegin(h):
		return e.Kind == trace.KindEnd
	case e.First("token") == "" && !s.logsGrants(h.worker):
		return true
	}
	return !r.role.ends() && r.ended || h.end == releases && (r.role == releases || h.unmatched)
}

// extend adds a row of the hold's worker to the hold.
func (s *leases) extend(h *hold, i int) {
	e, r := &s.events[i], &s.rows[i]
	if h.first == none || r.role == begins {
		h.first = i
	}
	h.last, h.until, h.lock.active = i, none, h
	// A write may lack its lock, and a release may be that of a stranger's. Together they show a hold, as any other row does.
	stray := partyOf(e.Kind) != "" && !givesLease(e.Kind) || r.role == works || r.role == unclear || e.Kind == trace.KindAbort
	h.worked = h.worked || r.role == uses || r.role == works && !e.Kind.Known()
	if !stray || h.grant != none || r.role.ends() && h.worked ||
		r.role == uses && s.mayHold(h.worker) && (e.First("token") != "" || h.worker.host().releases > 0 && !s.logsGrants(h.worker)) {
		h.certain = !h.afterEnd
	}
	switch {
	case r.inner && r.role == releases:
		e.Kind, h.used = trace.KindNote, i
		set(e, "text", "releases a re-entry")
	case r.role.ends():
		h.end = r.role
	default:
		h.used = i
	}
}

// explainWord marks a row whose word nobody has translated, and says how it was taken.
func (s *leases) explainWord(e *trace.Event, is role) {
	shows, means := "work", "still acts as holder"
	otherwise := "WORD=applied for a write, or one of WORD=lost, WORD=release or WORD=note"
	if is == loses {
		shows, means = "loss", "acted as holder until then"
		otherwise = "WORD=note"
	}
	set(e, "shows", shows)
	if word := string(e.Kind); !s.explained[word] && len(s.explained) < 10 {
		s.explained[word] = true
		s.assume(e.Line, fmt.Sprintf("the word %q is taken to show that its worker %s; if not, use --words with %s",
			word, means, otherwise))
	}
}
