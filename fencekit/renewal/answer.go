package renewal

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"fence/internal/ratetext"
	"fence/internal/textutil"
	"fence/internal/timetext"
)

// Answer says in a paragraph each whether the lease holds, what loses it, and what was not considered. The
// Doubts follow the first paragraph, with absolute paths shortened.
func (a *Advice) Answer() []string {
	all := slices.Concat([]string{a.verdict()}, a.Doubts, a.summaries())
	if text := a.aboutStepDowns(a.Options[0]); text != "" {
		all = append(all, text)
	}
	if text := textutil.Paragraph(a.Assessment.FitCaveat, a.Assessment.FitHint); text != "" {
		all = append(all, text)
	}
	all = a.withoutFolders(all)
	return append(all, a.Assessment.Omitted)
}

func (a *Advice) verdict() string {
	switch {
	case a.Doubts == nil:
		return a.verdictOnCounted()
	case a.today.allLosses().recorded() == 0:
		return "The recording cannot say whether the lease holds. Part of the recording was not counted, " +
			"and could change the answer."
	}
	return a.verdictOnCounted() + " It may be lost more often, since part of the recording was not counted."
}

// verdictOnCounted goes by the stops that were counted.
func (a *Advice) verdictOnCounted() string {
	lost, all := a.Options[0].Lost, a.today.allLosses()
	enough := lost.High <= cmp.Or(a.Target, 1) && !a.doubted()
	switch {
	case enough && a.dependsOnKind():
		return fmt.Sprintf("Whether the lease holds depends on the kind of outage. If %s, "+
			"it is lost at most %s times a year (95 %% confidence).", a.outageKind().condition(),
			ratetext.Number(ratetext.RoundUp(lost.High)))
	case a.HasOnlyLimits(lost):
		return a.verdictOnLimits()
	case lost.High == 0:
		return "The lease holds for jobs of this length, as long as nothing pauses."
	case lost.Estimate == 0 && a.doubted():
		return "The recording cannot say whether the lease holds. No recorded fault would have ended the lease, " +
			"but the recording may be incomplete."
	case lost.Estimate == 0 && !enough:
		return fmt.Sprintf("The recording is too short to show whether the lease holds. "+
			"The lease survives every recorded fault. The lease could still be lost as often as %s (95 %% confidence).",
			ratetext.Often(lost.High))
	case lost.Estimate == 0:
		return fmt.Sprintf("The lease holds for the causes that were considered. It survives every recorded fault, "+
			"and is lost at most %s (95 %% confidence).", ratetext.Often(lost.High))
	}
	var causes []string
	for i, name := range []string{"pauses", "outages of the lock service", "job overruns"} {
		if a.today.losses(a.today.causes()[i]).recorded() > 0 {
			causes = append(causes, name)
		}
	}
	text := "The lease may not hold"
	switch {
	case enough && a.Target > 0:
		text = "The lease meets the target"
	case enough:
		text = "The lease mostly holds"
	case all.least.events >= 0.5 || all.exact >= 1: // a loss is likelier than none within the recordings, or within a year
		text = "The lease does not hold"
	}
	text += ". It is lost to " + textutil.Join(causes, "and")
	switch least := a.Options[0].Least; {
	case ratetext.Number(least) != ratetext.Number(lost.Estimate):
		return fmt.Sprintf("%s between %s and %s times a year. The rate is a range because the recording has no "+
			"exact durations. The 95 %% confidence interval is %s to %s times a year.",
			text, ratetext.Number(least), ratetext.Number(lost.Estimate), ratetext.Number(lost.Low),
			ratetext.Number(lost.High))
	case ratetext.Number(lost.Low) == ratetext.Number(lost.High):
		return fmt.Sprintf("%s about %s.", text, ratetext.Often(lost.Estimate))
	case all.most.events < 0.5 && all.exact < 1:
		return fmt.Sprintf("%s perhaps %s. The lease could be lost as often as %s (95 %% confidence).", text,
			ratetext.Often(lost.Estimate), ratetext.Often(lost.High))
	}
	return fmt.Sprintf("%s about %s. The 95 %% confidence interval is %s to %s times a year.",
		text, ratetext.Often(lost.Estimate),
		ratetext.Number(lost.Low), ratetext.Number(lost.High))
}

// dependsOnKind reports whether outages in which requests fail would change the verdict.
func (a *Advice) dependsOnKind() bool {
	if !a.today.outages.canStop {
		return false
	}
	worst := a.today.withOutages(unreachable).allLosses()
	missesTarget := a.outages.isFitted() && worst.interval().High > cmp.Or(a.Target, 1)
	return missesTarget || worst.recorded() > a.today.allLosses().recorded()
}

// aboutStepDowns returns a paragraph on the step-downs, or "" if the recordings have none.
func (a *Advice) aboutStepDowns(o Option) string {
	hasOnlyLimits := a.HasOnlyLimits(o.StepDowns)
	if o.StepDowns.Estimate == 0 || hasOnlyLimits && o.StepDowns.Low == 0 {
		return ""
	}
	about, without := "about", "for an unbounded time"
	if ratetext.Number(o.Least) != ratetext.Number(o.Lost.Estimate) {
		about = "up to"
	}
	if !math.IsNaN(o.Without) {
		without = fmt.Sprintf("for %s %s a year", about, ratetext.Years(o.Without/Year.Seconds()))
	}
	event := "The leader steps down"
	if a.Lease.suspends() {
		event = "The holder is suspended"
	}
	if hasOnlyLimits {
		return event + " " + a.often(o.StepDowns) + " (95 % confidence). A fence does not help with step-downs."
	}
	return fmt.Sprintf("%s %s %s. The 95 %% confidence interval is %s to %s times a year. "+
		"These step-downs leave no leader %s. A fence does not help with step-downs.",
		event, about, ratetext.Often(o.StepDowns.Estimate), ratetext.Number(o.StepDowns.Low),
		ratetext.Number(o.StepDowns.High), without)
}

// notCounted returns a sentence that lists the faults which the figures leave out.
func (a *Advice) notCounted() string {
	var all []string
	if a.pauses.records == nil {
		all = append(all, "pauses (--pauses)")
	} else if a.pauses.untimed != nil {
		bursts := "back-to-back pauses"
		if a.Lease.LimitsWork() {
			bursts = "bursts of pauses"
		}
		all = append(all, bursts+" ("+a.pauses.whyUntimed()+")")
	}
	if a.outages.records == nil && a.Lease.Retry > 0 {
		all = append(all, "outages (--outages)")
	} else if a.outages.untimed != nil {
		all = append(all, "back-to-back outages ("+a.outages.whyUntimed()+")")
	}
	if a.Lease.LimitsWork() && a.Lease.Work.IsZero() {
		all = append(all, "work that takes more than "+ratetext.Span(a.Lease.Section)+" (--section)")
	}
	if cmp.Or(a.Proposed, &a.Lease).missesDeadline(a.Longest) {
		all = append(all, "pauses during a renewal request")
	}
	all = append(all, "clock steps", "network faults that isolate the leader")
	return "Fence did not count " + textutil.Join(all, "or") + "."
}

// missesDeadline reports whether a pause loses the lease if it begins during a renewal request.
func (l *Lease) missesDeadline(pause time.Duration) bool {
	return l.Deadline > 0 && pause >= l.Deadline
}

func (a *Advice) notConsidered() string {
	sentences := []string{a.notCounted(), a.Lease.client()}
	sentences = append(sentences, a.Assessment.Stated.details(), a.Lease.tips(), a.assumedOutages())
	if a.today.outages.canStop || a.today.suspends() {
		sentences = append(sentences, a.Lease.behavior().Assumes)
	}
	return textutil.Paragraph(append(sentences, a.Lease.assumedTakeover())...)
}

// assumedOutages says which kind of outage the figures assume, and what the opposite kind gives.
func (a *Advice) assumedOutages() string {
	if !a.today.outages.canStop {
		return ""
	}
	if len(a.today.outages.lost) == 0 && a.Lease.Section > 0 && !a.Lease.Served {
		return "An outage can take the lock only from work that outlasts the lease. If you hold it for longer than " +
			ratetext.Span(a.Lease.Section) + ", give --section."
	}
	other := a.outageKind().opposite()
	result := "no recorded fault ends the lease"
	if lost := a.today.withOutages(other).allLosses().interval(); lost.Estimate > 0 || a.HasOnlyLimits(lost) {
		result = "the lease is lost " + a.often(lost)
	}
	return fmt.Sprintf("The figures assume that %s in an outage. If %s (--outage-kind %s), %s.",
		a.outageKind().condition(), other.condition(), other, result)
}

// whyUntimed names the recordings that have no timestamps.
func (e *evidence) whyUntimed() string {
	switch {
	case len(e.records) == 1:
		return "the file has no timestamps"
	case len(e.untimed) == 1:
		return e.untimed[0] + " has no timestamps"
	}
	return fmt.Sprintf("%d recordings have no timestamps", len(e.untimed))
}

// Proposal returns two paragraphs, between which the [Lease.Settings] of [Advice.Proposed] belong. The text says how
// the settings meet the target. The price says where they go and what they cost; their risks are in
// [Advice.Warnings]. Both are empty without a target, and the price is empty without settings.
func (a *Advice) Proposal() (text, price string) {
	if a.Target == 0 {
		return "", ""
	}
	if a.Proposed == nil {
		return a.whyNoSettings(), ""
	}
	same, then := a.Proposed.Phrase() == a.given.asConfigured().Phrase(), a.Options[len(a.Options)-1]
	atMost := ratetext.Often
	if a.HasOnlyLimits(then.Lost) { // as in the tables
		atMost = ratetext.OftenAtMost
	}
	figure := "They lose the lease at most " + atMost(then.Lost.High) + " (95 % confidence)."
	if then.Lost.High == 0 {
		figure = "Every job of the given length ends in time."
	} else if then.Lost.Low == then.Lost.High {
		figure = "With these settings, the lease is lost " + ratetext.Often(then.Lost.High) + "."
	}
	text = "The proposed settings"
	if same {
		text = "Your current settings"
	}
	if a.today.outages.canStop && then.Lost.High > 0 {
		worst := a.proposed.withOutages(unreachable).allLosses().interval()
		figure = "With either kind of outage, they lose the lease at most " + atMost(worst.High) +
			" (95 % confidence)."
	}
	switch {
	case !a.canShow():
		text += " survive " + a.unproven()
		if a.isFitted() {
			text += " They also allow for the fitted tail."
		}
	case a.Proposed.ClientOption != a.Lease.ClientOption:
		text += " meet the target, but only with the added client option. " + figure
	case same && !a.mayShorten():
		text += " meet the target. " + figure
	case !same && a.Lease.reserve() > 0:
		text += " meet the target, and leave room for work that takes twice as long. " + figure
	case a.Lease.inWorstCase().keepsDeadline():
		text += " are the shortest that meet the target without shortening your deadline or retry period. " + figure
	default:
		text += " have the shortest timeouts that meet the target. " + figure
	}
	price = a.Proposed.price(&a.Lease, then.Leaderless, a.Options[0].Leaderless)
	return textutil.Paragraph(text, a.Proposed.extension()),
		textutil.Paragraph(a.Proposed.destination(), price, a.ifRuledOut)
}

// extension says who must renew a lease whose library does not do so by default.
func (l *Lease) extension() string {
	switch {
	case l.usesKeepAlive():
		return "This assumes " + l.rules().keepAlive.name + ", which extends the lock every " +
			timetext.Seconds(l.Retry) +
			". It stops after one failed extension."
	case l.canPaste() && l.Retry > 0 && l.rules().preset.Retry == 0:
		return "Your own code must " + cmp.Or(l.rules().extendCall, "extend the lock") + " at least every " +
			timetext.Seconds(l.Retry) + "."
	}
	return ""
}

// unproven says what the proposed settings survive, and why that does not show that they meet the target.
func (a *Advice) unproven() string {
	survived, recorded := "everything recorded", "is too short"
	exception := ", except a pause during a renewal request"
	if a.pauses.records != nil && a.outages.records == nil && a.Lease.Work.IsZero() {
		survived, exception = "every recorded pause", " between renewals"
		if len(a.pauses.records) == 1 { // of several recordings, the shortest may decide
			recorded = "covers only " + ratetext.Span(a.Over)
		}
	}
	if a.Proposed.missesDeadline(a.Longest) {
		survived += exception
	}
	if !a.tooShort() {
		return survived + ". The recording may be incomplete, so it cannot show that they meet the target."
	}
	return fmt.Sprintf("%s. But the recording %s. Your target needs %s without a lost lease.",
		survived, recorded, ratetext.Years(3/a.Target))
}

func (a *Advice) whyNoSettings() string {
	if a.Doubts != nil {
		return "No settings are proposed until the doubts above are resolved."
	}
	if a.pauses.unbounded+a.outages.unbounded > 0 {
		return "No settings survive the histogram's +Inf bucket, which has no upper limit. " +
			"Record with larger buckets, or use a log."
	}
	text := "No valid settings meet the target. Fence searched up to " + a.Lease.rules().leaseLimit()
	if a.Lease.MaxSection > 0 {
		text += " and a max.poll.interval.ms of " + inMillis(a.Lease.rules().longestSection())
	}
	if a.isFitted() {
		text += ". The fitted tail is heavy or uncertain; a longer recording may help"
	}
	return text + "."
}

// price says what proposed settings cost, given their takeover time and that of the current ones.
func (l *Lease) price(current *Lease, takeover, currentTakeover time.Duration) string {
	text := "With these settings, replacing a crashed leader takes " + ratetext.Span(takeover)
	if l.Retry == 0 { // a lease that is never renewed guards a job, and has no leader
		text = "With these settings, the job of a crashed worker is blocked for " + ratetext.Span(takeover)
	}
	if l.Lasts != current.Lasts {
		text += ", instead of " + ratetext.Span(currentTakeover)
	}
	if l.MaxSection != current.MaxSection {
		text += fmt.Sprintf(". A consumer that hangs keeps its partitions for %s, instead of %s",
			ratetext.Span(l.MaxSection), ratetext.Span(current.MaxSection))
	}
	return text + "."
}

const onlyAFence = "If the holder pauses between a check and its write, only a fence at the store stops the write."

// Sentence says whether a fence is needed, and why.
func (a *Advice) Sentence() string {
	now, look := a.Options[0].Stale, a.Options[1].Stale
	isUnseen := now.Estimate == 0 || a.HasOnlyLimits(now) && now.Low == 0
	switch {
	case !a.KnowsStale():
		return "Whether you need a fence depends on the pauses of the holder; outages alone do not show it."
	case isUnseen && a.Doubts != nil:
		return "Whether you need a fence depends on the part of the recording that was not counted."
	case isUnseen && a.pauses.records == nil:
		return "Whether you need a fence depends on the pauses of the holder, which were not considered."
	case a.HasOnlyLimits(now):
		return a.fenceOnLimits()
	case isUnseen:
		return a.withoutLongPauses()
	}
	// The rates count incidents. Each can have many stale writes.
	text := fmt.Sprintf("You need a fence, unless stale writes are harmless. They happen about every %s",
		ratetext.Years(1/now.Estimate))
	if a.Options[0].Least == 0 {
		text = fmt.Sprintf("You may need a fence: the recording is unclear. Stale writes may never happen, "+
			"or may happen about every %s", ratetext.Years(1/now.Estimate))
	}
	if now.High > 1.05*now.Estimate {
		text += fmt.Sprintf(". At worst, they happen every %s (%s)", ratetext.Years(1/now.High),
			ratetext.Often(now.High))
	}
	if look.Estimate > 0 && look.Estimate < now.Estimate/2 && !a.HasOnlyLimits(look) {
		text += fmt.Sprintf(". With an expiry check before each write, they happen about every %s",
			ratetext.Years(1/look.Estimate))
		if look.High > 1.05*look.Estimate {
			text += " (at worst, every " + ratetext.Years(1/look.High) + ")"
		}
	}
	if a.pauses.records == nil && a.Options[2].Stale.High == 0 {
		return text + ". If the holder never pauses, an expiry check with a safety margin stops all stale writes. " +
			onlyAFence
	}
	return text + ". " + onlyAFence
}

// withoutLongPauses is the Sentence for a recording whose pauses are all too short. It does not extrapolate from them.
func (a *Advice) withoutLongPauses() string {
	years, more := 1/a.today.losses(&a.today.pauses).heaviest/3, ""
	switch {
	case years < 30./365:
		more = " A longer recording could lower that limit. Three months with no such pause would lower it to once " +
			"a month, and three years to once a year."
	case years < 1:
		more = " A recording of three years with no such pause would lower that limit to once a year."
	}
	opening := "This recording cannot show whether a lease of " + timetext.Seconds(a.Lease.Lasts) + " needs a fence"
	if years >= 1/cmp.Or(a.Target, 1) && !a.doubted() {
		opening = "You need no fence for the pauses that were recorded"
	}
	absent := "No pause reached"
	if a.Lease.Retry == 0 {
		absent = "The pauses within one " + a.Lease.jobName() + " never added up to"
	}
	return fmt.Sprintf("%s. %s %s in the %s recorded. Stale writes could still happen as often as every %s.%s",
		opening, absent, ratetext.Span(a.today.pauses.both.least()), ratetext.Span(a.Over), ratetext.Years(years), more)
}
