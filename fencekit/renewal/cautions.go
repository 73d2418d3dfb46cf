package renewal

import (
	"cmp"
	"fmt"
	"strings"
	"time"
)

// unsafeHeadline returns the first line of the advice if the current settings allow two leaders without a pause.
// Otherwise it returns "".
func (a *Advice) unsafeHeadline() string {
	switch {
	case a.Lease.overlaps():
		return "Unsafe: your settings let two replicas lead at once, even without a pause."
	case a.unsafeAsGiven():
		return "Unsafe: before Patroni 3.2, your settings may let two replicas lead at once."
	}
	return ""
}

// unsafeAsGiven reports whether the given settings are unsafe in a version that does not correct them.
func (a *Advice) unsafeAsGiven() bool {
	safeTTL := a.Lease.rules().safeTTL
	return safeTTL != nil && safeTTL(a.given) > a.given.Lasts
}

// cautions returns the warnings that must accompany the proposed settings, or "" if there are none.
//
// The user chooses between the current and the proposed settings. A warning about two leaders must cover both,
// or the user will assume that the other choice is safe.
func (a *Advice) cautions() string {
	if a.Proposed == nil {
		return ""
	}
	return paragraph(a.shorterDeadlineWarning(), a.shorterLeaseWarning(), a.releaseWarning(), a.workerWarning())
}

func (a *Advice) shortensLease() bool { return a.Proposed.Lasts < a.Lease.Lasts }

func (a *Advice) keepsSettings() bool { return a.Proposed.Phrase() == a.Lease.Phrase() }

func (a *Advice) deadlineName() string { return cmp.Or(a.Lease.rules().deadlineName, "deadline") }

// shorterDeadlineWarning says which outages the proposed deadline survives. It returns "" unless that deadline is
// shorter than the current one.
func (a *Advice) shorterDeadlineWarning() string {
	if a.Proposed.Deadline >= a.Lease.Deadline {
		return ""
	}
	return "The shorter " + a.deadlineName() + " survives " +
		upTo("outage", a.Proposed.survivedOutage(unreachable)) + "."
}

// shorterLeaseWarning returns advice to keep the current lease if the proposed one is shorter, and "" otherwise.
func (a *Advice) shorterLeaseWarning() string {
	if !a.shortensLease() {
		return ""
	}
	keep := "lease"
	if a.safeDeadline == 0 && a.Proposed.Deadline < a.Lease.Deadline {
		keep += " and " + a.deadlineName()
	}
	text := "Keep your longer " + keep + " unless you can rule out the causes that are not counted."
	if a.safeDeadline > 0 {
		text += fmt.Sprintf(" If you keep it, use %s %s and %s %s, so that a disconnected leader stops in time.",
			a.deadlineName(), Seconds(a.safeDeadline),
			cmp.Or(a.Lease.rules().retryName, "retry"), Seconds(a.Lease.Retry))
	}
	return text
}

// releaseWarning is like [Lease.releaseWarning] for the current and the proposed settings. It returns "" if there is no
// proposal.
func (a *Advice) releaseWarning() string {
	switch {
	case a.Proposed == nil:
		return ""
	case a.keepsSettings():
		return a.Lease.releaseWarning("these settings")
	case !a.Lease.overlapsOnRelease():
		return a.Proposed.releaseWarning("the proposed settings")
	case !a.Proposed.overlapsOnRelease():
		return a.Lease.releaseWarning("your current settings")
	case a.shortensLease() && a.safeDeadline > 0:
		// safeDeadline is as long as possible, so ReleaseOnCancel makes it unsafe too.
		return a.Lease.releaseWarning("all the settings above")
	}
	return a.Lease.releaseWarning("the current and proposed settings")
}

// workerWarning returns a warning if the current or proposed lease can expire during the longest pause while a
// separate process keeps working. Otherwise it returns "".
func (a *Advice) workerWarning() string {
	worker := a.Lease.rules().worker
	if worker == "" || a.Longest == never {
		return ""
	}
	var overlaps []string
	check := func(t *trial, name string) {
		if overlap := a.Longest - t.pauses.lost.quantile(0); overlap > 0 {
			overlaps = append(overlaps, Span(overlap)+" with "+name)
		}
	}
	current := "your current settings"
	corrected := a.given.Lasts < a.Lease.Lasts || a.given.Retry.Truncate(time.Second) > a.Lease.Retry
	if corrected {
		current += " since Patroni 3.2"
	}
	switch {
	case a.Proposed == nil:
		check(a.today, current)
	case a.keepsSettings():
		check(a.today, "these settings")
	default:
		check(a.proposed, "the proposed settings")
		check(a.today, current)
	}
	if corrected {
		check(a.try(a.given, a.samples), "your current settings before Patroni 3.2")
	}
	if overlaps == nil {
		return ""
	}
	return fmt.Sprintf("If %s keeps running during the longest pause and no watchdog resets the machine, "+
		"two leaders accept writes. That lasts up to %s.", worker, strings.Join(overlaps, ", and "))
}
