package renewal

import (
	"cmp"
	"slices"
	"sort"
	"time"

	"fence/fencekit/dist"
)

const never time.Duration = 1<<63 - 1

// A moment is an instant of a hold at which the renewals stop, with all that chance decides about what follows.
type moment struct {
	weight  float64
	phase   time.Duration // since the last renewal
	taken   time.Duration // until another replica has the lease, if no renewal comes
	section time.Duration // how long the section takes that is under way; 0 where a holder stops that has lost its lease
	rest    time.Duration // what is left of it
	limit   time.Duration // after so much of a section another has the lease, renewed or not

	due       time.Duration // until the next renewal
	reconnect time.Duration // how long a suspended holder needs to connect again
	// informed is like taken, for the replicas that have already seen the last renewal. It may be never.
	informed time.Duration
}

// A length is one that sections have, and their share that has it.
type length struct {
	lasts time.Duration
	share float64
}

// lengths cuts the sections into classes, the finer the longer they are: one job in a million may decide the answer, and drawing
// would miss it.
func (l *Lease) lengths() []length {
	const width = 0.005
	if l.Work.IsZero() {
		return []length{{l.Section, 1}}
	}
	// A fitted tail belongs to the sections that are too long by themselves; see [Lease.jobs].
	return classesOf(l.Work.Unfitted().Tail(), width)
}

// classesOf cuts a distribution into classes, the shortest first. Each has the share width of what is left.
func classesOf(tail func(time.Duration) float64, width float64) (all []length) {
	const rarest = 1e-10
	var lasts time.Duration
	for longer := 1.0; longer > rarest; longer *= 1 - width {
		for high := 10 * longest; lasts < high; { // the length in the middle of the class
			if middle := (lasts + high) / 2; tail(middle) > longer*(2-width)/2 {
				lasts = middle + 1
			} else {
				high = middle
			}
		}
		if len(all) == 0 || all[len(all)-1].lasts != lasts {
			all = append(all, length{lasts: lasts})
		}
		all[len(all)-1].share += float64(longer * width)
	}
	return all
}

// look returns the time between two attempts of a waiting replica.
func (l *Lease) look() dist.Dist {
	if l.Look.IsZero() {
		return dist.Must(dist.Uniform(l.Retry, l.Retry+l.Retry*6/5))
	}
	return l.Look
}

// moments draws about n of them. A section that takes twice as long is hit twice as often.
func (l *Lease) moments(n int, lengths []length) []moment {
	look := l.look()
	s, all := dist.NewStream(1, "renewal"), make([]moment, 0, n+len(lengths))
	for len(all) < n {
		for _, c := range lengths {
			m := l.moment(&s, &look, c.lasts)
			if m.weight = 1; len(lengths) > 1 {
				m.weight = c.share * c.lasts.Seconds()
			}
			all = append(all, m)
		}
	}
	return all
}

func (l *Lease) moment(s *dist.Stream, look *dist.Dist, section time.Duration) moment {
	upTo := func(d time.Duration) time.Duration { return time.Duration(s.Float64() * float64(d)) }
	m, b, period := moment{section: section, limit: never}, l.behavior(), l.Retry
	if b.Lag > 0 {
		period += upTo(b.Lag)
		for upTo(l.Retry+b.Lag) > period { // a longer period is hit more often
			period = l.Retry + upTo(b.Lag)
		}
	}
	if b.Suspends() {
		m.reconnect = b.Reconnect.At(s.Float64())
	}
	if section > 0 {
		m.rest = section - upTo(section)
	}
	switch done := section - m.rest; {
	case l.Retry == 0:
		m.phase = done
	case section > 0 && !l.Served: // each section begins with a whole lease, while a session goes on across them
		m.phase = done % l.Retry
	default:
		m.phase = upTo(period)
	}
	taken, informed := l.takeover(s, look, m.phase)
	m.due, m.taken, m.informed = period-m.phase, taken-m.phase, informed-m.phase
	if l.Retry == 0 {
		m.limit = taken
	}
	if l.MaxSection > 0 {
		m.limit = min(m.limit, l.MaxSection)
	}
	return m
}

// takeover draws the time from the last renewal until another replica has the lease. The second result counts only
// the replicas that know of that renewal by the time phase.
func (l *Lease) takeover(s *dist.Stream, look *dist.Dist, phase time.Duration) (taken, informed time.Duration) {
	if l.wakesWaiters() {
		return l.Lasts + l.delayOfWoken(), l.Lasts + l.delayOfWoken()
	}
	taken, informed = never, never
	waiting, mean := l.standbys(), look.Mean()
	if l.Served {
		waiting = 1
	}
	for range waiting {
		at := next(s, look, 0, mean)
		free, knows := l.Lasts+l.Delay, !l.Seen || at < phase
		if l.Seen {
			free += at
		}
		if free-at > 50*mean { // its phase is as good as any by then
			at = next(s, look, free, mean)
		}
		for at < free {
			at += look.Draw(s)
		}
		taken = min(taken, at)
		if knows {
			informed = min(informed, at)
		}
	}
	return taken, informed
}

// wakesWaiters reports whether the waiting replicas make an attempt at the instant when the lease ends.
func (l *Lease) wakesWaiters() bool {
	return l.behavior().Waiting == Woken && !l.Served && !l.Seen
}

// delayOfWoken returns how long a lock-delay holds up a replica that is woken when the lease ends.
func (l *Lease) delayOfWoken() time.Duration {
	if l.Delay <= time.Millisecond { // it is over before the first attempt arrives
		return l.Delay
	}
	return roundUp(l.Delay, l.look().Mean())
}

// next draws the first look after an instant of one who has been looking for long.
func next(s *dist.Stream, look *dist.Dist, after, mean time.Duration) time.Duration {
	at := after - time.Duration((10+s.Float64())*float64(mean))
	for at < after {
		at += look.Draw(s)
	}
	return at
}

// lastsUntilTaken reports whether a late renewal succeeds as long as no other replica has taken the lease.
func (l *Lease) lastsUntilTaken() bool { return l.Seen && !l.behavior().dropsExpired }

// ends is how long after a moment a renewal comes too late, whether or not another has the lease by then.
func (l *Lease) ends(m *moment) time.Duration {
	switch {
	case l.lastsUntilTaken():
		return m.taken
	case l.Served && !l.behavior().RefusesOverdue:
		return m.taken - l.Delay
	}
	return l.Lasts - m.phase
}

// outlives is how long a pause must be for the holder's next renewal to come too late.
func (l *Lease) outlives(m *moment) time.Duration {
	if m.reconnect == 0 {
		return l.ends(m)
	}
	connected := min(l.givesUp()-m.phase, l.ends(m)) // after a shorter pause it need not reconnect
	return max(l.ends(m)-m.reconnect, connected)
}

// needs is how long a pause must be for another replica to get the lease while the holder is paused or still at work. It is not
// above 0 where the section is too long by itself.
func (l *Lease) needs(m *moment) time.Duration {
	return min(l.needsAtOnce(m), m.limit-m.section)
}

// needsAtOnce is like needs, but ignores the limit on sections.
func (l *Lease) needsAtOnce(m *moment) time.Duration { return max(l.outlives(m), m.taken-m.rest) }

// meanwhile is how long a pause must be for another replica to get the lease before it is over.
func (m *moment) meanwhile() time.Duration { return min(m.taken, m.limit-(m.section-m.rest)) }

// chances is a chance by the length of a stretch: it holds from a step to the next, and is 0 before the first.
type chances []step

type step struct {
	from   time.Duration
	chance float64
}

// chancesOf is the share of the moments at which a stretch does some harm, given the lengths that do: from one to below another.
func chancesOf(moments []moment, harms func(*moment) (from, to time.Duration)) chances {
	c, total := make(chances, 0, len(moments)), 0.0
	for i := range moments {
		m := &moments[i]
		total += m.weight
		if from, to := harms(m); from < to && m.weight > 0 {
			if c = append(c, step{from, m.weight}); to != never {
				c = append(c, step{to, -m.weight})
			}
		}
	}
	sortSteps(c)
	sum, open := 0.0, 0
	for i, s := range c {
		if sum, open = sum+s.chance, open+cmp.Compare(s.chance, 0); open == 0 {
			sum = 0 // and not what rounding has left
		}
		if c[i].chance = sum / total; c[i].chance > 1-1e-12 {
			c[i].chance = 1
		}
	}
	return c
}

// sortSteps sorts by length. Sorting dominates the time of Advise, so steps of equal weight get a radix sort. With
// unequal weights, its different order of ties would change how their sum is rounded.
func sortSteps(steps []step) {
	var varying time.Duration // the bits in which the lengths differ
	for _, s := range steps {
		if s.chance != steps[0].chance || s.from < 0 {
			slices.SortFunc(steps, func(a, b step) int { return cmp.Compare(a.from, b.from) })
			return
		}
		varying |= s.from ^ steps[0].from
	}
	lengths := make([]time.Duration, len(steps))
	for shift := 0; varying>>shift != 0; shift += 8 {
		var starts [257]int
		for i, s := range steps {
			lengths[i] = s.from
			starts[s.from>>shift&0xff+1]++
		}
		for digit := range 256 {
			starts[digit+1] += starts[digit]
		}
		for _, d := range lengths {
			digit := d >> shift & 0xff
			steps[starts[digit]].from = d
			starts[digit]++
		}
	}
}

// from is chancesOf for harm that every longer stretch does too. Moments that need no stretch at all do not count.
func from(moments []moment, needs func(*moment) time.Duration) chances {
	return chancesOf(moments, func(m *moment) (from, to time.Duration) {
		if d := needs(m); d > 0 {
			return d, never
		}
		return 0, 0
	})
}

func (c chances) of(lasts time.Duration) float64 {
	switch {
	case len(c) == 0 || lasts < c[0].from:
		return 0
	case lasts >= c[len(c)-1].from:
		return c[len(c)-1].chance
	}
	for len(c) > 1 { // sort.Search would take twice as long, for each of a million pauses
		if half := len(c) / 2; c[half].from <= lasts {
			c = c[half:]
		} else {
			c = c[:half]
		}
	}
	return c[0].chance
}

// least is the shortest length that has a chance.
func (c chances) least() time.Duration {
	if len(c) == 0 {
		return never
	}
	return c[0].from
}

// quantile is the length at which chances that only rise pass a share of their last.
func (c chances) quantile(share float64) time.Duration {
	if len(c) == 0 {
		return 0
	}
	return c[sort.Search(len(c)-1, func(i int) bool { return c[i].chance > share*c[len(c)-1].chance })].from
}

// Curve is the chance that a pause loses the lease to another replica, by its length: the lengths that were needed, the shortest
// first. They are 0 for sections that outlast the lease by themselves.
type Curve []time.Duration

// Curve draws how long a pause must be, so many times. The lease must be valid. Other packages check
// their simulations against it.
func (l *Lease) Curve(n int) Curve {
	needed := chancesOf(l.moments(n, l.lengths()), func(m *moment) (from, to time.Duration) { return max(0, l.needs(m)), never })
	c := make(Curve, n)
	for i := range c {
		c[i] = needed.quantile((float64(i) + 0.5) / float64(n))
	}
	return c
}

// Loses returns the chance that a pause of that length loses the lease.
func (c Curve) Loses(pause time.Duration) float64 {
	n, _ := slices.BinarySearch(c, pause+1)
	return float64(n) / float64(len(c))
}
