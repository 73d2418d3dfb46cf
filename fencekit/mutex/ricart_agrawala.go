package mutex

import (
	"fmt"

	"fence/fencekit/sim"
	"fence/internal/action"
)

// request asks for permission to enter, and reply gives it.
type (
	request struct{ Time uint64 }
	reply   struct{ Time uint64 }
)

func (request) Type() string { return "request" }
func (reply) Type() string   { return "reply" }

func (m request) Words() string { return fmt.Sprint("request ", m.Time) }

// permission is Ricart and Agrawala's algorithm: a process enters when all others have replied, and replies at once unless its
// own request comes first.
//
// The published algorithm learns times from requests alone. That is enough for mutual exclusion and not for fairness: P3 asks, P1
// hears of it and then replies to P2, and P2, whose clock is still behind, may ask after that and enter before P3. So a reply
// carries the time here.
type permission struct {
	published bool // replies have no time
	generous  bool // the twin's fault: it lets a request of the same time pass

	wants    bool // from its request until it leaves
	own      stamp
	missing  int // replies
	deferred []sim.NodeID
}

func (p *permission) Ask(env *sim.Env, c *Client) {
	p.wants, p.own, p.missing = true, stamp{c.clock, env.Self()}, env.Nodes()-1
	env.Say("", action.Send, c.clock)
	env.Broadcast(request{c.clock})
}

func (p *permission) Receive(env *sim.Env, c *Client, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case request:
		c.Hear(m.Time)
		other := stamp{m.Time, from}
		switch {
		case !p.wants:
			env.Say("not asking: replies")
		case p.isBefore(other):
			if p.missing > 0 {
				p.own.compare(env, other, "defers", from)
			} else {
				env.Say("is inside: defers %v", from)
			}
			env.Say("", action.Defer, from)
			p.deferred = append(p.deferred, from)
			return
		case p.generous && p.own.Time == other.Time:
			env.Say("%d = %d, no tie-break: replies", p.own.Time, other.Time)
		default:
			p.own.compare(env, other, "replies to", from)
		}
		p.reply(env, c, from)
	case reply:
		c.Hear(m.Time)
		if p.missing--; p.missing < 0 {
			env.Say("awaits no reply: ignores it")
			return
		}
		env.Say("%d of %d replies", env.Nodes()-1-p.missing, env.Nodes()-1)
		if p.missing == 0 {
			c.Enter(env)
		}
	}
}

// isBefore reports whether its own request comes before another.
func (p *permission) isBefore(other stamp) bool {
	return p.own.before(other) && !(p.generous && p.own.Time == other.Time)
}

func (p *permission) reply(env *sim.Env, c *Client, to sim.NodeID) {
	if p.published {
		env.Send(to, reply{})
		return
	}
	env.Send(to, reply{c.clock})
}

func (p *permission) Leave(env *sim.Env, c *Client) {
	if p.wants = false; len(p.deferred) > 0 {
		env.Say("replies to %v", p.deferred)
	}
	for _, to := range p.deferred {
		p.reply(env, c, to)
	}
	p.deferred = p.deferred[:0]
}
