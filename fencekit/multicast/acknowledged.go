package multicast

import (
	"cmp"
	"fmt"
	"slices"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// stamped is a message with its Lamport time, and ack says that its sender has received one.
type (
	stamped struct {
		Post
		Time uint64
	}
	ack struct{ Of Post }
)

func (s stamped) String() string { return fmt.Sprintf("post(%d)", s.Time) }
func (ack) Type() string         { return "ack" }

// compare is the order of delivery.
func (s stamped) compare(o stamped) int {
	return cmp.Or(cmp.Compare(s.Time, o.Time), cmp.Compare(s.By, o.By))
}

// acknowledged delivers messages by their Lamport time, and at the same time by sender. The first of the queue is delivered when all
// have acknowledged it. Nothing earlier can come after that: whoever has acknowledged it stamps later messages with a later time, and
// its earlier ones came before the acknowledgement, if channels keep their order.
type acknowledged struct {
	impatient bool // the twin's fault: it waits for no acknowledgement

	clock uint64
	queue []stamped
	acks  []acks
}

// acks are those of one message, which may arrive before it.
type acks struct {
	of Post
	n  int
}

func (a *acknowledged) Multicast(env *sim.Env, m *Member, p Post) {
	a.clock++
	m.ToAll(env, stamped{p, a.clock})
}

func (a *acknowledged) Receive(env *sim.Env, m *Member, from sim.NodeID, x sim.Message) {
	switch x := x.(type) {
	case stamped:
		a.clock = max(a.clock, x.Time)
		a.queue = append(a.queue, x)
		if x.By != env.Self() && env.Explains() {
			a.sayOrder(env, m)
		}
		m.ToAll(env, ack{x.Post}, trace.S("acks", m.lesson.name(env, x.Post)))
	case ack:
		if n := a.count(x.Of); env.Explains() && !a.impatient && (from != env.Self() || n == m.size) {
			a.sayAcks(env, m, x.Of, n)
		}
	}
	a.deliver(env, m)
	if env.Explains() {
		showHeld(env, m, slices.SortedFunc(slices.Values(a.queue), stamped.compare))
	}
}

// sayOrder says why the first of the queue is the first.
func (a *acknowledged) sayOrder(env *sim.Env, m *Member) {
	if q := slices.SortedFunc(slices.Values(a.queue), stamped.compare); len(q) > 1 {
		env.Say("(%d,%v) < (%d,%v): %s first", q[0].Time, q[0].By, q[1].Time, q[1].By, m.said(env, q[0].Post))
	}
}

// sayAcks says how many acknowledgements a message has, and why all of them are not enough if another is before it.
func (a *acknowledged) sayAcks(env *sim.Env, m *Member, of Post, n int) {
	env.Say("%s: %d of %d acks", m.said(env, of), n, m.size)
	if n == m.size && len(a.queue) > 0 {
		if first := slices.MinFunc(a.queue, stamped.compare); first.Post != of {
			env.Say("but %s is first", m.said(env, first.Post))
		}
	}
}

// deliver delivers from the head of the queue what all have acknowledged.
func (a *acknowledged) deliver(env *sim.Env, m *Member) {
	for len(a.queue) > 0 {
		first := slices.MinFunc(a.queue, stamped.compare)
		all := acks{first.Post, m.size}
		if !a.impatient && !slices.Contains(a.acks, all) {
			return
		}
		a.queue = slices.DeleteFunc(a.queue, func(s stamped) bool { return s == first })
		a.acks = slices.DeleteFunc(a.acks, func(x acks) bool { return x == all })
		if a.impatient {
			env.Say("waits for no ack")
		}
		m.Deliver(env, first.Post)
	}
}

// count counts an acknowledgement, and returns how many its message has.
func (a *acknowledged) count(of Post) int {
	i := slices.IndexFunc(a.acks, func(x acks) bool { return x.of == of })
	if i < 0 {
		i, a.acks = len(a.acks), append(a.acks, acks{of: of})
	}
	a.acks[i].n++
	return a.acks[i].n
}
