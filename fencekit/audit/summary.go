package audit

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
)

// summarise says what a history of leases comes to, and how close it was if no work was overwritten.
func (s *Story) summarise() {
	h, summary := s.history, &s.Digest
	say := func(format string, args ...any) { s.Summary = append(s.Summary, fmt.Sprintf(format, args...)) }
	doubt := func(format string, args ...any) {
		say(format, args...)
		summary.Doubts = append(summary.Doubts, s.Summary[len(s.Summary)-1])
		s.Doubts = append(s.Doubts, s.Summary[len(s.Summary)-1])
	}
	if unread := h.log.Header.Doubt.Unread; unread != "" {
		doubt("The log may be incomplete: %s.", unread)
	}
	if h.doubt != nil && h.counts[bothHeld] == 0 && h.doubt.open[bothHeld] != "" {
		say("Whether two clients held a lock at once is unknown: %s.", h.doubt.open[bothHeld])
		s.Doubts = append(s.Doubts, s.Summary[len(s.Summary)-1]) // a screen has it among the verdicts
	}
	if holds := s.sayHolds(); holds != "" {
		say("%s", holds)
	}
	if h.warmUp > 0 {
		say("The first %s are the trial's warm-up, whose holds the following numbers and the counters omit.",
			timetext.RoundedUp(h.warmUp))
	}
	if h.counts[bothHeld] > 0 {
		say("%s", h.sayOverlaps())
	}
	if len(h.writes) > 0 && h.counts[grants] > 0 {
		say("%s", h.sayWrites(s.Report.Unless != ""))
	}
	if h.doubt != nil && h.doubt.weakest.across && h.doubt.weakest.margin > 0 {
		say("The findings hold as long as the hosts' clocks differ by no more than %s.",
			timetext.RoundedUp(h.doubt.weakest.margin))
		s.Doubts = append(s.Doubts, s.Summary[len(s.Summary)-1]) // the summary has it among the assumptions
	}
	if h.doubt != nil && h.doubt.weakest.unrenewed {
		doubt("The log has no renewals. If the workers renew without logging it, the leases lasted longer.")
	}
	if needed := h.longestNeeded(); needed > 0 {
		say("A lease longer than %s would not have expired during any of this work.", timetext.RoundedUp(needed))
	}
	switch {
	case len(h.writes) == 0 && h.counts[grants] > 0:
		say("The log has no writes, so it cannot show whether data was damaged or what would have " +
			"protected it.")
	case len(h.writes) > 0 && s.Guards == nil:
		say("The order of the writes is uncertain, so the effect of a fence or a check cannot be computed.")
	case len(h.writes) > 0 && h.counts[workDestroyed]+h.counts[newerOverwritten]+h.counts[sameToken]+h.counts[staleTokenApplied] == 0:
		s.Closest = h.closest()
		if s.Report.Unless == "" { // otherwise it is in doubt which writes compete
			say("%s", h.sayClosest(s.Closest))
		}
	}
	if s.Report.Unless != "" {
		doubt(ResultChanges, s.Report.Unless)
	}
	if h.total == 0 && h.tightest != none {
		say("At every write and renewal, the lease had at least %s left. That minimum was reached at %s (%s).",
			timetext.RoundedUp(h.slack), h.when(h.tightest),
			h.log.Places(h.tightest))
	}
}

// sayHolds counts the holds that lacked a lease, or returns "" if there is nothing to say.
func (s *Story) sayHolds() string {
	h := s.history
	failed := int64(sliceutil.Count(h.holds, (*hold).failed))
	unknown := int64(sliceutil.Count(h.holds, func(x *hold) bool { return x.outcome == holdUnknown }))
	isInDoubt := s.Report.Unless != "" || h.doubt != nil && h.doubt.open[bothHeld] != ""
	all := "The log shows " + frame.Counted(len(h.holds), "use") + " of a lock"
	switch {
	case failed > 0:
		return fmt.Sprintf("%s. In %s, the client worked or wrote without a valid lease.",
			all, frame.Counted(failed, "use"))
	case unknown > 0:
		return fmt.Sprintf("%s. For %s, it does not show whether the lease lasted long enough.",
			all, frame.Counted(unknown, "use"))
	case h.counts[grants] == 0, isInDoubt:
		return ""
	}
	return all + ", and no work without a valid lease."
}

// sayWrites counts the writes that did damage.
func (h *history) sayWrites(isConditional bool) string {
	writes, noun := h.writes, "write"
	if h.warmUp > 0 {
		writes, noun = sliceutil.Where(writes, func(w write) bool { return w.counted }), "counted write"
	}
	all := frame.Counted(sliceutil.Count(writes, func(w write) bool { return !w.copied }), noun)
	unlocked, overwrote := h.counts[unlockedApplied], int64(sliceutil.Count(writes, h.overNewer))
	format := "Of %s, the store applied %s without a lease, and %s overwrote newer work."
	isOpen := h.doubt != nil && h.doubt.open[unlockedApplied]+h.doubt.open[workDestroyed] != ""
	if isOpen || isConditional {
		if unlocked+overwrote == 0 {
			return "The log has " + all + ". It shows no unsafe write, but cannot rule one out."
		}
		format = "Of %s, the store applied %s without a lease, and %s overwrote newer work. " +
			"The true counts may be higher."
	}
	if unlocked+overwrote == 0 {
		return "The log has " + all + ". It shows no write without a lease, and none that overwrote newer work."
	}
	return fmt.Sprintf(format, all, frame.Grouped(unlocked), frame.Grouped(overwrote))
}

func (h *history) sayOverlaps() string {
	length := timetext.RoundedUp(time.Duration(h.counts[bothHeldTime]))
	if h.doubt != nil && h.counts[bothHeldTime] == 0 {
		length = "a time that the log does not show"
	}
	return fmt.Sprintf("Up to %s held a lock at once. The log has %s of two holders at once, lasting %s in total.",
		frame.Counted(h.counts[maxHolders], "client"),
		frame.Counted(h.counts[bothHeld], "case"), length)
}

// overNewer reports whether a write replaced newer work. After the tokens have started again, a higher one is on older work.
func (h *history) overNewer(w write) bool {
	return w.is(newerOverwritten) || w.is(workDestroyed) && !(w.live && h.writeAt(w.over).precedes(&w.author))
}

func (h *history) sayClosest(c *CloseCall) string {
	switch {
	case c == nil && h.seen.orderless:
		return "The closest call cannot be computed, because some writes have neither a token nor a grant."
	case c == nil && len(h.stores) > 1:
		return "Delaying a single write could not have destroyed work: no newer holder wrote to the same object at " +
			"the same store after it."
	case c == nil:
		return "Delaying a single write could not have destroyed work: no newer holder wrote to the same " +
			"object after it."
	}
	w, victim := h.writeAt(c.Event), h.writeAt(c.Victim)
	said := fmt.Sprintf("The closest call was at %[2]s (%[5]s), when %[3]s arrived only %[1]s before %[4]s. "+
		"In the opposite order, the older write would have destroyed the newer one. "+
		"A store with fencing prevents that.",
		timetext.RoundedUp(c.Delay), h.log.When(c.At), h.named(w), h.named(victim), h.log.Places(c.Event, c.Victim))
	if g, next := w.grant, victim.grant; g != nil && next != nil && g.Lock == next.Lock && !g.Early && g.Until != forever {
		if wait := apart(g.Until, h.time(next.GrantSeq)); wait > 0 {
			said += fmt.Sprintf(" A pause could reverse the order only if %s paused for at least %s before writing.",
				g.Holder, timetext.RoundedUp(c.Delay+wait))
		}
	}
	return said
}

// lost reports whether a hold had a lease and needed it after its end.
func (x *hold) lost() bool { return x.failed() && x.lease != nil && x.outcome != holdTooEarly }

// needed returns what the lease of a hold that ran out had to exceed, from each grant or renewal; 0 for other holds.
func (h *history) needed(x *hold) time.Duration {
	if !x.lost() || x.lease.To < x.lease.Until {
		return 0
	}
	last := h.owner(x)
	return max(last.longest, apart(x.used, h.time(last.asked)))
}

// longestNeeded returns the largest result of [history.needed].
func (h *history) longestNeeded() time.Duration {
	return sliceutil.MaxOf(h.holds, h.needed)
}

// owner returns the hold that was granted a hold's last lease. It is another one where a client is granted a lock again while it acts.
func (h *history) owner(x *hold) *hold {
	if other := h.holdAt[x.lease.Seq]; other.grant != x.grant {
		return other
	}
	return x
}

// ending says how a lease ended.
func (h *history) ending(l *trace.Lease) string {
	switch {
	case l.To > h.last:
		return "was still live"
	case l.To == l.Until:
		return "expired"
	}
	switch e := h.log.Events[l.EndSeq]; {
	case e.Kind == trace.KindGrant && e.First("to") != l.Holder:
		return "was taken over by " + e.First("to")
	case e.Kind == trace.KindRelease && l.Early:
		return "was released by " + e.First("by")
	default:
		return endedBy(e)
	}
}

// toldByHolds are the counters whose findings would repeat what [Story.explain] says.
var toldByHolds = strings.Fields("both_held max_holders outlived unlocked_arrived unlocked_applied unlocked_overwrote work_destroyed " +
	"newer_overwritten same_token stale_token_applied early_takeover early_revoke release_refused released_stranger")

// explain tells the holds and writes among the events of a case, and returns further events that show them.
func (s *Story) explain(c *Case, events []int) (more []int) {
	h, told := s.history, map[*hold]bool{}
	var harmful []*write
	for _, seq := range events {
		x := h.holdAt[seq]
		if x != nil && !told[x] {
			told[x], more = true, append(more, x.begin)
			if x.grant != nil {
				more = append(more, x.grant.GrantSeq)
			}
			if x.failed() {
				if c.Account == nil {
					c.lead = h.sayFailure(x)
				}
				c.Account, more = append(c.Account, h.sayHold(x)), append(more, x.asked, x.end, x.noticed, x.clue)
				if remedy := Remedy(x.outcome); remedy != "" {
					c.Prevention = append(c.Prevention, remedy)
				} else if h.sayRelease(x) != "" {
					c.Prevention = append(c.Prevention, Remedy("released_stranger"))
				}
			}
		}
		if w := h.writeAt(seq); w != nil && w.harmful() {
			harmful, more = append(harmful, w), append(more, w.looked)
		}
	}
	if len(harmful) > 0 {
		more = append(more, s.explainDamage(c, harmful)...)
	}
	return witness(more...)
}

// explainDamage tells the worst write of a case and the guards against all of them, and returns further events that show it.
func (s *Story) explainDamage(c *Case, harmful []*write) (more []int) {
	h := s.history
	stoppedBy, worst := ^uint8(0), harmful[0]
	for _, w := range harmful {
		if stoppedBy &= w.stoppedBy; w.overwrote() && !worst.overwrote() {
			worst = w
		}
	}
	said, them := h.sayWrite(worst), h.named(worst)
	c.lead = said
	if lost := h.alsoLost(c, worst); lost != nil {
		said += h.sayAlsoLost(worst, lost)
		more = append(more, first(lost, mostLostNamed)...)
	}
	if at, ok := h.opened[tokenKey{partyKey{client: worst.client}, worst.token}]; ok && at < worst.seq &&
		(worst.grant == nil || worst.token != worst.grant.TokenNumber) {
		said += fmt.Sprintf(" No grant gave it that token: it raised the fence itself at %s, by opening the store.",
			h.when(at))
		c.Prevention, more = append(c.Prevention, Remedy("opened")), append(more, at)
	}
	if over := h.writeAt(worst.over); over != nil && over.client != worst.client && worst.otherLock(&over.author) {
		said += fmt.Sprintf(" %s held %q and %s held %q. These are different locks, so neither kept the other out.",
			worst.client.name, worst.grant.Lock, over.client.name, over.grant.Lock)
		c.Prevention = append(c.Prevention, Remedy("two locks"))
	}
	if len(harmful) > 1 {
		said += fmt.Sprintf(" This case involves %s.", frame.Counted(len(harmful), "unsafe write"))
		them = "every unsafe write of this case"
	}
	// The damage and its cause go first, however many holds follow.
	if x := worst.hold; x != nil && x.failed() {
		c.Account = slices.Insert(c.Account, 0, h.sayHold(x))
	}
	c.Account, c.Event = slices.Insert(c.Account, 0, said), worst.seq
	said = "No protection that could be evaluated would have stopped " + them + "."
	if names := s.protectionsIn(stoppedBy); names != "" {
		said = fmt.Sprintf("To stop %s, you could have used %s.", them, names)
	}
	if names := s.protectionsIn(worst.stoppedBy &^ stoppedBy); names != "" && worst.overwrote() {
		said += fmt.Sprintf(" To stop at least %s, you could have used %s.", h.named(worst), names)
	}
	c.Prevention = slices.Insert(c.Prevention, 0, said)
	return more
}

// alsoLost returns the events of the other updates that a write lost, besides the value that it replaced. These are
// the writes of other clients that were certainly applied between its read and itself.
func (h *history) alsoLost(c *Case, w *write) (events []int) {
	i := slices.IndexFunc(c.Findings, func(f Finding) bool {
		return f.Counter == leaseMeanings[lostUpdates].name && slices.Max(f.Events) == w.seq
	})
	if i < 0 {
		return nil
	}
	read := slices.Min(c.Findings[i].Events)
	next := sort.Search(len(h.writes), func(i int) bool { return h.writes[i].seq > read })
	for ; h.writes[next].seq < w.seq; next++ {
		x := &h.writes[next]
		_, discarded := h.discards[x.seq]
		if x.seq == w.over || x.object != w.object || x.client == w.client || discarded ||
			h.log.Events[x.seq].Kind != trace.KindApplied {
			continue
		}
		if h.doubt.ordered(read, x.seq).and(h.doubt.ordered(x.seq, w.seq)).holds() {
			events = append(events, x.seq)
		}
	}
	return events
}

const mostLostNamed = 3

// sayAlsoLost returns a sentence on the result of [history.alsoLost], after a blank.
func (h *history) sayAlsoLost(w *write, lost []int) string {
	names := sliceutil.Map(first(lost, mostLostNamed), func(seq int) string { return h.named(h.writeAt(seq)) })
	if more := len(lost) - len(names); more > 0 {
		names = append(names, fmt.Sprintf("%d more", more))
	}
	return fmt.Sprintf(" It also undid %s, so %d updates since %s's read are lost.", textutil.Join(names, "and"),
		len(lost)+1, w.client.name)
}

// guardsIn names the guards whose bits are set.
func (s *Story) guardsIn(marks uint8) (names []string) {
	for i, g := range s.Guards {
		if i > 0 && marks&(1<<i) != 0 {
			names = append(names, g.Name)
		}
	}
	return names
}

// protectionsIn is like [Story.guardsIn], but returns a list for a sentence.
func (s *Story) protectionsIn(marks uint8) string {
	check := "an expiry check"
	if s.Tried > 0 {
		check += " with a margin of " + timetext.Exact(s.Tried)
	}
	all := []string{1: check, "fencing", "fencing (if the store learns each token when it is granted)",
		"a lease check by the store"}
	const fence, raisedFence = 1 << 2, 1 << 3
	if marks&fence != 0 {
		marks &^= raisedFence // it stops every write that the plain fence stops
	}
	var phrases []string
	for i := 1; i < len(s.Guards); i++ {
		if marks&(1<<i) != 0 {
			phrases = append(phrases, all[i])
		}
	}
	return textutil.Join(phrases, "or")
}

func (w *write) overwrote() bool { return w.is(workDestroyed) || w.is(newerOverwritten) }

func (w *write) harmful() bool {
	return w.overwrote() || w.is(unlockedArrived) || w.is(sameToken) || w.is(staleTokenApplied)
}

// sayWrite returns a sentence on a write and its outcome.
func (h *history) sayWrite(w *write) string {
	return fmt.Sprintf("At %s, %s was %s.", h.when(w.seq), h.named(w), h.verdictOn(w))
}

// verdictOn says what became of a write.
func (h *history) verdictOn(w *write) string {
	said := string(h.log.Events[w.seq].Kind)
	if w.is(refusedLive) {
		said += " despite its lease"
	} else if w.copied {
		said += " as a copy at " + orActor(h.log.Events[w.seq], "store")
	} else if w.unlocked() {
		said += " without a lease"
	} else if w.excused {
		said += ", perhaps without a lease"
	}
	over := func() string {
		id := shownID(h.log, h.log.Events[w.over].First("id"))
		return strings.TrimSpace(h.writeAt(w.over).client.name + "'s write " + id)
	}
	switch {
	case !w.counted && w.grant != nil && h.log.Events[w.grant.Seq].At < h.warmUp:
		said += "; not counted, as its hold began in the warm-up"
	case !w.counted:
		said += "; not counted, as the run ends during its hold"
	case w.is(workDestroyed):
		said += " and destroyed " + over()
	case w.is(sameToken):
		said += " and overwrote " + over() + ", which has the same token"
	case w.is(newerOverwritten):
		said += " and overwrote " + over() + " of a newer grant"
	case w.is(lostUpdates):
		said += " and overwrote " + over() + " without having read it"
	case w.is(unlockedOverwrote):
		said += " and replaced " + over()
	case w.is(staleTokenApplied):
		said += " after a higher token"
	}
	if _, ok := h.discards[w.seq]; ok {
		said += "; later discarded"
	}
	return said
}

// sayFailure returns one sentence on why a hold had no lease.
func (h *history) sayFailure(x *hold) string {
	who, lock := x.party.client.name, x.party.lock
	if x.outcome == holdTooEarly {
		return fmt.Sprintf("%s began to act as holder of %s at %s, %s before it was granted.", who, lock, h.when(x.begin),
			timetext.RoundedUp(apart(h.time(x.grant.GrantSeq), h.time(x.begin))))
	}
	if x.outcome == holdUngranted {
		was := "never a holder"
		if x.party.newest != nil {
			was = "not the holder this time"
		}
		return fmt.Sprintf("%s was %s: it acted on %s from %s to %s, and no grant matches that.", who, was, lock,
			h.when(x.begin), h.log.When(h.acted(x).To))
	}
	l, last := x.lease, h.owner(x)
	since := func(at time.Duration) string { return timetext.RoundedUp(apart(at, l.To)) }
	said := fmt.Sprintf("%s's lease on %s %s at %s", who, lock, h.ending(l), h.log.When(l.To))
	if l.To < l.Until && l.Until != forever {
		said += ", " + since(l.Until) + " early"
	} else if l.EndSeq != none && isAssumed(h.log.Events[l.EndSeq]) {
		said += ", when the lock was granted again"
	}
	if next := last.next; next != none && next != l.EndSeq && h.time(next) > l.To {
		said += fmt.Sprintf(". %s got the lock %s later", h.log.Events[next].First("to"), since(h.time(next)))
	}
	return said + "."
}

// sayHold tells a hold that went wrong: how its lease was lost, what its holder did then, and when it noticed.
func (h *history) sayHold(x *hold) string {
	said := h.sayFailure(x)
	if x.outcome == holdUngranted && x.clue != none {
		said += fmt.Sprintf(" Its lease had expired %s before it began.",
			timetext.RoundedUp(apart(h.time(x.begin), h.time(x.clue))))
	}
	if x.outcome == holdUngranted || x.outcome == holdTooEarly {
		return said
	}
	who, lock := x.party.client.name, x.party.lock
	l, last := x.lease, h.owner(x)
	since := func(at time.Duration) string { return timetext.RoundedUp(apart(at, l.To)) }
	said += h.sayRelease(x)
	switch {
	case x.outcome == holdLateWrite:
		said += fmt.Sprintf(" Its last write arrived %s after the lease had ended.", since(x.used))
	case x.outcome == holdTooLate:
		said += fmt.Sprintf(" %s only began to act %s after the lease had ended.", who, since(h.time(x.begin)))
	case x.begin != none:
		gap, _ := h.ledger.Gap(who, lock.key, l.To)
		until := "it stopped at " + h.log.When(h.acted(x).To)
		if gap.To < h.acted(x).To {
			until = "it got a lease again at " + h.log.When(gap.To)
		} else if x.end == none {
			until = "the log ends"
		} else if isAssumed(h.log.Events[x.end]) {
			until = "its last log entry at " + h.when(x.end)
		}
		said += fmt.Sprintf(" After losing its lease, %s kept working for %s, until %s.",
			who, since(min(gap.To, h.acted(x).To)), until)
	}
	said += h.sayNoticed(x)
	if needed := h.needed(x); needed > 0 {
		said += " The work needed a lease longer than " + timetext.RoundedUp(needed)
		if last.asked != last.grant.GrantSeq {
			said += " from each renewal"
		}
		said += "."
	}
	return said
}

// sayNoticed returns a sentence on when the client noticed the loss of its lease, after a blank, or "".
func (h *history) sayNoticed(x *hold) string {
	who := x.party.client.name
	if x.noticed != none && h.time(x.noticed) >= x.lease.To {
		late, sign := timetext.RoundedUp(apart(h.time(x.noticed), x.lease.To)), signs[h.log.Events[x.noticed].Kind]
		return " " + who + " noticed the loss after " + late + sign + "."
	}
	if x.begin == none || x.outcome == holdLateWrite {
		return ""
	}
	return " Nothing in the log shows that " + who + " knew that it had lost the lock."
}

// signs say how a holder notices a loss.
var signs = map[trace.Kind]string{
	trace.KindRefused:        ", when its write was refused",
	trace.KindAbort:          ", when it aborted a write",
	trace.KindReleaseRefused: ", when its release was refused",
}

// sayRelease tells of a release that cut a hold short and was, or may have been, meant for another.
func (h *history) sayRelease(x *hold) string {
	if x.outcome != holdCutShort {
		return ""
	}
	last := h.owner(x)
	if last.clue != none {
		return fmt.Sprintf(" It had token %s, and a release meant for token %s had come at %s.", x.lease.Token,
			h.log.Events[last.clue].First("token"), h.when(last.clue))
	}
	e := h.log.Events[x.lease.EndSeq]
	if meant := e.First("meant"); meant != "" && meant != x.lease.Token {
		return fmt.Sprintf(" It had token %s, and was ended by a release meant for token %s.", x.lease.Token, meant)
	}
	by := h.clients.byName[e.First("by")] // what an operator or a server revokes is no release
	if asked := e.Kind == trace.KindRelease || e.Kind == trace.KindRevoke && by != nil && by.hasLock; !asked || e.First("token", "meant") != "" {
		return ""
	}
	said := " The log does not say which token that release was meant for"
	byHolder := cmp.Or(e.First("by"), x.lease.Holder) == x.lease.Holder
	if b := last.before; byHolder && b != nil && b.grant != nil && b.grant.Token != x.lease.Token {
		said = fmt.Sprintf(" The release ended token %s and may have been meant for its earlier token %s", x.lease.Token, b.grant.Token)
	}
	return said + fmt.Sprintf("; to find out, log the token of the request as meant= in %s.", e.Place())
}
