package coordination

import (
	"fmt"
	"slices"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/action"
)

// call is every message of an order under a lease. Each reply repeats what the request said, so the site keeps no state for it.
type call struct {
	Step  string
	ID    string
	Asked time.Duration // when the site asked for the lease, by its own clock
	Token int64
	Seat  int64 // 0 for a like
}

// The steps of a call, in order.
const (
	acquire = "acquire"
	granted = "granted"
	read    = "read"
	value   = "value"
	write   = "write"
	written = "written"
	refused = "refused"
	release = "release"
)

func (c call) Type() string { return c.Step }

func (c call) as(step string) call {
	c.Step = step
	return c
}

// holder takes the lease, reads the last seat sold, writes the next, and releases. A like needs no read.
type holder struct {
	sim.Passive
	witness
	site        *site
	lock, store sim.NodeID
}

func newHolder(s protocol.Setting, _ int, at *site) seller {
	return &holder{witness: s.Lesson != nil, site: at, lock: sim.NodeID(s.N), store: sim.NodeID(s.N + 1)}
}

func (h *holder) sell(env *sim.Env, id string) {
	env.Send(h.lock, call{Step: acquire, ID: id, Asked: now(env)})
}

func (h *holder) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	c := m.(call)
	if c.Step == granted {
		h.record(env, trace.KindBegin, c.Token)
	}
	switch {
	case c.Step == written:
		h.site.answer(env, c.ID, c.Seat)
		h.release(env, c)
	case c.Step == refused, now(env)-c.Asked >= leaseTime: // counted from the request, so the site never overestimates its lease
		const decision = "starts again"
		env.Say("its lease is over: %s", decision, action.Conclude, decision)
		h.release(env, c)
		if slices.Contains(h.site.open, c.ID) {
			h.sell(env, c.ID)
		}
	case c.Step == value:
		c.Seat++
		decision := fmt.Sprintf("sends the write for seat %d, with token %d", c.Seat, c.Token)
		env.Say("counted from its request, %v of the lease are left: %s", leaseTime-(now(env)-c.Asked), decision,
			action.Conclude, decision)
		h.write(env, c)
	case h.site.seats:
		env.Send(h.store, c.as(read))
	default:
		h.write(env, c)
	}
}

func (h *holder) write(env *sim.Env, c call) {
	h.record(env, trace.KindSend, c.Token, trace.S("id", c.ID))
	env.Send(h.store, c.as(write))
}

func (h *holder) release(env *sim.Env, c call) {
	h.record(env, trace.KindEnd, c.Token)
	env.Send(h.lock, c.as(release))
}
