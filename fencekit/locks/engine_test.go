package locks

import (
	"fmt"
	"testing"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/testenv"
)

// replay runs a schedule of the published engine, whose messages to the service take no time.
func replay(t *testing.T, s *lease.Schedule, posture lease.Posture, knobs string) *trace.Log {
	p := s.Params
	knobs = fmt.Sprintf("delay=0s queue=fifo look=1h timeout=1h clock=wall count-from=reply unlock=token lease=%v gap=%v writes=%d "+
		"until=%v fence=%s %s", p.Lease, p.Gap, p.Writes, p.Horizon-1, []string{"none", "lower", "strict", "validated"}[posture.Rule], knobs)
	if posture.Check {
		knobs += " check=clock margin=" + p.Margin.String()
	}
	c := frame.Must(Family.Config("plain", setting(p.Clients, 1, knobs)))
	for i, node := range c.Nodes {
		process := node.New()
		switch process := process.(type) {
		case *client:
			c.Clocks[i].Steps = s.Clients[i].Steps
			process.turns = sliceutil.Map(s.Clients[i].Attempts, func(a lease.Attempt) turn {
				pauses := sliceutil.Map(a.Pauses, func(p lease.Pause) pause { return pause{p.At, p.For} })
				return turn{think: a.Think, work: a.Work, wires: a.Wires, pauses: pauses}
			})
		case *service:
			var last time.Duration
			for _, f := range s.Failovers {
				process.coming, last = append(process.coming, failover{f.At - last, 0, f.Lost}), f.At
			}
		}
		c.Nodes[i].New = func() sim.Process { return process }
	}
	// The engine counts no hold that the horizon cuts, and ends a forgotten lease at the failover.
	l := frame.Must(Family.RunConfig(t.Context(), c)).Log
	l.Header.Params = fmt.Appendf(nil, `{"horizon":"%v"}`, p.Horizon)
	for i, e := range l.Events {
		if e.Kind == trace.KindFailover {
			l.Events[i].Fields = []trace.Field{trace.S("counter", e.First("remembers"))}
		}
	}
	return l
}

func TestThePublishedEngineAgrees(t *testing.T) {
	testenv.Slow(t)
	variants := []struct {
		knobs  string
		change func(*lease.Params)
	}{
		{"", func(*lease.Params) {}},
		{"", func(p *lease.Params) { p.Writes, p.PauseRate, p.Margin = 3, 0.3, 500*time.Millisecond }},
		{"", func(p *lease.Params) { p.Failover = lease.Lossy }},
		{"unlock=name clock=monotonic", func(p *lease.Params) { p.Release, p.Clock = lease.Uncompared, lease.Monotonic }},
		{"on-abort=stop", func(p *lease.Params) { p.EarlyRelease, p.Writes, p.Margin = true, 2, time.Second }},
		{"read=plain", func(p *lease.Params) { p.ReadModifyWrite = true }},
		{"read=guarded", func(p *lease.Params) { p.ReadModifyWrite, p.Fence = true, lease.OnReadsAndWrites }},
	}
	var sums lease.Counts
	for seed := range seeds(49) {
		p, variant := lease.Default(), variants[int(seed)%len(variants)]
		p.End = lease.EndCut
		variant.change(&p)
		s := lease.Draw(&p, seed)
		for _, posture := range lease.Postures() {
			report := frame.Must(audit.Lease(replay(t, s, posture, variant.knobs)))
			for i, want := range lease.Judge(lease.Serve(s, posture.Check), posture, p.Margin) {
				if got, _ := report.Get(lease.Counter(i).String()); got != want {
					t.Errorf("seed %d, %s: %v is %d, and %d in the engine", seed, posture.Name, lease.Counter(i), got, want)
				}
				sums[i] += want
			}
		}
	}
	for i, sum := range sums {
		if sum == 0 {
			t.Errorf("%v was 0 in every run", lease.Counter(i))
		}
	}
}
