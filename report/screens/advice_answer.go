package screens

import (
	"cmp"
	"slices"
	"strings"

	"fence/fencekit/recordings"
	"fence/fencekit/renewal"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
)

// AdviceAnswer returns the first line of every form of advice, and the main doubt about it if there is one.
func AdviceAnswer(a *renewal.Advice) (answer, doubt string) {
	answer, doubt = answerAndDoubt(a)
	return answer, withOutageKind(a, doubt)
}

// withOutageKind adds the kind of outage to a text, if that was assumed and decides the answer.
func withOutageKind(a *renewal.Advice, text string) string {
	if !a.AssumesFailingRequests() {
		return text
	}
	return strings.TrimSpace(text + " Requests are assumed to fail in an outage.")
}

func answerAndDoubt(a *renewal.Advice) (answer, doubt string) {
	switch lost := a.Options[0].Lost; {
	case a.HasOnlyLimits(lost):
		answer, doubt = limitsAnswer(a)
		doubt = strings.TrimSpace(strings.TrimSpace(doubt+" "+aboutSuspensions(a)) + uncountedPauses(a))
	case lost.Estimate > 0:
		answer, doubt = lossAnswer(a)
	default:
		answer, doubt = noLossAnswer(a)
		doubt = aboutSuspensions(a) + doubt + uncountedPauses(a)
	}
	if unsafe := a.Assessment.Headline; unsafe != "" {
		return unsafe, strings.TrimSpace(answer + " " + doubt)
	}
	return answer, doubt
}

// aboutSuspensions returns a sentence and a blank on the step-downs that lose no lease, or "".
func aboutSuspensions(a *renewal.Advice) string {
	now := a.Options[0]
	if now.StepDowns.Estimate <= now.Lost.Estimate || a.HasOnlyLimits(now.StepDowns) {
		return ""
	}
	return "The holder is suspended about " + ratetext.Often(now.StepDowns.Estimate) + ", and then goes on. "
}

// limitsAnswer says within which limits a fitted tail puts the rate of losses.
func limitsAnswer(a *renewal.Advice) (answer, doubt string) {
	lost := a.Options[0].Lost
	switch {
	case a.Doubts != nil || recordingDoubts(a) != nil:
		doubt = mayBeIncomplete
	case lost.High > cmp.Or(a.Target, 1):
		doubt = "A longer recording would narrow that down."
	}
	lease, short := leaseNames(a)
	if a.Lease.MaxSection > 0 { // either of two limits may be the one that is exceeded
		lease = short
	}
	rate := " is lost " + ratetext.OftenWithin(lost.Low, lost.High)
	return headline(a, lease+rate, short+rate), doubt
}

const mayBeIncomplete = "It may be lost more often, because the recording may be incomplete."

// uncountedPauses returns a blank and a sentence that qualifies an answer without losses, or "".
func uncountedPauses(a *renewal.Advice) string {
	if !a.Assessment.MissesDeadline {
		return ""
	}
	return " Pauses during a renewal request can lose the lease, and are not counted."
}

// lossAnswer says how often a lease is lost.
func lossAnswer(a *renewal.Advice) (answer, doubt string) {
	now := a.Options[0]
	rate := ratetext.Often(now.Lost.Estimate)
	verb := " is lost about "
	isExact := ratetext.Number(now.Least) == ratetext.Number(now.Lost.Estimate)
	if !isExact || now.Lost.Low < now.Lost.Estimate/100 {
		verb = " may be lost "
	}
	limit := cmp.Or(a.Target, 1)
	switch {
	case a.Doubts != nil || recordingDoubts(a) != nil:
		doubt = mayBeIncomplete
	case !isExact:
		doubt = sentence("The recording has no exact durations, so the rate may be %s to %s a year.",
			ratetext.Number(now.Lost.Low), ratetext.Number(now.Lost.High))
	case now.Lost.High > 5*now.Lost.Estimate, now.Lost.Estimate <= limit && now.Lost.High > limit:
		doubt = "The estimate is rough: the lease may be lost up to " + ratetext.Often(now.Lost.High) + "."
	}
	target := ""
	if a.Target > 0 {
		target = "; your target is " + ratetext.Often(a.Target)
	}
	if a.Target >= 0.5 && now.Lost.Estimate >= 0.5 { // both are rates per year
		target = "; your target is " + ratetext.Times(a.Target)
	}
	lease, short := leaseNames(a)
	if a.Lease.MaxSection > 0 { // either of two limits may be the one that is exceeded
		lease = short
	}
	return headline(a, lease+verb+rate+target, short+verb+rate+target, lease+verb+rate, short+verb+rate), doubt
}

// leaseNames returns a name for the current lease with its length, and one without.
func leaseNames(a *renewal.Advice) (long, short string) {
	short = "the lease"
	if a.Assessment.Corrected {
		short = "the corrected lease"
	}
	return short + " of " + timetext.Seconds(a.Lease.Lasts), short
}

// headline states the first of the clauses that fits one line with the client's name, or else the last.
func headline(a *renewal.Advice, clauses ...string) string {
	if risks := a.Assessment; risks.Headline == "" || risks.Corrected {
		return firstThatFits(sliceutil.Map(clauses, risks.WithClient)...)
	}
	return textutil.Capitalize(clauses[0]) + "." // it follows a headline that names the client
}

// noLossAnswer says what a recording without a loss shows.
func noLossAnswer(a *renewal.Advice) (answer, doubt string) {
	lease, shortLease := leaseNames(a)
	high := a.Options[0].Lost.High
	switch {
	case a.Doubts != nil || recordingDoubts(a) != nil:
		return headline(a, "the recording cannot show whether "+lease+" holds", "the recording is inconclusive"),
			"The lease survives every counted fault, but the recording may be incomplete."
	case high == 0:
		return headline(a, lease+" fits the work, if the holder never pauses"), ""
	}
	hasPauses := len(a.Stops)+len(a.Recordings) > 0
	what, short := "nothing recorded", "is short"
	switch {
	case !a.Lease.Work.IsZero():
	case hasPauses && a.Outages == nil && a.Lease.Retry == 0:
		what, short = "no recorded series of pauses", "covers only "+ratetext.Span(a.Over)
	case hasPauses && a.Outages == nil:
		what, short = "no recorded pause", "covers only "+ratetext.Span(a.Over)
	case !hasPauses:
		what = "no recorded outage"
	}
	if a.Assessment.MissesDeadline {
		what += " between renewals"
	}
	answer = headline(a, what+" is long enough to lose "+lease, what+" loses "+lease, what+" loses "+shortLease)
	if a.Outages != nil && a.Lease.Retry > 0 && a.RequestsWait() { // the other kind may lose it
		answer = headline(a, what+" loses "+lease+", if requests wait", what+" loses "+shortLease+", if requests wait")
	}
	if high <= cmp.Or(a.Target, 1) {
		return answer, "The recorded causes lose it at most " + ratetext.Often(high) + " (95 % confidence)."
	}
	return answer, sentence("But the recording %s, and may have missed rare faults. The lease could still be "+
		"lost as often as %s.", short, ratetext.Often(high))
}

// recordingDoubts returns the reasons why a recording may be incomplete although all of it was counted.
func recordingDoubts(a *renewal.Advice) (doubts []string) {
	var outages []recordings.Stops
	if a.Lease.Retry > 0 { // an outage cannot end a lease that is never renewed
		outages = a.Outages
	}
	for _, s := range slices.Concat(a.Stops, outages) {
		for _, part := range append([]recordings.Stops{s}, s.Processes...) {
			if part.Doubt != "" && !slices.Contains(doubts, part.Doubt) {
				doubts = append(doubts, part.Doubt)
			}
		}
	}
	return doubts
}
