package deadlock

import (
	"slices"

	"fence/fencekit/sim"
	"fence/internal/sliceutil"
)

type alarm struct{}

func (alarm) Type() string { return "alarm" }

// alarming is a site under central detection: it tells the detector of a wait that lasts, and answers its queries.
type alarming struct{ watching }

func (alarming) overdue(env *sim.Env, p *process, r request) {
	p.sayOverdue(env, env.Self(), r)
	env.Send(p.config().coordinator(), alarm{})
}

func (alarming) receive(env *sim.Env, p *process, m sim.Message) {
	if _, ok := m.(query); ok {
		p.report(env)
	}
}

// central believes only the edges that two surveys in a row have shown. All of them were there at the moment between the two.
type central struct {
	survey
	victim     policy
	bystanders bool // the twin: it takes a victim that only waits for the cycle, if there is one
	due        bool
	previous   []waiting
	killed     []request // victims that the last survey still showed
}

func (c *central) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case alarm:
		c.due = true
	case report:
		if edges, complete := c.add(from, m); complete {
			c.resolve(env, edges)
		}
	}
	if c.due && !c.busy() {
		c.due = false
		c.begin(env)
	}
}

func (c *central) resolve(env *sim.Env, edges []waiting) {
	c.killed = sliceutil.Where(c.killed, func(r request) bool {
		return slices.ContainsFunc(edges, func(w waiting) bool { return w.request == r })
	})
	for {
		edges = sliceutil.Where(edges, func(w waiting) bool { return !slices.Contains(c.killed, w.request) })
		stable := sliceutil.Where(edges, func(w waiting) bool { return slices.Contains(c.previous, w) })
		cycle := cycleIn(stable, itself)
		if cycle == nil {
			break
		}
		env.Say("seen twice")
		victim, reason := c.choose(env, cycle, stable)
		env.Send(victim.Txn.Client, declare(env, cycle, victim, reason))
		c.killed = append(c.killed, victim.request)
	}
	if c.previous = nil; cycleIn(edges, itself) != nil {
		env.Say("sees a cycle: asks again")
		c.previous, c.due = edges, true
	} else if c.killed == nil {
		env.Say("sees no cycle")
	}
}

func (c *central) choose(env *sim.Env, cycle, edges []waiting) (victim waiting, reason string) {
	for _, w := range edges {
		if c.bystanders && !slices.Contains(cycle, w) && slices.ContainsFunc(cycle, func(on waiting) bool { return on.Txn == w.Holder }) {
			sayOf(env, env.Self(), "%s only waits for the cycle", w.Txn)
			return w, "a bystander"
		}
	}
	return c.victim.of(cycle), c.victim.reason
}
