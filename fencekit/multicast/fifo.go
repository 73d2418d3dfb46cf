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
	f.held = append(f.held, x.(Post))
	for {
		i := slices.IndexFunc(f.held, func(p Post) bool { return p.Nth == f.delivered[p.By]+1 })
		if i < 0 {
			return
		}
		next := f.held[i]
		f.held = slices.Delete(f.held, i, i+1)
		f.delivered[next.By]++
		m.Deliver(env, next)
	}
}
