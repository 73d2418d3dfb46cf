package multicast

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/sim"
	"fence/internal/action"
	"fence/internal/arith"
)

// dated is a message with its vector: its number among its sender's messages, and of each other process how many messages the sender
// had delivered.
type dated struct {
	Post
	Vector []int
}

func (d dated) String() string { return "post" + strings.ReplaceAll(fmt.Sprint(d.Vector), " ", ",") }

// causal delivers a message after all that its sender had sent and delivered before. Messages may overtake each other on their
// channel: the first condition of isNext puts them back in order.
type causal struct {
	skips bool // the twin's fault: it does not look whether one of the sender's own messages is missing

	delivered []int // by sender
	held      []dated
}

func (c *causal) Multicast(env *sim.Env, m *Member, p Post) {
	vector := slices.Clone(c.delivered)
	vector[p.By] = p.Nth
	env.Say("", action.Send, m.said(env, p), vector)
	m.ToAll(env, dated{p, vector})
}

func (c *causal) Receive(env *sim.Env, m *Member, _ sim.NodeID, x sim.Message) {
	d := x.(dated)
	if env.Explains() && !c.isNext(d) {
		c.sayHeld(env, m, d)
	}
	c.held = append(c.held, d)
	for {
		i := slices.IndexFunc(c.held, c.isNext)
		if i < 0 {
			showHeld(env, m, c.held)
			return
		}
		next := c.held[i]
		c.held = slices.Delete(c.held, i, i+1)
		if next.Nth != c.delivered[next.By]+1 {
			env.Say("%v after %v, no check for a gap", next.Vector, c.delivered)
		} else if next.By != env.Self() {
			env.Say("next from %v, no other missing", next.By)
		}
		c.delivered[next.By] = max(c.delivered[next.By], next.Nth)
		m.Deliver(env, next.Post)
	}
}

// isNext reports whether a message may be delivered.
func (c *causal) isNext(d dated) bool { return c.waitsFor(d) < 0 }

// waitsFor returns a process whose messages keep this one from being delivered, or -1.
func (c *causal) waitsFor(d dated) sim.NodeID {
	for i, n := range d.Vector {
		switch {
		case sim.NodeID(i) != d.By && n > c.delivered[i]: // the sender had delivered what is missing here
			return sim.NodeID(i)
		case sim.NodeID(i) == d.By && n != c.delivered[i]+1 && !c.skips: // an earlier one of the sender is missing
			return d.By
		}
	}
	return -1
}

// sayHeld says why a message cannot be delivered.
func (c *causal) sayHeld(env *sim.Env, m *Member, d dated) {
	of := c.waitsFor(d)
	if needs := d.Vector[of] - arith.One[int](of == d.By); needs > c.delivered[of] {
		name := m.said(env, d.Post)
		env.Say("%v needs %d from %v, has %d: holds %s", d.Vector, needs, of, c.delivered[of], name,
			action.Hold, name, of)
		return
	}
	env.Say("has delivered %s already", m.said(env, d.Post))
}

func withVectors(skips bool) func(_, n int) Algorithm {
	return func(_, n int) Algorithm { return &causal{skips: skips, delivered: make([]int, n)} }
}
