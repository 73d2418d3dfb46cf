package commit

import (
	"cmp"
	"slices"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/internal/sliceutil"
)

type word string

func (w word) Type() string { return string(w) }

func (w word) Words() string {
	if w == yes || w == no {
		return "vote " + string(w)
	}
	return string(w)
}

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
		env.sim.Say("has stored %s", cmp.Or(env.stored(decisionKey), "no decision"))
		announce(env, abort) // without a stored decision, nobody can have heard commit
		return
	}
	env.sim.Say("asks for votes")
	env.Broadcast(prepare)
	env.SetTimer("wait", c.timeout)
}

func (c *coordinator) Receive(env Env, from sim.NodeID, m sim.Message) {
	switch {
	case env.Decided() && m == ask:
		env.sim.Say("knows: tells %v", from)
		env.Send(from, decision(env))
	case env.Decided():
		env.sim.Say("has decided already")
	case m == ask:
		env.sim.Say("has not decided yet")
	case m == no:
		env.sim.Say("one no is enough")
		announce(env, abort)
	case m == yes:
		c.ready[from] = true
		sayCount(env, c.ready, "yes")
		if !slices.Contains(c.ready, false) {
			announce(env, commit)
		}
	}
}

func (c *coordinator) Timeout(env Env, _ string) {
	env.sim.Say("a vote is missing after %v", c.timeout)
	announce(env, abort)
}

// sayCount says how many sites have answered: "1 of 2 yes".
func sayCount(env Env, answered []bool, what string) {
	if env.sim.Explains() {
		env.sim.Say("%d of %d %s", sliceutil.Count(answered, func(has bool) bool { return has }), len(answered), what)
	}
}

func announce(env Env, proposed word) {
	if !env.Decided() {
		env.sim.Say("logs the decision")
	}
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
		env.sim.Say("has voted yes: must ask")
		s.wait(env)
		env.Send(env.Coordinator(), ask)
	case env.Restarts() > 0: // it may have missed an abort, and must not vote yes to a prepare that comes later
		env.sim.Say("has stored %s", cmp.Or(env.stored(decisionKey), "no vote"))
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
		if env.Decided() {
			env.sim.Say("has decided already")
		}
		settle(env, m.(word))
	case env.InDoubt():
		env.sim.Say("in doubt too: cannot tell")
	default:
		if !env.Decided() {
			env.sim.Say("has not voted")
		}
		settle(env, abort)
		env.sim.Say("knows: tells %v", from)
		env.Send(from, decision(env))
	}
}

func (s *site) Timeout(env Env, _ string) { s.impatient(s, env) }

// askAll is the cooperative termination protocol. Every round costs n messages of each site in doubt, so it is repeated slowly.
func askAll(s *site, env Env) {
	env.sim.Say("no decision in time: asks all")
	env.Broadcast(ask)
	env.SetTimer("wait", max(s.timeout, time.Second))
}

// giveUp is a twin's fault.
func giveUp(s *site, env Env) {
	env.sim.Say("no decision in %v: stops waiting", s.timeout)
	env.Abort()
}

// hope is the other twin's.
func hope(s *site, env Env) {
	env.sim.Say("no decision in %v: stops waiting", s.timeout)
	env.Commit()
}
