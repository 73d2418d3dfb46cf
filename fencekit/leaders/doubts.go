package leaders

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// A Doubt is a failed check of the logs that could change the verdict. There are five checks:
//
//   - patterns: no line matches a pattern under the key undecided.
//   - identity: the lease lines of one stream come from one process at a time.
//   - clocks: no host's time steps back, and what one host says about another fits the other's times.
//   - coverage: every leader that a line names, and every rival of a host that lost its lease, has a log of that time.
//   - locks: a second host mentions each lock, and the hosts belong to one cluster.
type Doubt struct {
	Check  string `json:"check"`  // patterns, identity, clocks, coverage or locks
	Reason string `json:"reason"` // what the lines show, as a clause without a full stop
	Remedy string `json:"remedy"` // how to resolve it, in whole sentences
}

const (
	checkPatterns = "patterns"
	checkIdentity = "identity"
	checkClocks   = "clocks"
	checkCoverage = "coverage"
	checkLocks    = "locks"
)

// A doubt is a failed check, with the lock, the hosts and the clock error that it affects. One without Hosts is about
// missing lines: it rules out the verdict OK, but never weakens an overlap.
type doubt struct {
	Doubt
	Lock      string         `json:"lock,omitempty"`      // "" for all
	Hosts     []string       `json:"hosts,omitempty"`     // whose terms are in doubt
	Slack     time.Duration  `json:"slack_ns,omitempty"`  // how far their times may be off, or Never
	Scrambled bool           `json:"scrambled,omitempty"` // their lines may not even form these terms
	Doubled   string         `json:"doubled,omitempty"`   // a name that may stand for several replicas
	Step      *time.Duration `json:"step_ns,omitempty"`   // when the host's clock stepped back, if it did
	StepAt    time.Time      `json:"-"`                   // the same, before the log has an origin

	subject    string // doubts with the same subject have the same remedy, so only the first is listed
	witness    string // the other host whose lines show that the times are off
	wantsHosts bool   // its remedy only asks for the logs of the other hosts
	harmless   bool   // the missing lines cannot hide a second leader
	decides    bool   // it has made a change unsure
}

// mostDoubts is how many doubts a story lists.
const mostDoubts = 10

// addDoubt records a failed check.
func (s *Story) addDoubt(d doubt) *doubt {
	s.failed = append(s.failed, &d)
	if d.Doubled != "" {
		s.doubled[hostLock{d.Lock, d.Doubled}] = &d
	}
	for _, host := range d.Hosts {
		s.failedOf[host] = append(s.failedOf[host], &d)
	}
	return &d
}

// check runs the checks that need only the terms and their lines.
func (s *Story) check() {
	for _, d := range s.about.Doubts {
		s.addDoubt(d)
	}
	s.checkUndecided()
	for _, l := range s.locks {
		s.checkMentions(l)
		s.checkRivalsHeard(l)
		s.checkDemotions(l)
		s.checkFailures(l)
		s.checkLosses(l)
		s.checkRivals(l)
	}
}

// checkUndecided doubts a log with lines whose meaning the pattern file leaves open. Any of them may begin or end a
// term.
func (s *Story) checkUndecided() {
	lines := sliceutil.Where(s.log.Events, func(e trace.Event) bool { return roleOf(e) == undecided })
	if lines == nil {
		return
	}
	first := lines[0]
	reason := fmt.Sprintf("the pattern file does not decide what %q (%s) shows", display.Cut(first.First("said"), 80),
		first.Place())
	places := sliceutil.Distinct(sliceutil.Map(lines, trace.Event.Place)) // a line is repeated for each of its locks
	if len(places) > 1 {
		reason += ", nor " + textutil.Count(len(places)-1, "other line")
	}
	s.addDoubt(doubt{Doubt: Doubt{checkPatterns, reason,
		"Move each pattern under undecided to the key that fits, or delete it if its lines are not about this lease."}})
}

// hasUndecided reports whether the pattern file leaves the meaning of some lines open.
func (s *Story) hasUndecided() bool {
	return slices.ContainsFunc(s.failed, func(d *doubt) bool { return d.Check == checkPatterns })
}

// weigh makes a change unsure if a failed check could turn its gap into an overlap or the reverse, or if the change
// may never have happened.
func (s *Story) weigh(c *Change) {
	c.doubt = s.doubtOf(c)
	if c.doubt == nil {
		c.doubt = s.checkChange(c)
	}
	if c.doubt == nil {
		return
	}
	c.doubt.decides = true
	c.wasOverlap = c.Between == Overlap
	c.Between, c.Length = Unsure, 0
	a, b := cmp.Or(c.From, c.To), cmp.Or(c.To, c.From)
	switch {
	case c.doubt.Scrambled:
		c.setHeadline(fmt.Sprintf("It is not known who held %s around %s.", a.Lock, s.When(c.At)))
	case a.Host == b.Host:
		c.setHeadline(fmt.Sprintf("%s led twice. It is not known who held %s in between.", a.Host, a.Lock))
	default:
		c.setHeadline(fmt.Sprintf("%s and %s each held %s. It is not known whether they held it at once.", a.Host,
			b.Host, a.Lock))
	}
}

// doubtOf returns a failed check that affects a change, or nil.
func (s *Story) doubtOf(c *Change) *doubt {
	for _, t := range []*Term{c.From, c.To} {
		if t == nil {
			continue
		}
		for _, d := range s.failedOf[t.Host] {
			if (d.Lock == "" || d.Lock == t.Lock) && (d.Scrambled || s.mayReverse(d, c)) && !s.survivesStep(c, d) {
				return d
			}
		}
	}
	return nil
}

// mayReverse reports whether a clock that is off by a doubt's slack could change the order of two terms.
func (s *Story) mayReverse(d *doubt, c *Change) bool {
	a, b := c.From, c.To
	if a == nil || b == nil || a.Host == b.Host {
		return false
	}
	if c.Between != Overlap {
		return c.Length <= d.Slack
	}
	// If the two name each other at fitting times, it is the third host whose clock is off.
	if d.witness != "" && d.witness != a.Host && d.witness != b.Host && s.lockOf[a.Lock].agree[pairOf(a.Host, b.Host)] {
		return false
	}
	// A line that does not fit gives only the least error. A few seconds may also be a takeover that was logged late.
	const lateLine = 5 * time.Second
	return min(a.sureEnd()-b.From, b.sureEnd()-a.From) <= d.Slack || d.witness != "" && d.Slack > lateLine
}

// survivesStep reports whether an overlap is days away from a clock's step, and the clocks of its hosts are known to
// agree: both stepped together, as at the end of summer time, or both measure the same lease against UTC.
func (s *Story) survivesStep(c *Change, d *doubt) bool {
	if d.Step == nil || c.Between != Overlap || (c.At-*d.Step).Abs() < day || (c.From.To-*d.Step).Abs() < day {
		return false
	}
	stepsToo := func(t *Term) bool {
		return slices.ContainsFunc(s.failedOf[t.Host], func(other *doubt) bool {
			return other.Step != nil && (*other.Step-*d.Step).Abs() <= time.Hour && other.Slack == d.Slack
		})
	}
	a, b := c.From, c.To
	return stepsToo(a) && stepsToo(b) ||
		a.Expires != Never && b.Expires != Never && (s.leaseOf(a)-s.leaseOf(b)).Abs() < jitter
}

// provenLog returns the log without the terms whose overlap is in doubt, so that the rules of leases count only what
// is proven. Their events become notes, which keeps the numbers of all events.
func (s *Story) provenLog() *trace.Log {
	type beginning struct {
		hostLock
		at time.Duration
	}
	proven, doubted := map[*Term]bool{}, map[beginning]bool{}
	for _, c := range s.Changes {
		if c.Between == Overlap {
			proven[c.From], proven[c.To] = true, true
		}
	}
	for _, c := range sliceutil.Where(s.Changes, func(c *Change) bool { return c.doubt != nil }) {
		for _, t := range []*Term{c.From, c.To} {
			if t != nil && !proven[t] && (c.doubt.Scrambled || c.wasOverlap && (t == c.To || t.overran() == 0)) {
				doubted[beginning{hostLock{t.Lock, t.actor()}, t.From}] = true
			}
		}
	}
	if len(doubted) == 0 {
		return s.log
	}
	l := *s.log
	l.Events = slices.Clone(l.Events)
	open := map[hostLock]bool{}
	for i, e := range l.Events {
		at := hostLock{e.First("lock"), cmp.Or(e.First("to"), e.Actor)}
		if e.Kind == trace.KindBegin {
			open[at] = doubted[beginning{at, e.At}]
		}
		if e.Kind == trace.KindGrant && doubted[beginning{at, e.At}] || e.Kind != trace.KindGrant && open[at] {
			l.Events[i].Kind = trace.KindNote
		}
	}
	return &l
}

// judge weakens the verdict on mutual exclusion by the failed checks, and lists them as doubts or as notes.
func (s *Story) judge() {
	v := &s.Audit.Report.Verdicts[0]
	isOverlap := func(c *Change) bool { return c.Between == Overlap }
	wasOverlap := func(c *Change) bool { return c.wasOverlap }
	isProven := v.Outcome == audit.Violated &&
		(slices.ContainsFunc(s.Changes, isOverlap) || !slices.ContainsFunc(s.Changes, wasOverlap))
	slices.SortStableFunc(s.failed, func(a, b *doubt) int { return a.rank() - b.rank() })
	const mostNotes = 3
	noted, listed := 0, map[string]bool{}
	for _, d := range s.failed {
		subject := cmp.Or(d.subject, d.Reason)
		// The other checks assume sound terms, so they say little once those are in doubt.
		isMoot := s.failed[0].Scrambled && !d.Scrambled && d.Check != checkPatterns
		if listed[subject] || isMoot {
			continue
		}
		listed[subject] = true
		switch {
		case d.matters() && !isProven && len(s.Doubts) < mostDoubts:
			s.wantsHosts[d.Doubt] = d.wantsHosts
			s.Doubts = append(s.Doubts, d.Doubt)
		case d.Check == checkPatterns:
			s.notef("%s", d.Reason)
		case (!d.matters() || isProven) && noted < mostNotes:
			s.notef("%s; this does not change the verdict", d.Reason)
			noted++
		}
	}
	if len(s.Doubts) > 0 {
		*v = audit.Verdict{Property: v.Property, Outcome: audit.Unknown, Sentence: s.Doubts[0].Reason}
	}
	if v.Outcome == audit.OK {
		s.limitOK(v)
	}
}

// matters reports whether a failed check rules out the verdict OK.
func (d *doubt) matters() bool { return d.decides || d.Scrambled || d.Hosts == nil && !d.harmless }

// rank orders failed checks, the gravest first.
func (d *doubt) rank() int {
	checks := []string{checkPatterns, checkIdentity, checkClocks, checkCoverage, checkLocks}
	var gravity int
	switch {
	case d.Scrambled:
	case d.decides:
		gravity = 1
	case d.matters():
		gravity = 2
	default:
		gravity = 3
	}
	return gravity*len(checks) + slices.Index(checks, d.Check)
}

// isScrambled reports whether some terms may not be what their lines suggest.
func (s *Story) isScrambled() bool {
	return slices.ContainsFunc(s.failed, func(d *doubt) bool { return d.Scrambled })
}
