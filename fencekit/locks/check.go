package locks

import (
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// checkLease decides by the client's own clock whether the next write is sent. It cannot see what happens afterwards.
func (c *client) checkLease(env *sim.Env) {
	c.checked = true
	if c.check != "clock" {
		return
	}
	left := c.valid - c.now(env)
	if c.noticed {
		left = min(left, 0)
	}
	env.Record(trace.KindCheck, c.writeID(), trace.D("remaining", left), trace.D("margin", c.margin))
	if left <= c.margin {
		env.Say("%v left ≤ margin %v: does not write", about(left), c.margin)
		c.abort(env)
	}
}

// abort gives up the next write, or all that are left.
func (c *client) abort(env *sim.Env) {
	if c.onAbort == "continue" {
		c.aborts = true
		env.Record(trace.KindAbort, c.writeID())
		return
	}
	for ; c.written < c.writes; c.written++ {
		env.Record(trace.KindAbort, c.writeID())
	}
	c.finish(env, "aborted")
}
