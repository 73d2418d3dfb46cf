package leaders

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/internal/input/duration"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
)

// A timing holds the settings under which a term ran. Each comes from the log, from the user or from a default.
type timing struct {
	preset        string
	lease         time.Duration // 0 if there is not even a default
	deadline      time.Duration // of a renewal; 0 if the program has none
	knowsLease    bool          // the log or the user gives it
	knowsDeadline bool          // the user gives it, or it follows from the timeout
	timeout       time.Duration // of a request, if the deadline is inferred from it
	conflict      string        // a clause that says why the default or the user's lease does not fit, or ""
	isRefuted     bool          // the lines contradict lease, and no guess has replaced it
	shorterLease  time.Duration // one that fits, if the lines show that lease is too long
	retry         time.Duration // the usual time between renewals, if the log shows it
}

// checkSettings refuses settings that none of the log's programs can have.
func (a *about) checkSettings() error {
	hasDeadline := func(p program) bool { return (p.Preset != "" || p.Custom) && presetLease(p.Preset).Deadline > 0 }
	switch {
	case a.Lease < 0 || a.Lease > 30*day:
		return fmt.Errorf("lease = %v: must be above 0 and at most 720h", a.Lease)
	case a.Deadline < 0 || a.Deadline > 30*day:
		return fmt.Errorf("deadline = %v: must be above 0 and at most 720h", a.Deadline)
	case a.Deadline > 0 && !slices.ContainsFunc(a.Programs, hasDeadline):
		return fmt.Errorf("deadline = %v: %s has no renew deadline; omit --deadline", a.Deadline, a.Programs[0].Name)
	case a.Lease > 0 && a.Deadline >= a.Lease:
		return fmt.Errorf("deadline = %v: must be shorter than lease = %v", a.Deadline, a.Lease)
	}
	return nil
}

// leaseOf returns the length of a term's lease, or 0.
func (s *Story) leaseOf(t *Term) time.Duration { return s.timingOf(t).lease }

// timingOf returns the settings of a term. A lease in the log overrides the user's, since a server may grant another
// length than the one that was configured.
func (s *Story) timingOf(t *Term) timing {
	p := s.programOf(t)
	g := timing{preset: p.Preset, lease: cmp.Or(s.leaseInLog(t), s.about.Lease), deadline: s.about.Deadline}
	if p.Custom {
		g.lease = cmp.Or(g.lease, p.Lease)
	}
	if p.isClientGo() {
		g.inferClientGo(s.requestTimeout(t))
		p.Lease = presetLease(g.preset).Lasts
	}
	g.knowsLease, g.knowsDeadline = g.lease > 0, g.deadline > 0
	g.lease = cmp.Or(g.lease, p.Lease)
	switch preset := presetLease(g.preset); {
	case g.preset == "" || preset.Deadline == 0:
	case !g.knowsDeadline:
		g.deadline = scaled(preset.Deadline, cmp.Or(g.lease, preset.Lasts), preset.Lasts)
	case !g.knowsLease && g.lease > 0 && g.deadline >= g.lease:
		g.conflict = fmt.Sprintf("a deadline of %s needs more than the default of %s", timetext.Rough(g.deadline),
			timetext.Rough(g.lease))
		g.lease = scaled(preset.Lasts, g.deadline, preset.Deadline).Round(time.Second)
	}
	return g
}

// leaseInLog returns the lease that a term's host has logged, or 0.
func (s *Story) leaseInLog(t *Term) time.Duration {
	if t.Expires != Never {
		return t.granted
	}
	for _, e := range slices.Backward(s.settings[hostLock{t.Lock, t.Host}]) {
		if lease, err := duration.Parse(e.First("lease")); err == nil && e.At <= t.From {
			return lease
		}
	}
	return s.loggedLease(t.Host, s.programOf(t).Name, t.To-1)
}

// requestTimeout returns the timeout in the URL of one of a term's last failed requests, or 0.
func (s *Story) requestTimeout(t *Term) time.Duration {
	const mostLines = 16
	lines := s.between(t, t.From, t.To+handover)
	for _, e := range slices.Backward(lines[max(0, len(lines)-mostLines):]) {
		_, rest, _ := strings.Cut(e.First("said"), "?timeout=")
		value, _, _ := strings.Cut(rest, "s")
		if timeout, err := duration.Parse(value + "s"); err == nil {
			return timeout
		}
	}
	return 0
}

// inferClientGo infers the deadline from the timeout of a request, and recognises OpenShift's settings. Client-go and
// controller-runtime time out after half the deadline, and OpenShift's library-go after the whole deadline.
func (g *timing) inferClientGo(timeout time.Duration) {
	const singleNode = 4 * time.Minute // OpenShift's deadline on a cluster of one node
	openShift := presetLease(openShiftPreset)
	deadline := 2 * timeout
	if timeout == openShift.Deadline || timeout == singleNode {
		g.preset, deadline = openShiftPreset, timeout
	}
	isAmbiguous := timeout == presetLease(defaultPreset).Deadline // it may be the whole default deadline
	isPlausible := timeout > time.Second && deadline <= singleNode && (g.lease == 0 || deadline < g.lease)
	if g.deadline == 0 && isPlausible && !isAmbiguous {
		g.deadline, g.timeout = deadline, timeout
	}
	if g.deadline == openShift.Deadline || g.lease == openShift.Lasts {
		g.preset = openShiftPreset
	}
}

// deadlineSource returns a sentence on a deadline that the user did not give, after a space.
func (g timing) deadlineSource() string {
	switch {
	case !g.knowsDeadline:
		return " That deadline is assumed; give yours with --deadline."
	case g.timeout > 0 && g.deadline != presetLease(g.preset).Deadline:
		return " That deadline is inferred from timeout=" + g.timeout.String() + "; --deadline overrides it."
	}
	return ""
}

// against returns a clause that gives the lease, for comparison with another duration.
func (q inquiry) against() string {
	switch {
	case q.lease == 0 || q.conflict != "":
		return ""
	case q.knowsLease:
		return "; the lease lasts " + timetext.Rough(q.lease)
	}
	return "; by default the lease lasts " + timetext.Rough(q.lease)
}

// mostRaised is the largest factor by which people are assumed to raise a default lease.
const mostRaised = 20

// questionDefault repeats the inquiry with another lease. If that changes the cause, the explanation says so. If
// the log also contradicts the default or --lease, the cause is unknown.
func (q inquiry) questionDefault() {
	isShown := q.Cause == Silent && q.wasOvertaken() // the lease expired during the pause, whatever its length
	if q.knowsLease && !q.isRefuted || q.lease == 0 || isShown || q.Cause == Unknown && q.conflict == "" {
		return
	}
	trial := q
	trial.Change = &Change{At: q.At, From: q.From, To: q.To, Between: q.Between, Cause: Unknown}
	trial.lease = mostRaised * q.lease
	if q.a.renews && q.To != nil && q.To.Host != q.a.Host { // the lease had expired by the takeover
		if renewals := sliceutil.Where(q.between(q.a, q.At-trial.lease, q.At), isRenewal); renewals != nil {
			trial.lease = max(q.lease, q.At-renewals[len(renewals)-1].At)
		}
	}
	trial.lease = cmp.Or(q.shorterLease, trial.lease)
	trial.findCause()
	switch {
	case trial.Cause == q.Cause:
	case q.conflict == "":
		q.condition = " (assuming a lease of " + timetext.Rough(q.lease) + ")"
		q.Because += " A longer lease could change the cause; give yours with --lease."
	default:
		q.diagnosis().conclude(Unknown, false, "The cause depends on the lease, which is not known: "+q.conflict+".")
		q.Remedy, q.keepsRemedy = []string{"Run the audit again with --lease, set to the length of your lease."}, true
	}
}

// noteUnusedSettings points out a setting of the user's that the log overrides or contradicts.
func (s *Story) noteUnusedSettings() {
	for _, t := range s.Terms {
		lease := s.leaseInLog(t)
		if lease > 0 && s.about.Lease > 0 && (lease-s.about.Lease).Abs() > lease/100 {
			s.notef("--lease is not used for %s, whose log gives a lease of %s", t.Host, timetext.Rough(lease))
			return
		}
		if lease > 0 && s.about.Deadline >= lease {
			s.notef("--deadline must be shorter than the lease of %s that %s logged", timetext.Rough(lease), t.Host)
			return
		}
	}
}
