package commit

import (
	"slices"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

type word string

func (w word) Type() string { return string(w) }

const (
	prepare word = "prepare"
	yes     word = "yes"
	no      word = "no"
	commit  word = "commit"
	abort   word = "abort"
	ask     word = "ask"
	ack     word = "ack"
)

func decision(env Env) word {
	if env.Committed() {
		return commit
	}
	return abort
}

// settle stores a decision, unless there is one already, before anybody hears of it.
func settle(env Env, decision word) {
	switch env.StopTimer("wait"); {
	case env.Decided():
	case decision == commit:
		env.Commit()
	default:
		env.Abort()
	}
}

// coordinator commits if and only if all sites vote yes in time.
type coordinator struct {
	timeout time.Duration
	ready   []bool // by site
}

func newCoordinator(s protocol.Setting) *coordinator {
	return &coordinator{s.Duration("timeout"), make([]bool, s.N)}
}

func (c *coordinator) Start(env Env) {
	if env.Restarts() > 0 {
		announce(env, abort) // without a stored decision, nobody can have heard commit
		return
	}
	env.Broadcast(prepare)
	env.SetTimer("wait", c.timeout)
}

func (c *coordinator) Receive(env Env, from sim.NodeID, m sim.Message) {
	switch {
	case env.Decided() && m == ask:
		env.Send(from, decision(env))
	case env.Decided():
	case m == no:
		announce(env, abort)
	case m == yes:
		if c.ready[from] = true; !slices.Contains(c.ready, false) {
			announce(env, commit)
		}
	}
}

func (c *coordinator) Timeout(env Env, _ string) { announce(env, abort) }

func announce(env Env, proposed word) {
	settle(env, proposed)
	env.Broadcast(decision(env))
}

// site may abort by itself until it votes yes, and never afterwards.
type site struct {
	timeout time.Duration
	// impatient is what it does when it has been in doubt for the timeout; nil is to wait.
	impatient func(*site, Env)
}

func (s *site) Start(env Env) {
	switch {
	case env.InDoubt():
		s.wait(env)
		env.Send(env.Coordinator(), ask)
	case env.Restarts() > 0: // it may have missed an abort, and must not vote yes to a prepare that comes later
		settle(env, abort)
	}
}

func (s *site) wait(env Env) {
	if s.impatient != nil && env.InDoubt() {
		env.SetTimer("wait", s.timeout)
	}
}

func (s *site) Receive(env Env, from sim.NodeID, m sim.Message) {
	switch {
	case m == prepare && env.Vote():
		s.wait(env)
		env.Send(from, yes)
	case m == prepare:
		env.Send(from, no)
	case m != ask:
		settle(env, m.(word))
	case !env.InDoubt():
		settle(env, abort)
		env.Send(from, decision(env))
	}
}

func (s *site) Timeout(env Env, _ string) { s.impatient(s, env) }

// askAll is the cooperative termination protocol. Every round costs n messages of each site in doubt, so it is repeated slowly.
func askAll(s *site, env Env) {
	env.Broadcast(ask)
	env.SetTimer("wait", max(s.timeout, time.Second))
}
