package main

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/trace"
	"fence/internal/lists"
	"fence/internal/textfile"
)

// auditNotes says what of a log was passed over, and what was assumed; mostly there is nothing to say.
func auditNotes(l *trace.Log, r *audit.Report) []string {
	var words []string
	notes := lists.Map(l.Header.Remarks, func(remark string) string { return "assumed in reading: " + remark })
	passed := 0
	for _, x := range r.Ignored {
		passed += x.Count
		words = append(words, unknownKind(l, x.Kind, x.Count, x.First))
	}
	if passed > 0 {
		notes = append(notes, fmt.Sprintf("ignored: %s of unknown kinds: %s",
			several(passed, "event"), strings.Join(words, ", ")))
	}
	for _, x := range r.Remarks {
		notes = append(notes, fmt.Sprintf("assumed: %s (%s)", x.Sentence, places(l, x.Count, x.First)))
	}
	words = nil
	for _, x := range r.Unjudged {
		word := fmt.Sprintf("%d %s", x.Count, x.Kind)
		if x.Family != "" {
			word += " (judged with family=" + x.Family + ")"
		} else if x.Lacks != "" {
			word += " (without the field " + x.Lacks + ")"
		}
		words = append(words, word)
	}
	if words != nil {
		notes = append(notes, "events that no rule judges: "+strings.Join(words, ", "))
	}
	if unjudged(l, r) && slices.ContainsFunc(l.Events, hasMessage) {
		notes = append(notes, "this log has messages but no lease events, and names no family; "+whatCausalityDoes+
			"; to judge the order of its deliveries, write family=causal after the word timeline, or in the header")
	}
	return notes
}

const whatCausalityDoes = "fence causality says what happened before what"

func hasMessage(e trace.Event) bool {
	_, ok := e.Get("msg")
	return ok
}

// nothingJudged is said in place of findings, so that nobody takes a log without a verdict for a sound one.
const nothingJudged = "findings: none, because no rule judges any event of this log"

// unjudged reports whether a log that names no family has no event that a rule reads.
func unjudged(l *trace.Log, r *audit.Report) bool {
	read := len(l.Events)
	for _, x := range r.Ignored {
		read -= x.Count
	}
	for _, x := range r.Unjudged {
		read -= x.Count
	}
	return read == 0 && l.Header.Family == ""
}

// saysNothing reports whether a report has neither a count nor a verdict.
func saysNothing(r *audit.Report) bool {
	return !slices.ContainsFunc(r.Counters, isCounted) &&
		!slices.ContainsFunc(r.Verdicts, func(v audit.Verdict) bool { return v.Outcome != audit.Unknown })
}

// notUnderstood refuses the log of an application in which no rule judges any row, and names its commonest words.
func notUnderstood(words []audit.Ignored) error {
	slices.SortStableFunc(words, func(a, b audit.Ignored) int { return b.Count - a.Count })
	quoted := lists.Map(words[:min(len(words), mostSaid)], func(x audit.Ignored) string {
		return strconv.Quote(textfile.Clip(string(x.Kind)))
	})
	return fmt.Errorf("no row was understood; the commonest events are %s; say what they mean, each by its whole text, "+
		"as in --words 'acquired lock=grant,released lock=release'", lists.Said(quoted, "and"))
}

// unknownKind names a kind of event that no rule knows, says where it stands, and suggests the nearest known one.
func unknownKind(l *trace.Log, k trace.Kind, count, first int) string {
	where := places(l, count, first)
	if near := audit.Nearest(k); near != "" {
		where += "; perhaps " + string(near)
	}
	return fmt.Sprintf("%s (%s)", k, where)
}

// places says where events stand of which only the first is known.
func places(l *trace.Log, count, first int) string {
	if count == 1 {
		return l.Places(first)
	}
	return fmt.Sprintf("%s, the first in %s", several(count, "event"), l.Places(first))
}
