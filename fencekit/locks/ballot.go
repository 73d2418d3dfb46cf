package locks

import (
	"slices"

	"fence/fencekit/sim"
)

// ballot counts the answers of the lock servers to one request. The zero ballot counts none.
type ballot struct {
	request, servers int
	voters           []sim.NodeID
	yes, no          int
}

func majority(servers int) int { return servers/2 + 1 }

// poll sends a request to every lock server and starts its timeout.
func (c *client) poll(env *sim.Env, r request) ballot {
	for i := range c.servers {
		env.Send(c.world.server(i), r)
	}
	c.cancel(env, r.op+"-timeout")
	env.SetTimer(r.op+"-timeout", c.timeout.Draw(env.Rand()))
	return ballot{request: r.number, servers: c.servers}
}

// count takes a reply, and reports whether it is its server's first to this request.
func (b *ballot) count(from sim.NodeID, r reply) bool {
	if r.to.number != b.request || slices.Contains(b.voters, from) {
		return false
	}
	b.voters = append(b.voters, from)
	if r.outcome == done {
		b.yes++
	} else {
		b.no++
	}
	return true
}

func (b *ballot) won() bool      { return b.yes >= majority(b.servers) }
func (b *ballot) lost() bool     { return b.servers-b.no < majority(b.servers) }
func (b *ballot) complete() bool { return len(b.voters) == b.servers }
