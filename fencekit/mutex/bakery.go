package mutex

import (
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// bakery is Lamport's bakery: a process takes a number above all that it sees, and waits for those with smaller ones. Process i
// has the register i, in which its number stands, and n+i, which is 1 while it chooses.
type bakery struct {
	careless bool // the twin's fault: nobody sees who is choosing
	n, self  int
	doing    step
	wants    bool // it asks again, and its last write is not done yet
	looks    int  // at whose register it looks
	own      stamp
}

// step is what the process waits for.
type step uint8

const (
	outside  step = iota // nothing
	leaves               // its number is taken away
	begins               // its register of choosing is written
	chooses              // it has read the number of another
	takes                // its number is written
	chosen               // its register of choosing is written again
	lets                 // it has read whether another is choosing
	compares             // it has read the number of another
)

func withMemory(careless bool) func(protocol.Setting) ([]sim.Node, error) {
	return func(s protocol.Setting) ([]sim.Node, error) {
		nodes, err := clients(func(s protocol.Setting, i int) Algorithm { return &bakery{careless: careless, n: s.N, self: i} })(s)
		return append(nodes, sim.Node{Name: "M", New: func() sim.Process { return &memory{registers: make([]uint64, 2*s.N)} }}), err
	}
}

func (b *bakery) Ask(env *sim.Env, _ *Client) {
	if b.wants = b.doing == leaves; b.wants {
		return
	}
	b.own = stamp{0, sim.NodeID(b.self)}
	b.set(env, begins, b.n+b.self, 1)
}

func (b *bakery) Leave(env *sim.Env, _ *Client) { b.set(env, leaves, b.self, 0) }

func (b *bakery) set(env *sim.Env, doing step, register int, to uint64) {
	b.doing = doing
	env.Send(sim.NodeID(b.n), write{register, to})
}

func (b *bakery) get(env *sim.Env, doing step, register int) {
	b.doing = doing
	env.Send(sim.NodeID(b.n), read{register})
}

func (b *bakery) Receive(env *sim.Env, c *Client, _ sim.NodeID, m sim.Message) {
	got := m.(value).Value
	switch b.doing {
	case leaves:
		if b.doing = outside; b.wants {
			b.Ask(env, c)
		}
	case begins:
		b.looks = -1
		b.look(env, c, chooses)
	case chooses:
		b.own.Time = max(b.own.Time, got)
		b.look(env, c, chooses)
	case takes:
		b.set(env, chosen, b.n+b.self, 0)
	case chosen:
		b.looks = -1
		b.look(env, c, compares)
	case lets:
		if got == 1 {
			env.Send(sim.NodeID(b.n), await{b.n + b.looks, got})
			return
		}
		b.get(env, compares, b.looks)
	case compares:
		if got > 0 && (stamp{got, sim.NodeID(b.looks)}).before(b.own) {
			env.Send(sim.NodeID(b.n), await{b.looks, got})
			return
		}
		b.look(env, c, compares)
	}
}

// look goes on to the next process.
func (b *bakery) look(env *sim.Env, c *Client, doing step) {
	if b.looks++; b.looks == b.self {
		b.looks++
	}
	switch {
	case b.looks < b.n && doing == chooses:
		b.get(env, chooses, b.looks)
	case b.looks < b.n && b.careless:
		b.get(env, compares, b.looks)
	case b.looks < b.n:
		b.get(env, lets, b.n+b.looks)
	case doing == chooses:
		b.own.Time++
		b.set(env, takes, b.self, b.own.Time)
	default:
		c.Enter(env)
	}
}
