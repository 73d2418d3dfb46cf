package locks

import (
	"slices"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// place returns where the sender of a request stands in the queue, or -1.
func (s *service) place(r request) int {
	return slices.IndexFunc(s.waiting, func(e entry) bool { return e.hold == r.hold })
}

func (s *service) enqueue(env *sim.Env, e entry) {
	if s.place(e.request) < 0 {
		if s.queue == "session" {
			e = s.issue(env, e)
		}
		s.waiting = append(s.waiting, e)
		env.Say("the lock is taken: queues %v", e.client)
		env.Record(trace.KindQueue, s.about(e.request, "of")...)
	}
	answer(env, reply{to: e.request, outcome: queued})
}

// serveQueue grants a free lock to the first waiter that is still alive.
func (s *service) serveQueue(env *sim.Env) {
	for !s.held && !s.delayed && len(s.waiting) > 0 {
		e := s.waiting[0]
		s.waiting, s.served[e.hold] = s.waiting[1:], true
		switch {
		case s.queue == "fifo":
			s.grant(env, s.issue(env, e))
		case !s.isOver(env, e):
			s.grant(env, e)
		case s.wakeDead: // its key is gone, so the next waiter gets the lock too
			env.Say("the session of %v has expired, yet tells it that it has the lock", e.client)
			env.Record(kindWakeDead, s.about(e.request, "of")...)
			answer(env, e.granted())
		default:
			answer(env, reply{to: e.request, outcome: expired})
		}
	}
}
