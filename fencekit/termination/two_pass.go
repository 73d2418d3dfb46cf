package termination

import (
	"fmt"

	"fence/fencekit/sim"
)

// tally goes round the ring twice.
type tally struct {
	Second         bool
	Sent, Received int
}

func (tally) Type() string { return "token" }
func (t tally) String() string {
	if t.Second {
		return fmt.Sprintf("%d of %d", t.Received, t.Sent)
	}
	return fmt.Sprintf("%d sent", t.Sent)
}

// twoPass is a twin. It adds up the jobs sent in one pass over idle processes and those received in the next, and announces if the sums are
// equal. It misses a job that is sent after the first pass and received after the second. The passes the other way round would be right.
type twoPass struct {
	own  tally
	held *tally
}

func (p *twoPass) sent(env *sim.Env) {
	p.own.Sent++
	env.Say("has sent %d", p.own.Sent)
}

func (p *twoPass) receive(env *sim.Env, w *worker, _ sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case job:
		p.own.Received++
		env.Say("has received %d", p.own.Received)
	case tally:
		p.held = &m
		w.holdsToken(env)
	}
}

func (p *twoPass) act(env *sim.Env, w *worker) {
	if w.startsRound(env) {
		p.pass(env, tally{})
	}
	if p.held == nil || !w.idle() {
		return
	}
	switch t := *p.held; {
	case env.Self() != root:
		p.pass(env, t)
	case !t.Second:
		p.pass(env, tally{Second: true, Sent: t.Sent})
	default:
		env.Say("%d sent, %d received", t.Sent, t.Received)
		w.conclude(env, t.Sent == t.Received)
	}
	p.held = nil
}

func (p *twoPass) pass(env *sim.Env, t tally) {
	if t.Second {
		t.Received += p.own.Received
		env.Say("pass 2: adds %d received", p.own.Received)
	} else {
		t.Sent += p.own.Sent
		env.Say("pass 1: adds %d sent", p.own.Sent)
	}
	tell(env, next(env), t)
}
