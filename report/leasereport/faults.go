package leasereport

import (
	"html/template"
	"math/bits"
	"slices"

	"fence/fencekit/lease"
	"fence/internal/textutil"
	"fence/internal/timetext"
)

// card is one source of failure.
type card struct {
	Title           string
	Sketch          template.HTML
	Destroyed, Late int64
	Text            template.HTML
}

// faults are the sources of failure that the page explains, in its order.
var faults = sourcesWithCards()

func sourcesWithCards() (sources []lease.Sources) {
	for _, s := range lease.Faults() {
		if s.Card > 0 {
			sources = append(sources, s.Source)
		}
	}
	slices.SortFunc(sources, func(a, b lease.Sources) int { return describeFault(a).Card - describeFault(b).Card })
	return sources
}

// describeFault returns the description of a single source.
func describeFault(source lease.Sources) lease.Fault {
	return lease.Faults()[bits.TrailingZeros8(uint8(source))]
}

// faultList returns the names of the faults that match a condition, and their number.
func faultList(matches func(lease.Sources) bool) (string, int64) {
	var names []string
	for _, source := range faults {
		if matches(source) {
			names = append(names, describeFault(source).Noun)
		}
	}
	return textutil.Join(names, "and"), int64(len(names))
}

// outcomeAlone returns what happens without protection if only the given fault is on.
func (in *intro) outcomeAlone(source lease.Sources) outcome {
	return outcomeUnder(in.faults[source], lease.Unprotected)
}

// faultsLead returns the sentence that names the faults which destroy work by themselves.
func (r *Report) faultsLead() string {
	baseline := r.intro.outcomeAlone(lease.NoSources).destroyed
	names, n := faultList(func(s lease.Sources) bool { return r.intro.outcomeAlone(s).destroyed > baseline })
	switch {
	case n == 0 && baseline > 0:
		return "None of them destroys more work than trials without a fault."
	case n == 0:
		return "None of them destroys work by itself."
	case baseline > 0:
		return textutil.Capitalize(names) + plural(n, " destroys", " destroy") +
			" more work than trials without a fault."
	case int(n) == len(faults):
		return "Each of them destroys work by itself."
	}
	return "Only " + names + plural(n, " destroys work by itself.", " destroy work by themselves.")
}

// faultsNote returns the text on how the runs of the cards differ from the others, and what happens in them without any
// fault.
func (r *Report) faultsNote() template.HTML {
	text := template.HTML("Each fault has trials of its own, so these counts do not add up to those above.")
	if names, n := faultList(func(s lease.Sources) bool { return r.base.Sources&s == 0 }); n > 0 {
		text += sentence(" Your parameters leave out %s; %s switched on only here.", names,
			plural(n, "it is", "they are"))
	}
	if o := r.intro.outcomeAlone(lease.NoSources); o.late > 0 {
		text += sentence(" Even without a fault the lease is too short for %s, and %s.",
			formatBoldCount(o.late, "write"),
			harmWords{verb: "destroy"}.clause(o.destroyed))
	}
	return text
}

// faultText explains a fault, and says what helps against it.
func (r *Report) faultText(source lease.Sources) template.HTML {
	v := r.intro.faults[source]
	bare, checked, fenced := outcomeUnder(v, lease.Unprotected), outcomeUnder(v, lease.Check),
		outcomeUnder(v, lease.Fencing)
	cause := template.HTML(template.HTMLEscapeString(describeFault(source).Cause))
	var remedy template.HTML
	switch source {
	case lease.Pauses:
		if bare.destroyed > max(checked.destroyed, fenced.destroyed) {
			remedy = sentence(" The check cuts the damage to %s, and fencing to %s.", checked.destroyed,
				fenced.destroyed)
		}
	case lease.Delay:
		if bare.late > 0 && checked.lateApplied == bare.late && fenced.lateApplied == bare.late {
			remedy = " The check stops none of these, and neither does fencing."
		} else if bare.late > 0 {
			remedy = sentence(" Of the unlocked writes, the check lets %s through, and fencing %s.",
				checked.lateApplied,
				fenced.lateApplied)
		}
	case lease.Steps:
		if r.base.Clock == lease.Monotonic {
			remedy = " These clients use a monotonic clock, which does not step."
		} else if checked.cancelled > 0 {
			remedy = sentence(" That fools the check: with a margin of %s, it passes %s that it should abort. "+
				"Use a monotonic clock.",
				timetext.Exact(r.intro.stepMargin(&r.base)), formatBoldCount(checked.cancelled, "write"))
		}
	}
	if bare.late <= r.intro.outcomeAlone(lease.NoSources).late {
		return cause + remedy + " This fault adds no unlocked write here."
	}
	return cause + remedy
}
