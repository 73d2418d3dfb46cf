package deadlock

import (
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// timeout is a twin. It takes every wait that lasts for a deadlock. It misses none, and cannot tell one from a slow holder.
type timeout struct{ watching }

func (timeout) overdue(env *sim.Env, p *process, r request) {
	p.sayImpatient(env, r)
	env.SayOf(r.Txn.Client, "takes it for a deadlock")
	p.sayKeeper(env, r, r.Txn)
	w := waiting{request: r}
	p.send(env, w.Txn.Client, declare(env, []waiting{w}, w, ""))
}

type timedOut struct{ Txn attempt }

func (timedOut) Type() string { return "timed-out" }

// walkAway is a twin. A client whose wait lasts drops its transaction and tells no site, so its locks stay.
type walkAway struct{ watching }

func (walkAway) overdue(env *sim.Env, p *process, r request) {
	p.sayImpatient(env, r)
	p.dequeue(env, r.Txn, trace.KindFree)
	p.handOver(env, p.table.Release(r.Txn, r.Item)) // readers may have waited behind it
	p.sayKeeper(env, r, r.Txn)
	p.send(env, r.Txn.Client, timedOut{r.Txn})
}

func (walkAway) receive(env *sim.Env, p *process, m sim.Message) {
	if m, ok := m.(timedOut); ok && m.Txn == p.txn {
		env.Say("gives up")
		p.sayHeld(env, "does not release")
		p.show(env, p.txn, p.done, "gone")
		env.Record(trace.KindGiveUp, trace.S("txn", p.txn.String()))
		env.StopTimer(thinkTimer) // a duplicate of a request can time out after the first was granted
		p.nextTransaction(env)
	}
}
