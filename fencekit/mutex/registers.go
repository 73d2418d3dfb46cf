package mutex

import (
	"slices"

	"fence/fencekit/sim"
)

// read, await and write ask for an access to a register, and value answers each: a register is read and written as a whole.
type (
	read  struct{ Register int }
	await struct { // reads it once it has another value than this
		Register int
		Value    uint64
	}
	write struct {
		Register int
		Value    uint64
	}
	value struct{ Value uint64 }
)

func (read) Type() string  { return "read" }
func (await) Type() string { return "await" }
func (write) Type() string { return "write" }
func (value) Type() string { return "value" }

// memory has the registers that all processes share. Who waits for one to change is told, as by a cache, and does not ask again and
// again.
type memory struct {
	sim.Passive
	registers []uint64
	waiting   []waiter
}

type waiter struct {
	who sim.NodeID
	await
}

func (m *memory) Receive(env *sim.Env, from sim.NodeID, msg sim.Message) {
	switch msg := msg.(type) {
	case read:
		env.Send(from, value{m.registers[msg.Register]})
	case await:
		m.waiting = append(m.waiting, waiter{from, msg})
	case write:
		m.registers[msg.Register] = msg.Value
		env.Send(from, value{msg.Value})
	}
	m.waiting = slices.DeleteFunc(m.waiting, func(w waiter) bool {
		is := m.registers[w.Register]
		if is != w.Value {
			env.Send(w.who, value{is})
		}
		return is != w.Value
	})
}
