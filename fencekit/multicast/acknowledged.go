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

func (a *acknowledged) Receive(env *sim.Env, m *Member, _ sim.NodeID, x sim.Message) {
	switch x := x.(type) {
	case stamped:
		a.clock = max(a.clock, x.Time)
		a.queue = append(a.queue, x)
		m.ToAll(env, ack{x.Post}, trace.S("acks", x.name(env)))
	case ack:
		a.count(x.Of)
	}
	for len(a.queue) > 0 {
		first := slices.MinFunc(a.queue, stamped.compare)
		all := acks{first.Post, m.size}
		if !a.impatient && !slices.Contains(a.acks, all) {
			return
		}
		a.queue = slices.DeleteFunc(a.queue, func(s stamped) bool { return s == first })
		a.acks = slices.DeleteFunc(a.acks, func(x acks) bool { return x == all })
		m.Deliver(env, first.Post)
	}
}

func (a *acknowledged) count(of Post) {
	i := slices.IndexFunc(a.acks, func(x acks) bool { return x.of == of })
	if i < 0 {
		i, a.acks = len(a.acks), append(a.acks, acks{of: of})
	}
	a.acks[i].n++
}
