package mutex_test

import (
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/mutex"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/internal/testenv"
)

type (
	numberedRequest int
	privilege       struct {
		Served []int // by process, the number of its last request that was served
		Queue  []sim.NodeID
	}
)

func (numberedRequest) Type() string { return "request" }
func (privilege) Type() string       { return "privilege" }

// suzukiKasami is the token algorithm of I. Suzuki and T. Kasami, ACM TOCS 3(4), 1985.
type suzukiKasami struct {
	overwrites  bool // the mistake: an outdated request replaces a newer one
	requested   []int
	has, inside bool
	token       privilege
}

func newSuzukiKasami(overwrites bool) protocol.Algorithm {
	return mutex.Own("mine", func(i, n int) mutex.Algorithm {
		p := &suzukiKasami{overwrites: overwrites, requested: make([]int, n), has: i == 0}
		if p.has {
			p.token.Served = make([]int, n)
		}
		return p
	})
}

func (p *suzukiKasami) Ask(env *sim.Env, c *mutex.Client) {
	if p.has {
		p.inside = true
		c.Enter(env)
		return
	}
	p.requested[env.Self()]++
	env.Broadcast(numberedRequest(p.requested[env.Self()]))
}

func (p *suzukiKasami) Receive(env *sim.Env, c *mutex.Client, from sim.NodeID, m sim.Message) {
	switch m := m.(type) {
	case numberedRequest:
		if p.overwrites || int(m) > p.requested[from] {
			p.requested[from] = int(m)
		}
		if p.has && !p.inside {
			p.pass(env)
		}
	case privilege:
		p.has, p.inside = true, true
		p.token = privilege{slices.Clone(m.Served), slices.Clone(m.Queue)}
		c.Enter(env)
	}
}

func (p *suzukiKasami) Leave(env *sim.Env, _ *mutex.Client) {
	p.inside = false
	p.token.Served[env.Self()] = p.requested[env.Self()]
	p.pass(env)
}

func (p *suzukiKasami) pass(env *sim.Env) {
	for i, number := range p.requested {
		if number == p.token.Served[i]+1 && !slices.Contains(p.token.Queue, sim.NodeID(i)) {
			p.token.Queue = append(p.token.Queue, sim.NodeID(i))
		}
	}
	if len(p.token.Queue) > 0 {
		env.Send(p.token.Queue[0], privilege{p.token.Served, p.token.Queue[1:]})
		p.has, p.token = false, privilege{}
	}
}

func TestMarkFindsStarvationByAnOutdatedRequest(t *testing.T) {
	testenv.Slow(t)
	marks := frame.Must(mutex.Family.Mark(t.Context(), newSuzukiKasami(true), protocol.MarkOptions{Seeds: 1}))
	text := marks.String()
	if !strings.HasPrefix(text, "FAIL  "+mutex.Liveness) || !strings.Contains(text, "3 processes with entries=2") {
		t.Errorf("the starvation must come first, with its workload:\n%s", text)
	}
	if !strings.Contains(text, `Waives = []string{"`+mutex.Fairness+`"}`) {
		t.Errorf("it does not say how to waive fairness:\n%s", text)
	}
	if d := frame.Must(marks.Steps(t.Context())); !strings.Contains(d.Title, mutex.Liveness) {
		t.Errorf("the picture shows %q", d.Title)
	}
}

func TestMarkPassesAnUnfairAlgorithmAndStatesItsBounds(t *testing.T) {
	a := newSuzukiKasami(false)
	a.Waives = []string{mutex.Fairness}
	marks := frame.Must(mutex.Family.Mark(t.Context(), a, protocol.MarkOptions{Seeds: 1, MaxStates: 20_000}))
	for _, want := range []string{"with entries=1 tellers=1", "interleavings of 2 processes with entries=2", "1 seed"} {
		if !marks.Passed() || !strings.Contains(marks.String(), want) {
			t.Errorf("got\n%v\nwant a pass, and %q", marks, want)
		}
	}
}
