package locks

import (
	"cmp"
	"time"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// renewer is the part of a lock library that keeps the lease alive.
type renewer struct {
	renews    bool // it has been started
	renewing  ballot
	renewedAt time.Duration
	trying    bool // it has sent a renewal since then
	failing   bool // and one has failed
}

// renewed starts the wait for the next renewal, after a grant or a renewal.
func (c *client) renewed(env *sim.Env) {
	c.renewer = renewer{renews: true, renewedAt: elapsed(env)}
	c.cancel(env, "renew-timeout", "deadline")
	if c.deadline > 0 && c.deadlineFrom == "renewal" {
		env.SetTimer("deadline", c.deadline)
	}
	if c.renew > 0 {
		c.renewAfter(env, c.renew)
	}
}

func (c *client) renewAfter(env *sim.Env, wait time.Duration) {
	env.SetTimer("renew", wait+time.Duration(float64(wait)*c.jitter*env.Rand().Float64()))
}

func (c *client) sendRenewal(env *sim.Env) {
	if now := elapsed(env); c.stalls.From <= now && now < c.stalls.To {
		env.Record(kindStall, trace.D("for", c.stalls.To-now))
		env.Say("its renewals stall for %v", about(c.stalls.To-now))
		env.SetTimer("renew", c.stalls.To-now)
		return
	}
	if c.deadline > 0 && c.deadlineFrom == "attempt" && !c.trying {
		env.SetTimer("deadline", c.deadline) // so a leader that wakes from a pause has the whole deadline before it
	}
	c.trying, c.renewing = true, c.poll(env, c.request(env, opRenew))
}

func (c *client) renewAnswered(env *sim.Env, from sim.NodeID, r reply) {
	switch {
	case !c.renewing.count(from, r):
	case c.renewing.won():
		if c.failing {
			env.Say("a renewal succeeds again")
		}
		c.countOn(env, r)
		c.renewed(env)
	case c.renewing.lost():
		env.Say("its renewal is refused")
		c.learn(env, c.deadline == 0 || c.deadlineFrom != "attempt")
	}
}

func (c *client) renewalFailed(env *sim.Env) {
	if !c.failing {
		env.Say("its renewals get no answer")
	}
	c.renewing, c.failing = ballot{}, true
	env.Record(kindRenewFailed, theLock)
	if c.deadline > 0 && c.deadlineFrom == "between" && elapsed(env)-c.renewedAt >= c.deadline {
		env.Say("has not renewed within its deadline of %v", about(c.deadline))
		c.learn(env, true)
		return
	}
	c.renewAfter(env, cmp.Or(c.retry, c.renew))
}
