package renewal

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/frame"
	notes "fence/fencekit/frame/evidence"
	"fence/fencekit/interval"
	"fence/internal/display"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
)

// This file words an answer that rests on a fitted tail.

// HasOnlyLimits reports whether a rate of the advice is shown without its estimate. That is so if its interval spans
// more than a factor of 1,000, or if it rests on a fit and begins at 0.
func (a *Advice) HasOnlyLimits(v interval.Interval) bool {
	return (a.isFitted() || v.Low > 0) && ratetext.IsTooWide(v.Low, v.High)
}

// isFitted reports whether a fitted tail can change the rates.
func (a *Advice) isFitted() bool {
	return a.pauses.isFitted() || a.work.isFitted() || a.outages.isFitted() && a.Lease.Retry > 0
}

// often writes a rate for a sentence: "about 12 times a year", or else its limits.
func (a *Advice) often(v interval.Interval) string {
	if a.HasOnlyLimits(v) {
		return ratetext.OftenWithin(v.Low, v.High)
	}
	return "about " + ratetext.Often(v.Estimate)
}

// fitCaveat returns the sentences on what a fit assumes and what it gains, or "" without one.
func (a *Advice) fitCaveat() string {
	if !a.isFitted() {
		return ""
	}
	limit := func(t *trial) string {
		v := t.allLosses().withoutFit()
		if v.Estimate == 0 { // as the tables of such an answer have it
			v.High = ratetext.RoundUp(v.High)
		}
		return ratetext.Number(v.High)
	}
	text := textutil.Capitalize(notes.AssumedFit) + ". Without the fit, the upper limit is " + limit(a.today) +
		" losses a year"
	if a.proposed != nil && limit(a.proposed) != limit(a.today) {
		text += ", and " + limit(a.proposed) + " with the proposed settings"
	}
	return text + "."
}

// fitNotes returns the caveat of a fit for a frame, or nil.
func (a *Advice) fitNotes() []frame.Note {
	if !a.isFitted() {
		return nil
	}
	return notes.CaveatNotes(notes.Caveat{Kind: notes.Fitted, Fact: strings.TrimSuffix(a.fitCaveat(), ".")})
}

// verdictOnLimits is the verdict for a rate of losses that has only limits.
func (a *Advice) verdictOnLimits() string {
	lost := a.Options[0].Lost
	allowed := cmp.Or(a.Target, 1)
	var text string
	switch {
	case lost.Low > allowed:
		text = "The lease does not hold."
	case a.doubted():
		text = "The recording cannot say whether the lease holds, since it may be incomplete."
	case lost.High > allowed && !a.isFitted():
		text = "The recording is too short to show whether the lease holds."
	case lost.High > allowed:
		text = "Even with the fit, the recording is too short to show whether the lease holds."
	case a.Target > 0:
		text = "The lease meets the target."
	default:
		text = "The lease holds for the causes that were considered."
	}
	return text + " It is lost " + a.often(lost) + " (95 % confidence)."
}

// fenceOnLimits is the [Advice.Sentence] for a rate of stale writes that has only limits.
func (a *Advice) fenceOnLimits() string {
	stale := a.Options[0].Stale
	rate := "Stale writes happen " + a.often(stale) + " (95 % confidence)."
	switch {
	case stale.Low > 0:
		return "You need a fence, unless stale writes are harmless. " + rate + " " + onlyAFence
	case stale.High <= cmp.Or(a.Target, 1) && !a.doubted():
		return "You need no fence for pauses like those that were recorded. " + rate
	}
	return "This recording cannot show whether a lease of " + timetext.Seconds(a.Lease.Lasts) +
		" needs a fence. " + rate
}

// aboutFits returns a blank and a sentence on the fitted tails, or "" if there are none.
func (e *evidence) aboutFits(plural string) string {
	count := int64(sliceutil.SumOf(e.fits, func(f *fit) int { return f.tail.count }))
	switch len(e.fits) {
	case 0:
		return ""
	case 1:
		return fmt.Sprintf(" A tail was fitted to %s %s above %s.", textutil.Grouped(count), plural,
			ratetext.Span(e.fits[0].tail.threshold))
	}
	return fmt.Sprintf(" Tails were fitted to %s long %s.", textutil.Grouped(count), plural)
}

// fitHint returns a sentence that offers a fit for the recordings that are too short for the target, or "".
func (a *Advice) fitHint() string {
	if a.Target == 0 || a.doubted() {
		return ""
	}
	var names []string
	for _, c := range a.causesToShow() {
		isCandidate := func(r *record) bool { return !r.Fitted && r.AsFit != "" }
		isShort := func(r *record) bool { return a.isTooShort(c.evidence, r) }
		for _, file := range c.files(isCandidate) {
			if slices.ContainsFunc(file, isShort) && canBeFitted(file) {
				names = append(names, display.ShellWord(file[0].AsFit))
			}
		}
	}
	names = sliceutil.Distinct(names)
	switch len(names) {
	case 0:
		return ""
	case 1:
		return "To extrapolate from the recording, give it as " + names[0] + "."
	}
	return "To extrapolate from the recordings, give them as " + textutil.Join(names, "and") + "."
}

// canBeFitted reports whether the records of a file have a tail that can be fitted.
func canBeFitted(file []*record) bool {
	_, err := newFit(sliceutil.Map(file, func(r *record) *record { return new(*r) }), 0)
	return err == nil
}
