package clocksync

import (
	"context"
	"time"

	"fence/fencekit/clock"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// The chain of services of runBudget.
const (
	hops       = 4
	hopTimeout = time.Second
	hopWork    = 200 * time.Millisecond
	hopTransit = 20 * time.Millisecond
)

// call carries its caller's deadline in both forms.
type call struct {
	Left     time.Duration
	Deadline clock.WallTime
}

func (call) Type() string { return "call" }

// hop works, calls the next service, and waits in vain.
type hop struct {
	allows   func(env *sim.Env, c call) time.Duration
	deadline time.Duration // on its monotonic clock
}

func (h *hop) Start(env *sim.Env) {
	if env.Self() == 0 {
		h.begin(env, hopTimeout)
	}
}

func (h *hop) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	h.begin(env, h.allows(env, m.(call)))
}

func (h *hop) begin(env *sim.Env, allowed time.Duration) {
	h.deadline = monotonic(env) + allowed
	env.SetTimer("work", hopWork)
	env.SetTimer("deadline", allowed)
}

func (h *hop) Timeout(env *sim.Env, timer string) {
	if left := h.deadline - monotonic(env); timer == "deadline" {
		env.Record(trace.KindGiveUp)
	} else if env.Self() < hops-1 {
		env.Send(env.Self()+1, call{left, env.Now() + clock.WallTime(left)})
	}
}

// runBudget sends a request with a timeout of 1 s through four services, the last of which hangs and has a clock that
// is 3 s behind.
func runBudget(ctx context.Context) (frame.Frame, error) {
	var t table
	for _, policy := range []struct {
		name   string
		allows func(*sim.Env, call) time.Duration
	}{
		{"reset at each hop", func(*sim.Env, call) time.Duration { return hopTimeout }},
		{"sent as a time of day", func(env *sim.Env, c call) time.Duration { return c.Deadline.Sub(env.Now()) }},
		{"carried", func(_ *sim.Env, c call) time.Duration { return c.Left }},
		{"carried, less transit", func(_ *sim.Env, c call) time.Duration { return c.Left - hopTransit }},
	} {
		nodes := protocol.Nodes(hops, func(int) sim.Process { return &hop{allows: policy.allows} })
		nodes[hops-1].Clock.Offset = -3 * time.Second
		run, err := finished(ctx, sim.Config{Nodes: nodes, Network: []sim.Rule{sim.Delay(dist.Must(dist.Constant(hopTransit)))}})
		if err != nil {
			return frame.Frame{}, err
		}
		t.add(policy.name, run.End, run.End-hopTimeout)
	}
	return t.frame("A request with a 1 s timeout passes through four services. Each works for 200 ms, "+
		"and each hop takes 20 ms. The last service's clock is 3 s behind",
		"timeout", "last_gives_up_ms", "after_the_caller_ms")
}
