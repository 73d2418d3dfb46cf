package termination

import (
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

const (
	answer signal = "answer"
	child  signal = "child"
)

// dijkstraScholten keeps a tree of the engaged processes. Every job is owed one answer. The job that engages a process makes its sender
// the parent, and is answered last; any other is answered at once. A process that is idle and has not answered its parent stays engaged.
//
// Invariant: every process that is active or has a deficit is engaged, and the engaged processes form a tree with the root.
type dijkstraScholten struct {
	engaged bool
	parent  sim.NodeID
	deficit int // answers that it waits for
}

func (d *dijkstraScholten) sent(env *sim.Env) {
	d.deficit++
	env.Say("deficit %d", d.deficit)
}

func (d *dijkstraScholten) receive(env *sim.Env, w *worker, from sim.NodeID, m sim.Message) {
	switch _, isJob := m.(job); {
	case !isJob:
		if d.deficit--; !w.idle() {
			env.Say("deficit %d", d.deficit)
		}
	case d.engaged:
		env.Say("in the tree already: answers at once")
		tell(env, from, answer)
	default:
		d.engage(env, from)
	}
}

func (d *dijkstraScholten) engage(env *sim.Env, parent sim.NodeID) {
	d.engaged, d.parent = true, parent
	env.Say("joins the tree: parent %v", parent)
	env.Record(trace.KindState, trace.S("to", "child of "+env.Name(parent)), trace.S("parent", env.Name(parent)))
}

func (d *dijkstraScholten) mayLeave(w *worker) bool { return d.engaged && w.idle() && d.deficit == 0 }

func (d *dijkstraScholten) act(env *sim.Env, w *worker) {
	if !d.mayLeave(w) {
		if d.engaged && w.idle() {
			env.Say("deficit %d: waits", d.deficit)
		}
		return
	}
	if d.engaged = false; env.Self() == root {
		env.Say("idle, deficit 0")
		w.conclude(env, true)
		return
	}
	env.Record(trace.KindState, trace.S("to", "leaves"), trace.S("parent", noParent))
	env.Say("idle, deficit 0: leaves the tree")
	tell(env, d.parent, answer)
}

// knownChildren is the twin that waits only for those who have said that they are its children. Nobody waits for a job on its way.
type knownChildren struct{ dijkstraScholten }

func (k *knownChildren) sent(env *sim.Env) { env.Say("does not count it: deficit %d", k.deficit) }

func (k *knownChildren) receive(env *sim.Env, _ *worker, from sim.NodeID, m sim.Message) {
	switch word, _ := m.(signal); {
	case word == child:
		k.deficit++
	case word == answer:
		k.deficit--
	case !k.engaged && env.Self() != root:
		k.engage(env, from)
		tell(env, from, child)
	}
}
