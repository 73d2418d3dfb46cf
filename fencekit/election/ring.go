package election

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/action"
	"fence/internal/sliceutil"
)

// collecting goes round and gathers ids; winner goes round after it and names the highest of them. Both have an initiator.
type (
	collecting struct {
		Term int
		By   sim.NodeID
		IDs  []sim.NodeID // that it has passed
		Back bool         // its initiator has restarted
	}
	winner struct {
		Term   int
		By     sim.NodeID
		Leader sim.NodeID
		Back   bool
		IDs    []sim.NodeID
	}
	// parcel is a message on the ring with a number, which an ack repeats.
	parcel struct {
		Number int
		Of     sim.Message
	}
	ack struct{ Number int }
)

func (collecting) Type() string { return "election" }
func (winner) Type() string     { return "leader" }
func (p parcel) Type() string   { return p.Of.Type() }
func (ack) Type() string        { return "ack" }

func (ack) Words() string { return "" }

func (p parcel) Words() string {
	name := func(id sim.NodeID) string { return protocol.Name(int(id)) }
	if w, ok := p.Of.(winner); ok {
		return "leader " + name(w.Leader)
	}
	return "election " + strings.Join(sliceutil.Map(p.Of.(collecting).IDs, name), ",")
}

// collectingRing is the textbooks' algorithm: an election passes every process that is up, comes back with their ids, and the highest of
// them is announced on a second round. A process that does not acknowledge a message in time is taken for crashed and skipped.
type collectingRing struct {
	next      []sim.NodeID // the successors in their order, the process itself last
	published bool         // only the initiator ends a round
	sent      []passing
	number    int
}

// passing is a message that is not acknowledged yet.
type passing struct {
	number int
	tried  int // successors
	of     sim.Message
}

func withRing(published bool) func(protocol.Setting, []sim.NodeID, int) Algorithm {
	return func(_ protocol.Setting, ring []sim.NodeID, i int) Algorithm {
		return &collectingRing{next: after(ring, sim.NodeID(i)), published: published}
	}
}

// ringMessages are two rounds for each process that starts.
func ringMessages(s protocol.Setting) float64 { return float64(2 * s.N * s.Int("starters")) }

func (r *collectingRing) Begin(env *sim.Env, m *Member) {
	r.pass(env, m, passing{of: collecting{m.term, env.Self(), []sim.NodeID{env.Self()}, env.Restarts() > 0}})
	r.wait(env, m)
}

// wait gives an election the time of two rounds in which every successor of each process is silent.
func (r *collectingRing) wait(env *sim.Env, m *Member) {
	m.wait(env, "rounds", time.Duration(6*m.n)*m.bound)
}

// pass sends a message to the next successor that has not been tried.
func (r *collectingRing) pass(env *sim.Env, m *Member, p passing) {
	r.number++
	p.number = r.number
	to := r.next[p.tried]
	var ids []sim.NodeID
	switch of := p.of.(type) {
	case collecting:
		ids = of.IDs
	case winner:
		ids = of.IDs
	}
	if to != env.Self() {
		r.sent = append(r.sent, p)
		env.SetTimer(fmt.Sprintf("ack-%d", p.number), 2*m.bound)
	}
	env.Send(to, parcel{p.number, p.of}, passed(env, ids...))
}

func (r *collectingRing) Receive(env *sim.Env, m *Member, from sim.NodeID, message sim.Message) {
	switch message := message.(type) {
	case ack:
		r.take(message.Number)
		env.StopTimer(fmt.Sprintf("ack-%d", message.Number))
	case parcel:
		if from != env.Self() {
			env.Send(from, ack{message.Number})
		}
		switch of := message.Of.(type) {
		case collecting:
			r.collect(env, m, of)
		case winner:
			r.announce(env, m, of)
		}
	}
}

// take removes a message from those that are not acknowledged, and returns it.
func (r *collectingRing) take(number int) (p passing, found bool) {
	i := slices.IndexFunc(r.sent, func(p passing) bool { return p.number == number })
	if i < 0 {
		return p, false
	}
	p = r.sent[i]
	r.sent = slices.Delete(r.sent, i, i+1)
	return p, true
}

// isRound reports whether a message has been everywhere. Its initiator may have crashed, so that it is the first process that finds its
// own id in it who must see that; as published, only the initiator does, and without it the message goes round for ever.
func (r *collectingRing) isRound(env *sim.Env, by sim.NodeID, ids []sim.NodeID) bool {
	return by == env.Self() || !r.published && slices.Contains(ids, env.Self())
}

func (r *collectingRing) collect(env *sim.Env, m *Member, c collecting) {
	if c.Term > m.term {
		m.Hear(env, c.Term)
		r.wait(env, m)
	}
	if r.isRound(env, c.By, c.IDs) {
		env.Say("finds its own id: the highest is %v", slices.Max(c.IDs), action.Choose, c.IDs)
		r.announce(env, m, winner{Term: c.Term, By: env.Self(), Leader: slices.Max(c.IDs), Back: c.Back})
		return
	}
	if env.Explains() && slices.Contains(c.IDs, env.Self()) {
		env.Say("only %v may end it: adds its id again", c.By, action.AddID)
	} else {
		env.Say("adds its id", action.AddID)
	}
	c.IDs = r.add(env, c.IDs)
	r.pass(env, m, passing{of: c})
}

func (r *collectingRing) announce(env *sim.Env, m *Member, w winner) {
	if len(w.IDs) > 0 && r.isRound(env, w.By, w.IDs) {
		env.Say("has been round: ends")
		return
	}
	if m.led == w.Term && m.leader == w.Leader {
		env.Say("knows already: passes it on")
	}
	m.welcome(env, w.Leader, w.Term, w.Back)
	w.IDs = r.add(env, w.IDs)
	r.pass(env, m, passing{of: w})
}

// add returns a copy of the ids with the process's own. A message that circles keeps those of its last two rounds.
func (r *collectingRing) add(env *sim.Env, ids []sim.NodeID) []sim.NodeID {
	return append(slices.Clone(ids[max(0, len(ids)-2*len(r.next)):]), env.Self())
}

// Timeout takes a silent successor for crashed. If it is the one that was to lead, there is a new election.
func (r *collectingRing) Timeout(env *sim.Env, m *Member, timer string) {
	if timer == "rounds" { // a message was lost with the process that had it
		env.Say("no winner in time: starts again")
		m.elect(env)
		return
	}
	var number int
	fmt.Sscanf(timer, "ack-%d", &number)
	p, found := r.take(number)
	if !found {
		return
	}
	if w, ok := p.of.(winner); ok && w.Leader == r.next[p.tried] {
		env.Say("no ack from the winner %v", w.Leader)
		if m.term == w.Term {
			m.elect(env)
		}
		return
	}
	env.Say("no ack: skips %v", r.next[p.tried], action.Skip)
	p.tried++
	env.Retry(len(r.sent) > 1000+2*m.n) // far more than two for each starter, and than a ring recovers from
	r.pass(env, m, p)
}

// circles finds a message of the published ring that nobody will end: it has gone round ten times with the ids of two whole rounds.
func circles(l *trace.Log, since int) string {
	n, full := len(l.Header.Actors), 0
	for i := len(l.Events) - 1; i >= max(since, len(l.Events)-1000*n); i-- {
		if e := l.Events[i]; e.Kind == trace.KindSend && strings.Count(e.First("ids"), ",") >= 2*(n-1) {
			full++
		}
	}
	if full < 10*n {
		return ""
	}
	return "a message circulates forever: the only process that could end its round is down or cut off"
}
