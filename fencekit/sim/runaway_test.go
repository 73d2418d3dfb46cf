package sim

import (
	"bytes"
	"context"
	"strconv"
	"testing"
	"time"

	"fence/fencekit/internal/simlog"
	"fence/fencekit/trace"
)

type pulse struct{}

func (pulse) Type() string { return "pulse" }

// flooder sends a message every nanosecond, which is far less than a message takes.
type flooder struct{ left int }

func (f *flooder) Start(env *Env)              { env.SetTimer("next", time.Nanosecond) }
func (*flooder) Receive(*Env, NodeID, Message) {}
func (f *flooder) Timeout(env *Env, _ string) {
	env.Send(1-env.Self(), pulse{})
	if f.left--; f.left > 0 {
		f.Start(env)
	}
}

// flood runs two flooders with small limits.
func flood(t *testing.T, messagesEach int, mostFlying int64, logBudget int) (*world, stopReason) {
	create := func() Process { return &flooder{messagesEach} }
	c := Config{Nodes: []Node{{Name: "A", New: create}, {Name: "B", New: create}}, Log: true}
	w, err := c.begin()
	if err != nil {
		t.Fatal(err)
	}
	w.schedule(&c)
	w.buffer = new(simlog.Buffer)
	w.mostFlying = mostFlying
	w.logBudget = logBudget
	return w, w.run(context.Background(), 0, DefaultMaxEvents)
}

func TestManyMessagesInFlightEndOnlyARunThatCannotFinish(t *testing.T) {
	const messagesEach, mostFlying = 500, 100
	const lines = 2 * 3 * messagesEach // a timeout, a send and a receipt for each message

	unlimited, _ := flood(t, messagesEach, DefaultMaxEvents, lines)
	fitting, why := flood(t, messagesEach, mostFlying, lines)
	if why != ranOut || len(fitting.log.Events) != lines {
		t.Errorf("a run that just fits: reason %d, %d lines; want %d, %d", why, len(fitting.log.Events), ranOut, lines)
	}
	var got, want bytes.Buffer
	trace.Write(&got, fitting.log)
	trace.Write(&want, unlimited.log)
	if got.Len() == 0 || !bytes.Equal(got.Bytes(), want.Bytes()) {
		t.Error("the trial run changed the log")
	}

	stopped, why := flood(t, messagesEach, mostFlying, lines-1)
	if why != reachedFlying || stopped.flying != mostFlying+1 {
		t.Errorf("a run that is too long: reason %d, %d in flight; want %d, %d",
			why, stopped.flying, reachedFlying, mostFlying+1)
	}
}

func TestANodeFindsEachOfManyTimers(t *testing.T) {
	var n node
	for range 2 {
		for want := range 3 * scannedTimers {
			if got := n.timer(strconv.Itoa(want)); got != want {
				t.Fatalf("timer %d has the index %d", want, got)
			}
		}
	}
	if _, ok := n.findTimer("other"); ok {
		t.Error("found a timer that was never set")
	}
}
