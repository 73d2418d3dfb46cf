package multicast

import "fence/fencekit/sim"

// unordered delivers each message as it arrives.
type unordered struct{}

func (unordered) Multicast(env *sim.Env, m *Member, p Post) { m.ToAll(env, p) }

func (unordered) Receive(env *sim.Env, m *Member, _ sim.NodeID, x sim.Message) {
	m.Deliver(env, x.(Post))
}
