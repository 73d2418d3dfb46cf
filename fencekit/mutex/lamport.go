package mutex

import (
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// ack and release are the further messages of Lamport's algorithm; request is that of Ricart and Agrawala's.
type (
	ack     struct{ Time uint64 }
	release struct{ Time uint64 }
)

func (ack) Type() string     { return "ack" }
func (release) Type() string { return "release" }

// queue is Lamport's algorithm: every process has the whole queue of requests. One enters when its own request is the first and it
// has heard from all others since. Channels must keep their order, or an ack overtakes an earlier request.
type queue struct {
	requests []stamp  // by process, its open request
	heard    []uint64 // by process, the latest time that came from it
	waits    bool
}

func withQueue(s protocol.Setting, _ int) Algorithm {
	return &queue{requests: make([]stamp, s.N), heard: make([]uint64, s.N)}
}

func (q *queue) Ask(env *sim.Env, c *Client) {
	q.requests[env.Self()], q.waits = stamp{c.clock, env.Self()}, true
	env.Broadcast(request{c.clock})
}

func (q *queue) Receive(env *sim.Env, c *Client, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case request:
		q.hear(c, from, m.Time)
		q.requests[from] = stamp{m.Time, from}
		env.Send(from, ack{c.clock})
	case ack:
		q.hear(c, from, m.Time)
	case release:
		q.hear(c, from, m.Time)
		q.requests[from] = stamp{}
	}
	if q.waits && q.isFirst(env.Self()) {
		q.waits = false
		c.Enter(env)
	}
}

func (q *queue) hear(c *Client, from sim.NodeID, time uint64) {
	c.clock, q.heard[from] = max(c.clock, time), time
}

// isFirst reports whether a process's own request comes before all others, those included that may still be on their way.
func (q *queue) isFirst(self sim.NodeID) bool {
	own := q.requests[self]
	for i, other := range q.requests {
		if sim.NodeID(i) != self && (q.heard[i] < own.Time || other.Time > 0 && other.before(own)) {
			return false
		}
	}
	return true
}

func (q *queue) Leave(env *sim.Env, c *Client) {
	q.requests[env.Self()] = stamp{}
	env.Broadcast(release{c.clock})
}
