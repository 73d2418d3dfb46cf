package player

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/views"
)

// A namedCounter is a counter of the lease rules, and the page's name for its findings.
type namedCounter struct{ counter, name string }

// gravest are the findings that a reader has to see first. Others have the names of their counters or rules.
var gravest = []namedCounter{
	{"work_destroyed", "newer work destroyed"},
	{"unlocked_applied", "unlocked write applied"},
	{"both_held", "two act as holders"},
	{"outlived", "its lease was over"},
	{"both_held_ms", "two acted as holders"},
}

// eventFindings are the findings that one event completes.
type eventFindings struct {
	name        string // of the gravest
	isViolation bool   // of the gravest
	sentences   []string
}

// mostSentences is how many findings of one event are told.
const mostSentences = 2

// judge audits a log, and adds the verdict to the page's heading. It returns the findings by the event that completes
// them, and the event that completes the gravest one.
func (p *Page) judge(l *trace.Log) (found map[int]*eventFindings, worst int) {
	report, err := audit.Of(l)
	if errors.Is(err, errors.ErrUnsupported) && p.notes == nil {
		p.notes = []string{err.Error()}
	}
	if err != nil {
		return nil, 0 // there are no rules for such a log
	}
	if p.notes == nil {
		known := sliceutil.Where(report.Verdicts, func(v audit.Verdict) bool { return v.Outcome != audit.Unknown })
		p.notes = sliceutil.Map(known, audit.Verdict.String)
	}
	slices.SortStableFunc(report.Findings, func(f, g audit.Finding) int {
		return cmp.Compare(rank(&report, f), rank(&report, g))
	})
	if verdict := verdictOf(&report); verdict != "" {
		p.heading += ": " + verdict
	}
	found = map[int]*eventFindings{}
	for i, f := range report.Findings {
		if len(f.Events) == 0 {
			continue // such as a process that never ran
		}
		last := f.Events[len(f.Events)-1]
		if len(found) == 0 {
			worst = last
		}
		isViolation := violatedRule(&report, f) >= 0
		name := findingName(f)
		sentence := textutil.Capitalize(f.Sentence) + "."
		if isViolation {
			name = "✗ " + name
			sentence = "✗ " + f.Sentence + "."
		}
		if found[last] == nil {
			found[last] = &eventFindings{name: name, isViolation: isViolation}
		}
		e := found[last]
		isRepeated := slices.ContainsFunc(report.Findings[:i], func(g audit.Finding) bool { // under another counter
			return g.Sentence == f.Sentence && slices.Contains(g.Events, last)
		})
		if len(e.sentences) < mostSentences && !isRepeated {
			e.sentences = append(e.sentences, sentence)
		}
	}
	return found, worst
}

// violatedRule returns the index of the violated verdict that a finding is a case of. It returns -1 for a finding that
// breaks no rule, such as a deadlock that was rightly declared.
func violatedRule(report *audit.Report, f audit.Finding) int {
	return slices.IndexFunc(report.Verdicts, func(v audit.Verdict) bool {
		return v.Property == f.Rule && v.Outcome == audit.Violated
	})
}

// gravity returns the index of a finding's counter in gravest, or -1.
func gravity(f audit.Finding) int {
	return slices.IndexFunc(gravest, func(c namedCounter) bool { return c.counter == f.Counter })
}

// rank orders findings. Violations come first, and within each group those in gravest.
func rank(report *audit.Report, f audit.Finding) int {
	rule := violatedRule(report, f)
	order := gravity(f)
	if order < 0 {
		order = len(gravest) + max(rule, 0)
	}
	if rule < 0 {
		order += len(gravest) + len(report.Verdicts)
	}
	return order
}

// findingName returns the label of a finding in the picture.
func findingName(f audit.Finding) string {
	if i := gravity(f); i >= 0 {
		return gravest[i].name
	}
	if f.Counter == f.Rule {
		return "violates " + views.RuleName(f.Rule)
	}
	return strings.ReplaceAll(f.Counter, "_", " ")
}

// verdictOf summarises a report whose findings are sorted by rank. It returns "" if no rule could be decided.
func verdictOf(report *audit.Report) string {
	if len(report.Findings) > 0 {
		if f := report.Findings[0]; gravity(f) >= 0 && violatedRule(report, f) >= 0 {
			return findingName(f)
		}
	}
	held := 0
	for _, v := range report.Verdicts {
		switch v.Outcome {
		case audit.Violated:
			return "violates " + views.RuleName(v.Property)
		case audit.OK:
			held++
		}
	}
	switch undecided := len(report.Verdicts) - held; {
	case held == 0:
		return ""
	case undecided == 0:
		return "all rules hold"
	default:
		return fmt.Sprintf("no violation, but %s undecided", frame.Counted(undecided, "rule"))
	}
}
