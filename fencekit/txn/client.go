package txn

import (
	"time"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/fencekit/txn/workload"
)

// route carries a client's requests to the sites.
type route interface {
	send(env *sim.Env, r request)
	// receive takes a site's answer. Once the request is finished it returns the result.
	receive(env *sim.Env, from sim.NodeID, a answer) (result reply, finished bool)
}

// direct is the route to a single site.
type direct sim.NodeID

func (d direct) send(env *sim.Env, r request) {
	r.direct = true
	env.Send(sim.NodeID(d), r)
}

func (direct) receive(_ *sim.Env, _ sim.NodeID, a answer) (reply, bool) { return a.reply, true }

// client runs its transactions one request at a time. It is the same under every scheme.
type client struct {
	route   route
	retries int
	backoff time.Duration

	todo        []workload.Transaction // the first is running
	retry, done int
}

// running is the span from the start of a transaction to the end of its last attempt.
const running = "transaction"

func (c *client) Start(env *sim.Env) {
	if env.Restarts() > 0 {
		c.todo = nil // it does not know which of them have committed
	}
	c.begin(env)
}

func (c *client) begin(env *sim.Env) {
	if c.retry, c.done = 0, 0; len(c.todo) > 0 {
		env.Begin(running)
		c.think(env, 0)
	}
}

func (c *client) think(env *sim.Env, pause time.Duration) {
	if ops := c.todo[0].Ops; c.done < len(ops) {
		pause += ops[c.done].Think
	}
	if pause > 0 {
		env.SetTimer("think", pause)
	} else {
		c.ask(env)
	}
}

func (c *client) Timeout(env *sim.Env, _ string) {
	if len(c.todo) > 0 { // a duplicated answer can end the last transaction while the client thinks
		c.ask(env)
	}
}

func (c *client) ask(env *sim.Env) {
	t, v := c.todo[0], commit
	if c.done < len(t.Ops) {
		v = verbOf(t.Ops[c.done])
	} else if t.RollsBack {
		v = abort
	}
	c.route.send(env, request{Verb: v, Txn: attempt{t.Number, c.retry}, Ops: t.Ops, Done: c.done})
}

func (c *client) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	if len(c.todo) == 0 {
		return
	}
	switch result, finished := c.route.receive(env, from, m.(answer)); {
	case !finished:
	case result == ok && c.done < len(c.todo[0].Ops):
		c.done++
		c.think(env, 0)
	case result == ok, result == rolledBack:
		c.next(env)
	case c.retry == c.retries:
		env.Record(trace.KindGiveUp, attempt{c.todo[0].Number, c.retry}.field())
		c.next(env)
	default: // without a random pause that grows, two transactions can abort each other for ever
		c.retry, c.done = c.retry+1, 0
		c.think(env, time.Duration(env.Rand().Uint64n(uint64(c.retry)*uint64(c.backoff)+1)))
	}
}

func (c *client) next(env *sim.Env) {
	env.End(running)
	c.todo = c.todo[1:]
	c.begin(env)
}
