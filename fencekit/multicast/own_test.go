package multicast_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"fence/fencekit/frame"
	"fence/fencekit/multicast"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// throughFirst lets P1 send on all messages, and so put them in order. It needs channels that keep theirs.
type throughFirst struct{ mute bool }

type wish struct{ Of multicast.Post }

func (wish) Type() string { return "wish" }

func (t throughFirst) Multicast(env *sim.Env, _ *multicast.Member, p multicast.Post) {
	if !t.mute {
		env.Send(0, wish{p})
	}
}

func (throughFirst) Receive(env *sim.Env, m *multicast.Member, _ sim.NodeID, x sim.Message) {
	switch x := x.(type) {
	case wish:
		m.ToAll(env, x.Of)
	case multicast.Post:
		m.Deliver(env, x)
	}
}

func ExampleOwn() {
	mine := multicast.Own("mine", func(_, _ int) multicast.Algorithm { return throughFirst{} })
	mine.FIFO = true
	marks, err := multicast.Family.Mark(context.Background(), mine, protocol.MarkOptions{Seeds: 5})
	fmt.Println(marks.Passed(), err)
	// Output: true <nil>
}

func TestWrongAlgorithmsFail(t *testing.T) {
	own := func(mute, fifo bool, survives protocol.Faults) protocol.Algorithm {
		a := multicast.Own("mine", func(int, int) multicast.Algorithm { return throughFirst{mute} })
		a.FIFO, a.Survives.Faults = fifo, survives
		return a
	}
	for want, a := range map[string]protocol.Algorithm{
		multicast.AllOrNone: own(true, true, 0), multicast.Total: own(false, false, 0),
		multicast.Once: own(false, true, protocol.Duplicates),
	} {
		marks := frame.Must(multicast.Family.Mark(t.Context(), a, protocol.MarkOptions{Seeds: 5}))
		hasLog := slices.ContainsFunc(marks.Marks, func(m protocol.Mark) bool { return m.Log != nil })
		if marks.Passed() || !strings.Contains(marks.String(), "FAIL  "+want) || !hasLog {
			t.Errorf("got\n%v\nwant it to fail %q", marks, want)
		}
	}
}
