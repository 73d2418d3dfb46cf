package leaders

import (
	"fmt"
	"slices"
	"strings"

	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// note says what the logs cannot show.
func (s *Story) note() {
	const mostAssumed = 3
	summary := &s.Digest
	assumed := sliceutil.Where(s.Terms, func(t *Term) bool { return t.assumedTo > t.To })
	if s.isScrambled() {
		assumed = nil
	}
	for _, t := range assumed[:min(len(assumed), mostAssumed)] {
		s.notef("%s is assumed to still lead after %s, since its log shows no end", t.Host, s.When(t.To))
		summary.Assumed = append(summary.Assumed, t.Host+" remained the leader")
	}
	firstDecisive := len(s.Notes) // the next notes could change the answer
	s.noteUnusedSettings()
	if sentence := s.longestInterruption(); sentence != "" && len(s.Changes) > 0 &&
		sentence != s.Worst(1)[0].downSentence {
		s.notef("%s", strings.TrimSuffix(sentence, "."))
	}
	for _, c := range s.Worst(1) {
		if c.Between != Unsure && c.From.Expires == Never {
			s.noteLength(c)
		}
	}
	if i := slices.IndexFunc(s.Terms, func(t *Term) bool { return t.extended }); i >= 0 {
		s.notef("the lease of %s from %s is assumed to have been extended, since another host found the lock "+
			"taken after its end; a host whose log is missing may have held it instead",
			s.Terms[i].Host, s.When(s.Terms[i].From))
	}
	if s.about.Columns != nil && len(s.Hosts) == 1 && len(s.Doubts) == 0 {
		s.notef("all rows are assumed to be from one host; --map host=COLUMN names the column that has the host")
	}
	summary.Notes = slices.Clone(s.Notes[firstDecisive:])
	for _, p := range s.about.Programs {
		if p.NeverLogs != "" {
			s.notef("%s never logs %s", p.Name, p.NeverLogs)
		}
	}
}

func (s *Story) notef(format string, args ...any) {
	s.Notes = append(s.Notes, fmt.Sprintf(format, args...))
}

// noteLength points out a gap or an overlap that a zone or a missing log would explain, although no line suggests one.
func (s *Story) noteLength(c *Change) {
	if offset := s.zoneOffset(c); offset != 0 && s.about.Corrected == nil {
		s.notef("the %s is about %s; if the hosts are in different zones, add %s", c.Between, textutil.Duration(offset.Abs()),
			offsetFlag(c.To.Host, offset))
	}
	if lease := s.leaseOf(c.From); c.Between == Gap && c.Cause != Unreachable && lease > 0 && c.Length > 4*lease {
		s.notef("the gap is much longer than a lease; a host whose log is missing may have led in it, " +
			"unless the lease is longer (see --lease)")
	}
}
