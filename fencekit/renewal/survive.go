package renewal

import (
	"cmp"
	"errors"
	"math"
	"slices"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/internal/usererr"
)

// A Fault is a pause of the holder or an outage of the lock service. If both are set, they happen at different times.
// With neither, the question is whether the lease lasts for its Section.
type Fault struct {
	Pause, Outage time.Duration
	// OutageKind is one of the values of [Question.OutageKind], or "" for all of them.
	OutageKind string

	_ struct{}
}

// Survival is the result of [Lease.Survive].
type Survival struct {
	Lease Lease // the current settings; see [Lease.InForce]
	// Survives reports whether the lease is kept, no matter when the fault begins. It is false if that depends on a
	// limit outside these settings, such as the server's longest session.
	Survives bool
	// Proposed has the shortest safe settings that survive the fault with every kind of outage, and lower no current
	// setting. It is nil if no change is needed, or if no settings will do.
	Proposed *Lease

	Answer   string   // one sentence
	Warnings []string // unsafe settings, settings that the system overrides, and risks that no setting removes
	Proposal string   // introduces the Settings of Proposed, or says why there are none
	Notes    []string // what Proposed costs and where it goes, and what is assumed

	fault    Fault
	isLong   bool   // the lock is assumed to be held throughout the fault
	shortest *Lease // the shortest settings that would do, if the current ones are longer
	defaults *Lease // the preset's timeouts, if they are shorter and would do for the given job
}

// Survive reports whether the lease survives one fault, and finds the shortest settings that do. It needs no recording,
// and gives no rate.
//
// A preset's Section is only an example. If it is unchanged and Work is not set, a lease that is renewed is assumed to
// be held throughout the fault.
func (l *Lease) Survive(f Fault) (*Survival, error) {
	asked := *l
	asked.lenient = true
	if err := errors.Join(asked.Validate(), f.validate(l)); err != nil {
		return nil, err
	}
	isExample := l.Work.IsZero() && l.Section == l.rules().preset.Section
	if !l.Work.IsZero() {
		asked.Section, asked.Work = l.Work.Mean(), dist.Dist{}
	}
	s := &Survival{fault: f, isLong: l.Retry > 0 && (isExample || l.Served || asked.Section == 0)}
	s.Lease, s.Warnings = asked.InForce()
	if why := s.Lease.rejection(); why != "" {
		return nil, usererr.Op("renewal").Errorf("these settings cannot be used. %s", why)
	}
	s.Survives = s.survives(&s.Lease, f.kinds()...)
	base := s.Lease
	if l.rules().mends { // a longer lease has room for the period that the system has cut
		base.Retry = max(base.Retry, l.Retry.Truncate(time.Second))
	}
	s.search(&base)
	if !isExample && s.Survives && s.Proposed == nil {
		s.defaults = s.shorterDefaults()
	}
	s.Answer, s.Proposal, s.Notes = s.answer(), s.proposal(), s.notes()
	if when := s.circumstances(); when != "" {
		s.Warnings = slices.Insert(s.Warnings, 0, when)
	}
	s.Survives = s.Survives && !s.repeatsJob() && s.condition(&s.Lease) == ""
	if isExample && l.LimitsWork() {
		s.Warnings = append(s.Warnings, "This assumes that the work takes "+Span(l.Section)+
			", which is only an example. Give your longest job with --section.")
	}
	if unseen := l.caveats(); unseen != "" {
		s.Warnings = append(s.Warnings, unseen)
	}
	return s, nil
}

func (s *Survival) isJobOnly() bool { return s.fault.Pause == 0 && s.fault.Outage == 0 }

// repeatsJob reports whether the fault can make a job run twice with any settings.
func (s *Survival) repeatsJob() bool { return s.fault.Outage > 0 && s.Lease.rules().redelivers }

// condition returns what a lease needs to survive besides the client's settings, or "".
func (s *Survival) condition(l *Lease) string {
	condition, otherwise := l.requirement()
	if otherwise > 0 && s.survives(l.scaled(otherwise), s.fault.kinds()...) {
		return ""
	}
	return condition
}

// assumption returns what must be true of the client or the service for a lease to survive the outage, or "".
func (s *Survival) assumption(l *Lease) string {
	switch {
	case s.fault.Outage == 0:
		return ""
	case s.retriesTooLate(l):
		return "you use " + l.rules().ticksSince + " or later"
	}
	return l.rules().keptIf
}

// retriesTooLate reports whether an older client misses its deadline if a request fails at the end of the outage.
func (s *Survival) retriesTooLate(l *Lease) bool {
	return l.rules().ticksSince != "" && l.Deadline > 0 && s.fault.OutageKind != string(stalled) &&
		s.fault.Outage+l.Retry >= l.Deadline
}

// shorterDefaults returns the lease with its preset's timeouts, if those are renewed, shorter and sufficient, or nil.
func (s *Survival) shorterDefaults() *Lease {
	l, preset := s.Lease, s.Lease.rules().preset
	l.Lasts, l.Deadline, l.Retry = preset.Lasts, preset.Deadline, preset.Retry
	if l.Retry == 0 || s.Lease.Retry == 0 || l.Lasts >= s.Lease.Lasts || !l.sound() || !s.survives(&l, outageKinds...) {
		return nil
	}
	return &l
}

func (f Fault) validate(l *Lease) error {
	var errs faults
	isEmpty := max(f.Pause, f.Outage, l.Section, l.Work.Mean()) == 0
	errs.add(min(f.Pause, f.Outage) < 0 || isEmpty || max(f.Pause, f.Outage) > longest,
		"a pause or an outage must last more than 0s and at most %.0fh", longest.Hours())
	errs.add(l.Work.Mean() != l.Work.Max() || len(l.Work.Recordings()) > 0,
		"section = %v: must be one duration when you ask about a single pause or outage; "+
			"give the length of your longest job", l.Work)
	f.kinds()[0].check(&errs)
	return errors.Join(errs...)
}

func (f Fault) kinds() []outageKind {
	if f.OutageKind == "" {
		return outageKinds
	}
	return []outageKind{outageKind(f.OutageKind)}
}

// search sets Proposed if a change is needed, and otherwise looks for shorter settings.
func (s *Survival) search(base *Lease) {
	if s.isHarmless() || s.isJobOnly() && s.Survives {
		return
	}
	if s.fault.Outage > 0 {
		base.tolerateErrors()
	}
	survives := func(l *Lease) bool { return s.survives(l, outageKinds...) }
	if !s.Survives || s.Lease.overlaps() {
		// A shorter deadline would trade this fault for another.
		s.Proposed = base.shortest(base.Lasts, func(l *Lease) bool {
			return l.Deadline >= base.Deadline && survives(l)
		})
		return
	}
	l := base.shortest(base.step(), func(l *Lease) bool { return survives(l) && !s.retriesTooLate(l) })
	if l != nil && l.Lasts < base.Lasts {
		s.shortest = l
	}
}

// isHarmless reports whether no fault of this sort loses the current lease, however long it is.
func (s *Survival) isHarmless() bool {
	return s.fault.Pause == 0 && s.fault.Outage > 0 && !s.Lease.overruns() &&
		s.outageLimit(&s.Lease, outageKinds...) == never
}

func (s *Survival) survives(l *Lease, kinds ...outageKind) bool {
	return !l.overruns() && s.survivesPause(l) && s.survivesOutage(l, kinds...)
}

func (s *Survival) survivesPause(l *Lease) bool {
	return s.fault.Pause == 0 || s.fault.Pause < s.pauseLimit(l)
}

func (s *Survival) survivesOutage(l *Lease, kinds ...outageKind) bool {
	return s.fault.Outage == 0 || s.fault.Outage < s.outageLimit(l, kinds...)
}

// pauseLimit returns the shortest pause that can lose a lease.
func (s *Survival) pauseLimit(l *Lease) time.Duration {
	var limit time.Duration
	if l.Retry > 0 {
		limit = l.survivedPause()
	}
	if !s.isLong { // the work may end before it needs a renewal
		limit = max(limit, l.valid()-l.Section)
	}
	if l.MaxSection > 0 {
		limit = min(limit, l.MaxSection-l.Section)
	}
	return max(0, limit)
}

// outageLimit returns the shortest outage of any of the kinds that can lose a lease, or never.
func (s *Survival) outageLimit(l *Lease, kinds ...outageKind) time.Duration {
	limit := never
	for _, kind := range kinds {
		// Each section begins with a whole lease, so a short one needs no renewal.
		if l.Retry > 0 && (s.isLong || l.Section >= min(l.valid(), l.outage(kind, &moment{}).stops())) {
			limit = min(limit, max(0, l.survivedOutage(kind)))
		}
	}
	return limit
}

// Frame returns a row for the current settings, "as it is". A second row has the "proposed" settings, or else the
// "shortest" or the "default" ones that would do. A limit is missing if no fault of that kind loses the lease.
func (s *Survival) Frame() (frame.Frame, error) {
	leases := []*Lease{&s.Lease}
	if other := cmp.Or(s.Proposed, s.shortest, s.defaults); other != nil {
		leases = append(leases, other)
	}
	names := map[*Lease]string{&s.Lease: "as it is", s.Proposed: "proposed", s.shortest: "shortest",
		s.defaults: "default"}
	seconds := func(name, meaning string, value func(*Lease) time.Duration) frame.Column {
		return frame.ColumnOf(name, leases, func(l *Lease) float64 {
			if d := value(l); d != never {
				return float64(d.Milliseconds()) / 1000
			}
			return math.NaN()
		}).WithMeta(frame.Meta{Unit: "s", Meaning: meaning})
	}
	columns := []frame.Column{
		frame.ColumnOf("option", leases, func(l *Lease) string { return names[l] }),
		frame.ColumnOf("survives", leases, func(l *Lease) bool {
			if l == &s.Lease {
				return s.Survives
			}
			return s.survives(l, s.fault.kinds()...) && !s.repeatsJob()
		}),
		seconds("lease_s", "length of the lease", func(l *Lease) time.Duration { return l.Lasts }),
		seconds("leaderless_s", "time without a holder after a crash, median", (*Lease).typicalTakeover),
		seconds("pause_limit_s", "the lease survives shorter pauses", s.pauseLimit),
	}
	for _, kind := range outageKinds {
		columns = append(columns, seconds(string(kind)+"_limit_s",
			"the lease survives shorter outages in which "+kind.condition(),
			func(l *Lease) time.Duration {
				if l.rules().redelivers {
					return 0
				}
				return s.outageLimit(l, kind)
			}))
	}
	f, err := frame.New(append(columns, frame.ColumnOf("settings", leases, (*Lease).settingsLine),
		frame.ColumnOf("settings_where", leases, (*Lease).instructions),
		frame.ColumnOf("two_leaders", leases, (*Lease).overlaps),
		frame.ColumnOf("requires", leases, func(l *Lease) string { return cmp.Or(s.condition(l), s.assumption(l)) }))...)
	return f.WithCaption(paragraph(slices.Concat([]string{s.Answer}, s.Warnings)...)), err
}
