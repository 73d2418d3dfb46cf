package pglab

import (
	"context"
	"errors"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/deadlock"
	"fence/fencekit/frame"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/live/internal/servers"
)

// Row locks are not in pg_locks. A transaction holds a lock on its own id, and whoever wants one of its rows waits for that.
const transactionLock = `SELECT min('xid-' || transactionid) FROM pg_locks WHERE locktype = 'transactionid' AND pid = $1 AND granted = $2`

const updateAccount = "UPDATE accounts SET balance = balance + 1 WHERE id = $1"

// watch turns readings of pg_locks into a log of the family waits.
type watch struct {
	*lab
	log     *trace.Log
	txns    []*session
	waiting map[*session]string // for which lock
	stages  []stage
}

type stage struct {
	name          string
	graph, server string // the edges by the log, and by pg_blocking_pids
	audit.Verdict
}

// Deadlock lets T1, T2 and T3 wait for each other's rows, with T4 waiting outside the cycle, and judges the server's answer.
// The columns are stage, waits_for, pg_blocking_pids, rule and verdict.
func Deadlock(ctx context.Context, server *servers.Server) (frame.Frame, *trace.Log, error) {
	w := watch{log: trace.New(trace.Header{Family: deadlock.Family.LogName()}), waiting: map[*session]string{}}
	if err := inLab(ctx, server, w.run); err != nil {
		return frame.Frame{}, nil, err
	}
	f, err := frame.New(
		frame.ColumnOf("stage", w.stages, func(s stage) string { return s.name }),
		frame.ColumnOf("waits_for", w.stages, func(s stage) string { return s.graph }),
		frame.ColumnOf("pg_blocking_pids", w.stages, func(s stage) string { return s.server }),
		frame.ColumnOf("rule", w.stages, func(s stage) string { return s.Property }),
		frame.ColumnOf("verdict", w.stages, func(s stage) string { return s.Outcome.String() }))
	return f, w.log, err
}

func (w *watch) run(l *lab) {
	w.lab, w.txns = l, sliceutil.Map([]string{"T1", "T2", "T3", "T4"}, l.session)
	l.admin.do("CREATE TABLE accounts AS SELECT id, 0 AS balance FROM generate_series(1, 5) AS id")
	for i, s := range w.txns {
		s.do("BEGIN; SET LOCAL deadlock_timeout = '1d'") // the detector must not break the cycle before we have read it
		s.do(updateAccount, i+1)
		note(w.log, s.name, trace.KindHold, trace.S("lock", l.admin.value(transactionLock, s.pid, true)))
	}
	t1, t2, t3, t4 := w.txns[0], w.txns[1], w.txns[2], w.txns[3]
	t1.do(updateAccount, 5)
	ask := func(s *session, row int) *call { return s.start(func() answer { return s.exec(updateAccount, row) }) }
	chain := []*call{ask(t2, 3), ask(t1, 2), ask(t4, 5)}
	w.addStage("a chain", deadlock.Acyclic.Name)
	t3.do("SAVEPOINT asking")
	closing := ask(t3, 1)
	w.addStage("a cycle", deadlock.Acyclic.Name)

	// A wait keeps the timeout that it began with. So T3 withdraws its request and repeats it; the log shows the two as one wait.
	l.admin.do("SELECT pg_cancel_backend($1)", t3.pid)
	l.refusal(closing.wait(), queryCanceled)
	t3.do("ROLLBACK TO asking; SET LOCAL deadlock_timeout = '1ms'")
	w.declare(t3, t3.exec(updateAccount, 1))
	t3.do("ROLLBACK")
	w.addStage("T3 is aborted", deadlock.NoPhantom, deadlock.RightVictim)
	for _, c := range chain {
		l.must(c.wait())
		w.readWaits()
		c.by.do("COMMIT")
		note(w.log, c.by.name, "commit")
	}
	w.addStage("the others commit", deadlock.Resolved)
}

// declare records the cycle that the server names in its error.
func (w *watch) declare(victim *session, a answer) {
	e := w.refusal(a, deadlockDetected)
	if e == nil {
		w.fail(errors.New("PostgreSQL reported no deadlock"))
		return
	}
	members := sliceutil.Where(w.txns, func(s *session) bool { return strings.Contains(e.Detail, "Process "+s.pid+" waits") })
	names := sliceutil.Map(members, func(s *session) string { return s.name })
	note(w.log, "postgres", trace.KindDeclareDeadlock, trace.S("members", strings.Join(names, ",")), trace.S("victim", victim.name))
	note(w.log, victim.name, trace.KindAbort, trace.S("reason", "deadlock"))
	delete(w.waiting, victim)
}

// readWaits records the waits that have begun or ended since the last reading.
func (w *watch) readWaits() {
	for _, s := range w.txns {
		before, now := w.waiting[s], w.admin.value(transactionLock, s.pid, false)
		if before != now && before != "" {
			note(w.log, s.name, trace.KindFree, trace.S("lock", before))
		}
		if before != now && now != "" {
			note(w.log, s.name, trace.KindWait, trace.S("lock", now), trace.S("mode", "shared"))
		}
		w.waiting[s] = now
	}
}

// addStage reads the waits and judges the log so far.
func (w *watch) addStage(name string, rules ...string) {
	w.readWaits()
	var ours, theirs []string
	g := deadlock.WaitsFor(w.log, len(w.log.Events))
	for _, e := range g.Edges {
		ours = append(ours, g.Nodes[e.From].Name+">"+g.Nodes[e.To].Name)
	}
	slices.Sort(ours)
	for _, s := range w.txns {
		pid := s.blocker()
		if i := slices.IndexFunc(w.txns, func(holder *session) bool { return holder.pid == pid }); i >= 0 {
			theirs = append(theirs, s.name+">"+w.txns[i].name)
		}
	}
	for _, rule := range append(slices.Clone(deadlock.Family.Rules), deadlock.Acyclic) {
		if slices.Contains(rules, rule.Name) {
			v := rule.Judge(w.log)
			v.Property = rule.Name
			w.stages = append(w.stages, stage{name, strings.Join(ours, " "), strings.Join(theirs, " "), v})
		}
	}
}
