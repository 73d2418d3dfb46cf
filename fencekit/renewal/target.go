package renewal

import (
	"cmp"
	"time"

	"fence/internal/sliceutil"
)

// tooShort reports whether even no loss at all in the recordings would leave more than the target possible.
func (a *Advice) tooShort() bool {
	for _, c := range a.causesToShow() {
		for i := range c.records {
			if a.isTooShort(c.evidence, &c.records[i]) {
				return true
			}
		}
	}
	return false
}

// causesToShow returns the causes whose recordings must be long enough for the target.
func (a *Advice) causesToShow() []*cause {
	return sliceutil.Where(a.today.causes(), func(c *cause) bool {
		// Pauses add no loss to a lease that every section outlasts, but they can lose any lease that is long enough.
		return !c.exact && (len(c.lost) > 0 || c == &a.today.pauses)
	})
}

// isTooShort is like tooShort for one recording.
func (a *Advice) isTooShort(e *evidence, r *record) bool {
	unseen := e.weightOf(r)
	if r.Fitted {
		unseen *= leastUnseen
	}
	return tally{}.interval(unseen).High > a.Target
}

// doubted reports whether a recording that matters may show too little.
func (a *Advice) doubted() bool {
	return a.Doubts != nil || a.pauses.doubt != "" || a.outages.doubt != "" && a.Lease.Retry > 0
}

// canShow reports whether the recordings can show of any settings that they meet the target.
func (a *Advice) canShow() bool { return !a.tooShort() && !a.doubted() }

// mayShorten reports whether anything speaks for a lease below today's: a recording of what loses such a lease first, which is long
// enough and not in doubt.
func (a *Advice) mayShorten() bool {
	if a.Lease.Retry == 0 && a.Lease.Work.IsZero() || a.Lease.Retry > 0 && a.pauses.records == nil {
		return false
	}
	return a.canShow()
}

// reserve returns the least limit on work to propose, or 0. If a section of one fixed length is too long, the shortest
// limit would exceed it by one step, and the first slower run would lose the lease again.
func (l *Lease) reserve() time.Duration {
	most := l.rules().longestLease()
	if l.Retry > 0 {
		most = l.rules().longestSection()
	}
	if twice := roundUp(2*l.Section, l.step()); l.overruns() && twice <= most {
		return twice
	}
	return 0
}

// propose finds the shortest settings whose upper limit of losses is within the target. Where the recordings cannot show that for any,
// it finds the shortest that survive all that they have. It returns nil where no settings will do.
func (a *Advice) propose() *trial {
	today := a.given.uncut()
	if a.outages.records != nil {
		today.tolerateErrors()
	}
	l := today.searchWorstCase(a.searchFrom)
	if l == nil {
		return nil
	}
	a.ifRuledOut = today.ifRuledOut(l, a.searchFrom)
	return a.try(l, a.samples)
}

// searchFrom is the search of propose, for the system that today has.
func (a *Advice) searchFrom(today *Lease) *Lease {
	canShow := a.canShow()
	meetsWith := func(samples int) func(*Lease) bool {
		return func(l *Lease) bool {
			if today.keepsDeadline() && l.Deadline < today.Deadline {
				return false
			}
			tried := *l
			if a.pauses.records != nil { // the remedy for pauses must not end the proposed lease early
				tried.Lasts -= l.rules().watchdogMargin
			}
			// No other kind of outage loses more leases.
			lost := a.try(&tried, samples).withOutages(unreachable).allLosses()
			if !canShow {
				// Without a recorded loss, only the fitted tails are left in this tally.
				return lost.most.sum == 0 && lost.fitted.heavy.interval(0).High+lost.exact <= a.Target
			}
			return lost.estimate() <= a.Target && lost.interval().High <= a.Target
		}
	}
	from := today.step()
	if !a.mayShorten() {
		from = today.Lasts
	}
	return today.shortest(from, meetsWith(min(few, a.samples)), meetsWith(a.samples))
}

// keepsDeadline reports whether a proposal must not shorten the deadline. If the wait for a release allows two leaders,
// the remedy is a longer lease, because a shorter deadline would survive fewer outages.
func (l *Lease) keepsDeadline() bool { return l.overlaps() && l.releaseWait() > 0 }

// tolerateErrors adds the client option without which no lease survives a failed request, if there is one.
func (l *Lease) tolerateErrors() {
	if b := l.behavior(); b.StopsAtError && !b.Suspends() {
		l.ClientOption = b.Option
	}
}

// shortest returns the shortest sound settings that pass the last test, with a lease of at least from, or nil.
// Earlier tests are cheaper approximations, which give the next one its starting point.
//
// The renewal period stays, unless the system derives it, since it is the load on the lock service. A deadline keeps
// its share of the lease, and a limit on sections its length, unless the test needs more.
func (l *Lease) shortest(from time.Duration, tests ...func(*Lease) bool) *Lease {
	step := l.step()
	vary := func(from, to, guess time.Duration, with func(time.Duration) *Lease) *Lease {
		for _, passes := range tests {
			found, ok := search(from, to, guess, step, func(d time.Duration) bool {
				candidate := with(d)
				return candidate.sound() && passes(candidate)
			})
			if !ok {
				return nil
			}
			guess = found
		}
		return with(guess)
	}
	if l.Retry == 0 {
		from = max(from, l.reserve())
	}
	best := vary(from, l.rules().longestLease(), l.Lasts, func(d time.Duration) *Lease { return l.scaled(d).lax(step) })
	if best == nil || best.second() == nil {
		return best
	}
	most := *best.second()
	least := min(most, max(l.reserve(), roundUp(*l.scaled(best.Lasts).second(), step)))
	return cmp.Or(vary(least, most, least, func(d time.Duration) *Lease {
		other := *best
		*other.second() = d
		return &other
	}), best)
}

// second is the setting besides its length on which the losses of a lease depend, or nil.
func (l *Lease) second() *time.Duration {
	switch {
	case l.Deadline > 0:
		return &l.Deadline
	case l.MaxSection > 0:
		return &l.MaxSection
	}
	return nil
}

// lax makes that setting as long as is safe, and returns l.
func (l *Lease) lax(step time.Duration) *Lease {
	if l.MaxSection > 0 {
		l.MaxSection = l.rules().longestSection().Truncate(step)
	}
	if l.Deadline > 0 {
		room := l.Lasts - l.Retry - l.Timeout - l.noticeDelay() - step
		if l.behavior().ReleasesFirst {
			room /= 2
		}
		l.Deadline = max(1, room.Truncate(step))
		if most := l.rules().longestDeadline; most != nil {
			l.Deadline = max(1, most(l))
		}
	}
	return l
}

// sound reports whether a system takes the settings as they are, and they are safe.
func (l *Lease) sound() bool {
	if l.Validate() != nil || l.rejection() != "" {
		return false
	}
	if shortest := l.rules().shortest; shortest != nil && l.Lasts < shortest(l) {
		return false
	}
	granted, _ := l.granted()
	return granted.Lasts == l.Lasts && granted.Deadline == l.Deadline && granted.Retry == l.Retry &&
		!l.overlaps() && !l.outlasted()
}

// step is that between the settings to be tried: whole seconds, unless today's are finer.
func (l *Lease) step() time.Duration {
	for _, step := range []time.Duration{2 * time.Second, time.Second, 100 * time.Millisecond} {
		if l.Lasts%step == 0 && step <= max(time.Second, l.rules().step) {
			return step
		}
	}
	return time.Millisecond
}

func roundUp(d, step time.Duration) time.Duration { return (d + step - 1).Truncate(step) }

// search returns the least of from, from + step, … up to to that is enough, given that all greater ones are too. It takes the fewer
// tries the better the guess is.
func search(from, to, guess, step time.Duration, enough func(time.Duration) bool) (time.Duration, bool) {
	low, high := from-step, to+step // not enough, and enough
	at := min(max(guess, from), to)
	for stride := step; high-low > step; stride = min(2*stride, longest) {
		if enough(at) {
			high, at = at, at-stride
		} else {
			low, at = at, at+stride
		}
		if at <= low || at >= high {
			at = low + max(step, ((high-low)/2).Truncate(step))
		}
	}
	return high, high <= to
}
