package deadlock

import (
	"fmt"
	"slices"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// The rules of the family.
const (
	NoPhantom   = "no phantom deadlock"
	Resolved    = "nobody waits for ever"
	RightVictim = "victims are on the cycle"
	LocksKept   = "no commit after a lost lock"
	NoOrphan    = "no orphan lock"
)

// decisive are the events whose order decides whether there is a cycle at a declaration. A wait comes after its transaction's holds, and a
// lock moves only after a commit or an abort, in every order.
var decisive = []trace.Kind{trace.KindWait, trace.KindAbort, trace.KindDeclareDeadlock}

var rules = []protocol.Rule{
	{Name: NoPhantom, Judge: about(trace.KindDeclareDeadlock, "no deadlock is declared", noPhantom), Compares: decisive},
	{Name: Resolved, Waiting: true, Judge: about(trace.KindWait, "no request is queued for a lock", resolved),
		Compares: decisive, Final: true, Lasting: true},
	{Name: RightVictim, Judge: about(trace.KindAbort, "nobody is aborted", rightVictim), Compares: decisive},
	{Name: LocksKept, Judge: about(kindCommit, "nobody commits", locksKept), Compares: []trace.Kind{trace.KindGot, kindCommit}},
	{Name: NoOrphan, Judge: about(trace.KindGiveUp, "nobody gives up", noOrphan), Compares: decisive},
}

// Acyclic is the further promise of prevention and avoidance: the wait-for graph has no cycle after any event. It is not among the
// family's rules, since a cycle is no fault under detection.
var Acyclic = protocol.Rule{Name: "no cycle of waits", Judge: about(trace.KindWait, "nobody waits", acyclic), Compares: decisive}

var locking = protocol.Is(trace.KindHold, trace.KindWait, trace.KindGot)

// about makes a rule that only events of one kind can break.
func about(kind trace.Kind, without string, judge func(*oracle) audit.Verdict) func(*trace.Log) audit.Verdict {
	return func(l *trace.Log) audit.Verdict {
		if !slices.ContainsFunc(l.Events, locking) {
			return protocol.Unknown("the log shows no locks")
		}
		if !slices.ContainsFunc(l.Events, protocol.Is(kind)) {
			return protocol.Held("%s", without)
		}
		o := observe(l)
		if v := judge(o); !o.exhausted() {
			return v
		}
		return protocol.Unknown("%v", o.tooLarge())
	}
}

func (o *oracle) tooLarge() error {
	return fmt.Errorf("%s: the wait-for graph is too large: searching it exceeds the limit of %d steps per event",
		o.log.Events[o.now-1].Place(), stepsPerEvent)
}

func reject(l *trace.Log) error {
	o := observe(l)
	o.standing() // the counters make this search too
	if o.exhausted() {
		return o.tooLarge()
	}
	return o.invalid
}

func (o *oracle) declared(as ...outcome) []audit.Verdict {
	return sliceutil.Map(sliceutil.Where(o.declarations, func(d *declaration) bool { return slices.Contains(as, d.is) }), o.explain)
}

func (o *oracle) aborted(with effect) []audit.Verdict {
	return sliceutil.Map(sliceutil.Where(o.aborts, func(r rollback) bool { return r.is == with }), rollback.explain)
}

func (o *oracle) orphans() []audit.Verdict {
	return sliceutil.Map(sliceutil.Where(o.history, func(c *claim) bool { return c.orphan }), func(c *claim) audit.Verdict {
		witness := sliceutil.Where([]int{c.from, c.by.txn.left}, func(at int) bool { return at != never })
		return protocol.Broken(witness, "%s has given up and does not free %s", c.by.name, c.lock.name)
	})
}

// standing returns a cycle that is left at the end of the log, if there is one that no declaration names.
func (o *oracle) standing() []audit.Verdict {
	waiters := sliceutil.Map(o.waits.open(), func(c *claim) *branch { return c.by })
	_, cycle := sliceutil.Topological(waiters, func(b *branch) []*branch {
		if d := b.txn.accused; d != nil && d.is == genuine && b.waits.count > 0 && b.waits.open()[0].from < d.at {
			return nil
		}
		return o.blockers(b)
	})
	if cycle == nil {
		return nil
	}
	witness := sliceutil.Map(cycle, func(b *branch) int { return b.waits.open()[0].from })
	return []audit.Verdict{protocol.Broken(witness, "the log ends in a deadlock that nobody has declared: %s", arrows(names(cycle)))}
}

// verdict is the first violation, or else the first doubt, or else OK.
func verdict(violations, doubts []audit.Verdict, held string) audit.Verdict {
	switch {
	case len(violations) > 0:
		return violations[0]
	case len(doubts) > 0:
		return protocol.Unknown("%s", doubts[0].Sentence)
	}
	return protocol.Held("%s", held)
}

func noPhantom(o *oracle) audit.Verdict {
	return verdict(o.declared(phantoms...), o.declared(unjudged), "every declared deadlock was real")
}

func rightVictim(o *oracle) audit.Verdict {
	return verdict(o.aborted(offCycle), append(o.aborted(unclear), o.aborted(forPhantom)...), "no victim was chosen outside its cycle")
}

func locksKept(o *oracle) audit.Verdict {
	return verdict(o.unlocked, nil, "no lock was taken from a transaction that then committed")
}

func noOrphan(o *oracle) audit.Verdict {
	return verdict(o.orphans(), nil, "no transaction that gave up left a lock behind")
}

func resolved(o *oracle) audit.Verdict {
	open := o.waits.open()
	if len(open) == 0 && len(o.current) > 0 && !protocol.Ended(o.log) {
		return protocol.Unknown("nobody waits now, but some still hold locks and may wait later")
	}
	if len(open) == 0 {
		return protocol.Held("no request is left in the queue of a lock")
	}
	witness, waiters := sliceutil.Map(open, func(c *claim) int { return c.from }), sliceutil.Map(open, func(c *claim) *branch { return c.by })
	if cycle := o.cycleAhead(waiters); cycle != nil {
		return protocol.Broken(witness, "a deadlock forms: %s", arrows(names(cycle)))
	}
	return protocol.Broken(witness, "there is no cycle, but the wait never ends for %s", some(names(waiters), ", "))
}

func acyclic(o *oracle) audit.Verdict {
	switch {
	case len(o.cycles) > 0:
		return protocol.Broken([]int{o.cycles[0].at}, "a deadlock forms: %s", arrows(o.cycles[0].cycle))
	case slices.ContainsFunc(o.history, func(c *claim) bool { return c.by.txn.incomplete }):
		return protocol.Unknown("the log does not show the holder of every lock")
	}
	return protocol.Held("the wait-for graph never had a cycle")
}
