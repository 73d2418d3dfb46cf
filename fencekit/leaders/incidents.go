package leaders

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// A loss is a change whose first term was not released.
type loss struct {
	*Change
	at      time.Duration // when the lease was lost, or when it was first seen to be gone
	isNamed bool          // a line says that this very lease was lost
	blamed  time.Duration // when a failed request shortly before the end first names it, or Never
}

// hasOwnCause reports whether the loss has a cause that an earlier loss would not explain. A process that has lost one
// lease may cancel its other elections, which looks like a handover.
func (l loss) hasOwnCause() bool { return l.Cause != Unknown && (l.Cause != Clean || l.Proven) }

// joinIncidents makes one incident of the leases that a host lost together. The change of the lease that failed first
// heads it, and the others refer to that one.
func (s *Story) joinIncidents() {
	if len(s.locks) < 2 {
		return
	}
	byHost, seen := map[string][]loss{}, map[*Term]bool{}
	for _, c := range s.Changes {
		if t := c.From; t != nil && !c.Kept && !seen[t] && t.Ending != Released && t.Expires == Never {
			seen[t] = true
			byHost[t.Host] = append(byHost[t.Host], s.lossOf(c))
		}
	}
	for _, host := range s.Hosts {
		losses := byHost[host]
		slices.SortStableFunc(losses, func(a, b loss) int {
			return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.blamed, b.blamed))
		})
		for i, head := range losses {
			if head.PartOf == 0 && head.From.Ending == Lost && (head.doubt == nil || !head.doubt.Scrambled) {
				s.join(head, losses[i+1:])
			}
		}
	}
}

func (s *Story) lossOf(c *Change) loss {
	t := c.From
	l := loss{Change: c, at: t.To, blamed: Never}
	if t.Ending != Lost {
		l.at = t.Latest
		if c.To != nil {
			l.at = min(l.at, max(c.At, t.To))
		}
		return l
	}
	inAddress := "/" + path.Base(t.Lock)
	for _, e := range s.between(t, max(t.From, t.lostAt()-lastWords), t.To) {
		isNamed := e.First("guessed") == ""
		if roleOf(e) == loses && isNamed && !l.isNamed {
			l.at, l.isNamed = e.At, true
		}
		if isFailure(e) && (isNamed || strings.Contains(e.First("said"), inAddress)) {
			l.blamed = min(l.blamed, e.At)
		}
	}
	if l.isNamed && l.blamed == Never { // it comes before a lease that ended at the same time by the exit
		l.blamed = l.at
	}
	return l
}

// join adds to a loss those of the later ones that belong to its incident.
func (s *Story) join(head loss, later []loss) {
	const mostTried = 1000 // keeps the work linear
	var locks []string
	for _, l := range later[:min(len(later), mostTried)] {
		if l.at-head.at > lastWords+s.leaseOf(head.From) {
			break
		}
		if l.PartOf != 0 || l.From.Lock == head.From.Lock || l.From.From > head.From.To {
			continue
		}
		if how := s.link(head, l); how != "" {
			s.subordinate(l, head, how)
			locks = append(locks, l.From.Lock)
		}
	}
	if locks != nil {
		head.Because += fmt.Sprintf(" In the same incident, %s also lost %s.", head.From.Host,
			textutil.Few(sliceutil.Distinct(locks), mostNames, "and"))
	}
}

// link returns a sentence on how a loss follows from an earlier one of its host, or "" if it is another incident.
func (s *Story) link(head, l loss) string {
	first, t := head.From, l.From
	end, own := s.log.Events[first.Last], s.log.Events[t.Last]
	sameExit := roleOf(end) == exits && own.File == end.File && own.Line == end.Line
	isClose := l.at-head.at <= cmp.Or(s.leaseOf(first), usualLease)
	switch {
	case sameExit && !head.isNamed && head.blamed == Never:
		return fmt.Sprintf("The exit of the process ended this lease and %s. No line says which failed first.",
			first.Lock)
	case sameExit && !l.isNamed:
		return fmt.Sprintf("The process exited after it had lost %s, which ended this term too.", first.Lock)
	case sameExit || t.Ending == Lost && isClose && (l.Cause == head.Cause || !l.hasOwnCause()):
		return fmt.Sprintf("%s had lost %s just before.", t.Host, first.Lock)
	case t.Ending == Unlogged && l.Cause == Unknown && t.To <= first.To && s.isGoneAfter(first, t):
		return fmt.Sprintf("%s did not log the end of this term. Its process probably exited after it had lost %s.",
			t.Host, first.Lock)
	}
	return ""
}

// isGoneAfter reports whether the process that lost one term seems to have ended then, with another term still open:
// its log ends there, or the next line about the other lease asks for it again.
func (s *Story) isGoneAfter(lost, open *Term) bool {
	return open.Latest != Never || s.spans[lost.Host].to-lost.To <= jitter
}

// subordinate makes a loss a part of an incident. One that has no evidence of its own takes the cause of the head.
func (s *Story) subordinate(l, head loss, how string) {
	l.PartOf = head.Number
	if l.doubt != nil && l.doubt.Scrambled {
		return
	}
	if l.hasOwnCause() && (l.isNamed || l.Between == Overlap) {
		l.Because += " " + how
		return
	}
	l.Cause, l.Proven, l.Because = head.Cause, head.Proven, how
	l.Remedy, l.Advise = head.Remedy, head.Advise
	l.adviseIntro, l.fault = head.adviseIntro, head.fault
	l.Evidence = slices.Compact(slices.Sorted(slices.Values(append(l.Evidence, s.firstLoss(head)))))
}

// firstLoss returns the event of the line at which a lease was lost.
func (s *Story) firstLoss(l loss) int {
	lines := s.between(l.From, l.at, l.at)
	if i := slices.IndexFunc(lines, func(e trace.Event) bool { return roleOf(e) == loses }); i >= 0 {
		return lines[i].Seq
	}
	return l.From.Last
}
