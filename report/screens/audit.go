package screens

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
	"fence/report/document"
	"fence/report/views"
)

// Audit shows the worst case in a log, what would have prevented it, and how sure that is. The command is ""
// if the screen will not show it.
func Audit(name, command string, s *audit.Story) *document.Brief {
	l, summary := s.Log(), &s.Digest
	b := &document.Brief{Ran: name + "; " + logSize(s) + "; " + trace.Program, More: auditMore(s),
		Command: command}
	b.Answer, b.Detail = views.AuditAnswer(s)
	if views.IsUnjudged(l, &s.Report) {
		notes := slices.Concat(l.Header.Remarks, views.AuditNotes(l, &s.Report))
		b.Body = []document.Block{document.Sentences(notes...)}
		return b
	}
	fitAudit(b, func(r auditRoom) []document.Block {
		if len(s.Cases) == 0 {
			summary := sliceutil.Where(s.Summary, func(text string) bool { return !slices.Contains(s.Doubts, text) })
			return []document.Block{document.Glossary(summary...), marginEffect(s), auditLimits(s, r.doubts),
				document.Sentences(views.FamilyHints(l)...)}
		}
		return []document.Block{stepLines(s, r.steps), marginEffect(s), remedies(summary.Advice, r.remedies),
			auditLimits(s, r.doubts)}
	})
	return b
}

// Timelines shows the answer for each timeline of a file, those with findings first.
func Timelines(name, command string, stories []*audit.Story) *document.Brief {
	var found, others document.Prose
	for i, s := range stories {
		answer, _ := views.AuditAnswer(s)
		sentences := slices.Concat([]string{answer}, s.Doubts, unlessSentences(s), marginSentences(s))
		line := document.Line{Prefix: document.Styled(fmt.Sprintf("%3d  ", i+1), display.Dim),
			Text: document.Styled(strings.Join(sliceutil.Distinct(sentences), " "), 0)}
		if len(s.Cases) > 0 {
			found = append(found, line)
		} else {
			others = append(others, line)
		}
	}
	b := &document.Brief{Answer: views.TimelinesAnswer(stories), Ran: name + "; " + trace.Program,
		More:    "--timeline N shows the details of timeline N. --all shows everything.",
		Command: command}
	all := slices.Concat(found, others)
	for n := min(len(all), document.BriefHeight); n >= 0; n-- {
		b.Body = []document.Block{append(all[:n:n], omittedLine(len(all)-n, "more timeline"))}
		if b.FitsRequired() {
			break
		}
	}
	return b
}

// logSize says how large a log is. For an application's log it counts rows, since the reader adds events.
func logSize(s *audit.Story) string {
	l := s.Log()
	if l.Header.Doubt.StandIns == nil {
		return frame.Counted(len(l.Events), "event") + views.FamilyPhrase(l)
	}
	workers, rows := map[string]bool{}, 0
	for _, e := range l.Events {
		if e.First("assumed") != "1" {
			who, _ := l.Header.Doubt.Source(e)
			workers[who] = true
			rows++
		}
	}
	size := frame.Counted(len(workers), "worker") + ", " + frame.Counted(rows, "row")
	if origin := l.Header.Origin; origin.HasDate() {
		size += ", " + origin.String()[:len(time.DateOnly)]
		if strings.HasSuffix(origin.String(), "Z") {
			size += " UTC"
		}
	}
	return size
}

// auditMore says what --all adds.
func auditMore(s *audit.Story) string {
	if len(s.Cases) > 1 {
		return fmt.Sprintf("This is the worst of %s; --all shows every one.", frame.Counted(len(s.Cases), "case"))
	}
	more := "--all shows every verdict"
	if s.Report.Found > 1 && s.Report.Found == len(s.Report.Findings) {
		more = "--all shows the " + frame.Counted(s.Report.Found, "finding")
	}
	if n := len(s.Log().Header.Remarks) + len(s.Report.Remarks); n > 0 {
		more += " and " + frame.Counted(n, "assumption")
	}
	return more + ". For HTML, add -o incident.html."
}

func marginEffect(s *audit.Story) document.Prose { return document.Sentences(marginSentences(s)...) }

// marginSentences say what the margin of --margin would have done.
func marginSentences(s *audit.Story) []string {
	if s.Tried == 0 {
		return nil
	}
	margin := "A margin of " + timetext.Exact(s.Tried)
	if s.Guards == nil {
		return []string{margin + " cannot be evaluated without writes in a known order."}
	}
	was, g := s.Guards[0], s.Guards[1]
	if g.Effect == nil {
		return []string{"The effect of a margin of " + timetext.Exact(s.Tried) + " " + g.Note + "."}
	}
	sentences := []string{
		fmt.Sprintf("%s would have aborted %s, %d of them good.", margin, frame.Counted(g.Refused, "write"),
			g.RefusedGood),
		fmt.Sprintf("With it, the store applies %s instead of %d, and %d instead of %d overwrite newer work.",
			frame.Counted(g.UnlockedApplied, "unlocked write"), was.UnlockedApplied, g.NewerOverwritten,
			was.NewerOverwritten)}
	if g.Note != "" {
		sentences = append(sentences, "This is its best case, since the log does not show when every write was sent.")
	}
	return sentences
}

// unlessSentences returns the condition on which the verdicts depend, if there is one.
func unlessSentences(s *audit.Story) []string {
	if s.Report.Unless == "" {
		return nil
	}
	return []string{fmt.Sprintf(audit.ResultChanges, s.Report.Unless)}
}

// auditLimits returns the verdicts, and the doubts that could change them. Each list has up to limit entries.
func auditLimits(s *audit.Story, limit int) document.Prose {
	l, summary := s.Log(), &s.Digest
	ignored := sliceutil.Map(s.Report.Ignored, func(x audit.Ignored) string {
		return views.UnknownKind(l, x.Kind, x.Count, x.First)
	})
	remarks := slices.Concat(l.Header.Remarks,
		sliceutil.Map(s.Report.Remarks, func(r audit.Remark) string { return r.Sentence }))
	assumed, remarks := mergeNameAssumptions(l, remarks)
	assumed = append(assumed, summary.Assumed...)
	if len(s.Cases) == 0 && slices.ContainsFunc(l.Events, isAssumedExpiry) {
		assumed = append(assumed, "each lease ended when the next worker got the lock")
	}
	if doubt := l.Header.Doubt; len(s.Cases) == 0 && doubt.Resolution > 0 && doubt.Skew == 0 {
		assumed = append(assumed, clocksAgree)
	}
	always := len(assumed)
	for _, remark := range remarks {
		if brief := audit.ShortenAssumption(remark); brief != "" {
			assumed = append(assumed, brief)
		}
	}
	_, detail := views.AuditAnswer(s)
	doubts := sliceutil.Where(sliceutil.Distinct(slices.Concat(summary.Doubts, unlessSentences(s))),
		func(doubt string) bool { return doubt != detail })
	if views.HasRuleFinding(&s.Report) {
		doubts = append(doubts, views.OnlyFirstViolation)
	}
	return slices.Concat(verdictLines(s.Report.Verdicts, limit), document.Sentences(doubts...),
		clauseLines("Ignored events:", ignored, limit), clauseLines("Assumed:", assumed, always+limit))
}

func isAssumedExpiry(e trace.Event) bool {
	return e.Kind == trace.KindExpire && e.First("assumed") == "1"
}

// mergeNameAssumptions replaces the remarks on missing names by one short clause, where no event has such a name.
func mergeNameAssumptions(l *trace.Log, remarks []string) (assumed, others []string) {
	var clauses []string
	for _, x := range []struct{ remark, field, clause string }{
		{audit.NoLockName, "lock", "one lock"},
		{audit.NoObjectName, "obj", "one object"},
	} {
		hasName := func(e trace.Event) bool { return e.First(x.field) != "" }
		if i := slices.Index(remarks, x.remark); i >= 0 && !slices.ContainsFunc(l.Events, hasName) {
			clauses = append(clauses, x.clause)
			remarks = slices.Delete(remarks, i, i+1)
		}
	}
	if clauses == nil {
		return nil, remarks
	}
	return []string{strings.Join(clauses, " and ")}, remarks
}

// stepLines returns up to limit steps of the worst case, up to its damage.
func stepLines(s *audit.Story, limit int) document.Prose {
	l, c, key := s.Log(), s.Worst(1)[0], s.Digest.Steps
	steps, omitted := keepEnds(mainSteps(l, c, key), limit)
	when := l.When
	if origin := l.Header.Origin; !origin.IsZero() {
		when = func(at time.Duration) string { return origin.Add(at).Tick(time.Millisecond) }
	}
	if len(steps) > 0 && steps[len(steps)-1].At-steps[0].At >= 24*time.Hour {
		when = l.When
	}
	prose := citedLines(sliceutil.Map(steps, func(s audit.Step) [3]string {
		place := trace.Cite(s.File, s.Line)
		if s.File == "" && s.Line > 0 {
			place = "line " + place
		}
		return [3]string{place, when(s.At), cmp.Or(key[s.Event], s.Sentence) + "."}
	}))
	client := func(seq int) string { return cmp.Or(l.Events[seq].First("to", "of", "by"), l.Events[seq].Actor) }
	for i, s := range steps {
		if s.Event == c.Event {
			prose[i].Text[0].Style = display.Red
		}
		if key != nil && client(s.Event) != client(steps[0].Event) {
			prose[i].Prefix[0].Text += "    "
		}
	}
	return withOmitted(prose, omitted, "step")
}

// mainSteps returns the steps that explain a case: the key ones if there are any, and otherwise all but the routine.
func mainSteps(l *trace.Log, c audit.Case, key map[int]string) []audit.Step {
	routine := []trace.Kind{trace.KindClockStep, trace.KindReleaseRefused, trace.KindRequest}
	isWrite := c.Event >= 0 &&
		(l.Events[c.Event].Kind == trace.KindApplied || l.Events[c.Event].Kind == trace.KindRefused)
	if isWrite {
		routine = append(routine, trace.KindBegin, trace.KindEnd)
	}
	isLease := l.IsLease()
	isAssumed := func(s audit.Step) bool { return l.Events[s.Event].First("assumed") == "1" }
	logged := map[string]bool{}
	for _, s := range c.Steps {
		if !isAssumed(s) {
			logged[trace.Cite(s.File, s.Line)] = true
		}
	}
	steps := sliceutil.Where(c.Steps, func(s audit.Step) bool {
		_, isKey := key[s.Event]
		switch {
		case isAssumed(s) && logged[trace.Cite(s.File, s.Line)]:
			return false
		case s.Event > c.Event && (isWrite || !isLease): // an overlap goes on after the step that begins it
			return false
		case key != nil:
			return isKey
		}
		return s.Event == c.Event || !isLease || !slices.Contains(routine, l.Events[s.Event].Kind)
	})
	if len(steps) < 2 {
		return c.Steps
	}
	return steps
}
