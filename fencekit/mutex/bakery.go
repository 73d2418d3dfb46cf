package mutex

import (
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// bakery is Lamport's bakery: a process takes a number above all that it sees, and waits for those with smaller ones.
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

func number(of int) register   { return register{Of: sim.NodeID(of)} }
func choosing(of int) register { return register{Of: sim.NodeID(of), Choosing: true} }

func withMemory(careless bool) func(protocol.Setting) ([]sim.Node, error) {
	return func(s protocol.Setting) ([]sim.Node, error) {
		nodes, err := clients(func(s protocol.Setting, i int) Algorithm { return &bakery{careless: careless, n: s.N, self: i} })(s)
		return append(nodes, sim.Node{Name: "M", New: func() sim.Process {
			return &memory{numbers: make([]uint64, s.N), choosing: make([]uint64, s.N)}
		}}), err
	}
}

func (b *bakery) Ask(env *sim.Env, _ *Client) {
	if b.wants = b.doing == leaves; b.wants {
		return
	}
	b.own = stamp{0, sim.NodeID(b.self)}
	b.set(env, begins, choosing(b.self), 1)
}

func (b *bakery) Leave(env *sim.Env, _ *Client) { b.set(env, leaves, number(b.self), 0) }

func (b *bakery) set(env *sim.Env, doing step, r register, to uint64) {
	b.doing = doing
	env.Send(sim.NodeID(b.n), write{r, to})
}

func (b *bakery) get(env *sim.Env, doing step, r register) {
	b.doing = doing
	env.Send(sim.NodeID(b.n), read{r})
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
		b.set(env, chosen, choosing(b.self), 0)
	case chosen:
		b.looks = -1
		b.look(env, c, compares)
	case lets:
		if got == 1 {
			env.Say("waits until %v has chosen", sim.NodeID(b.looks))
			env.Send(sim.NodeID(b.n), await{choosing(b.looks), got})
			return
		}
		b.get(env, compares, number(b.looks))
	case compares:
		switch other := (stamp{got, sim.NodeID(b.looks)}); {
		case got == 0:
			env.Say("%v has no number", other.Of)
		case other.before(b.own):
			b.own.compare(env, other, "waits for", other.Of)
			env.Send(sim.NodeID(b.n), await{number(b.looks), got})
			return
		default:
			b.own.compare(env, other, "goes before", other.Of)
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
		b.get(env, chooses, number(b.looks))
	case b.looks < b.n && b.careless:
		b.get(env, compares, number(b.looks))
	case b.looks < b.n:
		b.get(env, lets, choosing(b.looks))
	case doing == chooses:
		b.own.Time++
		env.Say("takes max + 1 = %d", b.own.Time)
		b.set(env, takes, number(b.self), b.own.Time)
	default:
		b.doing = outside // no access is pending, so Receive ignores a duplicated value
		c.Enter(env)
	}
}
