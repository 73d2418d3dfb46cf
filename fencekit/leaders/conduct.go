package leaders

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
)

// The explanations in this file rest on what a host did before its loss, and when. Each only suggests its cause.

// noticed returns the lines from the one at which the client of a session noticed trouble up to its loss. For any other
// program it returns only the line of the loss.
func (d diagnosis) noticed() []trace.Event {
	end := slices.IndexFunc(d.lines, func(e trace.Event) bool { return e.Seq == d.loss.Seq })
	if end < 0 || !d.program().Session {
		return []trace.Event{d.loss}
	}
	start := end
	for start > 0 && (roleOf(d.lines[start-1]) == other || roleOf(d.lines[start-1]) == lapses) {
		start--
	}
	return d.lines[start : end+1]
}

// leadingUpTo returns the lines of a term's host about its lock in some time before one of them.
func (s *Story) leadingUpTo(t *Term, last trace.Event, reach time.Duration) []trace.Event {
	return sliceutil.Where(s.between(t, last.At-reach, last.At), func(e trace.Event) bool { return e.Seq < last.Seq })
}

// byAttempts explains the loss of a session by a client that kept trying to reconnect, and so was running.
func (d diagnosis) byAttempts() bool {
	const shortest = 3 * time.Second // a client that wakes up needs less to learn that its session has expired
	lines := d.noticed()
	first, spent := lines[0], d.loss.At-lines[0].At
	if spent <= shortest+d.slack {
		return false
	}
	for i, e := range lines[1:] {
		if e.At-lines[i].At > spent*2/3 {
			return false
		}
	}
	d.conclude(Unreachable, false, fmt.Sprintf("%s noticed the trouble at %s (%s), %s before the loss. It kept trying "+
		"to reconnect, so it was running, but it reached no server in time.", d.a.Host, d.When(first.At),
		first.Place(), timetext.Rough(spent)), first)
	return true
}

// byWait explains a loss in which the holder read that the lease was its own, and failed to renew it only seconds later
// although it had not run out. A refusal would have come at once.
func (d diagnosis) byWait() bool {
	const shortest = 2 * time.Second
	isOwner := func(e trace.Event) bool { return e.First("leader") == d.a.Host }
	namesRival := func(e trace.Event) bool { return e.First("leader") != "" && !isOwner(e) }
	before := d.leadingUpTo(d.a, d.loss, d.lease)
	if d.a.Ending != Lost || d.Between == Overlap || before == nil || slices.ContainsFunc(before, namesRival) {
		return false
	}
	read, after := before[len(before)-1], d.between(d.a, d.end+1, d.end+d.lease/2)
	still := slices.IndexFunc(after, isOwner)
	if !isOwner(read) || d.end-read.At < shortest+d.slack || still < 0 && !slices.ContainsFunc(before, isRenewal) {
		return false
	}
	because := fmt.Sprintf("%s was still the owner at %s (%s). Its renewal failed %s later, "+
		"which suggests a timeout.", d.a.Host, d.When(read.At), read.Place(), timetext.Rough(d.end-read.At))
	if still >= 0 {
		because += fmt.Sprintf(" It was still the owner at %s, so nobody had taken the lease.", d.When(after[still].At))
		d.Evidence = append(d.Evidence, after[still].Seq)
	} else {
		because += " That was before the expiry" + d.against() + "."
	}
	d.conclude(Unreachable, false, because, read)
	return true
}

// byDeadline explains a loss that came about one deadline after a renewal was due, and before the lease ran out.
func (d diagnosis) byDeadline() bool {
	before := d.leadingUpTo(d.a, d.loss, d.lease)
	if d.deadline == 0 || d.a.Ending != Lost || d.Between == Overlap || before == nil {
		return false
	}
	renewal, preset := before[len(before)-1], presetLease(d.preset)
	wait, deadline := d.end-renewal.At-cmp.Or(d.pace(renewal), preset.Retry), preset.Deadline
	if d.knowsDeadline {
		deadline = d.deadline
	}
	if !isRenewal(renewal) || wait < deadline*2/3+d.slack {
		return false
	}
	d.conclude(Unreachable, false, fmt.Sprintf("%s gave up %s after its next renewal was due, which suggests a "+
		"timeout. That was before the expiry%s.", d.a.Host, timetext.Rough(wait), d.against()), renewal)
	return true
}

// challenge returns the last line before the loss in which the holder turned down the peer that then deposed it.
func (d diagnosis) challenge() (fact, bool) {
	for _, f := range slices.Backward(d.facts) {
		rival := f.First("rival")
		if f.kind != hintSign || f.cause != Outvoted || rival == "" || !d.isRecent(f) {
			continue
		}
		if slices.ContainsFunc(d.facts, func(last fact) bool {
			return last.kind == hintSign && last.cause == Unknown && last.At > f.At && d.isRecent(last) &&
				strings.Contains(last.First("said"), rival)
		}) {
			return f, true
		}
	}
	return fact{}, false
}

// byChallenge explains a loss to a peer that asked for votes while the holder was running.
func (d diagnosis) byChallenge() bool {
	f, found := d.challenge()
	if !found {
		return false
	}
	rival := f.First("rival")
	because := fmt.Sprintf("%s was running: %s before the loss, it rejected a vote request from %s (%s). "+
		"That peer's newer term then forced it to step down.", d.a.Host, timetext.Rough(d.end-f.At), rival, f.Place())
	absence := slices.IndexFunc(d.facts, func(x fact) bool {
		return x.kind == silenceSign && x.At <= f.At && x.At >= f.At-longestCondition &&
			strings.Contains(x.First("said"), rival)
	})
	if absence >= 0 {
		silence := d.facts[absence]
		d.Evidence = append(d.Evidence, silence.Seq)
		because += fmt.Sprintf(" That peer had stopped answering %s earlier (%s).",
			timetext.Rough(f.At-silence.span().from),
			silence.Place())
	} else {
		because += " That peer had lost contact with the leader, perhaps because it was cut off or paused."
	}
	d.conclude(Outvoted, false, because, f.Event)
	return true
}

// byRejection explains the term of a host that took over because it rejected the leader's messages. The change either
// ends that term, or begins it before the leader has logged an end.
func (d diagnosis) byRejection() bool {
	t := d.intruder()
	rejection, found := d.rejection(t)
	isBesideLeader := d.Between == Overlap || t != d.a && d.a.Ending == Unlogged
	// The term may last minutes, since somebody must first correct the configuration.
	isOver := t == d.a && d.gaveWayWithin(t, evidenceReach)
	if !found || !isBesideLeader && !isOver {
		return false
	}
	d.describeIntrusion(t)
	d.conclude(Unheard, false, "", rejection.Event, d.log.Events[t.First], d.log.Events[t.Last])
	d.Because = citing(rejection.First("means"), rejection) + " That is probably why " + t.Host + " took over."
	d.Remedy = []string{"Compare the configurations of the hosts, and check that no other cluster sends to them."}
	d.keepsRemedy = true
	return true
}

// byIntrusion explains a brief term of a host that took over because it did not hear the leader. The change either ends
// that term, or begins it while the leader still leads.
func (d diagnosis) byIntrusion() bool {
	t := d.intruder()
	if t != d.a && d.Between != Overlap || !d.gaveWayWithin(t, 4*d.lease) {
		return false
	}
	first, last := d.log.Events[t.First], d.log.Events[t.Last]
	if _, hasRejected := d.rejection(t); hasRejected || d.isExpectedTakeover(t) {
		return false
	}
	if d.mayHavePreempted(t) {
		d.askForEarlierLines(fmt.Sprintf("%s gave way %s after it took over (%s). It had not heard the leader, or it "+
			"had preempted that host.", t.Host, timetext.Rough(t.To-t.From), last.Place()), first, last)
		return true
	}
	d.describeIntrusion(t)
	d.conclude(Unheard, false, fmt.Sprintf("%s took over because it had not heard the leader for a lease or more%s. "+
		"It gave way %s later, when it heard the leader again (%s). Unless that host had stopped meanwhile, both led.",
		t.Host, d.against(), timetext.Rough(t.To-t.From), last.Place()), first, last)
	return true
}

// intruder returns the term that may have begun by mistake. After a loss, the next term counts only if a rival began it
// by about that time. Otherwise it is another incident, or it may be the older of the two.
func (d diagnosis) intruder() *Term {
	next := d.To
	if next == nil || d.a.Ending == Lost && (next.Host == d.a.Host || !next.Acquired || next.From-d.a.To > d.lease) {
		return d.a
	}
	return next
}

// mayHavePreempted reports whether a log begins too late to show why t's host took over. That does not matter if the
// rival led throughout: the terms overlap, or t was too short for the rival to be elected again.
func (d diagnosis) mayHavePreempted(t *Term) bool {
	_, isAnnounced := d.announcement(t)
	return !isAnnounced && !d.logCovers(t.Host, t.From-d.lease) && d.Between != Overlap && t.To-t.From > d.lease
}

// announcement returns the line in which t's host announced its takeover.
func (d diagnosis) announcement(t *Term) (trace.Event, bool) {
	earlier := d.leadingUpTo(t, d.log.Events[t.First], d.lease)
	if n := len(earlier); n > 0 && roleOf(earlier[n-1]) == other {
		return earlier[n-1], true
	}
	return trace.Event{}, false
}

// gaveWayWithin reports whether t's host took over, and yielded to a named rival within the given time.
func (s *Story) gaveWayWithin(t *Term, longest time.Duration) bool {
	return t.Acquired && t.Ending == Lost && s.log.Events[t.Last].First("rival") != "" && t.To-t.From <= longest
}

// describeIntrusion cites the line that led to the takeover, and sets the headline if the change ends the term and
// shows no overlap.
func (d diagnosis) describeIntrusion(t *Term) {
	if e, found := d.announcement(t); found {
		d.Evidence = append(d.Evidence, e.Seq)
	}
	if t == d.a && d.Between != Overlap {
		d.setHeadline(fmt.Sprintf("%s took over %s at %s, and gave way to %s at %s.", t.Host, t.Lock, d.When(t.From),
			d.log.Events[t.Last].First("rival"), d.When(t.To)))
	}
}

// isRejection reports whether a line of a known program shows that its host discarded a message of the leader. That
// explains a takeover, and never a loss. A hint from a user's pattern file may explain either, so it does not count.
func (s *Story) isRejection(f fact) bool {
	return f.kind == hintSign && f.cause == Unheard && !s.about.programOf(f.Event).Custom
}

// rejection returns the last line, shortly before t began, in which t's host discarded a message of the leader. It
// reports false if the host accepted a message after that.
func (s *Story) rejection(t *Term) (last fact, found bool) {
	for _, f := range factsWithin(s.facts[t.Host], t.From-4*s.leaseOf(t), t.From) {
		isAboutTerm := f.First("program") == s.programOf(t).Name && cmp.Or(f.First("about"), t.Lock) == t.Lock
		switch {
		case f.cause != Unheard || !isAboutTerm:
		case f.kind == recoverySign:
			found = false
		case found && f.At-last.At < handover: // a more general line about the same message
		case f.kind == hintSign:
			last, found = f, true
		}
	}
	return last, found
}

// byThrottling explains a loss by waits in the client's own rate limiter. They prove nothing, since a process that is
// frozen during such a wait logs it the same way.
func (d diagnosis) byThrottling() bool {
	waits := d.stallsOf(Throttled)
	wait, _, matters := d.weigh(waits)
	hasFailed := slices.ContainsFunc(d.lines, func(e trace.Event) bool { return roleOf(e) == fails && e.At >= d.since })
	if !matters && (wait.length < notableStall || !hasFailed) {
		return false
	}
	d.conclude(Throttled, false, fmt.Sprintf("A request of %s waited %s for the client's own rate limiter (%s)%s. A "+
		"pause during that wait would be logged the same way.", d.a.Host, timetext.Rough(wait.length), wait.Place(),
		d.against()), wait.Event)
	return true
}
