package renewal

import (
	"math"
	"time"
)

// A cause is one way to lose a lease: what is known of it, and the chances that follow, by the length of a stretch.
type cause struct {
	*evidence
	lost    chances                     // the holder loses the lease
	both    chances                     // and is paused or at work when another gets it; the rest are step-downs
	canStop bool                        // there can be step-downs
	often   *rate                       // what losses has found
	stopped chances                     // the holder loses the lease or is suspended; nil if it is never suspended
	without func(time.Duration) float64 // the mean seconds without a holder after a step-down
	// summed has the losses of each recording, if the pauses within a section add up. The chances are then those of a
	// single pause.
	summed map[*course][]loss
}

// incidents returns the rate of the incidents that lose the lease, each weighted by the harm of its length.
func (c *cause) incidents(harm func(time.Duration) float64) rate {
	if c.summed == nil {
		return c.count(c.lost, byIncidents, harm)
	}
	return c.summedRate(func(l loss) float64 { return harm(l.total) })
}

// incidentsWith returns the rate of the incidents in which something follows a loss, given its chance after each.
func (c *cause) incidentsWith(chance func(time.Duration) float64) rate {
	if c.summed == nil { // an incident loses the lease once
		return c.incidents(chance)
	}
	return c.summedRate(func(l loss) float64 { return l.anyOf(chance(l.total)) })
}

func (c *cause) summedRate(harm func(loss) float64) rate {
	return c.rate(func(r *record, of *course) tally { return r.tallyLosses(c.summed[of], harm) })
}

// A trial holds a lease against the evidence.
type trial struct {
	*Lease
	moments               []moment
	pauses, outages, work cause
	crash                 time.Duration // what failover has found
}

// try draws n moments of a lease, and finds the chances to lose it.
func (a *Advice) try(l *Lease, n int) *trial {
	t := &trial{Lease: l, moments: l.moments(n, a.lengths)}
	t.pauses.evidence, t.outages.evidence, t.work.evidence = &a.pauses, &a.outages, &a.work
	t.byPauses()
	if a.outages.records != nil && l.Retry > 0 {
		t.outages = t.byOutages(a.outageKind())
	}
	if l.LimitsWork() {
		// A section that outlasts the lease has lost it, whether or not another replica comes in time to take it.
		t.work.lost, t.work.both = chances{{l.workLimit(), 1}}, from(t.moments, func(m *moment) time.Duration { return m.limit })
	}
	if l.LimitsWork() && a.pauses.records != nil {
		t.bySections(a.lengths)
	}
	return t
}

func (t *trial) causes() []*cause { return []*cause{&t.pauses, &t.outages, &t.work} }

// suspends reports whether the holder can stop working without losing its lease.
func (l *Lease) suspends() bool { return l.behavior().Suspends() && l.Section == 0 }

// byPauses knows two kinds of step-down. The holder wakes up after its lease has ended but before another has it, or it
// is suspended.
func (t *trial) byPauses() {
	c := &t.pauses
	c.both = from(t.moments, t.needs)
	c.lost = c.both
	endsEarlier := !t.Served || t.Delay > 0 || t.behavior().RefusesOverdue || t.suspends()
	c.canStop = t.Section == 0 && !t.lastsUntilTaken() && endsEarlier
	if !c.canStop {
		return
	}
	c.lost = from(t.moments, t.outlives)
	stops := t.outlives
	if t.suspends() {
		stops = func(m *moment) time.Duration { return min(t.givesUp()-m.phase, t.outlives(m)) }
		c.stopped = from(t.moments, stops)
	}
	c.without = t.meanByLength(stops, func(m *moment, pause time.Duration) time.Duration {
		if pause < t.outlives(m) {
			return pause + m.reconnect
		}
		return m.taken
	})
}

// failover is how long there is no holder after a crash, in half of all cases.
func (t *trial) failover() time.Duration {
	if t.crash == 0 {
		t.crash = from(t.moments, func(m *moment) time.Duration { return m.taken }).quantile(0.5) + t.rebalance()
	}
	return t.crash
}

// rebalance is the median time until the last of the other replicas has finished its work, if a takeover waits for it.
func (t *trial) rebalance() time.Duration {
	if !t.behavior().Rebalances {
		return 0
	}
	rests := from(t.moments, func(m *moment) time.Duration { return min(m.rest, t.MaxSection) })
	return rests.quantile(math.Pow(0.5, 1/float64(t.standbys())))
}

// losses is how often a cause loses the lease, in whichever way.
func (t *trial) losses(c *cause) rate {
	if len(c.lost) == 0 {
		return rate{}
	}
	if c.often == nil {
		c.often = new(c.incidents(always))
	}
	return *c.often
}

func (t *trial) allLosses() (r rate) {
	for _, c := range t.causes() {
		r = r.plus(t.losses(c))
	}
	return r
}

// withOutages returns the trial for another kind of outage.
func (t *trial) withOutages(kind outageKind) *trial {
	other := *t
	if t.outages.canStop {
		other.outages = t.byOutages(kind)
	}
	return &other
}

// share is that of the losses by stretches of some length which also do another harm.
func (c *cause) share(harm chances, lasts time.Duration) float64 {
	if len(harm) > 0 && len(c.lost) > 0 && &harm[0] == &c.lost[0] {
		return 1
	}
	if lost := c.lost.of(lasts); lost > 0 {
		return min(1, harm.of(lasts)/lost)
	}
	return 0
}

// late is how often a cause leaves two holders in such a way that a write is late. Sent is the chance of that after a stretch.
func (t *trial) late(c *cause, both chances, sent func(time.Duration) float64) rate {
	if len(both) == 0 {
		return rate{}
	}
	r := c.incidentsWith(func(d time.Duration) float64 { return c.share(both, d) * sent(d) })
	r.heaviest *= sent(Year) // a longer pause is likelier to have a write fall due
	r.fitted.heaviest *= sent(Year)
	return r
}

// stepDowns is how often a holder gives up or learns of its loss before another has the lease, and for how many seconds a year there
// is then none.
func (t *trial) stepDowns() (r rate, seconds float64) {
	for _, c := range t.causes() {
		if !c.canStop {
			continue
		}
		stops := *c
		if c.stopped != nil {
			stops.lost = c.stopped
		}
		alone := func(d time.Duration) float64 { return 1 - stops.share(c.both, d) }
		without := func(d time.Duration) float64 {
			if alone(d) == 0 { // even if the stretch is unbounded
				return 0
			}
			return alone(d) * c.without(d)
		}
		r = r.plus(c.count(stops.lost, byIncidents, alone))
		seconds += c.estimate(stops.lost, byStretches, without)
	}
	return r, seconds
}

// lingers is how long a holder writes on that has lost its lease, after a pause of some length.
func (t *trial) lingers(pause time.Duration) time.Duration {
	switch {
	case t.rules().notices > 0:
		return t.rules().notices
	case t.Deadline > 0:
		return t.Deadline + t.Timeout
	case t.Section == 0:
		return noticed
	}
	var seconds, weights float64
	for i := range t.moments {
		if m := &t.moments[i]; t.needs(m) <= pause {
			taken := m.meanwhile()
			seconds += float64(m.weight * max(m.rest-taken, min(m.rest, pause+m.rest-taken)).Seconds())
			weights += m.weight
		}
	}
	if weights == 0 {
		return t.Section / 2
	}
	return time.Duration(seconds / weights * float64(time.Second))
}

// noticed is how long a process that wakes up needs to learn that its lease is gone: two requests to the lock service.
const noticed = 20 * time.Millisecond
