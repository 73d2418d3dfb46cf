package mutex

import (
	"fmt"
	"slices"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// register is one of the two of a process: its number, or the one that is 1 while it chooses.
type register struct {
	Of       sim.NodeID
	Choosing bool
}

// read, await and write ask for an access to a register, and value answers each: a register is read and written as a whole.
type (
	read  struct{ Register register }
	await struct { // reads it once it has another value than this
		Register register
		Value    uint64
	}
	write struct {
		Register register
		Value    uint64
	}
	value struct {
		Register register
		Value    uint64
		Written  bool // it answers a write
	}
)

func (read) Type() string  { return "read" }
func (await) Type() string { return "await" }
func (write) Type() string { return "write" }
func (value) Type() string { return "value" }

// A lesson has one arrow for an access, in the direction in which the value goes.
func (read) Words() string    { return "" }
func (await) Words() string   { return "" }
func (m write) Words() string { return m.Register.words(":=", m.Value) }

func (m value) Words() string {
	if m.Written {
		return ""
	}
	return m.Register.words("=", m.Value)
}

// words leaves out that nobody is choosing, which is the usual case.
func (r register) words(sign string, value uint64) string {
	switch {
	case !r.Choosing:
		return fmt.Sprintf("number[%s] %s %d", protocol.Name(int(r.Of)), sign, value)
	case value == 1 && sign == "=":
		return protocol.Name(int(r.Of)) + " is choosing"
	}
	return ""
}

// memory has the registers that all processes share. Who waits for one to change is told, as by a cache, and does not ask again and
// again.
type memory struct {
	sim.Passive
	numbers, choosing []uint64
	waiting           []waiter
}

type waiter struct {
	who sim.NodeID
	await
}

func (m *memory) at(r register) *uint64 {
	if r.Choosing {
		return &m.choosing[r.Of]
	}
	return &m.numbers[r.Of]
}

func (m *memory) Receive(env *sim.Env, from sim.NodeID, msg sim.Message) {
	switch msg := msg.(type) {
	case read:
		env.Send(from, value{msg.Register, *m.at(msg.Register), false})
	case await:
		m.waiting = append(m.waiting, waiter{from, msg})
	case write:
		*m.at(msg.Register) = msg.Value
		env.Send(from, value{msg.Register, msg.Value, true})
	}
	m.waiting = slices.DeleteFunc(m.waiting, func(w waiter) bool {
		is := *m.at(w.Register)
		if is != w.Value {
			env.Send(w.who, value{w.Register, is, false})
		}
		return is != w.Value
	})
}
