package locks

import (
	"slices"
	"strconv"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// call is a request that is sent again if no answer comes. The first one may have been served, or may still arrive.
type call struct {
	*request
	to    sim.NodeID
	left  int // resends
	timer string
	open  bool
}

func (c *client) callServers(env *sim.Env, r *request) {
	for i := range c.servers {
		c.call(env, c.world.server(i), r)
	}
}

// call sends a request. It takes the place of a closed call, because the simulator keeps every name of a timer.
func (c *client) call(env *sim.Env, to sim.NodeID, r *request) {
	i := slices.IndexFunc(c.calls, func(x call) bool { return !x.open })
	if i < 0 {
		i, c.calls = len(c.calls), append(c.calls, call{timer: "call-" + strconv.Itoa(len(c.calls))})
	}
	c.calls[i] = call{r, to, c.resends, c.calls[i].timer, true}
	c.transmit(env, &c.calls[i])
}

func (c *client) transmit(env *sim.Env, x *call) {
	env.Send(x.to, x.request)
	wait := c.timeout.Draw(env.Rand())
	if wait == 0 && c.timeout.Mean() == 0 {
		wait = c.retransmission()
	}
	env.SetTimer(x.timer, wait)
}

// hangUp closes the call that a reply answers, and reports whether there was one.
func (c *client) hangUp(env *sim.Env, from sim.NodeID, r *reply) bool {
	for i := range c.calls {
		if x := &c.calls[i]; x.open && x.number == r.to.number && x.to == from && x.hold == r.to.hold {
			x.open, x.request = false, nil
			c.cancel(env, x.timer)
			return true
		}
	}
	return false
}

func (c *client) callFailed(env *sim.Env, timer string) {
	x := &c.calls[slices.IndexFunc(c.calls, func(x call) bool { return x.timer == timer })]
	if x.left > 0 {
		x.left--
		again := *x.request
		again.wire = 0 // what holds up the first does not hold up this one
		x.request = &again
		env.Record(kindResend, trace.S("request", x.op), trace.N("token", x.token))
		env.Say("no answer: sends its %s again", x.op)
		c.transmit(env, x)
		return
	}
	x.open = false
	switch {
	case x.hold != c.hold:
	case x.op == opWrite:
		c.storeDone(env)
	default:
		c.finish(env, "no-answer")
	}
}
