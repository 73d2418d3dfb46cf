package snapshot

import (
	"fmt"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// report is the money in one branch's part of a snapshot.
type report struct{ Snap, Sum int }

func (report) Type() string     { return "report" }
func (r report) String() string { return fmt.Sprintf("report(%d)", r.Sum) }

func (r report) Words() string { return fmt.Sprint("report ", r.Sum) }

// collected sends each complete part to P1, which announces the total. Reports travel along the channels by a shortest path.
type collected struct {
	chandyLamport
	next    sim.NodeID // on the way to P1
	tallies []tally    // at P1, by snapshot
}

type tally struct{ reports, sum int }

func (c *collected) receive(env *sim.Env, b *branch, from sim.NodeID, m sim.Message) {
	c.chandyLamport.receive(env, b, from, m)
	switch m := m.(type) {
	case marker:
		if r := c.recording(m.Snap); r.complete() {
			c.collect(env, report{r.snap, r.sum})
		}
	case report:
		c.collect(env, m)
	}
}

func (c *collected) collect(env *sim.Env, r report) {
	if env.Self() != c.next {
		env.Send(c.next, r, protocol.Control)
		return
	}
	for len(c.tallies) < r.Snap {
		c.tallies = append(c.tallies, tally{})
	}
	t := &c.tallies[r.Snap-1]
	t.reports++
	t.sum += r.Sum
	env.Say("part %d of %d: %d", t.reports, env.Nodes(), r.Sum)
	if t.reports == env.Nodes() {
		env.Say("announces %d", t.sum)
		env.Record(trace.KindAnnounce, number("sum", t.sum), number("snap", r.Snap))
	}
}
