package multicast

import "fence/fencekit/sim"

// reliable makes good for a sender that crashes halfway: whoever receives a message for the first time sends it on to all others before
// it delivers it. So if one process delivers it and does not crash, all others have it too.
type reliable struct {
	forgetful bool     // the twin's fault: it delivers every copy
	had       [][]bool // by sender and number
}

func (r *reliable) Multicast(env *sim.Env, m *Member, p Post) { m.ToAll(env, p) }

func (r *reliable) Receive(env *sim.Env, m *Member, _ sim.NodeID, x sim.Message) {
	p := x.(Post)
	isNew := r.take(p)
	if isNew {
		r.relay(env, m, p)
	} else {
		env.Say("has had %s already", m.said(env, p))
	}
	if isNew || r.forgetful {
		m.Deliver(env, p)
	}
}

// take notes a message, and reports whether it is new.
func (r *reliable) take(p Post) bool {
	had := r.had[p.By]
	for len(had) <= p.Nth {
		had = append(had, false)
	}
	isNew := !had[p.Nth]
	had[p.Nth], r.had[p.By] = true, had
	return isNew
}

func (r *reliable) relay(env *sim.Env, m *Member, p Post) {
	for i := range m.size {
		if to := sim.NodeID(i); p.By != env.Self() && to != p.By && to != env.Self() {
			env.Say("%s is new: sends it on", m.said(env, p))
			m.Send(env, to, p)
		}
	}
}
