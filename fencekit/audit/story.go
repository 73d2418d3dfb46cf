package audit

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/arith"
)

// Story is the first page of a post-mortem: what went wrong in a log, case by case, and what would have prevented it.
//
// Guards replay refused writes too. In a simulated run, a holder's check is gap before its send. Beyond 2,000 writes
// the smallest margin is found by bisection: it is enough, but in rare histories a smaller one is too. For the closest
// call the resource refuses nothing.
type Story struct {
	Report  Report   `json:"-"`       // as [Of] gives it
	Summary []string `json:"summary"` // a few sentences on the whole log
	Doubts  []string `json:"-"`       // those of them that say how sure the findings are
	Cases   []Case   `json:"cases"`   // in order of time
	Digest  Digest   `json:"-"`       // the part that fits on one screen

	// The rest is only for leases with writes.
	Guards  []Guard       `json:"guards,omitempty"` // the first is the log as it happened
	Tried   time.Duration `json:"-"`                // the margin among the guards
	Margins []Margin      `json:"smallest_margins,omitempty"`
	Closest *CloseCall    `json:"closest,omitempty"` // nil if work was overwritten, or if no delay of one write would destroy any

	log     *trace.Log
	history *history // empty if the rules of leases do not judge the log
}

// maxTold is how many findings of each counter of leases go into cases. A log can have several findings for each event.
const maxTold = 1000

// Tell audits a log of any family, as [Of] does, and tells its story. The margin is that of the guard which lets a holder write only
// while, by its own clock, more than that is left of its lease. The story reads the log later, so the log must not change.
func Tell(l *trace.Log, margin time.Duration) (*Story, error) {
	if margin < 0 {
		return nil, pkg.Errorf("margin = %v: must be 0 or more", margin)
	}
	h := &history{}
	r, err := judge(l, h)
	if err != nil {
		return nil, err
	}
	r.doubt(l)
	s, findings := &Story{Report: r, Summary: []string{}, Tried: margin, log: l, history: &history{}}, slices.Clone(r.Findings)
	if h.finished {
		s.history = h
		for _, found := range h.found {
			findings = append(findings, found[min(len(found), MaxFindings):]...)
		}
		slices.SortStableFunc(findings, func(f, g Finding) int { return cmp.Compare(f.At, g.At) })
		// A replay in the order of the log would show damage where none is proved.
		unproved := h.doubt != nil && h.doubt.unordered && h.counts[workDestroyed]+h.counts[newerOverwritten] == 0
		if len(h.writes) > 0 && !unproved {
			if s.Guards = h.guards(margin); s.Guards[1].Effect != nil {
				s.Margins = h.margins()
			}
		}
		s.summarise()
	}
	s.Cases = s.cases(findings)
	if len(findings) < r.Found {
		s.Summary = append(s.Summary, fmt.Sprintf("The cases cover %s of the %s, the first ones of each kind.",
			frame.Grouped(int64(len(findings))), frame.Counted(r.Found, "finding")))
	}
	s.digestWorst()
	return s, nil
}

// Log returns the log that the story is of.
func (s *Story) Log() *trace.Log { return s.log }

// Worst returns at most n cases, the worst first: those that lost data, then those with the most kinds of findings. If
// all findings are violations of a family's rules, the order of those rules decides first.
func (s *Story) Worst(n int) []Case {
	lost := func(c Case) int64 {
		return arith.One[int64](slices.ContainsFunc([]counter{workDestroyed, newerOverwritten, lostUpdates, ackedLost},
			func(k counter) bool { return slices.Contains(c.Counters, leaseMeanings[k].name) }))
	}
	byRule := !slices.ContainsFunc(s.Cases, func(c Case) bool { return s.firstRule(c) < 0 })
	return first(slices.SortedStableFunc(slices.Values(s.Cases), func(a, b Case) int {
		if byRule && s.firstRule(a) != s.firstRule(b) {
			return cmp.Compare(s.firstRule(a), s.firstRule(b))
		}
		return cmp.Or(cmp.Compare(lost(b), lost(a)), cmp.Compare(len(b.Counters), len(a.Counters)))
	}), max(n, 0))
}

// firstRule returns the index of the first verdict that a case violates; a family lists its main safety rule first.
// The result is -1 if the case has a finding of a counter, because the report does not link counters to rules.
func (s *Story) firstRule(c Case) int {
	lowest := len(s.Report.Verdicts)
	for _, name := range c.Counters {
		lowest = min(lowest, slices.IndexFunc(s.Report.Verdicts, func(v Verdict) bool { return v.Property == name }))
	}
	return lowest
}
