package mutex

import (
	"fmt"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/action"
	"fence/internal/usererr"
)

// Algorithm is how a process gets into the section: the part of one process. It calls [Client.Enter] when the process may enter.
// It may also have the methods
//
//	Start(env *sim.Env, c *Client)
//	Timeout(env *sim.Env, c *Client, timer string)
//
// and with the latter set timers, under other names than ask and leave. It keeps its state in fields, and none in maps.
type Algorithm interface {
	Ask(env *sim.Env, c *Client)   // the process wants to enter
	Leave(env *sim.Env, c *Client) // it has left
	Receive(env *sim.Env, c *Client, from sim.NodeID, m sim.Message)
}

// The methods that an algorithm may have.
type (
	starter interface{ Start(*sim.Env, *Client) }
	timed   interface {
		Timeout(*sim.Env, *Client, string)
	}
)

// Own returns an algorithm of one's own for [protocol.Family.Mark]. Create makes the part of process i of n. The family asks for the
// section, works in it and records that. If it need not be fair, put Fairness into Waives. A run must end, so a token
// must come to rest: see [Client.Left].
func Own(name string, create func(i, n int) Algorithm) protocol.Algorithm {
	_, isTimed := create(0, 2).(timed)
	return protocol.Algorithm{Name: name, Timed: isTimed, Endures: map[string]string{"work": "20ms"}, // which outlasts any message
		Nodes: clients(func(s protocol.Setting, i int) Algorithm { return create(i, s.N) })}
}

// section is the span of the critical section.
const section = "section"

// Client is the workload: a process that asks for the section, works in it and leaves, again and again. It may tell its neighbour
// that it asks. Without that, hardly any request depends on another, and an unfair algorithm looks fair.
type Client struct {
	by        Algorithm
	entries   int // still to come
	work      time.Duration
	think     dist.Dist // zero: it asks again at once
	tells     bool
	neighbour sim.NodeID
	clock     uint64 // Lamport's, for algorithms that need one
}

// told says that its sender has asked for the section.
type told struct{ Time uint64 }

func (told) Type() string  { return "told" }
func (told) Words() string { return "I have asked" }

// clients returns the nodes of an algorithm without servers.
func clients(by func(s protocol.Setting, i int) Algorithm) func(protocol.Setting) ([]sim.Node, error) {
	return func(s protocol.Setting) ([]sim.Node, error) {
		if s.N < 2 {
			return nil, fmt.Errorf("n = %d: must be 2 or more: mutual exclusion needs at least two processes", s.N)
		}
		think, err := thinking(s)
		if err != nil {
			return nil, err
		}
		return protocol.Nodes(s.N, func(i int) sim.Process {
			c := &Client{by: by(s, i), entries: entriesOf(s, i), work: s.Duration("work"), think: think,
				tells: i < s.Int("tellers"), neighbour: sim.NodeID((i + 1) % s.N), clock: uint64(s.Lesson.IntOf(i, "clock"))}
			if s.Lesson != nil {
				return &lessonProcess{Client: c}
			}
			return c
		}), nil
	}
}

// entriesOf returns how often a process enters. Without load P1 alone does, so that nobody competes.
func entriesOf(s protocol.Setting, i int) int {
	if s.Lesson != nil {
		return len(s.Lesson.Acts(protocol.Name(i), "asks"))
	}
	if s.Float("load") == 0 && i > 0 {
		return 0
	}
	return s.Int("entries")
}

// thinking returns how long a process does not want to enter after it has left.
func thinking(s protocol.Setting) (dist.Dist, error) {
	load, work := s.Float("load"), s.Duration("work")
	switch {
	case load > 1:
		return dist.Dist{}, usererr.Parameter("load").Errorf("%v: must be within [0, 1]", load)
	case work == 0:
		return dist.Dist{}, usererr.Parameter("work").Errorf("0s: must be above 0")
	case load == 1:
		return dist.Dist{}, nil
	case load == 0:
		return dist.Exponential(10 * work)
	}
	return dist.Exponential(time.Duration(float64(work) * (float64(s.N)/load - 1)))
}

func (c *Client) Start(env *sim.Env) {
	c.begin(env)
	c.rest(env)
}

func (c *Client) begin(env *sim.Env) {
	if by, has := c.by.(starter); has {
		by.Start(env, c)
	}
}

func (c *Client) ask(env *sim.Env) {
	c.entries--
	c.clock++
	env.Record(trace.KindRequest, trace.S("span", section))
	env.Say("asks")
	if c.tells {
		env.Send(c.neighbour, told{c.clock})
	}
	c.by.Ask(env, c)
}

func (c *Client) leave(env *sim.Env) {
	env.End(section)
	env.Say("leaves")
	env.Show("")
	c.by.Leave(env, c)
}

// rest lets some time pass until the next request.
func (c *Client) rest(env *sim.Env) {
	if c.entries != 0 {
		env.SetTimer("ask", c.think.Draw(env.Rand()))
	}
}

func (c *Client) Timeout(env *sim.Env, timer string) {
	switch timer {
	case "ask":
		c.ask(env)
	case "leave":
		c.leave(env)
		c.rest(env)
	default:
		usererr.Timed[timed](c.by, timer, "*sim.Env, *mutex.Client, string").Timeout(env, c, timer)
	}
}

// Time is the process's Lamport clock. It has risen before each Ask, and with each message of the workload.
func (c *Client) Time() uint64 { return c.clock }

// Hear sets the clock forward to a time that a message has carried.
func (c *Client) Hear(time uint64) { c.clock = max(c.clock, time) }

// Left is how often the process will still ask, so that a token need not circle for ever.
func (c *Client) Left() int { return c.entries }

// Enter lets the process into the section.
func (c *Client) Enter(env *sim.Env) {
	env.Begin(section)
	env.Say("enters", action.Enter)
	env.Show("inside")
	env.SetTimer("leave", c.work)
}

func (c *Client) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	if m, ok := m.(told); ok {
		c.Hear(m.Time)
		env.Say("knows that %v asked", from)
		return
	}
	c.by.Receive(env, c, from, m)
}

// stamp is the place of a request: by time, and at the same time by process. The zero stamp is none.
type stamp struct {
	Time uint64
	Of   sim.NodeID
}

func (s stamp) before(o stamp) bool { return s.Time < o.Time || s.Time == o.Time && s.Of < o.Of }

// compare says how a stamp compares with another, and what follows from that: "8 < 12: defers P3".
func (s stamp) compare(env *sim.Env, o stamp, then string, whom sim.NodeID) {
	sign := ">"
	if s.before(o) {
		sign = "<"
	}
	if s.Time == o.Time {
		env.Say("%d = %d, %v %s %v: %s %v", s.Time, o.Time, s.Of, sign, o.Of, then, whom)
		return
	}
	env.Say("%d %s %d: %s %v", s.Time, sign, o.Time, then, whom)
}
