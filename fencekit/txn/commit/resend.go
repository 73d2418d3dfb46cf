package commit

import (
	"slices"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// resender is Gray's coordinator. It repeats its decision until every site has acknowledged it, and then logs that the transaction is
// complete. After a restart it starts that phase again, unless it finds this record.
type resender struct {
	coordinator
	acked []bool // by site
}

const complete = "complete"

func (r *resender) Start(env Env) {
	if _, done := env.Load(complete); done {
		r.acked = nil
		return
	}
	r.coordinator.Start(env)
	r.awaitAcks(env)
}

func (r *resender) Receive(env Env, from sim.NodeID, m sim.Message) {
	switch {
	case !env.Decided():
		r.coordinator.Receive(env, from, m)
		r.awaitAcks(env)
	case m != ack:
		r.coordinator.Receive(env, from, m)
	case r.acked != nil:
		r.acked[from] = true
		sayCount(env, r.acked, "acks")
		if !slices.Contains(r.acked, false) {
			env.sim.Say("is done")
			env.Save(complete, true)
			env.StopTimer(protocol.Resend)
		}
	}
}

func (r *resender) Timeout(env Env, _ string) {
	if !env.Decided() {
		env.sim.Say("a vote is missing after %v", r.timeout)
	}
	settle(env, abort)
	for site, acked := range r.acked {
		if !acked {
			env.sim.Say("no ack from %v: resends", sim.NodeID(site))
			env.Send(sim.NodeID(site), decision(env))
		}
	}
	r.awaitAcks(env)
}

func (r *resender) awaitAcks(env Env) {
	if env.Decided() {
		env.SetTimer(protocol.Resend, max(r.timeout, time.Millisecond)) // at 0 time would stand still
	}
}

// acknowledger is a site that acknowledges every copy of the decision, once it has stored it.
type acknowledger struct{ site }

func (a *acknowledger) Receive(env Env, from sim.NodeID, m sim.Message) {
	if a.site.Receive(env, from, m); m == commit || m == abort {
		env.Send(from, ack)
	}
}
