package leaders

import (
	"fmt"
	"slices"
	"time"

	"fence/fencekit/audit"
	"fence/internal/lists"
)

// note says what the logs cannot show, and keeps the verdict from being surer than they are.
func (s *Story) note() {
	for _, t := range s.Terms {
		if t.assumedTo > t.To && len(s.Notes) < 3 {
			s.notef("%s is taken to lead on after %s, since it logs no end", t.Host, s.When(t.To))
		}
	}
	for _, c := range lists.Where(s.Worst(1), func(c *Change) bool {
		return c.Between != Unsure &&
			c.From.Expires == Never
	}) {
		s.noteLength(c)
	}
	if v, lacks := &s.Audit.Report.Verdicts[0], s.lacks(); lacks != "" && v.Outcome != audit.Violated {
		v.Outcome, v.Sentence = audit.Unknown, lacks
	} else if lacks != "" {
		s.notef("%s", lacks)
	}
	for _, p := range s.about.Programs {
		if p.NeverLogs != "" {
			s.notef("%s never logs %s", p.Name, p.NeverLogs)
		}
	}
}

func (s *Story) notef(format string, args ...any) {
	s.Notes = append(s.Notes, fmt.Sprintf(format, args...))
}

// noteLength doubts a gap or an overlap that a zone or a missing log would explain.
func (s *Story) noteLength(c *Change) {
	zones, lease := c.Length.Round(30*time.Minute), s.leaseOf(c.From)
	if zones > 0 && zones < day && (c.Length-zones).Abs() < 2*time.Minute && c.From.Host != c.To.Host {
		offset := zones
		if c.Between == Gap {
			offset = -zones
		}
		s.notef("the %s is about %s; if the hosts are in different zones, add --offset %s=%s", c.Between, lists.Brief(zones),
			c.To.Host, lists.Brief(offset))
	}
	if c.Between == Gap && c.Cause != Unreachable && lease > 0 && c.Length > 4*lease {
		s.notef("the gap is much longer than a lease; a host whose log is missing may have led in it")
	}
}

// lacks says which log is missing, if that can be seen.
func (s *Story) lacks() string {
	led := map[seat]bool{}
	for _, t := range s.Terms {
		led[seat{t.Lock, t.Host}] = true
	}
	for _, e := range s.log.Events {
		if roleOf(e) == loses && !led[seat{e.First("lock"), e.Actor}] {
			return fmt.Sprintf("%s stops leading at %s, and its log does not show since when it led", e.Actor, e.Place())
		}
	}
	for _, lock := range lists.Distinct(lists.Map(s.Terms, func(t *Term) string { return t.Lock })) {
		if leader := s.missingLeader(lock, 0, Never); leader != "" {
			return "there is no line of " + leader + ", whom others name as leader"
		}
	}
	if len(s.Hosts) == 1 {
		return "there is only one host, " + s.Hosts[0] + "; give a file for each, or their lines with kubectl logs --prefix"
	}
	if i := slices.IndexFunc(s.Changes, func(c *Change) bool { return c.From == nil }); i >= 0 {
		return fmt.Sprintf("%s had to wait for %s, and the log of the leader before it is missing", s.Changes[i].To.Host,
			s.Changes[i].To.Lock)
	}
	return ""
}
