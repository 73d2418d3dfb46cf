package coordination

import (
	"slices"
	"time"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// seller is what an algorithm runs at a site. It ends an order by calling the site's answer.
type seller interface {
	sim.Process
	sell(env *sim.Env, id string)
}

// site takes orders, hands them to its seller, and gives them up at their deadline. The timer of a deadline has the order's id as its name.
type site struct {
	seller
	seats  bool     // the workload has the invariant
	orders []order  // still to come
	open   []string // ids
}

func (s *site) Start(env *sim.Env) {
	s.seller.Start(env)
	s.awaitOrder(env)
}

func (s *site) awaitOrder(env *sim.Env) {
	if len(s.orders) > 0 {
		env.SetTimer("order", s.orders[0].at-now(env))
	}
}

func (s *site) Timeout(env *sim.Env, timer string) {
	switch {
	case timer == "order":
		s.take(env, s.orders[0])
		s.orders = s.orders[1:]
		s.awaitOrder(env)
	case s.close(timer):
		env.Say("no answer for %v: gives the order up", deadline)
		env.Record(trace.KindGiveUp, trace.S("order", timer))
	default:
		s.seller.Timeout(env, timer)
	}
}

// take starts on an order. One that came while the site was down or paused has less time left, or none.
func (s *site) take(env *sim.Env, o order) {
	if o.at <= sim.LoadOr[time.Duration](env, "taken", 0) { // before a crash; the customers know that, so it costs no fsync
		return
	}
	env.Save("taken", o.at)
	s.begin(env, o)
}

func (s *site) begin(env *sim.Env, o order) {
	env.Say("takes an order")
	env.Record(trace.KindRequest, trace.S("order", o.id), trace.S("phase", o.phase.String()))
	left := o.at + deadline - now(env)
	s.open = append(s.open, o.id)
	env.SetTimer(o.id, left)
	if left > 0 {
		s.sell(env, o.id)
	}
}

// answer confirms an order, if a customer waits for it at this site.
func (s *site) answer(env *sim.Env, id string, seat int64) {
	if !s.close(id) {
		return
	}
	env.StopTimer(id)
	fields := []trace.Field{trace.S("order", id)}
	if s.seats {
		fields = append(fields, trace.N("seat", seat))
		env.Say("sells seat %d", seat)
	} else {
		env.Say("confirms the like")
	}
	env.Record(trace.KindAcked, fields...)
}

// close ends an order, and reports whether it was open.
func (s *site) close(id string) bool {
	i := slices.Index(s.open, id)
	if i >= 0 {
		s.open = slices.Delete(s.open, i, i+1)
	}
	return i >= 0
}

func now(env *sim.Env) time.Duration { return time.Duration(env.Elapsed()) }
