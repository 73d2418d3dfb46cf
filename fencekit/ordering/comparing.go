package ordering

import (
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// comparing is a consumer that applies an update at once if it wins against the last one, and forgets it otherwise.
type comparing struct {
	sim.Passive
	wins comparison
	last []update // by entity
}

// comparison reports whether an update wins against the last one, and says why.
type comparison func(env *sim.Env, u, last update) bool

// always applies whatever arrives.
func always(env *sim.Env, u, last update) bool {
	if u.Version <= last.Version {
		env.Say("has v%d, does not compare", last.Version)
	}
	return true
}

// byPosition takes what is not above the last one for a replay, which is right where nothing is overtaken.
func byPosition(env *sim.Env, u, last update) bool {
	if u.Version <= last.Version {
		env.Say("v%d ≤ v%d: takes it for a replay", u.Version, last.Version)
	} else if last.Version > 0 {
		env.Say("v%d > v%d", u.Version, last.Version)
	}
	return u.Version > last.Version
}

// byStamp lets the last writer win, by the clocks of the writers.
func byStamp(env *sim.Env, u, last update) bool {
	switch {
	case last.Version == 0:
	case u.Stamp > last.Stamp:
		env.Say("stamp %v > %v", u.Stamp, last.Stamp)
	default:
		env.Say("stamp %v ≤ %v", u.Stamp, last.Stamp)
		return false
	}
	return true
}

func (c *comparing) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	u := m.(update)
	if !c.wins(env, u, c.last[u.Entity]) {
		env.Say("drops v%d", u.Version)
		env.Record(trace.KindEventDropped, u.fields(trace.S("reason", "duplicate"))...)
		return
	}
	c.last[u.Entity] = u
	env.Say("applies v%d: %s", u.Version, u.Status)
	applied(env, u)
}

// partition is one partition of a broker: it passes updates on in the order in which they come.
type partition struct{ consumers int }

func (p partition) Start(*sim.Env)           {}
func (p partition) Timeout(*sim.Env, string) {}

func (p partition) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	env.Say("passes v%d on", m.(update).Version)
	for to := range p.consumers {
		env.Send(sim.NodeID(1+to), m, m.(update).fields()...)
	}
}

// byEntity keeps the updates of an entity in one partition, and byVersion, as a key that is not the entity's does, spreads them.
func byEntity(u update) int  { return u.Entity % partitions }
func byVersion(u update) int { return int(u.Version) % partitions }

const partitions = 2
