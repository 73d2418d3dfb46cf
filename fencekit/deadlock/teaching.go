package deadlock

import (
	"errors"
	"strconv"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/fencekit/txn/workload"
	"fence/internal/action"
	"fence/internal/sliceutil"
)

var teaching = func() *protocol.Teaching {
	t := workload.Teaching(ignored, func(in *protocol.Instance, _ *workload.Schedule) error {
		in.Default("attempts", "1")
		return nil
	})
	t.Acts = []string{"aborts"}
	t.Graph, t.Highlights = lessonGraph, []string{Resolved}
	t.Redraw = redrawWounds
	outcome := t.Outcome
	t.Outcome = func(l *trace.Log, in *protocol.Instance) []protocol.Fact { return outcome(withoutPreemptions(l), in) }
	return t
}()

// ignored returns what has no effect in a lesson. Nothing that aborts is repeated there.
func ignored(in *protocol.Instance) []string {
	names := []string{"attempts", "backoff", "timestamp", "sites"}
	switch in.Algorithm {
	case "wait-die", "wound-wait", "wound-and-take":
		return append(names, "patience", "victim")
	case "chandy-misra-haas", "one-lap", "central", "central-bystander":
		return append(names, "ts")
	case "central-stale":
		return append(names, "ts", "patience")
	case "timeout", "walk-away":
		return append(names, "ts", "victim")
	}
	return append(names, "ts", "patience", "victim")
}

// keepers puts the lock of each item at the first transaction that can come to wait for it. So most messages go
// from waiter to holder, as books draw them. For the probes of later waiters, see [relay].
func keepers(w *workload.Workload) []sim.NodeID {
	return sliceutil.Map(w.Items, func(item string) sim.NodeID {
		users := w.Schedule.Users(item)
		return sim.NodeID(users[min(1, len(users)-1)])
	})
}

// lessonProcess is a process whose client submits each operation when the schedule of a lesson says so.
type lessonProcess struct{ *process }

func (p lessonProcess) Start(env *sim.Env) {
	p.turns.Start(env)
	p.process.Start(env)
}

func (p lessonProcess) Timeout(env *sim.Env, timer string) {
	switch own, now := p.turns.Timeout(env, timer); {
	case !own:
		p.process.Timeout(env, timer)
	case !now:
	case p.done < len(p.ops()):
		p.ask(env)
	case p.config().Clients[env.Self()][0].RollsBack:
		env.Say("a%d", p.txn.Number)
		p.obey(env, kill{p.txn, anyTime, rolledBack})
	default:
		op := "c" + strconv.Itoa(p.txn.Number)
		env.Say("%s", op, action.Submit, op)
		p.commit(env)
	}
	p.drain(env)
}

// Act aborts the transaction at once. An abort in the schedule would be put off while it waits.
func (p lessonProcess) Act(env *sim.Env, _ []string) error {
	if !p.running {
		return errors.New("the transaction has already ended")
	}
	p.obey(env, kill{p.txn, anyTime, rolledBack})
	p.drain(env)
	return nil
}

const rolledBack = "rollback"
