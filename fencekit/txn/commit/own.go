package commit

import (
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/usererr"
)

// Process is the coordinator or a site of a commit protocol. One that sets timers also has the method Timeout(env Env, timer string).
// After a crash a new one starts, and has only its vote, its decision and what it has saved.
type Process interface {
	Start(env Env)
	Receive(env Env, from sim.NodeID, m sim.Message)
}

// Own returns an algorithm for [protocol.Family.Mark], with a coordinator and n sites that are numbered from 0. It is explored with its
// timers, as if each could run out at any moment, three times at most; set Timed if it relies on their durations. For faults, set
// Survives.Faults. It may then block while a node is down, as two-phase commit does; Survives.StayDown claims more.
func Own(name string, coordinator func(n int) Process, site func(i, n int) Process) protocol.Algorithm {
	return protocol.Algorithm{Name: name, Source: "your own", Repeats: true, Survives: blocking(0),
		Endures: map[string]string{"refusing": "2"},
		Nodes: func(s protocol.Setting) ([]sim.Node, error) {
			return nodesFrom(int(s.Seed%uint64(s.N)), s, coordinator, site) // so that any site may be the one that refuses
		}}
}

const coordinatorName = "C"

// nodesFrom counts the sites from one of them on, to find the last ones, which refuse.
func nodesFrom(first int, s protocol.Setting, coordinator func(n int) Process, site func(i, n int) Process) ([]sim.Node, error) {
	if s.Int("refusing") > s.N {
		return nil, usererr.Parameter("refusing").Errorf("%s: must be at most n = %d", s.Text("refusing"), s.N)
	}
	all := protocol.Nodes(s.N, func(i int) sim.Process {
		return host{site(i, s.N), (i+s.N-first)%s.N < s.N-s.Int("refusing") && s.Lesson.Of(i, "vote") != string(no)}
	})
	name := coordinatorName
	if s.Lesson != nil {
		name = coordinatorInLessons
	}
	return append(all, sim.Node{Name: name, New: func() sim.Process { return host{Process: coordinator(s.N)} }}), nil
}

// host runs a process on the simulator.
type host struct {
	Process
	willing bool // to commit
}

func (h host) env(env *sim.Env) Env { return Env{env, env, h.willing} }

func (h host) Start(env *sim.Env) {
	if h.env(env).InDoubt() {
		env.Begin(inDoubt)
		env.Show(inDoubt)
	}
	h.Process.Start(h.env(env))
}

func (h host) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	h.Process.Receive(h.env(env), from, m)
}

func (h host) Timeout(env *sim.Env, timer string) {
	timed := usererr.Timed[interface{ Timeout(Env, string) }](h.Process, timer, "commit.Env, string")
	timed.Timeout(h.env(env), timer)
}

// Env is what a process sees of the world. It also has these methods of [sim.Env]: Self, Nodes, Send, Broadcast, SetTimer, StopTimer,
// Save, Load, Restarts and Note. Only Vote, Commit and Abort write events that the rules judge.
type Env struct {
	node
	sim     *sim.Env
	willing bool
}

type node interface {
	Self() sim.NodeID
	Nodes() int
	Send(to sim.NodeID, m sim.Message, fields ...trace.Field)
	Broadcast(m sim.Message, fields ...trace.Field)
	SetTimer(name string, d time.Duration)
	StopTimer(name string)
	Save(key string, value any)
	Load(key string) (any, bool)
	Restarts() int
	Note(text string)
}

// The keys of what the family keeps on a node's stable storage.
const (
	voteKey     = "commit.vote"
	decisionKey = "commit.decision"
)

func (e Env) stored(key string) word { return sim.LoadOr[word](e.sim, key, "") }

// Coordinator returns the node of the coordinator, which comes after the sites.
func (e Env) Coordinator() sim.NodeID { return sim.NodeID(e.Nodes() - 1) }

// Vote prepares a site and returns its vote, which the family chooses and stores. After a yes the site is in doubt; after a no it has
// aborted. A site that has aborted already votes no.
func (e Env) Vote() bool {
	switch {
	case e.Self() == e.Coordinator():
		panic("the coordinator calls Vote: only sites have a vote")
	case e.stored(voteKey) != "":
	case e.willing && e.stored(decisionKey) != abort:
		e.Save(voteKey, yes)
		e.sim.Record(trace.KindIntent, trace.S("outcome", string(commit)))
		e.sim.Say("votes yes")
		if e.InDoubt() {
			e.sim.Begin(inDoubt)
			e.sim.Show(inDoubt)
		}
	default:
		e.Save(voteKey, no)
		e.sim.Record(trace.KindIntent, trace.S("outcome", string(abort)))
		e.sim.Say("votes no")
		e.Abort()
	}
	return e.stored(voteKey) == yes
}

// Commit stores that decision. To repeat a decision does nothing.
func (e Env) Commit() { e.decide(commit) }

// Abort stores that decision.
func (e Env) Abort() { e.decide(abort) }

func (e Env) decide(decision word) {
	if e.stored(decisionKey) == decision {
		return
	}
	if e.InDoubt() {
		e.sim.End(inDoubt)
		e.sim.Show("")
	}
	e.sim.Say("%ss", decision)
	e.Save(decisionKey, decision)
	e.sim.Record(trace.KindOutcome, trace.S("is", map[word]string{commit: committed, abort: aborted}[decision]))
}

// Decided reports whether the process has committed or aborted.
func (e Env) Decided() bool { return e.stored(decisionKey) != "" }

// Committed reports whether it has committed.
func (e Env) Committed() bool { return e.stored(decisionKey) == commit }

// InDoubt reports whether it has voted yes and not decided.
func (e Env) InDoubt() bool { return e.stored(voteKey) == yes && !e.Decided() }
