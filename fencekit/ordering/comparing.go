package ordering

import (
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// comparing is a consumer that applies an update at once if it wins against the last one, and forgets it otherwise.
type comparing struct {
	sim.Passive
	wins func(u, last update) bool
	last []update // by entity
}

// always applies whatever arrives.
func always(update, update) bool { return true }

// byPosition takes what is not above the last one for a replay, which is right where nothing is overtaken.
func byPosition(u, last update) bool { return u.Version > last.Version }

// byStamp lets the last writer win, by the clocks of the writers.
func byStamp(u, last update) bool { return u.Stamp > last.Stamp || last.Version == 0 }

func (c *comparing) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	u := m.(update)
	if !c.wins(u, c.last[u.Entity]) {
		env.Record(trace.KindEventDropped, u.fields(trace.S("reason", "duplicate"))...)
		return
	}
	c.last[u.Entity] = u
	applied(env, u)
}

// partition is one partition of a broker: it passes updates on in the order in which they come.
type partition struct{ consumers int }

func (p partition) Start(*sim.Env)           {}
func (p partition) Timeout(*sim.Env, string) {}

func (p partition) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	for to := range p.consumers {
		env.Send(sim.NodeID(1+to), m, m.(update).fields()...)
	}
}

// byEntity keeps the updates of an entity in one partition, and byVersion, as a key that is not the entity's does, spreads them.
func byEntity(u update) int  { return u.Entity % partitions }
func byVersion(u update) int { return int(u.Version) % partitions }

const partitions = 2
