package snapshot

import (
	"fmt"
	"slices"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// marker separates what was sent on a channel before its sender saved from what was sent after. It names its snapshot, so that several
// can be under way at once.
type marker struct {
	Snap     int
	Numbered bool // its arrow has the number
}

func (marker) Type() string { return "marker" }

func (m marker) Words() string {
	if m.Numbered {
		return fmt.Sprint("marker #", m.Snap)
	}
	return "marker"
}

// chandyLamport follows the two rules of the paper. The state of a channel is the sequence of messages received along it after the
// receiver's state was recorded and before the marker arrived.
type chandyLamport struct{ recordings []recording }

// begin is the marker-sending rule: one marker on each channel, after the state is recorded and before any further message.
func (c *chandyLamport) begin(env *sim.Env, b *branch, snap int) {
	if c.recording(snap) != nil {
		return
	}
	c.recordings = append(c.recordings, b.save(env, snap, b.in))
	for _, to := range b.out {
		env.Send(to, marker{snap, b.words.numbers()}, protocol.Control)
	}
	c.show(env)
}

// receive is the marker-receiving rule. The channel of the first marker is closed as soon as it is opened, and so is empty.
func (c *chandyLamport) receive(env *sim.Env, b *branch, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case marker:
		c.begin(env, b, m.Snap)
		c.recording(m.Snap).close(env, from)
	case transfer:
		c.catch(env, from, m)
		b.credit(env, m)
	}
	c.show(env)
}

// show tells for how long some channel is recorded.
func (c *chandyLamport) show(env *sim.Env) {
	if env.Explains() {
		showRecording(env, c.incomplete())
	}
}

// incomplete reports whether a marker is still missing.
func (c *chandyLamport) incomplete() bool {
	return slices.ContainsFunc(c.recordings, func(r recording) bool { return !r.complete() })
}

func (c *chandyLamport) pay(env *sim.Env, b *branch) { b.pay(env).send(env) }

func (c *chandyLamport) catch(env *sim.Env, from sim.NodeID, t transfer) {
	for i := range c.recordings {
		c.recordings[i].catch(env, from, t)
	}
}

// recording returns the branch's part of a snapshot, or nil if it has not saved for it.
func (c *chandyLamport) recording(snap int) *recording {
	if i := slices.IndexFunc(c.recordings, func(r recording) bool { return r.snap == snap }); i >= 0 {
		return &c.recordings[i]
	}
	return nil
}
