package snapshot

import "fence/fencekit/sim"

// careless saves when its own timer says so, tells nobody and looks at no channel.
type careless struct{ chandyLamport }

func (*careless) begin(env *sim.Env, b *branch, snap int) { b.save(env, snap, nil) }

// statesOnly finds a consistent cut by markers, and takes all channels for empty.
type statesOnly struct{ chandyLamport }

func (s *statesOnly) receive(env *sim.Env, b *branch, from sim.NodeID, m sim.Message) {
	if t, ok := m.(transfer); ok {
		if s.incomplete() {
			env.Say("does not record it")
		}
		b.credit(env, t)
		return
	}
	s.chandyLamport.receive(env, b, from, m)
	env.Show("")
}

func (s *statesOnly) begin(env *sim.Env, b *branch, snap int) {
	s.chandyLamport.begin(env, b, snap)
	env.Show("") // it records nothing
}
