package deadlock

import (
	"fmt"
	"slices"

	"fence/fencekit/sim"
	"fence/internal/sliceutil"
)

// probe follows the wait-for graph. It goes to a transaction's client, which knows where that waits, and then to that site, which knows
// for whom. Path is the edges so far; the paper's initiator, sender and receiver are its first waiter, last waiter and last holder.
type probe struct {
	Path   []waiting
	Found  []waiting // on the second lap, the path of the first
	Beside []attempt // those to whom the path's members have sent probes of their own
	ToSite bool
	detour bool // onward would skip it; a lesson sends it, as books do, but its receiver does not pass it on
}

func (probe) Type() string { return "probe" }

func (m probe) String() string { return m.triple("%s(%s,%s,%s)", attempt.String) }

func (m probe) triple(format string, name func(attempt) string) string {
	word, last := "probe", m.Path[len(m.Path)-1]
	if m.Found != nil {
		word = "confirm"
	}
	return fmt.Sprintf(format, word, name(m.Path[0].Txn), name(last.Txn), name(last.Holder))
}

func (m probe) Words() string {
	words := m.triple("%s (%s, %s, %s)", attempt.name)
	switch {
	case !m.ToSite:
		return words
	case m.Path[0].Txn.scheduled: // the first half of a round trip; see relay
		return ""
	}
	return words + " to the lock"
}

// relay hands probes from the site of a lock to the transaction that waits there. Only lessons use it, because in books
// the waiter sends the probes. Like the round trip for a lock, it is not drawn.
type relay struct{ Probes []probe }

func (relay) Type() string  { return "relay" }
func (relay) Words() string { return "" }

func (m relay) forward(env *sim.Env, p *process) {
	for _, next := range m.Probes {
		p.send(env, next.Path[len(next.Path)-1].Holder.Client, next)
	}
}

// prober returns the process that sends the probes for a request.
func prober(env *sim.Env, r request) sim.NodeID {
	if r.Txn.scheduled {
		return r.Txn.Client
	}
	return env.Self()
}

// chandyMisraHaas sends a probe for each wait that lasts. Nothing is missed: a cycle is closed by a new wait, whose probe finds all other
// edges in place.
//
// The paper proves that a probe which comes back has found a deadlock, in a model where nobody is aborted. With victims an edge can vanish
// behind the probe. So the probe goes round once more: if it finds the same edges, all were there at the moment between the laps.
type chandyMisraHaas struct {
	watching
	oneLap bool // the twin
}

func (c chandyMisraHaas) overdue(env *sim.Env, p *process, r request) {
	p.sayOverdue(env, prober(env, r), r)
	c.follow(env, p, probe{}, r)
}

func (c chandyMisraHaas) receive(env *sim.Env, p *process, message sim.Message) {
	if m, ok := message.(relay); ok {
		m.forward(env, p)
		return
	}
	m, ok := message.(probe)
	if !ok {
		return
	}
	receiver := m.Path[len(m.Path)-1].Holder
	if m.ToSite {
		for _, r := range p.queued {
			if r.Txn == receiver {
				c.follow(env, p, m, r)
			}
		}
		return
	}
	item, blocked := p.asks(receiver)
	switch isBack := receiver == m.Path[0].Txn; {
	case !blocked:
		env.Say("does not wait: drops the probe")
	case m.detour:
		env.Say("the probe also has a shorter path: drops this copy")
	case isBack && p.done != m.Path[0].Done:
		env.Say("that wait is over: drops the probe")
	case isBack && (c.oneLap || m.Found != nil):
		if c.oneLap {
			env.Say("its probe is back")
		} else {
			env.Say("the second lap confirms the cycle")
		}
		policy := p.config().victim
		k := declare(env, m.Path, policy.of(m.Path), policy.reason)
		p.send(env, k.Txn.Client, k)
	default:
		if isBack {
			env.Say("its probe is back")
			sayCycle(env, "cycle %s", m.Path)
			env.Say("checks again in a second lap")
		} else {
			env.Say("passes it on")
		}
		m.ToSite = true
		p.send(env, p.siteOf(item), m)
	}
}

// follow sends a probe along the edges of a request.
func (chandyMisraHaas) follow(env *sim.Env, p *process, m probe, r request) {
	sender := prober(env, r)
	switch passed := slices.IndexFunc(m.Path, func(x waiting) bool { return x.Txn == r.Txn }); {
	case passed > 0:
		sayOf(env, sender, "it has passed %s before: drops it", r.Txn)
		return // a cycle without the initiator, which its own members find
	case passed == 0:
		m = probe{Found: m.Path}
	}
	edges := p.edges(r)
	next := m.onward(edges)
	var out relay
	for _, w := range edges {
		detour := !slices.Contains(next, w)
		if detour && (!r.Txn.scheduled || m.Found != nil) {
			continue
		}
		beside := slices.Clone(m.Beside)
		for _, other := range next {
			if other != w {
				beside = append(beside, other.Holder)
			}
		}
		out.Probes = append(out.Probes,
			probe{Path: append(slices.Clip(m.Path), w), Found: m.Found, Beside: beside, detour: detour})
	}
	if sender == env.Self() {
		out.forward(env, p)
	} else {
		env.Send(sender, out)
	}
}

// onward chooses among the edges of a request. The first lap skips a path that has a shortcut, or n readers that all upgrade would send
// n! probes. Whatever cycle lasts, one without a shortcut lasts too.
func (m probe) onward(edges []waiting) []waiting {
	if m.Found != nil {
		return sliceutil.Where(edges, func(w waiting) bool { return w == m.Found[len(m.Path)] })
	}
	if back := slices.IndexFunc(edges, func(w waiting) bool { return m.Path != nil && w.Holder == m.Path[0].Txn }); back >= 0 {
		return edges[back : back+1]
	}
	return sliceutil.Where(edges, func(w waiting) bool { return !slices.Contains(m.Beside, w.Holder) })
}
