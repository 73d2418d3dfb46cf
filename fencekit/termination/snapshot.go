package termination

import (
	"fmt"
	"slices"

	"fence/fencekit/sim"
)

const marker signal = "marker"

// wave is one process's part in a round of Chandy and Lamport's markers. A round starts only when the last is over, so it needs no number.
type wave struct {
	saved bool
	state localState
	open  []sim.NodeID // incoming channels whose marker has not come
}

// localState is a process's part of a snapshot.
type localState struct {
	Active    bool
	InTransit int
}

func (localState) Type() string { return "report" }
func (s localState) String() string {
	if s.Active {
		return "active"
	}
	return fmt.Sprintf("idle, %d in transit", s.InTransit)
}

func (s localState) Words() string {
	switch {
	case s.Active:
		return "report: busy"
	case s.InTransit == 0:
		return "report: idle"
	}
	return fmt.Sprintf("report: %d in transit", s.InTransit)
}

func (v *wave) save(env *sim.Env, w *worker) {
	*v = wave{saved: true, state: localState{Active: !w.idle()}, open: slices.Clone(w.in)}
	if v.state.Active {
		env.Say("notes: busy")
	} else {
		env.Say("notes: idle")
	}
	for _, to := range w.out {
		tell(env, to, marker)
	}
}

func (v *wave) close(from sim.NodeID) {
	v.open = slices.DeleteFunc(v.open, func(n sim.NodeID) bool { return n == from })
}

func (v *wave) complete() bool { return v.saved && len(v.open) == 0 }

// bySnapshot collects snapshots at the root until one has only idle processes and empty channels. Termination is a stable property: if it
// holds in a snapshot, it holds now.
type bySnapshot struct {
	wave
	reports int
	work    bool // some report has shown work
}

func (*bySnapshot) sent(*sim.Env) {}

func (s *bySnapshot) receive(env *sim.Env, w *worker, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case job:
		if slices.Contains(s.open, from) {
			s.state.InTransit++
			env.Say("before the marker: in transit")
		}
	case signal:
		if !s.saved {
			s.save(env, w)
		}
		s.close(from)
	case localState:
		s.collect(env, w, m)
	}
}

func (s *bySnapshot) act(env *sim.Env, w *worker) {
	if w.startsRound(env) {
		s.save(env, w)
	}
	if !s.complete() {
		return
	}
	env.Say("has all markers")
	if env.Self() == root {
		s.collect(env, w, s.state)
	} else {
		tell(env, root, s.state)
	}
	s.wave = wave{}
}

func (s *bySnapshot) collect(env *sim.Env, w *worker, state localState) {
	s.work = s.work || state != localState{}
	if s.reports++; s.reports == env.Nodes() {
		if s.work {
			env.Say("the snapshot has work")
		} else {
			env.Say("all idle, channels empty")
		}
		w.conclude(env, !s.work)
		s.reports, s.work = 0, false
	}
}
