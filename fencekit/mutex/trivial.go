package mutex

import (
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// trivial blocks everything, which is safe and not live, or nothing, which is live and not safe.
type trivial struct{ blocks bool }

func withoutThought(blocks bool) func(protocol.Setting, int) Algorithm {
	return func(protocol.Setting, int) Algorithm { return trivial{blocks} }
}

func (t trivial) Leave(*sim.Env, *Client)                            {}
func (t trivial) Receive(*sim.Env, *Client, sim.NodeID, sim.Message) {}

func (t trivial) Ask(env *sim.Env, c *Client) {
	if t.blocks {
		env.Say("nobody ever lets it in")
		env.Show("waiting")
		return
	}
	env.Say("consults nobody")
	c.Enter(env)
}
