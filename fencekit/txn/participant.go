package txn

import (
	"slices"

	"fence/fencekit/internal/locktable"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// participant is a site that has a part of the data, under strict two-phase locking. It serves each request once however often it comes.
// Its stable storage has the committed data and each client's latest request. A crash loses its locks, so it then aborts every attempt
// but those that are prepared: they get their locks back, and wait for the decision.
type participant struct {
	*site
	part *partition
}

func (p participant) Start(env *sim.Env) {
	if env.Restarts() == 0 {
		return
	}
	copy(p.part.data, sim.LoadOr[[]attempt](env, "data", nil))
	for client := range p.sessions {
		t := &p.sessions[client]
		*t = sim.LoadOr(env, env.Name(sim.NodeID(client)), session{})
		switch t.pending, t.open = false, false; {
		case t.Verb == "" || t.Verb == commit || t.aborted != "":
		case t.Verb == prepare:
			env.Say("%s is prepared: keeps its locks", turn{p.site, env}.who(t.Txn))
			p.part.restore(t)
			p.part.show(turn{p.site, env}, t.client)
		default:
			env.Say("%s is not prepared: its part is lost", turn{p.site, env}.who(t.Txn))
			turn{p.site, env}.refuse(t, crashed)
			recordOutcome(env, t.Txn, "aborted", trace.S("reason", string(crashed)))
		}
	}
}

func (p participant) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	r, t := m.(request), &p.sessions[from]
	switch now, before := r.place(), t.place(); {
	case t.open: // the answer is still to come; what is new will be sent again
	case now == before && t.aborted != "":
		turn{p.site, env}.answer(t, t.aborted)
	case now == before:
		turn{p.site, env}.answer(t, ok)
	case slices.Compare(now[:], before[:]) > 0:
		p.take(env, from, r)
		env.Save(env.Name(from), *t)
	}
}

// partition is the scheduler of a participant.
type partition struct {
	twoPhase
	has []bool // by item
}

func (p *partition) serve(s turn, t *session) {
	switch t.Verb {
	case prepare:
		s.say(t, "votes yes")
		s.env.Record(kindPrepared, t.field())
		s.answer(t, ok)
	case commit:
		recordOutcome(s.env, t.Txn, "committed")
		p.commit(s, t)
		s.env.Save("data", slices.Clone(p.data))
	case read, write:
		if p.twoPhase.serve(s, t); t.aborted != "" { // as the victim of a deadlock
			recordOutcome(s.env, t.Txn, "aborted")
		}
	}
}

func (p *partition) abort(s turn, t *session, why reply) {
	recordOutcome(s.env, t.Txn, "aborted")
	p.twoPhase.abort(s, t, why)
}

// restore gives a prepared attempt its locks and writes again. Nothing is in its way: it held them all at the crash.
func (p *partition) restore(t *session) {
	for _, op := range t.Ops {
		if !p.has[op.Item] {
			continue
		}
		p.table.Acquire(t.client, op.Item, locktable.For(op.Write))
		if op.Write {
			p.dirty = append(p.dirty, use{t.client, op.Item})
		}
	}
}
