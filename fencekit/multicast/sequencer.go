package multicast

import (
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// wish asks the server to send a message to all.
type wish struct{ Post }

func (wish) Type() string { return "wish" }

// sequencer is a member's side of a central server, which gives messages their order by sending them on as they arrive.
type sequencer struct{}

func (sequencer) Multicast(env *sim.Env, m *Member, p Post) {
	env.Send(sim.NodeID(m.size), m.lesson.label(env, wish{p}))
}

func (sequencer) Receive(env *sim.Env, m *Member, _ sim.NodeID, x sim.Message) {
	m.Deliver(env, x.(Post))
}

// server is that server.
type server struct {
	sim.Passive
	lesson *plan // nil outside lessons
}

func (s server) Receive(env *sim.Env, _ sim.NodeID, x sim.Message) {
	p := unlabelled(x).(wish).Post
	if env.Explains() {
		env.Say("puts %s next", s.lesson.name(env, p))
	}
	env.Broadcast(s.lesson.label(env, p))
}

// withServer returns the members and a server S.
func withServer(s protocol.Setting) ([]sim.Node, error) {
	nodes, err := members(func(_, _ int) Algorithm { return sequencer{} })(s)
	lesson, _ := planOf(s.Lesson) // stage has checked it
	return append(nodes, sim.Node{Name: "S", New: func() sim.Process { return server{lesson: lesson} }}), err
}
