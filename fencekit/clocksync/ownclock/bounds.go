package ownclock

import "math"

var inf = math.Inf(1)

// A point is one end of a message. Times are nanoseconds in floats, so that a bound that is not known is infinite.
type point struct {
	machine   *machine
	event     int     // in the log
	own       float64 // what the machine's clock showed
	peer      *point  // the other end
	receives  bool
	low, high float64 // bounds on the machine's offset from the reference at this event
	rough     float64 // in traces: the reference's time, give or take the delay of a message
	// age is how long the point's span has run. Many tracers read the wall clock only at the start of a span and add monotonic time,
	// so the timestamp may show the clock as it was that long ago.
	age float64
}

// earliest and latest bound what the reference's clock showed at the event.
func (p *point) earliest() float64 { return p.own - p.high }
func (p *point) latest() float64   { return p.own - p.low }

// offset is the middle of the bounds, or the one bound that there is.
func (p *point) offset() float64 {
	switch {
	case !finite(p.low):
		return p.high
	case !finite(p.high):
		return p.low
	}
	return (p.low + p.high) / 2
}

// A stretch is a run of points between which the clock need not have jumped.
type stretch struct {
	points []*point
	jump   float64 // the least size of the jump before it, negative if it went back; NaN for the first stretch
	before *point  // the last point that is known to precede that jump
	after  *point  // the first that is known to follow it
}

// A solver narrows the bounds of one machine's points, in time linear in their number.
type solver struct {
	drift   float64 // how far the offset may move in a unit of time
	ordered bool    // the points are in the order in which they happened; in a trace they are only nearly so
}

// slack is how far the offset can drift between two points.
func (s solver) slack(a, b *point) float64 { return float64(s.drift * math.Abs(b.own-a.own)) }

// gap is the part of the change of offset from a to b that drift cannot explain. The time between them is measured by the clock that
// jumped, so the slack may be short by the drift over the jump itself.
func (s solver) gap(a, b *point) float64 {
	slack := s.slack(a, b)
	return (max(0, b.low-a.high-slack) - max(0, a.low-b.high-slack)) / (1 + s.drift)
}

// narrow gives p the bounds that follow from those of its neighbour.
func (s solver) narrow(p, neighbour *point) {
	slack := s.slack(p, neighbour)
	p.low, p.high = max(p.low, neighbour.low-slack), min(p.high, neighbour.high+slack)
}

// fellBack is by how much the clock itself ran backwards from a to b, as a negative number, or 0.
func (s solver) fellBack(a, b *point) float64 {
	if !s.ordered {
		return 0
	}
	return min(0, b.own-a.own+float64(b.machine.resolution))
}

// conflict finds the first point that contradicts an earlier one, and the last such earlier one. The clock jumped between them.
// Without a conflict, after is the number of points.
func (s solver) conflict(points []*point) (before, after int, jump float64) {
	known := *points[0]
	for after = 1; after < len(points); after++ {
		p := *points[after]
		if jump = s.fellBack(&known, &p); jump != 0 {
			return after - 1, after, jump
		}
		if jump = s.gap(&known, &p); jump != 0 {
			for before = after - 1; before > 0 && s.gap(points[before], &p) == 0; {
				before--
			}
			return before, after, jump
		}
		s.narrow(&p, &known)
		known = p
	}
	return after - 1, after, 0
}

// solve cuts the points into as few stretches as possible, and narrows the bounds within each.
func (s solver) solve(points []*point) (all []stretch) {
	next := stretch{jump: math.NaN()}
	for {
		before, after, jump := s.conflict(points)
		for i := 1; i <= before; i++ {
			s.narrow(points[i], points[i-1])
		}
		for i := before; i > 0; i-- {
			s.narrow(points[i-1], points[i])
		}
		if next.before != nil {
			if better := s.gap(next.before, points[0]); better/next.jump > 1 {
				next.jump = better
			}
		}
		if after == len(points) {
			next.points = points
			return append(all, next)
		}
		last, first := *points[before], *points[after] // copies, which keep their bounds
		if !s.ordered {
			before, after = widen(points, before, after)
		}
		for _, p := range points[before+1 : after] {
			p.low, p.high = -inf, inf // it may be on either side of the jump
		}
		next.points, points = points[:before+1], points[after:]
		all, next = append(all, next), stretch{jump: jump, before: &last, after: &first}
	}
}

// from and to bound the time of the jump before a stretch, by the reference's clock.
func (s solver) from(x stretch) float64 {
	return x.before.earliest() - float64(x.before.age*(1+s.drift))
}
func (s solver) to(x stretch) float64 {
	return x.after.own - x.points[0].low + s.slack(x.after, x.points[0])
}

// widen moves the points on both sides of a jump in a trace away from it, by twice the longest span and delay so far. Nearer points
// may be in the wrong order: they would get the bounds of the other side, or look like a jump in the other direction.
func widen(points []*point, before, after int) (int, int) {
	longest := quantile(points[:before+1], 1, func(p *point) float64 { return p.age + max(p.latest()-p.rough, p.rough-p.earliest()) })
	at := points[after].rough
	for before > 0 && points[before].rough > at-2*longest {
		before--
	}
	for after < len(points)-1 && points[after].rough < at+2*longest {
		after++
	}
	return before, after
}
