package termination

import "fence/fencekit/sim"

const (
	done     signal = "done"
	goOn     signal = "continue"
	notFirst signal = "not-first"
)

// tanenbaum sends markers as for a snapshot, and gathers one bit. A process answers its predecessor, from which its first marker came,
// when all its markers are in and all its successors have answered: DONE if it was idle, no job has come since, and they all said DONE.
//
// As described, its successors are all to whom it sent a marker. One that has another predecessor never answers, and all wait for ever.
type tanenbaum struct {
	mended   bool // the receiver of a marker says if it was not its first
	lateLook bool // a twin's fault: it looks whether it is idle when it answers

	wave
	predecessor sim.NodeID
	awaited     int  // answers
	disturbed   bool // a job has come, or a successor said CONTINUE
}

func (*tanenbaum) sent(*sim.Env) {}

func (t *tanenbaum) join(env *sim.Env, w *worker, predecessor sim.NodeID) {
	t.save(env, w)
	if t.predecessor, t.awaited = predecessor, len(w.out); t.awaited > 0 {
		env.Say("waits for %v", w.out)
	}
}

func (t *tanenbaum) receive(env *sim.Env, w *worker, from sim.NodeID, m sim.Message) {
	switch word, _ := m.(signal); word {
	case marker:
		switch {
		case !t.saved:
			env.Say("predecessor %v", from)
			t.join(env, w, from)
		case t.mended:
			env.Say("not the first marker: tells %v so", from)
			tell(env, from, notFirst)
		default:
			env.Say("not the first marker: never answers %v", from)
			env.Local("", "never answers "+env.Name(from))
		}
		t.close(from)
	case done, goOn, notFirst:
		if t.awaited--; t.awaited > 0 {
			env.Say("waits for %d more", t.awaited)
		}
		t.disturbed = t.disturbed || word == goOn
	default:
		t.disturbed = t.disturbed || len(t.open) > 0
	}
}

func (t *tanenbaum) act(env *sim.Env, w *worker) {
	if w.startsRound(env) {
		t.join(env, w, root)
	}
	if !t.complete() || t.awaited > 0 {
		return
	}
	if t.lateLook {
		if t.state.Active && w.idle() {
			env.Say("ignores that it was busy at the marker")
		}
		t.state.Active = !w.idle()
	}
	t.explain(env)
	switch quiet := !t.state.Active && !t.disturbed; {
	case env.Self() == root:
		w.conclude(env, quiet)
	case quiet:
		tell(env, t.predecessor, done)
	default:
		tell(env, t.predecessor, goOn)
	}
	*t = tanenbaum{mended: t.mended, lateLook: t.lateLook}
}

// explain gives the reason for an answer.
func (t *tanenbaum) explain(env *sim.Env) {
	switch {
	case t.disturbed:
		env.Say("saw a job, or “continue”")
	case t.lateLook && t.state.Active:
		env.Say("busy now")
	case t.lateLook:
		env.Say("idle now, all answers in")
	case t.state.Active:
		env.Say("was busy at the marker")
	default:
		env.Say("stayed idle, all answers in")
	}
}
