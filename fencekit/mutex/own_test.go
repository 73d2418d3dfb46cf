package mutex_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/mutex"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/internal/testenv"
)

type note struct {
	Asks bool
	Time uint64
}

func (note) Type() string { return "note" }

// asking is Ricart and Agrawala's algorithm as a student writes it, with the usual mistakes.
type asking struct {
	timeless, deaf bool // replies have no time; requests set no clock

	wants   bool
	at      uint64
	missing int
	later   []sim.NodeID
}

func (a *asking) Ask(env *sim.Env, c *mutex.Client) {
	a.wants, a.at, a.missing = true, c.Time(), env.Nodes()-1
	env.Broadcast(note{true, a.at})
}

func (a *asking) Receive(env *sim.Env, c *mutex.Client, from sim.NodeID, m sim.Message) {
	n := m.(note)
	if !a.deaf && (n.Asks || !a.timeless) {
		c.Hear(n.Time)
	}
	switch {
	case !n.Asks:
		if a.missing--; a.missing == 0 {
			c.Enter(env)
		}
	case a.wants && (a.at < n.Time || a.at == n.Time && env.Self() < from):
		a.later = append(a.later, from)
	default:
		env.Send(from, note{false, c.Time()})
	}
}

func (a *asking) Leave(env *sim.Env, c *mutex.Client) {
	for _, to := range a.later {
		env.Send(to, note{false, c.Time()})
	}
	a.wants, a.later = false, nil
}

func ExampleOwn() {
	mine := mutex.Own("mine", func(_, _ int) mutex.Algorithm { return &asking{} })
	marks, err := mutex.Family.Mark(context.Background(), mine, protocol.MarkOptions{})
	fmt.Println(marks.Passed(), err)
	// Output: true <nil>
}

// odd does nothing, answers every message for ever, or panics.
type odd struct{ chats, panics bool }

func (odd) Leave(*sim.Env, *mutex.Client) {}

func (o odd) Ask(env *sim.Env, _ *mutex.Client) {
	if o.panics {
		panic("oh")
	}
	if o.chats {
		env.Broadcast(note{})
	}
}

func (odd) Receive(env *sim.Env, _ *mutex.Client, from sim.NodeID, m sim.Message) { env.Send(from, m) }

func TestWrongAlgorithmsFail(t *testing.T) {
	testenv.Slow(t)
	for want, create := range map[string]func(int, int) mutex.Algorithm{
		mutex.Fairness:        func(int, int) mutex.Algorithm { return &asking{timeless: true} }, // as in 1981
		mutex.Exclusion:       func(int, int) mutex.Algorithm { return &asking{deaf: true} },
		mutex.Liveness:        func(int, int) mutex.Algorithm { return odd{} },
		"the simulation ends": func(int, int) mutex.Algorithm { return odd{chats: true} },
	} {
		marks := frame.Must(mutex.Family.Mark(t.Context(), mutex.Own("mine", create), protocol.MarkOptions{}))
		if marks.Passed() || !strings.Contains(marks.String(), "FAIL  "+want) {
			t.Errorf("got\n%v\nwant it to fail %q", marks, want)
		}
		for _, m := range marks.Marks {
			if m.Log != nil && mutex.Family.JudgeBy(m.Rule, m.Log, true).Outcome == audit.OK {
				t.Errorf("%s: the counterexample does not show it", m.Rule)
			}
		}
	}
	_, err := mutex.Family.Mark(t.Context(), mutex.Own("mine", func(int, int) mutex.Algorithm { return odd{panics: true} }),
		protocol.MarkOptions{})
	if err == nil || !strings.Contains(err.Error(), "panics at own_test.go:") {
		t.Errorf("got %v", err)
	}
}

// hasty has a timer, so that it is not explored, and gives the section up as it enters.
type hasty struct{ asking }

func (*hasty) Timeout(*sim.Env, *mutex.Client, string) {}

func (h *hasty) Receive(env *sim.Env, c *mutex.Client, from sim.NodeID, m sim.Message) {
	if h.asking.Receive(env, c, from, m); h.missing == 0 {
		h.Leave(env, c)
	}
}

func TestMarkIsNotEvaded(t *testing.T) {
	a := mutex.Own("mine", func(int, int) mutex.Algorithm { return &hasty{} })
	if marks := frame.Must(mutex.Family.Mark(t.Context(), a,
		protocol.MarkOptions{Seeds: 3})); !strings.Contains(marks.String(), "FAIL  "+mutex.Exclusion) {
		t.Errorf("got\n%v", marks)
	}
	for waived, want := range map[string]string{mutex.Exclusion: "cannot be waived", "fairness": "must be a rule"} {
		a.Waives = []string{waived}
		if _, err := mutex.Family.Mark(t.Context(), a, protocol.MarkOptions{}); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v", waived, err)
		}
	}
}

func TestRingsWithACrash(t *testing.T) {
	s := protocol.Setting{N: 4, Seed: 1}.With("fault", "at 12ms crash P3")
	if r := frame.Must(mutex.Family.Run(t.Context(), "token-ring-regenerating", s)); !strings.Contains(r.Verdict.Sentence,
		"never ends") || r.Events > 600 {
		t.Errorf("got %v after %d events", r.Verdict, r.Events)
	}
	l := frame.Must(mutex.Family.Run(t.Context(), "token-ring-closing", s)).Log
	for _, name := range []string{"P1", "P2", "P4"} {
		entries := 0
		for _, p := range protocol.Spans(l, "section") {
			if p.Actor == name {
				entries++
			}
		}
		if entries != 5 || !protocol.Ended(l) {
			t.Errorf("%s enters %d times, want 5 and an end", name, entries)
		}
	}
}
