package views

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// AuditNotes returns the notes on the ignored events of a log and on the assumptions of its rules. Most logs have none.
func AuditNotes(l *trace.Log, r *audit.Report) []string {
	var notes, words []string
	passed := 0
	for _, x := range r.Ignored {
		passed += x.Count
		words = append(words, UnknownKind(l, x.Kind, x.Count, x.First))
	}
	if passed > 0 {
		notes = append(notes, fmt.Sprintf("ignored: %s of unknown kinds: %s",
			textutil.Count(passed, "event"), strings.Join(words, ", ")))
	}
	for _, x := range r.Remarks {
		notes = append(notes, fmt.Sprintf("Fence made this assumption for %s: %s.",
			describePlaces(l, x.Count, x.First), x.Sentence))
	}
	notes = append(notes, uncheckedNotes(r)...)
	if HasRuleFinding(r) {
		notes = append(notes, OnlyFirstViolation)
	}
	if IsUnjudged(l, r) && slices.ContainsFunc(l.Events, hasMessage) {
		notes = append(notes, "this log has messages but no lease events, and names no family. The command "+
			WhatCausalityDoes+". To check the order of deliveries, "+nameFamily("causal"))
	}
	return notes
}

// OnlyFirstViolation warns that a log may have more violations than findings. See [HasRuleFinding].
const OnlyFirstViolation = "A rule reports only its first violation, so the log may have more."

// HasRuleFinding reports whether a finding comes from a rule's verdict. Unlike a counter, that stops at one violation.
func HasRuleFinding(r *audit.Report) bool {
	return slices.ContainsFunc(r.Verdicts, func(v audit.Verdict) bool {
		return slices.ContainsFunc(r.Findings, func(f audit.Finding) bool { return f.Counter == v.Property })
	})
}

// nameFamily tells the user to name a log's family. The syntax depends on the format, so it refers to the help.
func nameFamily(family string) string {
	return "name the family " + family + " in the log (see fence audit -h --all)"
}

// furtherFamilies lists families that have more rules for a kind of event, but are not inferred from it.
var furtherFamilies = []struct {
	kind           trace.Kind
	family, checks string
}{
	{"create", "multicast", "that all members deliver messages in the same order"},
	{"request", "mutex", "that every request is granted"},
	{"queue", "ordering", "that no version waits for ever"},
}

// FamilyHints says which families would check more of a log that names none.
func FamilyHints(l *trace.Log) (hints []string) {
	if l.Header.Family != "" || l.Header.Doubt.StandIns != nil { // an application's log cannot name a family
		return nil
	}
	for _, f := range furtherFamilies {
		hasKind := slices.ContainsFunc(l.Events, func(e trace.Event) bool { return e.Kind == f.kind })
		if hasKind && !slices.Contains(audit.FamiliesOf(l), f.family) {
			hints = append(hints, "To also check "+f.checks+", "+nameFamily(f.family)+".")
		}
	}
	return hints
}

// uncheckedNotes lists the events that no rule read, in one note for each reason.
func uncheckedNotes(r *audit.Report) []string {
	var reasons []string
	events := map[string][]string{} // by reason
	for _, x := range r.Unjudged {
		reason := ""
		if x.Family != "" {
			reason = ". To check such events, " + nameFamily(x.Family)
		} else if x.Lacks != "" {
			reason = fmt.Sprintf(". Such events are checked if they have a field named %q", x.Lacks)
		}
		reasons = append(reasons, reason)
		events[reason] = append(events[reason], textutil.Count(x.Count, `"`+string(x.Kind)+`" event`))
	}
	return sliceutil.Map(sliceutil.Distinct(reasons), func(reason string) string {
		return "Fence did not check " + textutil.Join(events[reason], "and") + reason + "."
	})
}

// WhatCausalityDoes is the hint for a log to which no rule applies.
const WhatCausalityDoes = "fence causality shows the happens-before order"

func hasMessage(e trace.Event) bool {
	_, ok := e.Get("msg")
	return ok
}

// IsUnjudged reports whether a log that names no family has no event that a rule reads.
func IsUnjudged(l *trace.Log, r *audit.Report) bool {
	read := len(l.Events)
	for _, x := range r.Ignored {
		read -= x.Count
	}
	for _, x := range r.Unjudged {
		read -= x.Count
	}
	return read == 0 && l.Header.Family == ""
}

// UnknownKind returns a phrase that names an unknown kind of event, says where it occurs, and suggests the nearest
// known one.
func UnknownKind(l *trace.Log, k trace.Kind, count, first int) string {
	where := describePlaces(l, count, first)
	if near := audit.Nearest(k); near != "" {
		where += "; perhaps " + string(near)
	}
	return fmt.Sprintf("%s (%s)", k, where)
}

// describePlaces returns a phrase that counts some events and locates the first.
func describePlaces(l *trace.Log, count, first int) string {
	if count == 1 {
		return l.Places(first)
	}
	return fmt.Sprintf("%s, the first in %s", textutil.Count(count, "event"), l.Places(first))
}

// FirstPlaces returns the locations of the first 20 events, and counts the rest. A finding on all holders at once can
// have thousands.
func FirstPlaces(l *trace.Log, events []int) string {
	const most = 20
	if len(events) <= most {
		return l.Places(events...)
	}
	return fmt.Sprintf("%s and %s more", l.Places(events[:most]...), frame.Grouped(int64(len(events)-most)))
}

// FamilyPhrase returns a phrase that names the families by which a log was judged, or "" for the usual one.
func FamilyPhrase(l *trace.Log) string {
	names := audit.FamiliesOf(l)
	switch {
	case len(names) > 1:
		return " of the families " + strings.Join(names, ", ")
	case names[0] != audit.Families()[0]:
		return " of family " + names[0]
	}
	return ""
}
