package deadlock

import (
	"slices"

	"fence/fencekit/sim"
)

type (
	mayWait struct{ Edges []waiting } // those of one request
	ruling  struct {
		Edges   []waiting
		Allowed bool
	}
)

func (mayWait) Type() string { return "may-wait" }
func (ruling) Type() string  { return "ruling" }

func (m mayWait) Words() string { return "may wait? " + edgeWords(m.Edges) }

func (m ruling) Words() string {
	if m.Allowed {
		return "may wait"
	}
	return "must not wait"
}

// askingFirst is a site that lets nobody wait without the gatekeeper's permission.
type askingFirst struct{ ignore }

func (askingFirst) request(env *sim.Env, p *process, r request) {
	if edges := p.edges(r); len(edges) > 0 {
		p.sayAbout(env, r, "%s is in the way", edges[0].Holder)
		p.sayKeeper(env, r, r.Txn)
		env.Send(p.config().coordinator(), mayWait{edges})
	} else {
		p.acquire(env, r)
	}
}

func (s askingFirst) receive(env *sim.Env, p *process, m sim.Message) {
	switch m := m.(type) {
	case query:
		p.report(env)
	case ruling:
		switch r := m.Edges[0].request; {
		case !slices.Equal(p.edges(r), m.Edges): // somebody has left or come since the question
			s.request(env, p, r)
		case m.Allowed:
			p.acquire(env, r)
		default:
			p.send(env, r.Txn.Client, kill{r.Txn, r.Done, "refused"})
		}
	}
}

// gatekeeper takes a snapshot of the wait-for graph for each request that would wait, and refuses the one that would close a cycle.
//
// It decides one at a time, and its next query follows its ruling on the same channel. So no wait begins during a snapshot. A lock may move
// meanwhile, but to a transaction that then runs, and that closes no cycle.
type gatekeeper struct {
	survey
	queue []question
}

type question struct {
	site  sim.NodeID
	edges []waiting
}

func (g *gatekeeper) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case mayWait:
		g.queue = append(g.queue, question{from, m.Edges})
	case report:
		if edges, complete := g.add(from, m); complete {
			q := g.queue[0]
			cycle := cycleIn(append(edges, q.edges...), itself)
			if cycle == nil {
				env.Say("the wait closes no cycle")
			} else {
				sayCycle(env, "it would close %s", cycle)
			}
			env.Send(q.site, ruling{q.edges, cycle == nil})
			g.queue = g.queue[1:]
		}
	}
	if len(g.queue) > 0 && !g.busy() {
		g.begin(env)
	}
}
