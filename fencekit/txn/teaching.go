package txn

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/steps"
	"fence/fencekit/trace"
	"fence/fencekit/txn/history"
	"fence/fencekit/txn/workload"
	"fence/internal/action"
)

var teaching = func() *protocol.Teaching {
	t := workload.Teaching(ignored, stage)
	shared := t.Outcome
	t.Outcome = func(l *trace.Log, in *protocol.Instance) []protocol.Fact {
		return slices.Concat(shared(l, in), stampFacts(l, in), serialOrder(l))
	}
	t.Table, t.Redraw = stampTable, drawAborts
	return t
}()

func isStamped(in *protocol.Instance) bool { return strings.Contains(in.Algorithm, "timestamp") }

// ignored returns what has no effect in a lesson. Nothing that aborts is repeated there.
func ignored(in *protocol.Instance) []string {
	names := []string{"retries", "backoff"}
	if !isStamped(in) {
		names = append(names, "ts")
	}
	switch kind, _, _ := strings.Cut(in.Algorithm, "-"); kind {
	case "primary", "distributed", "partitioned":
		return names
	case "centralised", "replicated":
		return append(names, "patience")
	}
	return append(names, "patience", "sites")
}

func stage(in *protocol.Instance, s *workload.Schedule) error {
	for _, c := range in.Cues {
		if slices.Contains(strings.Fields(c.Text), "again") && !strings.HasPrefix(in.Algorithm, "partitioned") {
			return c.Errorf("%s assumes that no message arrives twice; use partitioned-2pl for duplicate messages",
				in.Algorithm)
		}
	}
	if s.HasLocks() && in.Algorithm != "2pl" && in.Algorithm != "strict-2pl" {
		return in.Errorf("schedule", "has lock requests, which %s does not take; remove them, "+
			"or use txn/2pl, txn/strict-2pl or an algorithm of deadlock", in.Algorithm)
	}
	in.Default("retries", "0")
	in.Default("check", "0s")
	in.Default("sites", "2")
	in.Default("fault", "")
	in.Default("patience", (s.Length() + time.Second/2).String()) // only a wait that outlasts the schedule is too long
	return nil
}

// serialOrder returns the order to which a run is equivalent, or why there is none.
func serialOrder(l *trace.Log) []protocol.Fact {
	c := history.Of(l).Conflicts()
	v, order := c.Verdict()
	anomaly := ""
	if v.Outcome == audit.Violated {
		order, anomaly = nil, cmp.Or(anomalyOf(c), v.Sentence)
	}
	return []protocol.Fact{{Name: "serial order", Value: strings.Join(c.Names(order), ", "), Minor: len(order) < 2},
		{Name: "anomaly", Value: anomaly, Minor: anomaly == ""}}
}

// anomalyOf returns the name that books have for a cycle of two conflicts, or "".
func anomalyOf(c *history.Conflicts) string {
	if len(c.Cycle) != 2 {
		return ""
	}
	a, b := c.Cycle[0], c.Cycle[1]
	sameItem := c.Ops[a.First].Item == c.Ops[b.First].Item
	endInWrites := c.Ops[a.Then].Writes && c.Ops[b.Then].Writes
	readsFirstA, readsFirstB := !c.Ops[a.First].Writes, !c.Ops[b.First].Writes
	switch {
	case sameItem && endInWrites && (readsFirstA || readsFirstB):
		return "lost update"
	case readsFirstA && readsFirstB:
		return "write skew"
	}
	return ""
}

// lessonProcess is a client that submits each request when the schedule of a lesson says so.
type lessonProcess struct {
	sim.Process
	next     route
	turns    *workload.Turns
	items    []string
	stamp    int // 0 where the scheme has none
	decimals int
	held     request
}

func newPupil(c routed, w *workload.Workload, client int, stamped bool) *lessonProcess {
	p := &lessonProcess{Process: c, turns: w.Schedule.Turns(client), items: w.Items}
	if p.next = c.reroute(p); stamped {
		p.stamp, p.decimals = w.Schedule.Stamps[client], w.Schedule.Decimals
	}
	return p
}

func (p *lessonProcess) Start(env *sim.Env) {
	p.turns.Start(env)
	p.Process.Start(env)
}

func (p *lessonProcess) send(env *sim.Env, r request) {
	r.Stamp, r.decimals = p.stamp, p.decimals
	if r.Done < len(r.Ops) {
		r.item = p.items[r.op().Item]
	}
	p.held = r
	p.turns.Ready(env)
}

func (p *lessonProcess) Timeout(env *sim.Env, timer string) {
	switch own, now := p.turns.Timeout(env, timer); {
	case !own:
		p.Process.Timeout(env, timer)
	case now:
		if _, oneSite := p.next.(direct); !oneSite {
			env.Say("%s", p.held.notation(p.items))
		}
		p.next.send(env, p.held)
	}
}

func (p *lessonProcess) receive(env *sim.Env, from sim.NodeID, a answer) (reply, bool) {
	result, finished := p.next.receive(env, from, a)
	if finished && result != ok {
		p.turns.End()
	}
	return result, finished
}

// drawAborts fills the lane of a transaction with a grey bar from its abort on, since a lesson does not repeat it. In a
// diagram with messages, lanes are also sites, which go on.
func drawAborts(d *steps.Diagram) {
	if len(d.Messages) > 0 {
		return
	}
	for lane := range d.Lanes {
		abort := slices.IndexFunc(d.Steps, func(s steps.Step) bool {
			return s.Lane == lane && s.Actions.Has(action.Abort)
		})
		outlasts := func(s steps.State) bool { return s.Lane == lane && (s.To == steps.None || s.To > abort) }
		if abort >= 0 && !slices.ContainsFunc(d.States, outlasts) {
			bar := steps.State{Lane: lane, Words: "aborted", From: abort, To: steps.None, Stopped: true}
			d.States = append(d.States, bar)
		}
	}
}
