package locks

import (
	"slices"

	"fence/fencekit/renewal"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// subscribe notes a client that has found the lock taken, if its library waits to be woken.
func (s *service) subscribe(r *request) {
	if s.behavior.Waiting != renewal.Woken {
		return
	}
	s.subscribed = slices.DeleteFunc(s.subscribed, func(old request) bool { return old.client == r.client })
	s.subscribed = append(s.subscribed, request{op: opFree, hold: r.hold, client: r.client})
}

func (s *service) wakeWaiters(env *sim.Env) {
	for _, r := range s.subscribed {
		s.answer(env, reply{to: &r})
	}
	s.subscribed = nil
}

// place returns where the sender of a request stands in the queue, or -1.
func (s *service) place(r *request) int {
	return slices.IndexFunc(s.waiting, func(e entry) bool { return e.hold == r.hold })
}

func (s *service) enqueue(env *sim.Env, e entry) {
	i := s.place(e.request)
	if i < 0 {
		if s.lead > 0 {
			s.dropAbandoned(env, e.client)
		}
		if s.queue == "session" {
			e = s.issue(env, e)
		}
		i = len(s.waiting)
		s.waiting = append(s.waiting, e)
		env.Say("the lock is taken: queues %v", e.client)
		env.Record(trace.KindQueue, s.about(e.request, e.token, "of")...)
	}
	s.waiting[i].heard = s.now(env)
	s.answer(env, reply{to: e.request, outcome: queued, term: s.waiting[i].term})
}

// dropAbandoned removes the earlier places of a client that queues again, as after a crash. A session that has not
// expired keeps its place: the service grants it the lock, and that delay is real.
func (s *service) dropAbandoned(env *sim.Env, client sim.NodeID) {
	s.waiting = slices.DeleteFunc(s.waiting, func(e entry) bool {
		return e.client == client && (s.queue == "fifo" || s.isOver(env, &e))
	})
}

// isAlive reports whether the service believes that a waiter still waits. Without sessions, it must have asked lately.
func (s *service) isAlive(env *sim.Env, e *entry) bool {
	if s.queue == "session" {
		return !s.isOver(env, e) && !s.isOverdue(env, e)
	}
	o := s.of[e.client]
	return s.now(env)-e.heard <= 2*o.look.Mean()+o.meanTimeout()
}

func (s *service) liveWaiters(env *sim.Env) (n int) {
	for i := range s.waiting {
		if s.isAlive(env, &s.waiting[i]) {
			n++
		}
	}
	return n
}

// serveQueue grants a free lock to the first waiter that is still alive.
func (s *service) serveQueue(env *sim.Env) {
	for !s.held && !s.delayed && len(s.waiting) > 0 {
		e := s.waiting[0]
		s.waiting = s.waiting[1:]
		if s.queue == "fifo" && s.lead > 0 && !s.isAlive(env, &e) {
			continue // if it is alive after all, it queues again
		}
		s.served[e.hold] = true
		switch {
		case s.queue == "fifo":
			s.grant(env, s.issue(env, e))
		case s.isAlive(env, &e):
			s.grant(env, e)
		case s.wakeDead: // its key is gone, so the next waiter gets the lock too
			env.Say("the session of %v has expired, yet tells it that it has the lock", e.client)
			env.Record(kindWakeDead, s.about(e.request, e.token, "of")...)
			s.answerGrant(env, &e)
		default:
			s.answer(env, reply{to: e.request, outcome: expired})
		}
	}
}
