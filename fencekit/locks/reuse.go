package locks

import "fence/fencekit/sim"

// A batch allocates messages several at a time and reuses them, which is much faster than one by one.
type batch[T any] struct {
	free     []T
	size     int
	returned []*T
}

// next returns a zero value.
func (b *batch[T]) next() *T {
	if last := len(b.returned) - 1; last >= 0 {
		value := b.returned[last]
		b.returned = b.returned[:last]
		return value
	}
	if len(b.free) == 0 {
		b.size = min(2*b.size+2, 32) // most runs without lead are short
		b.free = make([]T, b.size)
	}
	value := &b.free[0]
	b.free = b.free[1:]
	return value
}

// put takes back a value to which nobody refers. It clears the value now, so that a test can find one that is in use.
func (b *batch[T]) put(value *T) {
	var zero T
	*value = zero
	b.returned = append(b.returned, value)
}

// An outbox sends the replies of a server.
type outbox struct{ replies batch[reply] }

func (o *outbox) answer(env *sim.Env, r reply) {
	m := o.replies.next()
	*m = r
	m.origin = o
	env.Send(r.to.client, m)
}

// recycle returns a reply that has been handled, and its request unless a server may keep that.
// TestNoNodeKeepsARecycledMessage searches the nodes for references to either.
func (c *client) recycle(r *reply, awaited bool) {
	if c.journal == nil || c.world.script != "" || c.duplicateP > 0 || c.servers > 1 { // it is logged, or has copies
		return
	}
	var isFinished bool
	switch r.to.op {
	case opWrite:
		isFinished = awaited && c.resends == 0
	case opRenew:
		isFinished = c.renewBy != "overwrite"
	case opAcquire:
		isFinished = r.outcome == refused
	}
	if isFinished {
		c.messages.put(r.to)
	}
	r.origin.replies.put(r)
}
