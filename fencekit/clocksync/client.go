package clocksync

import (
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// method makes one estimate of the answers.
type method interface {
	add(from sim.NodeID, e estimate)
	// choose is called at the end of a round; aged brings an estimate up to date. It reports whether there is one.
	choose(env *sim.Env, aged func(estimate) estimate) (estimate, bool)
}

// client asks servers in rounds and corrects its clock. It also answers clients of a higher stratum.
type client struct {
	keeper
	asking
	answering
	by      method
	servers []sim.NodeID // one that is listed several times is asked as often
}

func (c *client) Start(env *sim.Env) {
	c.start(env)
	c.ask(env, c.params, c.servers)
}

func (c *client) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case request:
		c.take(env, from, m, c.params)
	case reply:
		if e, ok := c.measure(env, c.params, from, m); ok {
			env.Record(trace.KindRead, trace.S("from", env.Name(from)), trace.D("offset", e.ahead(env)), trace.D("delay", e.delay))
			if env.Explains() {
				c.sayExchange(env, e)
			}
			c.by.add(from, e)
		}
	}
}

func (c *client) Timeout(env *sim.Env, timer string) {
	switch {
	case timer == pollTimer:
		c.ask(env, c.params, c.servers)
	case timer == waitTimer:
		c.awaited = nil
		if e, ok := c.by.choose(env, func(e estimate) estimate { return c.aged(env, e) }); ok {
			c.adopt(env, e)
		}
	case timer == slewTimer:
		c.promise(env)
	case c.last == nil:
		c.answer(env, c.params, 0, 0, 0)
	default:
		e := c.aged(env, *c.last)
		c.answer(env, c.params, e.at+e.Offset, e.Bound, e.stratum+1)
	}
}
