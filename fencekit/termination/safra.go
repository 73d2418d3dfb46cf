package termination

import (
	"fmt"

	"fence/fencekit/sim"
)

// token goes round the ring and adds up a count.
type token struct {
	Sum   int
	Black bool
}

func (token) Type() string { return "token" }
func (t token) String() string {
	if t.Black {
		return fmt.Sprintf("black(%d)", t.Sum)
	}
	return fmt.Sprintf("white(%d)", t.Sum)
}

func (t token) Words() string {
	if t.Black {
		return fmt.Sprint("black ", t.Sum)
	}
	return fmt.Sprint("white ", t.Sum)
}

// holdsToken says why a token that has come does not go on.
func (w *worker) holdsToken(env *sim.Env) {
	if !w.idle() {
		env.Say("busy: holds the token")
	}
}

func next(env *sim.Env) sim.NodeID { return (env.Self() + 1) % sim.NodeID(env.Nodes()) }

// safra counts jobs sent less jobs received; over all processes that is the number under way. The token reads the counts at different
// times, so a sum of 0 may be chance. A receipt therefore turns a process black, and a black process the token.
type safra struct {
	count int
	black bool
	held  *token // until the process is idle
}

func (s *safra) sent(env *sim.Env) {
	s.count++
	env.Say("count %d", s.count)
}

func (s *safra) receive(env *sim.Env, w *worker, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case job:
		s.count, s.black = s.count-1, true
		env.Say("count %d, turns black", s.count)
	case token:
		s.held = &m
		w.holdsToken(env)
	}
}

func (s *safra) act(env *sim.Env, w *worker) {
	if w.startsRound(env) {
		s.black = false
		tell(env, next(env), token{})
	}
	if s.held == nil || !w.idle() {
		return
	}
	t := token{s.held.Sum + s.count, s.held.Black || s.black}
	env.Say("adds count %d", s.count)
	switch isRoot := env.Self() == root; {
	case isRoot && s.black:
		env.Say("sum %d, is black", t.Sum)
	case isRoot && t.Black:
		env.Say("sum %d, black token", t.Sum)
	case isRoot:
		env.Say("sum %d, all white", t.Sum)
	case s.black:
		env.Say("blackens the token, turns white")
	}
	if s.held, s.black = nil, false; env.Self() == root {
		w.conclude(env, t.Sum == 0 && !t.Black)
	} else {
		tell(env, next(env), t)
	}
}
