package coordination

import (
	"cmp"

	"fence/fencekit/consensus"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// servers returns the lock service L and the store S.
func servers(fenced bool) func(witness) []sim.Node {
	return func(w witness) []sim.Node {
		return []sim.Node{
			{Name: "L", New: func() sim.Process { return &lockService{witness: w} }},
			{Name: "S", New: func() sim.Process { return &store{witness: w, fenced: fenced} }},
		}
	}
}

// lockService grants one lease at a time, in the order of the requests. It syncs each grant, and no release.
type lockService struct {
	witness
	held  bool
	queue []waiter
}

type waiter struct {
	site sim.NodeID
	call call
}

// Start waits out a lease that may have been granted before a crash.
func (l *lockService) Start(env *sim.Env) {
	if l.held = env.Restarts() > 0; l.held {
		env.SetTimer("expire", leaseTime)
	}
}

func (l *lockService) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch c := m.(call); {
	case c.Step == acquire:
		if l.queue = append(l.queue, waiter{from, c}); l.held {
			env.Say("the lock is taken: queues %v", from)
		}
	case c.Token == sim.LoadOr[int64](env, "token", 0): // a late release must not end the next holder's lease
		if l.held {
			l.record(env, trace.KindRelease, c.Token, trace.S("of", env.Name(from)))
		}
		l.held = false
		env.StopTimer("expire")
	}
	l.grant(env)
}

func (l *lockService) Timeout(env *sim.Env, _ string) {
	env.Say("the lease expires after %v", leaseTime)
	l.held = false
	l.grant(env)
}

func (l *lockService) grant(env *sim.Env) {
	if l.held || len(l.queue) == 0 {
		return
	}
	next := l.queue[0]
	l.held, l.queue = true, l.queue[1:]
	next.call.Token = sim.LoadOr[int64](env, "token", 0) + 1
	consensus.Fsync(env, "token", next.call.Token)
	env.Say("grants %v a lease, token %d", next.site, next.call.Token)
	l.record(env, trace.KindGrant, next.call.Token, trace.S("to", env.Name(next.site)), trace.D("until", now(env)+leaseTime))
	env.Send(next.site, next.call.as(granted))
	env.SetTimer("expire", leaseTime)
}

// store keeps one row. If it is fenced, it refuses a token below the highest that it has seen.
type store struct {
	sim.Passive
	witness
	fenced bool
}

type row struct{ sold, fence int64 }

func (s *store) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	c, r := m.(call), sim.LoadOr(env, "row", row{})
	switch {
	case s.fenced && c.Token < r.fence:
		env.Say("token %d < %d: refuses the delayed %s of %v", c.Token, r.fence, c.Step, from)
		if c.Step == write {
			s.record(env, trace.KindRefused, c.Token, trace.S("id", c.ID), trace.S("by", env.Name(from)))
		}
		env.Send(from, c.as(refused))
	case c.Step == read:
		if s.fenced { // or the last holder's write could land between this read and its write
			consensus.Fsync(env, "row", row{r.sold, c.Token})
		}
		env.Say("%v reads sold = %d", from, r.sold)
		c.Seat = r.sold
		env.Send(from, c.as(value))
	default:
		consensus.Fsync(env, "row", row{cmp.Or(c.Seat, r.sold+1), c.Token})
		if c.Token < r.fence {
			env.Say("a delayed write arrives; has no fence: accepts token %d < %d", c.Token, r.fence)
		}
		env.Say("applies the write of %v: sold = %d", from, cmp.Or(c.Seat, r.sold+1))
		s.record(env, trace.KindApplied, c.Token, trace.S("id", c.ID), trace.S("by", env.Name(from)))
		env.Send(from, c.as(written))
	}
}
