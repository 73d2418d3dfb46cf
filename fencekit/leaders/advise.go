package leaders

import (
	"cmp"
	"fmt"
	"slices"
	"sync"
	"time"

	"fence/fencekit/renewal"
	"fence/internal/textutil"
	"fence/internal/timetext"
)

// defaultPreset is the preset that fence advise uses if none is given.
const defaultPreset = "kubernetes"

const openShiftPreset = "openshift"

// advise sets the command that finds better settings, if fence advise has a model of the lease.
func (q inquiry) advise() {
	switch {
	case q.Cause == Outlasted && q.a.lapse == 0:
		q.adviseOnSection()
	case q.preset == "" && q.program().Secondary:
	case q.Cause == Silent, q.Cause == Unreachable && q.failedTooLate():
		q.adviseOnFault("pause")
	case q.Cause == SlowDisk:
		q.adviseOnFault("outage")
	case q.Cause == Unreachable && !q.mayBePause:
		q.fault = q.diagnosis().outage()
		q.adviseOnFault("outage")
	}
}

// adviseOnFault sets the command for a pause or an outage.
func (q inquiry) adviseOnFault(fault string) {
	flags, guessed, ok := q.timing.flags()
	conflict := q.longFailures()
	if q.isRefuted {
		conflict = q.conflict
	} else if !ok && q.retry > 0 && q.preset != "" {
		conflict = "they do not allow renewals that are " + timetext.Rough(q.retry) + " apart"
	}
	if conflict != "" {
		q.askForSettings(conflict)
	}
	if conflict != "" || !ok {
		return
	}
	if q.preset != openShiftPreset && q.showsReleaseOnCancel() {
		flags += " --client-option release-on-cancel"
	}
	if section := q.timing.guessSection(); section > 0 {
		flags += " --section " + textutil.Duration(section)
		guessed = append(guessed, "--section")
	}
	length, intro := q.faultToAsk(fault)
	switch {
	case guessed != nil:
		intro += ", replace the guessed " + textutil.Join(guessed, "and") + " with yours, and run"
	case q.lease == 0:
		intro += ", add your --lease, and run"
	case q.fault > 0:
		intro += ", run"
	case q.preset == "":
		intro += ", and run"
	}
	if q.preset == "" {
		intro += " this model of client-go"
	}
	q.adviseIntro = intro
	q.Advise = "fence advise" + flags + " --" + fault + "s " + textutil.Duration(length)
}

// faultToAsk returns the length of the fault for the command, and the words that introduce it. Few users have a
// recording, so if the log does not show both ends of the fault, the length is a starting point for their estimate.
func (q inquiry) faultToAsk(fault string) (length time.Duration, intro string) {
	switch {
	case q.fault == 0 && q.Cause == Unreachable && !q.failedTooLate() && q.deadline > 0 && q.a.Ending == Lost:
		// It tried for that long.
		return roundUp(q.deadline), "The outage lasted at least " + timetext.Rough(q.deadline) + ". Try your estimate"
	case q.fault == 0:
		length = cmp.Or(q.lease, presetLease(q.preset).Lasts)
		if q.wasOvertaken() { // the lease ran out before the overlap began
			length += max(0, q.a.lostAt()-q.At)
		}
		return roundUp(length), "The " + fault + "'s length is unknown. Try your estimate"
	case !q.Proven:
		fault = "suspected " + fault
	}
	if len(q.Changes) > 1 {
		fault += " around " + q.When(q.a.lostAt())
	}
	next := "For settings that survive it"
	if q.condition != "" {
		next = "If your lease is not " + timetext.Rough(q.lease) + ", run the audit again with --lease. Otherwise"
	}
	return roundUp(q.fault), fmt.Sprintf("The %s lasted up to %s. %s", fault, timetext.Rough(roundUp(q.fault)), next)
}

// askForSettings replaces the command, whose answer would be about settings that the log contradicts.
func (q inquiry) askForSettings(conflict string) {
	flags := "--lease"
	if q.deadline > 0 {
		flags += " and --deadline"
	}
	q.Because += " The settings are in doubt: " + conflict + "."
	q.Remedy = slices.Insert(q.Remedy, min(1, len(q.Remedy)),
		"Look up your settings, and run the audit again with "+flags+".")
}

// roundUp rounds a duration up to a second, or to a tenth of a second if it is short.
func roundUp(d time.Duration) time.Duration {
	unit := time.Second
	if d < 5*time.Second {
		unit /= 10
	}
	return (d + unit - 1).Truncate(unit)
}

// adviseOnSection sets the command for a job that ran for longer than its lease. That takes a preset whose lease is
// never renewed.
func (q inquiry) adviseOnSection() {
	g := timing{preset: q.preset, lease: cmp.Or(q.lease.Round(time.Second), q.lease), knowsLease: true}
	if presetLease(g.preset).Retry > 0 {
		g.preset = "shedlock"
	}
	if flags, _, ok := g.flags(); ok {
		section := textutil.Duration(roundUp(q.a.To - q.a.From))
		q.Advise = "fence advise" + flags + " --section " + section + " --target 1/year"
		q.adviseIntro = "To choose a lease, run"
	}
}

var (
	readPresets sync.Once
	presets     []renewal.Preset
)

// presetLease returns the settings of a preset, or those that fence advise uses without one.
func presetLease(name string) renewal.Lease {
	name = cmp.Or(name, defaultPreset)
	readPresets.Do(func() { presets = renewal.Presets() })
	i := slices.IndexFunc(presets, func(p renewal.Preset) bool { return p.Name == name })
	return presets[max(i, 0)].Lease // a stored log may name any preset
}

// flags returns the flags of fence advise for the preset and the settings, each after a space. Settings that are not
// known and do not fit the others are scaled with the lease, which is a guess. The last result is false if the preset
// allows no such settings.
func (g timing) flags() (flags string, guessed []string, ok bool) {
	preset := presetLease(g.preset)
	l := preset
	l.Lasts = cmp.Or(g.lease, l.Lasts)
	l.Section = min(l.Section, l.Lasts/2) // with a target, advise accepts any section
	if l.Renewals > 0 {
		l.Retry = l.Lasts / time.Duration(l.Renewals)
	}
	if g.knowsDeadline && preset.Deadline > 0 {
		l.Deadline = g.deadline
	}
	// A renewal also takes time, so a small difference shows no other setting.
	hasOwnRetry := g.preset != "" && l.Renewals == 0 && g.retry > 0 && (g.retry-l.Retry).Abs() > l.Retry/10
	if hasOwnRetry {
		l.Retry = g.retry
	}
	if g.conflict != "" {
		guessed = append(guessed, "--lease")
	}
	isScaled := l.Validate() != nil
	if isScaled && !g.knowsDeadline {
		l.Deadline = scaled(preset.Deadline, l.Lasts.Truncate(time.Second), preset.Lasts) // client-go counts seconds
	}
	if g.preset != "" {
		flags = " --preset " + g.preset
	}
	if g.knowsLease || g.conflict != "" {
		flags += " --lease " + textutil.Duration(l.Lasts)
	}
	if l.Deadline != preset.Deadline {
		flags += " --deadline " + textutil.Duration(l.Deadline)
		if !g.knowsDeadline {
			guessed = append(guessed, "--deadline")
		}
	}
	if isScaled && !hasOwnRetry {
		l.Retry = min(scaled(preset.Retry, l.Lasts, preset.Lasts), cmp.Or(l.Deadline/2, Never))
		guessed = append(guessed, "--retry")
	}
	if isScaled || hasOwnRetry {
		flags += " --retry " + textutil.Duration(l.Retry)
	}
	return flags, guessed, l.Validate() == nil
}

// guessSection returns a length of job that fits the lease, or 0 if the preset's example job fits. For a single fault,
// fence advise requires --section if that example is too long.
func (g timing) guessSection() time.Duration {
	l := presetLease(g.preset)
	l.Lasts = cmp.Or(g.lease, l.Lasts)
	if !l.LimitsWork() || l.Section < cmp.Or(l.MaxSection, l.Lasts) {
		return 0
	}
	return l.Lasts / 2
}

// scaled returns d × to / from, rounded down to a value that is easy to read.
func scaled(d, to, from time.Duration) time.Duration {
	d = time.Duration(float64(d) * float64(to) / float64(from))
	return cmp.Or(d.Truncate(100*time.Millisecond), d.Truncate(time.Millisecond))
}
