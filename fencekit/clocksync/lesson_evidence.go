package clocksync

import (
	"context"
	"fmt"
	"slices"
	"time"

	"fence/fencekit/clock"
	"fence/fencekit/frame"
	"fence/fencekit/logical"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// change is a numbered change of something shared.
type change int

func (change) Type() string { return "change" }

// changer makes the first change, or the next one some time after it has heard of it.
type changer struct {
	after   time.Duration
	version change
}

func (c *changer) Start(env *sim.Env) {
	if env.Self() == 0 {
		c.Timeout(env, "")
		env.Send(1, c.version)
	}
}

func (c *changer) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	c.version = m.(change)
	env.SetTimer("change", c.after)
}

func (c *changer) Timeout(env *sim.Env, _ string) {
	c.version++
	env.Local("", "change", trace.N("version", int64(c.version)))
}

// twoChanges runs two machines with their clocks. The first and the last event of the log are the changes.
func twoChanges(ctx context.Context, after time.Duration, clocks ...clock.Model) (l *trace.Log, first, second trace.Event, err error) {
	run, err := finished(ctx, sim.Config{Clocks: clocks, Nodes: protocol.Nodes(2, func(int) sim.Process { return &changer{after: after} })})
	if err != nil {
		return nil, first, second, err
	}
	return run.Log, run.Log.Events[0], run.Log.Events[len(run.Log.Events)-1], nil
}

func showing(t time.Duration) clock.Model { return clock.Model{Clock: clock.Clock{Offset: t}} }
func timeOfDay(e trace.Event) string      { return time.Time{}.Add(e.Clock).Format(time.TimeOnly) }

// Compiler compiles a file at 21:44, and edits it a minute later on another machine.
func Compiler(ctx context.Context) (frame.Frame, error) {
	const start = 21*time.Hour + 44*time.Minute
	var t table
	for _, behind := range []time.Duration{0, 2 * time.Minute} {
		_, compiled, edited, err := twoChanges(ctx, time.Minute, showing(start), showing(start-behind))
		if err != nil {
			return frame.Frame{}, err
		}
		t.add(behind.String(), timeOfDay(compiled), timeOfDay(edited), edited.Clock > compiled.Clock)
	}
	return t.frame("The source is edited a minute after it was compiled", "editor_behind", "object_file", "source_file", "recompiles")
}

// runEvidence asks four questions of a run: Checkout changes an order, and Inventory, whose clock is 3 s behind,
// changes it next.
func runEvidence(ctx context.Context) (frame.Frame, error) {
	const start = 10*time.Hour + 5*time.Second
	checkout, inventory := showing(start), showing(start-3*time.Second)
	l, first, second, err := twoChanges(ctx, 20*time.Millisecond, checkout, inventory)
	if err != nil {
		return frame.Frame{}, err
	}
	order, err := logical.OrderOf(l)
	if err != nil {
		return frame.Frame{}, err
	}
	received := l.Events[slices.IndexFunc(l.Events, protocol.Is(trace.KindRecv))]
	took, err := inventory.ReadMonotonic(second.At).Sub(inventory.ReadMonotonic(received.At))
	if err != nil {
		return frame.Frame{}, err
	}
	var t table
	t.add("what time goes in the log?", "wall clock", "sent "+timeOfDay(first)+", got "+timeOfDay(received), "each clock has its error")
	t.add("how long did the work take?", "monotonic clock", took, "only on one machine")
	t.add("did it depend on Checkout?", "messages", order.HappenedBefore(first.Seq, second.Seq), "only paths in the log")
	t.add("which change is next?", "versions", fmt.Sprintf("%s, then %s", first.First("version"), second.First("version")), "only within one order")
	return t.frame("Checkout changes an order, and then Inventory does. Inventory's clock is 3 s behind", "question",
		"evidence", "answer", "limit")
}
