package leaders

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"fence/fencekit/trace"
)

// A hostLockState tracks one host and one lock while the log is read.
type hostLockState struct {
	term      *Term // its newest
	open      bool
	resigning bool          // its host has announced the end of that term, and has not released the lease yet
	announced time.Duration // when it did
	wordings  []string      // of the lines that said that it had begun
	guessed   bool          // that term was ended by a line that does not name its lock
	replaced  *Term         // an earlier one that was still open when the newest began
	demoted   bool          // a line has demoted it, whether it led or not
	logsEnds  bool          // its host logs its starts or demotions
	owns      bool          // the previous line named its host as the owner
	ownedAt   time.Duration // the last time that its host logged itself as the owner
	idle      bool          // it has been seen without the lease, since the newest began
	followed  bool          // it has asked for the lease, or said that it does not lead
	overtaken bool          // a rival's term has begun since then
	doubted   bool          // since its last renewal, its host has logged a failure, or the logged owner has changed
	lease     time.Duration // the user's, the default of its program, or else longestRenewal

	// These decide whether an exit belongs to the newest term.
	releasesLate bool          // its program is client-go
	restarted    bool          // a new process has started since the term began
	stoppedAt    time.Duration // the first exit or shutdown since then, or Never
	endFile      string        // has the line that ended the term
	lastAsk      trace.Event   // its host's latest request for any lease
}

// take takes a line, and returns the term that it begins, if any. First is its host's first line.
func (s *hostLockState) take(e, first trace.Event) (begun *Term) {
	if roleOf(e) == undecided { // see [Story.checkUndecided]
		return nil
	}
	if s.refutesLoss(e) {
		s.keep(e)
	}
	s.owns = roleOf(e) == other && e.First("leader") == e.Actor
	if s.owns {
		s.ownedAt = e.At
	}
	e, matters := s.withPlainRole(e)
	if !matters {
		return nil
	}
	if s.revokesEnd(e) {
		s.reopen()
	}
	shows := roleOf(e)
	// A leader that has been replaced names its successor before it logs the loss.
	unseen := s.term == nil && (!s.idle || shows == loses && !s.followed) && e.First("guessed") == ""
	switch {
	case shows == acquires && !(s.open && s.isRepeat(e)):
		s.replaced = nil
		if s.open {
			s.term.Ending, s.term.Latest, s.replaced = Unlogged, e.At, s.term
		}
		begun = s.begin(e, e)
	case (shows == leads || shows == seenLeading) && !s.open,
		unseen && (shows == acts || shows == renews || shows == lapses || shows == resigns || shows == releases):
		begun = s.begin(e, e)
	case shows == loses && unseen && s.logsEnds: // it did not lead at its start, and its acquisition is missing
		begun = s.begin(e, e)
	case shows == loses && unseen: // a log is complete from its first line
		begun = s.begin(e, first)
	case shows == releases && !s.open && s.replaced != nil && s.replaced.Expires != Never: // two threads ran the job
		s.term.second, s.term, s.replaced, s.open = true, s.replaced, nil, true
	}
	switch {
	case s.open:
		s.carryOn(e)
	case s.term == nil || s.idle:
	case s.resigning:
		s.stepDown(e)
	default:
		s.prolong(e)
	}
	if shows == retries && s.term != nil && !s.idle {
		s.term.retry = e.Seq
	}
	if shows == acquires {
		s.wordings = append(s.wordings[max(0, len(s.wordings)-mostWordings):], wordingOf(e))
	}
	leader := e.First("leader")
	s.followed = s.followed || shows == asks || shows == follows
	s.idle = s.idle || shows == asks || shows == follows || !s.open && leader != "" && leader != e.Actor
	return begun
}

func (s *hostLockState) begin(e, from trace.Event) *Term {
	s.term = &Term{Lock: e.First("lock"), Host: e.Actor, From: from.At, To: e.At, Latest: Never, Expires: Never,
		Acquired: roleOf(e) == acquires, Ending: Leading, First: from.Seq, Last: e.Seq,
		sinceFirstLine: from.Seq != e.Seq}
	s.term.setExpiry(e)
	s.wordings = nil
	s.restarted, s.stoppedAt = false, Never
	s.open, s.idle, s.resigning = true, false, false
	return s.term
}

// mayStillHold reports whether a host that has stepped down may have kept its lease until it logged e.
func (s *hostLockState) mayStillHold(e trace.Event) bool {
	lastHeld := s.term.To
	if roleOf(e) == renews {
		// The lease may be longer than the default. It has not expired while the service names the host as the owner.
		lastHeld = max(lastHeld, s.ownedAt)
	}
	return !s.idle && !s.overtaken && (s.term.Ending == Released || e.At-lastHeld < s.lease)
}

// watch updates doubted from a line of any host.
func (s *hostLockState) watch(e trace.Event) {
	host := s.term.Host
	switch {
	case e.Actor == host && isRenewal(e):
		s.doubted = false
	case e.Actor == host && isFailure(e), cmp.Or(e.First("leader"), host) != host:
		s.doubted = true
	}
}

// refutesLoss reports whether a line shows that a host still has the lease whose loss it has logged.
func (s *hostLockState) refutesLoss(e trace.Event) bool {
	return s.term != nil && s.term.Ending == Lost && s.mayStillHold(e) &&
		(roleOf(e) == renews || roleOf(e) == holds && (s.owns || s.resigning))
}

// keep handles a renewal that refutes a loss. The host has only stepped down, so its term continues as after a
// resignation.
func (s *hostLockState) keep(e trace.Event) {
	t := s.term
	if !s.resigning {
		t.demotion = &demotion{term: *t}
		s.resigning, s.announced = true, t.To-1 // the renewal may have the same timestamp
	}
	t.demotion.renewal = e.Seq
	if roleOf(e) == holds {
		s.reopen()
	}
}

// isRenewing reports whether a host has stepped down, and has renewed its lease since.
func (s *hostLockState) isRenewing() bool {
	return s.resigning && !s.idle && s.term.resigned > s.announced
}

// revokesEnd reports whether a line shows that a term goes on although an earlier line seemed to end it: the host
// changed its role without releasing the lease, or it said at once after a loss that it leads anyway.
func (s *hostLockState) revokesEnd(e trace.Event) bool {
	if s.term == nil || s.open || s.idle || roleOf(e) != leads && roleOf(e) != acquires {
		return false
	}
	since := e.At - s.term.To
	if s.resigning {
		// Otherwise an acquisition may follow an expiry, or a release that was not logged.
		return since < max(s.lease, longestRenewal) && s.mayStillHold(e) &&
			(roleOf(e) == leads || s.isRenewing() && s.term.Ending == Released)
	}
	return s.term.Ending == Lost && roleOf(e) == leads && since <= jitter
}

func (s *hostLockState) reopen() {
	s.term.Ending, s.term.Latest, s.term.resigned = Leading, Never, 0
	s.open, s.resigning = true, false
}

// carryOn takes a line of a host that leads.
func (s *hostLockState) carryOn(e trace.Event) {
	switch t, shows := s.term, roleOf(e); {
	case shows == asks || shows == follows:
		t.Ending, t.Latest, s.open = Unlogged, e.At, false
	case shows == loses || shows == exits || shows == retries:
		s.end(e, Lost)
	case shows == releases:
		s.end(e, Released)
	case shows == resigns:
		s.end(e, Released)
		s.resigning, s.announced, t.resigned = true, e.At, e.At
	case isRenewal(e):
		t.To, t.Last, t.renews = e.At, e.Seq, true
		t.setExpiry(e)
	case shows == lapses && t.lapse != 0 && !t.Acquired: // the log has only failures, and this may be a later run's
	case shows == lapses:
		t.To, t.Last, t.lapse = e.At, e.Seq, e.Seq
		t.inferExtensions(e.At)
	case shows == acquires, shows == acts,
		shows != other && !t.renews: // a host that tries to renew still takes itself for the leader
		t.To, t.Last = e.At, e.Seq
	}
}

// end ends the term at a line, or moves its end there.
func (s *hostLockState) end(e trace.Event, how Ending) {
	t := s.term
	if roleOf(e) == exits {
		s.stoppedAt = min(s.stoppedAt, e.At)
	}
	if roleOf(e) != exits || s.open {
		t.ended, s.endFile = e.At, e.File
	}
	t.To, t.Latest, t.Last, t.Ending = e.At, e.At, e.Seq, how
	s.open, s.resigning, s.guessed = false, false, e.First("guessed") != ""
}

// stepDown takes a line of a host that has resigned. Its term lasts as long as its lines show that it has the lease.
func (s *hostLockState) stepDown(e trace.Event) {
	t := s.term
	switch shows := roleOf(e); {
	case !s.mayStillHold(e) && (shows == renews || t.Ending == Lost): // too late to extend the term
	case shows == renews:
		s.end(e, t.Ending)
		s.resigning, t.resigned, t.renews = true, e.At, true
	case shows == releases:
		s.end(e, Released)
	case shows == loses:
		s.end(e, Lost)
		t.resigned = 0
	}
}

// longestRenewal is the longest time between two renewals of one term.
const longestRenewal = time.Minute

// isRepeat reports whether a line says again that a term has begun. Many programs say so twice in a row, or in
// other words at each step of a takeover, and Patroni does when a promotion takes long.
func (s *hostLockState) isRepeat(e trace.Event) bool {
	t := s.term
	switch {
	case t.Expires != Never:
		return false
	case e.At == t.To || e.At-t.From <= jitter:
		return true
	case t.renews:
		return e.At-t.To < max(s.lease, longestRenewal)
	}
	return t.Acquired && e.At-t.From < longestRenewal && !slices.Contains(s.wordings, wordingOf(e))
}

// mostWordings is about how many wordings of one acquisition are stored.
const mostWordings = 8

// wordingOf returns the message of a line without its fields, and without the words that have digits.
func wordingOf(e trace.Event) string {
	words, _, _ := strings.Cut(e.First("said"), "=")
	hasDigit := func(word string) bool { return strings.ContainsAny(word, "0123456789") }
	return strings.Join(slices.DeleteFunc(strings.Fields(words), hasDigit), " ")
}

// setExpiry takes the end of the lease from a grant or a renewal. It is Never if the line does not give it.
func (t *Term) setExpiry(e trace.Event) {
	t.Expires, t.granted = untilOf(e), 0
	if t.Expires != Never {
		t.granted = t.Expires - e.At
	}
}

// inferExtensions takes the time of a failed extension. A lease is extended when half of it is left, so a failure at
// a later time shows that there were earlier extensions, even if none was logged.
func (t *Term) inferExtensions(failed time.Duration) {
	if !t.renews && t.granted > 0 && failed-t.From > t.granted*3/4 {
		t.Expires, t.extended = failed+t.granted/2, false
	}
}
