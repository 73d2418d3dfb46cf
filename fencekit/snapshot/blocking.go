package snapshot

import "fence/fencekit/sim"

// halted is the span in which the bank of a branch stands still.
const halted = "halted"

// blocking stops the bank from the first marker to the last, so that the state does not change while it is written. Transfers that
// arrive wait in a buffer.
type blocking struct {
	chandyLamport
	halted bool
	due    bool // a transfer is waiting to be sent
	buffer []arrival
}

type arrival struct {
	from sim.NodeID
	transfer
}

func (h *blocking) begin(env *sim.Env, b *branch, snap int) {
	if h.recording(snap) != nil {
		return
	}
	h.chandyLamport.begin(env, b, snap)
	for _, a := range h.buffer { // held up by an earlier snapshot, and so not in the saved state
		h.recording(snap).catch(env, a.from, a.transfer)
	}
	env.Show(halted)
	if !h.halted {
		h.halted = true
		env.Begin(halted)
	}
}

func (h *blocking) receive(env *sim.Env, b *branch, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case marker:
		h.begin(env, b, m.Snap)
		h.recording(m.Snap).close(env, from)
	case transfer:
		h.catch(env, from, m)
		h.buffer = append(h.buffer, arrival{from, m})
		if h.halted {
			env.Say("holds it back")
		}
	}
	h.resume(env, b)
}

func (h *blocking) pay(env *sim.Env, b *branch) {
	if h.due = true; h.halted {
		env.Say("halted: its transfer waits")
	}
	h.resume(env, b)
}

// resume does what has waited, unless a marker is still missing.
func (h *blocking) resume(env *sim.Env, b *branch) {
	if h.incomplete() {
		return
	}
	if h.halted {
		env.End(halted)
		env.Show("")
	}
	for _, a := range h.buffer {
		b.credit(env, a.transfer)
	}
	if h.due {
		h.chandyLamport.pay(env, b)
	}
	h.halted, h.due, h.buffer = false, false, nil
}
