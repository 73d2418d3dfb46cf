package report

import (
	"slices"
	"strings"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/report/document"
	"fence/report/views"
)

// How much of a story is told briefly.
const (
	briefCases = 3
	briefItems = 4  // of a list
	briefSteps = 20 // of the worst case
)

// brief is the answer, with everything said once: the worst case, the next ones by name, the verdicts and what was assumed.
// Its last lines say what was read.
func (t telling) brief(last ...string) []document.Part {
	t.rows = briefItems
	cases := t.Worst(briefCases)
	parts := []document.Part{document.Lines{strings.Join(t.Summary, " ")}}
	switch {
	case len(t.Cases) == 1: // the case and the counters say the rest of the summary
		parts = t.worst(cases[0], t.Doubts)
	case len(t.Cases) > 1:
		others := sliceutil.Map(cases[1:], func(c audit.Case) string { return t.numbered(c) + ": " + c.Headline })
		if more := len(t.Cases) - len(cases); more > 0 {
			others = append(others, "And "+andMore(more, "case"))
		}
		parts = slices.Concat(t.worst(cases[0], nil), parts,
			[]document.Part{append(document.Lines{t.numbered(cases[0]) + ", above, is the worst."}, others...)})
	}
	if lines := parts[0].(document.Lines); len(cases) > 0 {
		parts[0] = openWith(&t.Story.Digest, lines)
	} else {
		answer, detail := views.AuditAnswer(t.Story)
		if detail != "" && t.Report.Unless == "" { // the summary states that condition
			lines = slices.Insert(lines, 0, detail)
		}
		parts[0] = slices.Insert(lines, 0, answer)
	}
	if t.Tried > 0 {
		parts = append(parts, t.guards()...)
	}
	notes := append(t.notes(), last...)
	if views.IsUnjudged(t.log, &t.Report) {
		return append(parts, document.Lines{nothingJudged}, notes)
	}
	counters := allZero
	if some := t.counted(); some != nil {
		counters = "counters: " + strings.Join(sliceutil.Map(some, func(c audit.Counter) string {
			return c.Name + "=" + views.Short(c.Float())
		}), " ")
	}
	return append(parts, t.verdicts(t.found(0), t.once(cases)), document.Lines{counters}, notes)
}

// worst tells a case by the lines of the file. What the reader added to a line stands among the assumptions.
func (t telling) worst(c audit.Case, doubts []string) []document.Part {
	rest := sliceutil.Where(c.Account, func(paragraph string) bool { return paragraph != c.Headline })
	account := first(append([]string{c.Headline}, rest...), briefItems)
	if t.log.IsLease() { // the damage and its cause; what follows are other sides of them
		account = account[:min(2, len(account))]
	}
	written := map[string]bool{}
	row := func(s audit.Step) string { return trace.Cite(s.File, s.Line) }
	isAssumed := func(s audit.Step) bool { return t.log.Events[s.Event].First("assumed") == "1" }
	for _, s := range c.Steps {
		written[row(s)] = written[row(s)] || !isAssumed(s)
	}
	steps := sliceutil.Where(c.Steps, func(s audit.Step) bool { return !isAssumed(s) || !written[row(s)] })
	table := stepRows(steps, briefSteps, t.shortTimes(steps))
	prevention := t.prevention(c)
	for _, m := range t.Margins {
		if m.Helps && t.Tried == 0 { // otherwise it stands with the guards
			prevention.Items = append(slices.Clip(prevention.Items), m.Sentence)
		}
	}
	return []document.Part{append(document.Lines(slices.Clip(account)), strings.Join(doubts, " ")), table, prevention}
}

// shortTimes writes the times of some steps without the digits that they do not need, and without the date within a day.
func (t telling) shortTimes(steps []audit.Step) func(time.Duration) string {
	origin, unit := t.log.Header.Origin, time.Second
	var span time.Duration
	if len(steps) > 0 {
		span = steps[len(steps)-1].At - steps[0].At
	}
	switch {
	case origin.IsZero() && span >= 10*time.Second && !t.log.Header.InSeconds:
		return func(at time.Duration) string { return t.log.When(at.Truncate(time.Millisecond)) }
	case origin.IsZero() || span >= 24*time.Hour:
		return t.log.When
	}
	for _, s := range steps {
		for origin.Add(s.At).OfDay()%unit != 0 {
			unit /= 1000
		}
	}
	return func(at time.Duration) string { return origin.Add(at).Tick(unit) }
}

// once returns the verdicts with their places instead of the reasons that a case or an earlier verdict has given.
func (t telling) once(cases []audit.Case) []audit.Verdict {
	verdicts := slices.Clone(t.Report.Verdicts)
	for i, v := range verdicts {
		shows := func(f audit.Finding) bool { return slices.Equal(f.Events, v.Witness) }
		told := slices.ContainsFunc(cases, func(c audit.Case) bool { return slices.ContainsFunc(c.Findings, shows) }) ||
			slices.ContainsFunc(verdicts[:i], func(o audit.Verdict) bool { return slices.Equal(o.Witness, v.Witness) })
		if told && v.Outcome == audit.Violated && len(v.Witness) > 0 {
			verdicts[i].Sentence = views.FirstPlaces(t.log, v.Witness)
		} else if i > 0 && v.Sentence == t.Report.Verdicts[i-1].Sentence {
			verdicts[i].Sentence = "for the same reason"
		}
	}
	return verdicts
}
