package renewal

import (
	"cmp"
	"fmt"
	"strings"
)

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

// shorterDeadlineWarning says which outages the proposed deadline survives. It returns "" unless that deadline is
// shorter than the current one.
func (a *Advice) shorterDeadlineWarning() string {
	if a.Proposed.Deadline >= a.Lease.Deadline {
		return ""
	}
	return "The shorter " + cmp.Or(a.Lease.rules().deadlineName, "deadline") + " survives " +
		upTo("outage", a.Proposed.survivedOutage(unreachable)) + "."
}

// shorterLeaseWarning returns advice to keep the current lease if the proposed one is shorter, and "" otherwise.
func (a *Advice) shorterLeaseWarning() string {
	if !a.shortensLease() {
		return ""
	}
	text := "Keep your longer lease unless you can rule out the causes that are not counted."
	if a.safeDeadline > 0 {
		rules := a.Lease.rules()
		text += fmt.Sprintf(" If you keep it, use %s %s and %s %s, so that a disconnected leader stops in time.",
			cmp.Or(rules.deadlineName, "deadline"), Seconds(a.safeDeadline),
			cmp.Or(rules.retryName, "retry"), Seconds(a.Lease.Retry))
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
	if a.safeDeadline > 0 { // Patroni corrects unsafe settings, and the overlap depends on the corrected retry period
		current = "your current lease and " + a.Lease.rules().retryName + " " + Seconds(a.Lease.Retry)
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
	if overlaps == nil {
		return ""
	}
	return fmt.Sprintf("If %s keeps running during the longest pause and no watchdog resets the machine, "+
		"two leaders accept writes. That lasts up to %s.", worker, strings.Join(overlaps, " and "))
}
