package multicast

import (
	"fmt"
	"strings"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/action"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// Algorithm is the part of one process: it sends what the member multicasts, and calls [Member.Deliver] when a message may be
// delivered. With a method
//
//	Timeout(env *sim.Env, m *Member, timer string)
//
// it may set timers, under other names than post and copy. It keeps its state in fields, and none in maps.
type Algorithm interface {
	Multicast(env *sim.Env, m *Member, p Post)
	Receive(env *sim.Env, m *Member, from sim.NodeID, x sim.Message)
}

// timed is an algorithm with timers.
type timed interface {
	Timeout(env *sim.Env, m *Member, timer string)
}

// Own returns an algorithm of one's own for [protocol.Family.Mark]. Create makes the part of process i of n. The family multicasts,
// answers and keeps the accounts. Put the orders that it need not keep into Waives: for causal order, Total and Replicas.
func Own(name string, create func(i, n int) Algorithm) protocol.Algorithm {
	_, isTimed := create(0, 2).(timed)
	return protocol.Algorithm{Name: name, Timed: isTimed, Survives: protocol.Survival{Knobs: halfway}, Nodes: members(create),
		Endures: map[string]string{"posts": "6", "every": "1ms"}} // so that many overtake each other
}

// Post is a message to the group: the nth of its sender, from 1. It can be sent as it is, or within another message.
type Post struct {
	By  sim.NodeID
	Nth int
}

func (Post) Type() string { return "post" }

func (p Post) post() Post { return p }

// name is how the log calls a post.
func (p Post) name(env *sim.Env) string { return fmt.Sprintf("%s.%d", env.Name(p.By), p.Nth) }

// Member is the workload: a member of the group with its copy of the account.
type Member struct {
	by      Algorithm
	size    int // of the group, whose members are the first nodes
	left    int // multicasts to come by itself
	sent    int
	answers int // the post of P1 that it answers; 0 is none
	every   dist.Dist
	apart   time.Duration
	outbox  []letter // copies to come
	cents   int64    // the account
	lesson  *plan    // nil outside lessons
}

// letter is one copy of a message.
type letter struct {
	to     sim.NodeID
	m      sim.Message
	fields []trace.Field
}

// members returns the nodes of an algorithm without servers.
func members(by func(i, n int) Algorithm) func(protocol.Setting) ([]sim.Node, error) {
	return func(s protocol.Setting) ([]sim.Node, error) {
		for _, knob := range []string{"senders", "posts"} {
			if s.Int(knob) == 0 {
				return nil, usererr.Parameter(knob).Errorf("0: must be 1 or more, or nobody multicasts")
			}
		}
		if s.N < 2 {
			return nil, fmt.Errorf("n = %d: must be 2 or more, so that a multicast has a receiver", s.N)
		}
		var every dist.Dist // the zero value is no time at all
		if mean := s.Duration("every"); mean > 0 {
			var err error
			if every, err = dist.Exponential(mean); err != nil {
				return nil, err
			}
		}
		return protocol.Nodes(s.N, func(i int) sim.Process {
			m := &Member{by: by(i, s.N), size: s.N, every: every, apart: s.Duration("apart"), cents: 1000_00}
			if s.Lesson != nil {
				m.lesson, _ = planOf(s.Lesson) // stage has checked it
				if a, hasClock := m.by.(*acknowledged); hasClock {
					a.clock = uint64(s.Lesson.IntOf(i, "clock"))
				}
				return lessonProcess{m}
			}
			if i < s.Int("senders") {
				m.left = s.Int("posts")
			}
			if i > 0 && i <= s.Int("answers") {
				m.answers = s.Int("posts")
			}
			return m
		}), nil
	}
}

func (m *Member) Start(env *sim.Env) {
	if env.Restarts() > 0 {
		m.left, m.answers = 0, 0 // it does not know how far it came
	}
	m.show(env)
	m.rest(env)
}

// rest lets some time pass until the next multicast.
func (m *Member) rest(env *sim.Env) {
	if m.left != 0 {
		env.SetTimer("post", m.every.Draw(env.Rand()))
	}
}

func (m *Member) Timeout(env *sim.Env, timer string) {
	switch timer {
	case "copy":
		next := m.outbox[0]
		m.outbox = m.outbox[1:]
		env.Send(next.to, next.m, next.fields...)
		if len(m.outbox) > 0 {
			env.SetTimer("copy", m.apart)
		}
	case "post":
		m.left--
		m.post(env)
		m.rest(env)
	default:
		usererr.Timed[timed](m.by, timer, "*sim.Env, *multicast.Member, string").Timeout(env, m, timer)
	}
}

func (m *Member) Receive(env *sim.Env, from sim.NodeID, x sim.Message) { m.by.Receive(env, m, from, x) }

// post multicasts the next message.
func (m *Member) post(env *sim.Env) {
	m.sent++
	p := Post{env.Self(), m.sent}
	to := sliceutil.Map(sliceutil.UpTo(m.size), func(i int) string { return env.Name(sim.NodeID(i)) })
	env.Record(trace.KindCreate, trace.S("post", m.lesson.name(env, p)), trace.S("to", strings.Join(to, ",")))
	if m.lesson == nil && env.Explains() {
		env.Say("multicasts %s", m.said(env, p))
	}
	m.by.Multicast(env, m, p)
}

// ToAll sends a copy to each member, first to itself.
func (m *Member) ToAll(env *sim.Env, x sim.Message, fields ...trace.Field) {
	for i := range m.size {
		m.Send(env, (env.Self()+sim.NodeID(i))%sim.NodeID(m.size), x, fields...)
	}
}

// Send sends one copy, at once or some time after the one before. A process that crashes in between has sent half a multicast.
func (m *Member) Send(env *sim.Env, to sim.NodeID, x sim.Message, fields ...trace.Field) {
	if x = m.lesson.label(env, x); to == env.Self() || m.apart == 0 {
		env.Send(to, x, fields...)
		return
	}
	if len(m.outbox) == 0 {
		env.SetTimer("copy", m.apart)
	}
	m.outbox = append(m.outbox, letter{to, x, fields})
}

// Deliver hands a message to the application, which changes the account.
func (m *Member) Deliver(env *sim.Env, p Post) {
	env.Record(trace.KindDeliver, trace.S("post", m.lesson.name(env, p)))
	name := m.said(env, p)
	env.Say("delivers %s", name, action.Deliver, name)
	if m.lesson != nil {
		m.lesson.apply(env, p)
		return
	}
	if p.By%2 == 0 {
		m.cents += 100_00
	} else {
		m.cents += m.cents / 100
	}
	m.show(env)
	if p.By == 0 && p.Nth == m.answers {
		m.answers = 0
		m.post(env)
	}
}

// said returns the name of a post for the words of a run, and costs nothing if nobody asks for them.
func (m *Member) said(env *sim.Env, p Post) string {
	if !env.Explains() {
		return ""
	}
	return m.lesson.name(env, p)
}

// showHeld draws the messages that a member has received and not delivered.
func showHeld[T interface{ post() Post }](env *sim.Env, m *Member, held []T) {
	switch {
	case len(held) == 0:
		env.Show("")
	case env.Explains():
		env.Show("holds %s", sliceutil.Map(held, func(x T) string { return m.said(env, x.post()) }))
	}
}

// show records the account.
func (m *Member) show(env *sim.Env) {
	env.Record(trace.KindState, trace.S("val", strings.TrimSuffix(fmt.Sprintf("%d.%02d", m.cents/100, m.cents%100), ".00")))
}
