package multicast

import (
	"slices"

	"fence/fencekit/sim"
)

// fifo delivers the messages of each sender in the order of their numbers, and holds back what comes too early.
type fifo struct {
	delivered []int // by sender
	held      []Post
}

func (f *fifo) Multicast(env *sim.Env, m *Member, p Post) { m.ToAll(env, p) }

func (f *fifo) Receive(env *sim.Env, m *Member, _ sim.NodeID, x sim.Message) {
	p := x.(Post)
	if due := f.delivered[p.By] + 1; p.Nth != due {
		env.Say("no. %d, expects no. %d: holds %s", p.Nth, due, m.said(env, p))
	}
	f.held = append(f.held, p)
	for {
		i := slices.IndexFunc(f.held, func(p Post) bool { return p.Nth == f.delivered[p.By]+1 })
		if i < 0 {
			showHeld(env, m, f.held)
			return
		}
		next := f.held[i]
		f.held = slices.Delete(f.held, i, i+1)
		f.delivered[next.By]++
		if next.By != env.Self() {
			env.Say("no. %d is next", next.Nth)
		}
		m.Deliver(env, next)
	}
}
