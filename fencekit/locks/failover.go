package locks

import (
	"slices"
	"time"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// failover is a change to a standby that lacks the newest tokens.
type failover struct {
	after time.Duration // the end of the one before
	lost  int64
}

func (w *world) drawFailovers(server string) []failover {
	all, every := make([]failover, w.failovers), w.draws(server+" failover-every", w.failoverEvery)
	for i := range all {
		all[i] = failover{every(), int64(w.failoverLoses)}
	}
	return all
}

// fail begins a failover. Its event has no field counter, with which the audit would end a forgotten lease here: the holder
// was promised it, so the next grant is an early takeover.
func (s *service) fail(env *sim.Env) {
	lost := s.coming[s.failed].lost
	s.failed++
	s.down, s.counter = true, max(0, s.counter-lost)
	env.Record(trace.KindFailover, theLock, trace.N("lost", lost), trace.N("remembers", s.counter))
	env.Say("fails over to a standby whose last token is %d", s.counter)
	if s.holder.token > s.counter {
		env.Say("the lock of %v is forgotten", s.holder.client)
		s.held = false
		env.StopTimer("revoke")
	}
	s.waiting = slices.DeleteFunc(s.waiting, func(e entry) bool { return e.token > s.counter })
	env.SetTimer("promote", s.failoverTakes)
}

func (s *service) promote(env *sim.Env) {
	s.down = false
	env.Record(trace.KindPromoted)
	s.resume(env)
}

// resume takes up the work. A new leader of etcd or ZooKeeper does not know how much of a lease is used up, and starts it anew.
func (s *service) resume(env *sim.Env) {
	if s.failed < len(s.coming) {
		env.SetTimer("failover", s.coming[s.failed].after)
	}
	if !s.restartTTL {
		return
	}
	for i, e := range s.waiting {
		if e.until > s.now(env)-s.failoverTakes {
			s.waiting[i].until = s.now(env) + s.of[e.client].lease
		}
	}
	if s.held {
		s.holder.until = s.now(env) + s.of[s.holder.client].lease
		s.record(env, trace.KindExtend, "of", s.left(env))
	}
}
