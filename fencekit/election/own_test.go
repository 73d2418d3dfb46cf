package election_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/election"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

type hello struct{ Term int }

func (hello) Type() string { return "hello" }

// rollCall greets all once, and follows the highest when it has heard from so many.
type rollCall struct {
	greeted     bool
	heard, need int
	highest     sim.NodeID
}

func (r *rollCall) Begin(env *sim.Env, m *election.Member) {
	if !r.greeted {
		r.greeted = true
		for to := range sim.NodeID(m.Members()) {
			env.Send(to, hello{m.Term()})
		}
	}
}

func (r *rollCall) Receive(env *sim.Env, m *election.Member, from sim.NodeID, message sim.Message) {
	m.Hear(env, message.(hello).Term)
	r.Begin(env, m)
	r.highest = max(r.highest, from)
	if r.heard++; r.heard == r.need {
		m.Follow(env, r.highest, m.Term())
	}
}

func ExampleOwn() {
	mine := election.Own("roll-call", func(_, n int) election.Algorithm { return &rollCall{need: n} })
	marks, err := election.Family.Mark(context.Background(), mine, protocol.MarkOptions{Seeds: 5})
	fmt.Println(marks.Passed(), err)
	// Output: true <nil>
}

type idle struct{}

func (idle) Begin(*sim.Env, *election.Member)                            {}
func (idle) Receive(*sim.Env, *election.Member, sim.NodeID, sim.Message) {}

// waitsForFirst holds no election unless P1 begins it.
type waitsForFirst struct{ rollCall }

func (w *waitsForFirst) Begin(env *sim.Env, m *election.Member) {
	if env.Self() == 0 {
		w.rollCall.Begin(env, m)
	}
}

// waiting has timers, so it is not explored.
type waiting struct{ rollCall }

func (*waiting) Timeout(*sim.Env, *election.Member, string) {}

func TestOwnAlgorithmsAreMarked(t *testing.T) {
	right := func(_, n int) election.Algorithm { return &rollCall{need: n} }
	boasts := election.Own("mine", right)
	boasts.Survives.Faults = protocol.Crash
	for want, a := range map[string]protocol.Algorithm{
		"FAIL  one leader at a time: no run exercised": election.Own("mine",
			func(int, int) election.Algorithm { return idle{} }),
		"FAIL  all follow one leader": election.Own("mine", func(_, n int) election.Algorithm { return &rollCall{need: n - 1} }),
		"exercised this rule with -n 4 --set first=2": election.Own("mine",
			func(_, n int) election.Algorithm { return &waitsForFirst{rollCall{need: n}} }),
		"crash P": boasts,
		"seeded runs only": election.Own("mine",
			func(_, n int) election.Algorithm { return &waiting{rollCall{need: n}} }),
	} {
		marks := frame.Must(election.Family.Mark(t.Context(), a, protocol.MarkOptions{Seeds: 5}))
		hasLog := slices.ContainsFunc(marks.Marks, func(m protocol.Mark) bool { return m.Log != nil })
		if !strings.Contains(marks.String(), want) || marks.Passed() != a.Timed ||
			hasLog == (a.Timed || strings.Contains(want, "exercised")) {
			t.Errorf("got\n%v\nwant %q", marks, want)
		}
	}
	if marks := frame.Must(election.Family.Mark(t.Context(), election.Own("mine", right),
		protocol.MarkOptions{Seeds: 1, MaxStates: 5})); marks.Passed() {
		t.Errorf("an exploration that is cut short passes:\n%v", marks)
	}
}
