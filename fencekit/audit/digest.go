package audit

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/timetext"
)

// A Digest is the part of a story that fits on one screen. It describes the worst incident.
type Digest struct {
	Answer  string         // one sentence; "" if the audit of a log found no incident
	Detail  string         // the cause or the main doubt
	Steps   map[int]string // the events that explain the damage, each with a shorter sentence or ""
	Advice  []string       // the most important first
	Request string         // asks for the logs without which the verdict stays Unknown
	Doubts  []string       // sentences
	Assumed []string       // clauses
	Notes   []string       // clauses on other ways to read the logs
	// Opening replaces the first paragraph of the full text. It gives the answer first, and only once.
	Opening []string
	// Coverage is a sentence on the period for which an election's verdict OK holds, or "".
	Coverage string
	// NamesLock reports whether the Answer about an election names the lock.
	NamesLock bool
	// HasIncident reports whether the digest of an election describes its worst change of leader.
	HasIncident bool
	// Intros has the sentence that introduces the advise command of each change of leader, by the change's number.
	Intros map[int]string
	// Closing is the number of the change whose command ends the report, or 0.
	Closing int
}

// digestWorst puts the worst case into the story's digest. [Story.summarise] has added the doubts.
func (s *Story) digestWorst() {
	if len(s.Cases) == 0 {
		return
	}
	c, d := s.Worst(1)[0], &s.Digest
	d.Answer, d.Advice = c.lead, slices.Clone(c.Prevention)
	if i := slices.IndexFunc(c.Account, func(text string) bool { return text != c.Headline }); i >= 0 {
		d.Detail = c.Account[i]
	}
	s.digestLeases(d, c)
	switch {
	case d.Answer == c.lead:
		d.Detail = strings.TrimSpace(c.afterLead() + " " + d.Detail)
		d.Opening = []string{c.Headline}
	case d.Opening == nil:
		d.Opening = []string{d.Answer, c.Headline}
	}
}

// afterLead returns the headline without its first sentence.
func (c Case) afterLead() string { return strings.TrimSpace(c.Headline[len(c.lead):]) }

// digestLeases gives a case about leases a more direct answer, if there is one.
func (s *Story) digestLeases(d *Digest, c Case) {
	h := s.history
	if !h.finished {
		return
	}
	d.Assumed = h.assumedIn(c)
	overlap := slices.IndexFunc(c.Findings, func(f Finding) bool { return f.Counter == leaseMeanings[bothHeld].name })
	if w := h.writeAt(c.Event); w != nil && w.harmful() {
		s.digestWrite(d, c, w)
	} else if overlap >= 0 {
		h.digestOverlap(d, c, c.Findings[overlap])
	}
}

// assumedIn returns what a case assumes about the ends of leases and about clocks.
func (h *history) assumedIn(c Case) (clauses []string) {
	for _, step := range c.Steps {
		e := h.log.Events[step.Event]
		if e.Kind != trace.KindExpire || !isAssumed(e) {
			continue
		}
		next := h.log.Events[min(e.Seq+1, len(h.log.Events)-1)]
		if clauses != nil || next.Kind != trace.KindGrant {
			clauses = []string{"each lease ended when the next worker got the lock"}
			break
		}
		clauses = []string{fmt.Sprintf("%s's lease ended when %s got the lock", e.First("of"), next.First("to"))}
	}
	switch {
	case h.doubt == nil || !h.doubt.weakest.across:
		return clauses
	case h.doubt.weakest.margin == 0:
		return append(clauses, "the hosts' clocks agree")
	}
	return append(clauses, "the hosts' clocks differ by no more than "+timetext.RoundedUp(h.doubt.weakest.margin))
}

// digestOverlap describes a finding of both_held.
func (h *history) digestOverlap(d *Digest, c Case, f Finding) {
	d.Answer, d.Detail = "At "+h.log.When(f.At)+", "+f.Sentence+".", ""
	if c.Headline != d.Answer {
		d.Detail = c.Headline
	}
	x, y := h.holdAt[f.Events[0]], h.holdAt[f.Events[len(f.Events)-1]]
	if x == nil || y == nil || x.party.client == y.party.client {
		return
	}
	when := "at " + h.log.When(f.At)
	if length := time.Duration(h.counts[bothHeldTime]); h.counts[bothHeld] == 1 && length > 0 {
		when = "for " + timetext.RoundedUp(length)
	}
	d.Answer = fmt.Sprintf("%s and %s both held %s %s.", x.party.client.name, y.party.client.name, y.party.lock, when)
	if !x.lost() || x.outcome != holdRanOver || x.grant == nil || y.grant == nil {
		return
	}
	d.Detail = x.party.client.name + " kept working after its lease had ended." + h.sayNoticed(x)
	if x.end != none && !isAssumed(h.log.Events[x.end]) { // otherwise other rows must show how long it went on
		d.Steps = map[int]string{x.grant.GrantSeq: "", x.grant.ClosedSeq: "", y.grant.GrantSeq: "", x.end: ""}
		h.addCauses(d.Steps, c, x)
	}
}

// addCauses adds the steps that explain how a hold lost its lease: its last renewal, its pauses, and failovers.
func (h *history) addCauses(steps map[int]string, c Case, x *hold) {
	asked := h.owner(x).asked
	steps[asked] = ""
	for _, step := range c.Steps {
		e := h.log.Events[step.Event]
		isOwnFault := e.Actor == x.party.client.name && (e.Kind == trace.KindPause || !e.Kind.Known())
		if e.Seq > asked && e.At <= x.used && (isOwnFault || e.Kind == trace.KindFailover) {
			steps[e.Seq] = ""
		}
	}
}

// digestWrite describes the write that did the damage of a case.
func (s *Story) digestWrite(d *Digest, c Case, w *write) {
	h := s.history
	if advice := s.fencingAdvice(w); advice != "" {
		d.Advice[0] = advice // in place of the list of all protections
	}
	if !w.unlocked() || w.grant == nil || w.hold == nil || !w.hold.lost() || w.grant.To > h.time(w.seq) {
		return
	}
	e, wrote := h.log.Events[w.seq], w.client.name+" wrote"
	if w.hold.outcome == holdLateWrite {
		wrote = w.client.name + "'s write arrived"
	}
	steps := map[int]string{w.grant.GrantSeq: "", w.grant.ClosedSeq: "", w.seq: ""}
	switch over := h.writeAt(w.over); {
	case w.overwrote() && h.isSuccessor(over, w):
		verb := "overwrote"
		if w.is(workDestroyed) {
			verb = "destroyed"
		}
		d.Answer = fmt.Sprintf("%s %s after %s got the lock, and %s %[3]s's work.", wrote,
			timetext.RoundedUp(apart(e.At, h.time(over.grant.GrantSeq))), over.client.name, verb)
		d.Opening = []string{d.Answer, c.afterLead()}
		steps[over.grant.GrantSeq] = ""
		steps[over.seq] = sayArrival(h.log, h.log.Events[over.seq])
		if w.hasToken && over.hasToken {
			steps[w.seq] = fmt.Sprintf("%s: token %d over token %d", sayArrival(h.log, e), w.token, over.token)
		}
	case w.overwrote() || w.is(lostUpdates) || w.is(sameToken):
		return
	case h.doubt != nil && h.doubt.weakest.unrenewed:
		d.Answer = wrote + " after its lease had ended, unless a renewal is not logged."
	default:
		d.Answer = fmt.Sprintf("%s %s after its lease had ended, and the store %s the write.", wrote,
			timetext.RoundedUp(apart(e.At, w.grant.To)), e.Kind)
	}
	h.addCauses(steps, c, w.hold)
	d.Steps = steps
	if noticed := h.sayNoticed(w.hold); noticed != "" && w.hold.outcome == holdRanOver {
		d.Detail = strings.TrimSpace(noticed)
	}
}

// isSuccessor reports whether the log shows that the author of a write got the lock after the author of an older one.
func (h *history) isSuccessor(next, old *write) bool {
	return next != nil && next.grant != nil && next.grant.Lock == old.grant.Lock &&
		next.grant.GrantSeq > old.grant.GrantSeq && !isAssumed(h.log.Events[next.grant.GrantSeq])
}

// fencingAdvice recommends a fence if the replay shows that one stops a write. Otherwise it returns "".
func (s *Story) fencingAdvice(w *write) string {
	const fence = 2 // the index of "fence on writes" among the guards
	if w.stoppedBy&(1<<fence) == 0 || w.stoppedBy&asItHappened != 0 || !w.hasToken || s.Guards[fence].Note != "" {
		return ""
	}
	cost := "accepted every write with a valid lease"
	if n := s.Guards[fence].RefusedGood; n > 0 {
		cost = "also " + frame.Counted(n, "good write")
	}
	return fmt.Sprintf("Fence the data. The store would have refused token %d, and %s. "+
		"docs/guide/fence-your-table.md has the SQL.", w.token, cost)
}
