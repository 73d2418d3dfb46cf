package termination

import (
	"fmt"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// job is a message of the computation: a piece of work, and the jobs that it sends when it is done.
type job struct {
	Name  string
	At    sim.NodeID
	Takes time.Duration
	Sends []job
}

func (job) Type() string     { return "job" }
func (j job) String() string { return j.Name }

// computation draws the whole tree of jobs beforehand, so that it is the same under every detector. A job at a process without outgoing
// channels sends none, so there may be fewer than the setting asks for.
func computation(s protocol.Setting, out [][]sim.NodeID) job {
	stream, drawn := dist.NewStream(s.Seed, "jobs"), 0
	var draw func(at sim.NodeID, further uint64) job
	draw = func(at sim.NodeID, further uint64) job {
		j := job{Name: fmt.Sprintf("j%d", drawn), At: at, Takes: time.Duration(stream.Uint64n(2*uint64(s.Duration("busy")) + 1))}
		drawn++
		first := stream.Uint64n(further + 1)
		for _, share := range []uint64{first, further - first} {
			if next := out[at]; share > 0 && len(next) > 0 {
				j.Sends = append(j.Sends, draw(next[stream.Uint64n(uint64(len(next)))], share-1))
			}
		}
		return j
	}
	return draw(root, uint64(s.Int("jobs")))
}

// root is where the computation starts, and who announces its end.
const root sim.NodeID = 0

// detector is an algorithm at one process. It watches the computation and never changes it.
type detector interface {
	// sent is told of each job that leaves.
	sent(env *sim.Env)
	// receive is told of each message. For a job, the process is still as it was before.
	receive(env *sim.Env, w *worker, from sim.NodeID, m sim.Message)
	// act is called after every step, and does whatever is enabled.
	act(env *sim.Env, w *worker)
}

// worker is a process of the computation with its detector.
type worker struct {
	by      detector
	in, out []sim.NodeID
	jobs    []job         // the first is being worked on
	due     bool          // at the root: the next round may start
	rest    time.Duration // between two rounds
	cued    bool          // a lesson says when it finishes
}

// active is the span in which a process has work.
const active = "active"

func (w *worker) idle() bool { return len(w.jobs) == 0 }

func (w *worker) Start(env *sim.Env) {
	if !w.idle() {
		w.wakes(env, w.jobs[0])
	}
	w.by.act(env, w)
}

func (w *worker) wakes(env *sim.Env, j job) {
	env.Begin(active)
	env.Show("busy")
	if !w.cued {
		env.SetTimer("work", j.Takes)
	}
}

func (w *worker) rests(env *sim.Env) {
	env.End(active)
	env.Say("finishes")
	env.Show("")
}

func (w *worker) send(env *sim.Env, j job) {
	env.Record(trace.KindCreate, trace.S("post", j.Name), trace.S("to", env.Name(j.At)))
	env.Send(j.At, j, trace.S("post", j.Name))
	w.by.sent(env)
}

func (w *worker) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	w.by.receive(env, w, from, m)
	if j, ok := m.(job); ok {
		if w.idle() {
			w.wakes(env, j)
		}
		env.Record(trace.KindProcess, trace.S("post", j.Name))
		w.jobs = append(w.jobs, j)
	}
	w.by.act(env, w)
}

func (w *worker) Timeout(env *sim.Env, timer string) {
	if timer == "work" {
		w.finish(env)
	} else {
		w.due = true
	}
	w.by.act(env, w)
}

func (w *worker) finish(env *sim.Env) {
	for _, j := range w.jobs[0].Sends {
		w.send(env, j)
	}
	if w.jobs = w.jobs[1:]; w.idle() {
		w.rests(env)
	} else {
		env.SetTimer("work", w.jobs[0].Takes)
	}
}

// startsRound reports, once for each round, that the root is to start it. While the root works a round would be in vain.
func (w *worker) startsRound(env *sim.Env) bool {
	starts := w.due && w.idle()
	if starts {
		w.due = false
		env.Say("starts a round")
	}
	return starts
}

// conclude announces the end, or plans another round.
func (w *worker) conclude(env *sim.Env, terminated bool) {
	if terminated {
		env.Say("announces the end")
		env.Record(trace.KindAnnounce, trace.S("text", "terminated"))
	} else {
		env.Say("must try again")
		env.SetTimer("round", w.rest)
	}
}

// signal is a control message that is only a word.
type signal string

func (s signal) Type() string { return string(s) }

func tell(env *sim.Env, to sim.NodeID, m sim.Message) { env.Send(to, m, protocol.Control) }
