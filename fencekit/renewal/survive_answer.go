package renewal

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
)

// String returns the whole answer, with a line for each paragraph and each proposed setting.
func (s *Survival) String() string {
	all := slices.Concat([]string{s.Answer}, s.Warnings, []string{s.Proposal})
	if s.Proposed != nil {
		all = append(all, s.Proposed.Settings()...)
	}
	return strings.Join(append(all, s.Notes...), "\n")
}

// phrase names a fault, as in "an outage of 45 s", or else the job.
func (s *Survival) phrase(f Fault, conjunction string) string {
	var parts []string
	if f.Pause > 0 {
		parts = append(parts, "a pause of "+timetext.Exact(f.Pause))
	}
	if f.Outage > 0 {
		parts = append(parts, "an outage of "+timetext.Exact(f.Outage))
	}
	if parts == nil {
		return "a job of " + timetext.Exact(s.Lease.Section)
	}
	return textutil.Join(parts, conjunction)
}

func (s *Survival) answer() string {
	const loses = "The current settings can lose the lease in "
	l, f := &s.Lease, s.fault
	survives := "The current settings survive " + s.phrase(f, "and")
	switch {
	case l.outlasted() && l.Section < l.rules().longestLease():
		return "The current settings lose the lease in " + s.phrase(Fault{}, "") + ", unless it is extended."
	case l.overruns():
		return "The current settings lose the lease in " + s.phrase(Fault{}, "") + ", even without a fault."
	case s.Survives && s.repeatsJob():
		return "A job can run twice if the outage outlasts the client's retries or the lease."
	case s.Survives && s.condition(l) != "":
		return loses + s.phrase(f, "or") + ", unless " + s.condition(l) + "."
	case s.isJobOnly():
		return survives + ", if there is no pause or outage."
	case s.Survives && !l.overlaps() && s.assumption(l) != "" && s.survives(l, outageKinds...):
		return survives + ifClause(s.assumption(l)) + "."
	case s.isHarmless() && l.Retry == 0:
		return "An outage cannot shorten this lease, but the job must end within " + timetext.Rounded(l.valid()) + "."
	case s.isHarmless():
		return "An outage cannot end this lease, because the work ends before the lease does."
	case s.Survives && l.overlaps():
		return survives + ", but allow two leaders."
	case s.Survives && f.Outage > 0 && l.behavior().FatalErrors != "" && f.OutageKind != string(stalled):
		return survives + ", if its errors are retried."
	case s.Survives && !s.survives(l, outageKinds...):
		return survives + ", if " + f.kinds()[0].condition() + "."
	case s.Survives:
		return survives + "."
	}
	if s.survivesPause(l) {
		f.Pause = 0
	}
	if s.survivesOutage(l, f.kinds()...) {
		f.Outage = 0
	}
	return loses + s.phrase(f, "or") + "."
}

func ifClause(condition string) string {
	if condition == "" {
		return ""
	}
	return ", if " + condition
}

// lateRetry explains retriesTooLate.
func (s *Survival) lateRetry() string {
	return "Before " + s.Lease.rules().ticksSince + ", a request that hangs and then fails can use up the deadline. " +
		"Those versions need a deadline above " + Seconds(s.fault.Outage+s.Lease.Retry) + "."
}

// circumstances says when the lease is lost, if only some faults of the given length lose it.
func (s *Survival) circumstances() string {
	switch l := &s.Lease; {
	case !s.Survives && s.survives(l, stalled):
		return paragraph("The lease can be lost if requests fail at once, not if they wait for an answer.",
			l.rules().outageNote)
	case l.Deadline > 0 && !s.survivesPause(l) && s.fault.Pause < l.outlives(l.worstMoment()):
		return "The lease is lost only if the pause begins during a renewal request."
	case !s.survivesOutage(l, s.fault.kinds()...):
		return l.rules().outageNote
	}
	return ""
}

func (s *Survival) proposal() string {
	fault := s.phrase(s.fault, "and")
	if s.repeatsJob() {
		fault = s.phrase(Fault{Pause: s.fault.Pause}, "")
	}
	switch {
	case s.defaults != nil:
		return "The lease is renewed, so it need not be as long as the job. With the default lease of " +
			Seconds(s.defaults.Lasts) + ", renewed every " + Span(s.defaults.Retry) + ", a takeover takes " +
			Span(s.defaults.typicalTakeover()) + " instead of " + Span(s.Lease.typicalTakeover()) +
			". A longer lease survives longer pauses and outages."
	case s.isHarmless() && s.repeatsJob():
		return "Fence does not model those retries, so it counts every outage as a risk. A short outage may do no harm."
	case s.isHarmless():
		return "Nobody can acquire or release the lock during the outage."
	case s.Proposed != nil && s.Survives:
		return "These are the shortest settings that prevent two leaders and keep your deadline:"
	case s.Proposed != nil && s.Lease.reserve() > 0:
		return "These settings survive " + fault + ", and allow twice the job's length:"
	case s.Proposed != nil && s.Proposed.Lasts == s.Lease.Lasts:
		return "The lease itself is long enough. These settings survive " + fault + ":"
	case s.Proposed != nil:
		return "You need at least the following settings to survive " + fault + ":"
	case s.Survives && (s.condition(&s.Lease) != "" || s.repeatsJob()):
		return "No settings are proposed, because this risk is outside the model."
	case s.Survives && s.retriesTooLate(&s.Lease):
		return s.lateRetry() + " If several requests in a row can time out, give their total time as the outage."
	case s.Survives && s.isJobOnly() && s.Lease.Retry > 0 && s.Lease.Lasts >= s.Lease.Section:
		return "This job needs no change. A lease that is renewed need not be as long as the job."
	case s.Survives:
		return "No timeout needs to change for the duration that you gave. If you did lose a lease, " +
			"the fault was longer or had another cause."
	case s.fault.Outage > 0 && s.Lease.usesKeepAlive():
		return "No lease is long enough, because " + s.Lease.rules().keepAlive.name + " does not repeat a failed " +
			"extension. To find a lease that covers the whole job, give --section."
	}
	return "No settings survive that. Fence searched up to " + s.Lease.rules().leaseLimit() + "."
}

// alternative suggests renewal for a job that outlasts a lease which is never renewed.
func (l *Lease) alternative() string {
	if !l.outlasted() || l.Section >= l.rules().longestLease() {
		return ""
	}
	if k := l.rules().keepAlive; k != nil {
		lease := max(l.Lasts, k.shortest)
		return "Or let " + k.name + " extend the lock while the job runs. It stops after one failed extension. " +
			"To test it, give --lease " +
			textutil.Duration(lease) + " --retry " + textutil.Duration(lease/time.Duration(k.renewals)) + "."
	}
	return "Or keep the lease, and let your own code " + cmp.Or(l.rules().extendCall, "extend it") +
		" while the job runs. To test that, add --retry " + textutil.Duration(l.Lasts/4) + "."
}

// overlapsOnRelease reports whether ReleaseOnCancel is off, and would allow two leaders if it were on.
func (l *Lease) overlapsOnRelease() bool {
	other := *l
	other.ClientOption = l.behavior().Option
	return other.overlaps() && other.releaseWait() > l.releaseWait()
}

// releaseWarning returns a warning if turning on ReleaseOnCancel would allow two leaders, and "" otherwise. The
// subject is a plural phrase that names the settings, such as "the proposed settings".
func (l *Lease) releaseWarning(subject string) string {
	if !l.overlapsOnRelease() {
		return ""
	}
	return "If your code sets ReleaseOnCancel, " + subject + " allow two leaders at once. " +
		"To get safe settings, add --client-option " + l.behavior().Option + "."
}

func (s *Survival) notes() []string {
	l, advised := &s.Lease, cmp.Or(s.Proposed, &s.Lease)
	all := []string{l.extension()}
	if l.MaxSection > 0 {
		all = append(all, l.Overview()[0]+" A consumer that hangs keeps its partitions for "+Span(l.MaxSection)+".")
	}
	if p := s.Proposed; p != nil {
		all = []string{p.instructions(), p.price(l, p.typicalTakeover(), l.typicalTakeover())}
		if condition := s.condition(p); condition != "" {
			all = append(all, "These settings work only if "+condition+".")
		}
		if s.retriesTooLate(p) && s.fault.Outage+p.Retry > p.Deadline { // a tie is only a lack of headroom
			all = append(all, s.lateRetry())
		}
		if !s.Survives && l.reserve() == 0 {
			all = append(all, "These settings leave no headroom, so ask about the longest fault you expect.")
		}
	}
	assumed := []string{l.client()}
	if s.isLong && l.Section > 0 && !l.Served {
		assumed = append(assumed, "The lock is assumed to be held throughout; for short jobs, give --section.")
	}
	if !s.isLong && !l.LimitsWork() && s.fault.Pause > 0 {
		assumed = append(assumed, "The pause is assumed to add to the job, which then takes "+
			timetext.Exact(l.Section+s.fault.Pause)+".")
	}
	if l.suspends() {
		assumed = append(assumed, l.suspensions())
	}
	options := cmp.Or(advised.releaseWarning("these settings"), advised.behavior().Assumes)
	assumed = append(assumed, l.behavior().FatalErrors, options, l.assumedTakeover())
	all = append(all, l.alternative(), paragraph(assumed...))
	return sliceutil.Where(all, func(text string) bool { return text != "" })
}
