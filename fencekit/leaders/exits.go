package leaders

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/trace"
	"fence/internal/timetext"
)

// With ReleaseOnCancel, client-go logs a failed renewal, waits up to another renew deadline for the release of the
// lease, and only then stops the leader's work. A standby that shuts down logs the same last line as that leader, but
// it has always asked for the lease before.

// longestRelease is longer than the longest usual renew deadline, which is OpenShift's on a single node.
const longestRelease = 5 * time.Minute

// prolong takes a line after the end of a term, which may show that the host went on. A client that shuts down logs a
// loss at once, and that says nothing new.
func (s *hostLockState) prolong(e trace.Event) {
	t, shows := s.term, roleOf(e)
	since := e.At - t.To
	if shows == releases {
		s.stoppedAt = min(s.stoppedAt, e.At)
	}
	switch {
	case shows == loses && s.guessed && since > time.Second:
		s.extendTo(e)
	case shows == other && s.releasesLate: // a new process logs its settings
		s.restarted = true
	case shows != exits || t.Ending != Lost || s.restarted:
	case t.retry != 0: // the process was meant to outlive its term; see [Story.checkRetry]
	case since <= lastWords:
		s.extendTo(e)
	case !s.releasesLate || s.stoppedAt < e.At-settling || s.lastAsk.Seq > t.Last:
	case e.File == s.endFile && (since <= max(longestRelease, s.lease) || s.lastAsk.Actor != ""):
		s.extendTo(e)
	default: // the lines of a restart may be missing
		t.strayExit = e.Seq
	}
}

// extendTo moves the end of a lost term to a later line.
func (s *hostLockState) extendTo(e trace.Event) {
	s.end(e, Lost)
	s.guessed = false
}

// lostAt returns when a term's host logged its loss, which may be long before it stopped. Without a loss it returns To.
func (t *Term) lostAt() time.Duration {
	if t.Ending == Lost {
		return t.ended
	}
	return t.To
}

// wasOvertaken reports whether a rival took over before the holder noticed its loss.
func (q inquiry) wasOvertaken() bool {
	return q.Between == Overlap && (q.a.Ending != Lost || q.a.lostAt() > q.At)
}

// exitsLate reports whether the time from the loss to the exit caused an overlap or was long.
func (q inquiry) exitsLate() bool {
	return q.a.To-q.a.lostAt() > settling || q.Between == Overlap && !q.wasOvertaken()
}

// showsReleaseOnCancel reports whether the holder seems to have tried to release the lease after its loss.
func (q inquiry) showsReleaseOnCancel() bool {
	p := q.program()
	if p.isClientGo() && p.FailedRelease == "" { // logs that were stored up to 0.6.0 lack the phrase
		for _, patterns := range builtIn() {
			if patterns.Name == p.Name {
				p.FailedRelease = patterns.FailedRelease
			}
		}
	}
	isRelease := func(e trace.Event) bool { return strings.Contains(e.First("said"), p.FailedRelease) }
	return p.isClientGo() && q.exitsLate() || p.Preset == defaultPreset && p.FailedRelease != "" &&
		slices.ContainsFunc(q.between(q.a, q.a.lostAt(), q.a.To+q.lease), isRelease)
}

// explainLateExit adds the time from the loss to a late exit.
func (q inquiry) explainLateExit() {
	if !q.exitsLate() {
		return
	}
	late := fmt.Sprintf("%s logged the loss at %s, but kept running for another %s.", q.a.Host, q.When(q.a.lostAt()),
		timetext.Rough(q.a.To-q.a.lostAt()))
	q.Because = late + " " + q.Because
	if !q.program().isClientGo() || q.Cause == Clean {
		return
	}
	q.Remedy = slices.DeleteFunc(q.Remedy, func(remedy string) bool { return remedy == stepDownSooner })
	q.Remedy = slices.Insert(q.Remedy, 0, "With ReleaseOnCancel, a leader works until its release times out. "+
		"Turn it off, or make the lease longer than two renew deadlines plus the retry period. "+
		"OpenShift's library-go always sets it.")
}

// checkRetry doubts a gap if the first host was still trying to get its lease back at the takeover. Its process ran on,
// and no log shows whether all of its work had stopped.
func (s *Story) checkRetry(c *Change) *doubt {
	a := c.From
	if a.Host == c.To.Host || s.endOfRetries(a) <= c.At {
		return nil
	}
	retry := s.log.Events[a.retry]
	d := Doubt{Check: checkCoverage}
	d.Reason = fmt.Sprintf("%s kept running after its loss to get the lease back (%s), and had not stopped when %s "+
		"took over at %s", a.Host, retry.Place(), c.To.Host, s.When(c.At))
	d.Remedy = "Check in the program that all its work stops at the loss."
	if s.programOf(a).isClientGo() {
		d.Remedy = "With client-go's Recovery, only the writes through WriteGate stop by themselves. Check in the " +
			"program that OnStoppedLeading stops all other work."
	}
	return s.addDoubt(doubt{Lock: a.Lock, Doubt: d})
}

// endOfRetries returns when the process that tried to get a term's lease back had ended, or Never.
func (s *Story) endOfRetries(t *Term) time.Duration {
	end := Never
	for _, e := range s.between(t, s.log.Events[t.retry].At, Never) {
		switch shows := roleOf(e); {
		case e.Seq <= t.retry:
		case shows == exits:
			end = min(end, e.At)
		case isFailure(e) && end != Never: // a release that hangs delays the end of its work
			end = e.At
		case shows.decides():
			return min(end, e.At)
		}
	}
	return end
}

// checkExit doubts a gap if the first host may have worked on after its loss.
func (s *Story) checkExit(c *Change) *doubt {
	if c.From.retry != 0 {
		return s.checkRetry(c)
	}
	if d := s.checkMissingExit(c); d != nil {
		return d
	}
	return s.checkStrayExit(c)
}

// checkMissingExit doubts a gap if a leader of client-go may still have been waiting for its release at the takeover.
func (s *Story) checkMissingExit(c *Change) *doubt {
	a, loss := c.From, s.log.Events[c.From.Last]
	if !s.programOf(a).isClientGo() || a.Host == c.To.Host || roleOf(loss) != loses || loss.First("guessed") != "" {
		return nil
	}
	g := s.timingOf(a)
	mayWork := c.At < a.To+g.deadline && (g.preset == openShiftPreset || s.spans[a.Host].to > c.At)
	for _, e := range s.between(a, a.To, Never) {
		if e.Seq <= a.Last {
			continue
		}
		if !isFailure(e) { // it has stopped or restarted, but library-go may have worked until then
			mayWork = mayWork && e.At > c.At && g.preset == openShiftPreset
			break
		}
		if e.At > c.At {
			mayWork = true
			break
		}
	}
	if !mayWork {
		return nil
	}
	return s.addDoubt(doubt{Lock: a.Lock, Doubt: Doubt{checkCoverage,
		fmt.Sprintf("%s logs no exit after its loss (%s), and with ReleaseOnCancel it may still have worked when %s "+
			"took over at %s", a.Host, loss.Place(), c.To.Host, s.When(c.At)),
		"Give the log of " + a.Host + " up to the end of its process."}})
}

// checkStrayExit doubts a gap if the first host may have worked until after the takeover.
func (s *Story) checkStrayExit(c *Change) *doubt {
	exit := s.log.Events[c.From.strayExit]
	if c.From.strayExit == 0 || exit.At <= c.At {
		return nil
	}
	return s.addDoubt(doubt{Lock: c.From.Lock, Doubt: Doubt{checkCoverage,
		fmt.Sprintf("%s stops at %s (%s), and its log does not show whether it had restarted since its loss",
			exit.Actor, s.When(exit.At), exit.Place()),
		"Give the whole log of " + exit.Actor + " as one file."}})
}

// unexplainedExit returns the exit of a host whose log has only failed requests before it. That is how a leader ends,
// but a standby that is shut down during an outage may log the same.
func (s *Story) unexplainedExit() (trace.Event, bool) {
	for _, l := range s.locks {
		for _, host := range l.hosts {
			lines := s.lines[hostLock{l.lock, host}]
			i := slices.IndexFunc(lines, func(e trace.Event) bool { return !isFailure(e) })
			if i > 0 && roleOf(lines[i]) == exits && l.termsOf[host] == nil {
				return lines[i], true
			}
		}
	}
	return trace.Event{}, false
}
