package locks

import (
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// guards reports whether a request has to pass the fence. Who comes to get a token has none to show.
func (s *store) guards(r request) bool {
	return r.op == opWrite || r.op == opRead && s.of[r.client].read == "guarded" || r.op == opOpen && s.token != "store"
}

// admits reports whether a request passes the fence. The fences differ only about a token that equals the highest.
func (s *store) admits(r request) bool {
	switch {
	case s.fence == "none":
		return true
	case r.token != s.highest:
		return r.token > s.highest
	case s.fence == "owner":
		return r.client == s.raiser
	case s.fence == "strict":
		return r.client == s.raiser && !s.written
	}
	return true
}

// raiseFence notes the token of a request, and reports whether it is a new highest.
func (s *store) raiseFence(env *sim.Env, r request) bool {
	higher := r.token > s.highest
	if higher {
		s.highest, s.raiser, s.written = r.token, r.client, false
	}
	s.written = s.written || r.op == opWrite
	if s.forget > 0 {
		env.SetTimer("forget", s.forget)
	}
	return higher
}

func (s *store) undoFence(env *sim.Env) {
	if s.fence != "none" {
		env.Record(trace.KindFenceUndone, theObject, trace.N("token", s.highest))
	}
	s.highest = 0
}
