package coordination

import (
	"fmt"

	"fence/fencekit/consensus"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// sold tells the other sites of an order.
type sold struct{ Seat int64 }

func (sold) Type() string    { return "sold" }
func (m sold) Words() string { return fmt.Sprint("sold = ", m.Seat) }

// independent answers from its own copy, and tells the others afterwards.
type independent struct {
	sim.Passive
	site *site
}

func newIndependent(_ protocol.Setting, _ int, at *site) seller { return &independent{site: at} }

func (i *independent) sell(env *sim.Env, id string) {
	seat := sim.LoadOr[int64](env, "sold", 0) + 1
	env.Say("its copy has sold = %d", seat-1)
	consensus.Fsync(env, "sold", seat)
	i.site.answer(env, id, seat)
	env.Broadcast(sold{seat})
}

func (i *independent) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	known := sim.LoadOr[int64](env, "sold", 0)
	if i.site.seats {
		known = max(known, m.(sold).Seat)
	} else {
		known++ // likes add up in any order
	}
	env.Say("sold = %d", known)
	consensus.Fsync(env, "sold", known)
}
