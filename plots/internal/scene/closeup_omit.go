package scene

import (
	"slices"
	"time"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// A close-up omits an event only if every write in its window has the same outcome without it.

// overlaps reports whether a span does more than touch the window.
func (b *leaseBuilder) overlaps(s trace.Span) bool { return s.From < b.whole.To && s.To > b.whole.From }

// cast returns the clients that a close-up shows, in the order of their holds.
func (b *leaseBuilder) cast() (clients []string) {
	w, story := b.whole, b.whole.Story()
	for i := range story.Beliefs {
		if x := &story.Beliefs[i]; b.overlaps(x.Span) {
			clients = append(clients, x.Actor)
		}
	}
	for i := range story.Leases {
		if x := &story.Leases[i]; b.overlaps(x.Span) {
			clients = append(clients, x.Holder)
		}
	}
	for i := range story.Arrivals {
		if x := &story.Arrivals[i]; w.Has(x.Seq) && b.showsWrite(x) {
			clients = append(clients, x.By)
		}
	}
	for _, c := range story.Checks {
		if w.Has(c.Seq) && b.matters(c) {
			clients = append(clients, c.Actor)
		}
	}
	for _, n := range b.o.notes {
		clients = append(clients, n.Actor)
	}
	return sliceutil.Where(sliceutil.Distinct(clients), b.isClient)
}

// showsWrite reports whether a close-up shows a write. A window that begins with a grant also has the write that ended
// the hold before. That matters only to a later write whose token or lease is no newer.
func (b *leaseBuilder) showsWrite(x *trace.Arrival) bool {
	w := b.whole
	return x.At > w.From || slices.ContainsFunc(w.Story().Arrivals, func(later trace.Arrival) bool {
		return later.Seq > x.Seq && w.Has(later.Seq) && (later.TokenNumber <= x.TokenNumber || later.Lease <= x.Lease)
	})
}

// lastLease returns the newest lease of a client at an instant, live or not.
func (b *leaseBuilder) lastLease(client string, at time.Duration) (last trace.Lease) {
	for _, x := range b.whole.Story().Leases {
		if x.Holder == client && x.From <= at {
			last = x
		}
	}
	return last
}

// matters reports whether a check aborts a write, lets a write pass that comes late, or depends on a wrong clock.
func (b *leaseBuilder) matters(c trace.Check) bool {
	isLate := func(x trace.Arrival) bool { return x.ID == c.ID && !x.Live }
	isMisled := c.Told && b.lastLease(c.Actor, c.At).Until-c.At <= c.Margin
	return c.Aborted || isMisled || b.decidingSteps(c) != nil || slices.ContainsFunc(b.whole.Story().Arrivals, isLate)
}

// decides reports whether a check in the window depends on a clock step.
func (b *leaseBuilder) decides(step trace.ClockStep) bool {
	return b.whole.Has(step.Seq) && slices.ContainsFunc(b.whole.Story().Checks, func(c trace.Check) bool {
		return b.whole.Has(c.Seq) && slices.Contains(b.decidingSteps(c), step)
	})
}

// decidingSteps returns the clock steps between a check and its grant, if it would decide otherwise without some of
// them, and nil if not.
func (b *leaseBuilder) decidingSteps(c trace.Check) (steps []trace.ClockStep) {
	if b.trial.Clock == "monotonic" {
		return nil
	}
	granted := b.lastLease(c.Actor, c.At).From
	least, most := c.Remaining, c.Remaining // what the client would see without the steps in one direction
	for _, s := range b.whole.Story().Steps {
		if s.Actor == c.Actor && granted < s.At && s.At <= c.At {
			steps = append(steps, s)
			least += min(0, s.By)
			most += max(0, s.By)
		}
	}
	if least > c.Margin || most <= c.Margin {
		return nil
	}
	return steps
}
