package deadlock

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/txn/workload"
	"fence/internal/action"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// The round trip for a lock is not drawn: what its site decides stands on the lane of the transaction.
func (request) Words() string { return "" }
func (grant) Words() string   { return "" }
func (release) Words() string { return "" }

func (k kill) Words() string {
	switch k.Reason {
	case "wounded":
		return "wound " + k.Txn.name()
	case died: // not drawn: like a grant, it is only the reply to a lock request
		return ""
	}
	return "abort " + k.Txn.name()
}

// name is what words call an attempt. In a lesson that is its client, which the lesson calls after the transaction.
func (a attempt) name() string {
	if a.scheduled {
		return protocol.Name(int(a.Client))
	}
	return a.String()
}

func abortWords(reason string) string {
	switch reason {
	case "wounded":
		return "is wounded: aborts"
	case rolledBack:
		return "aborts by itself"
	}
	return "aborts"
}

// say tells what is decided about a request, after the operation as books write it.
func (p *process) say(env *sim.Env, r request, format string, args ...any) {
	if !env.Explains() {
		return
	}
	op := workload.Op{Item: r.Item, Write: r.Write, Lock: declaredOps(p.config(), r.Txn)[r.Done].Lock}
	notation := op.Notation(r.Txn.Number, p.config().Items)
	env.SayOf(r.Txn.Client, "%s", notation, action.Submit, notation)
	env.SayOf(r.Txn.Client, format, args...)
}

// sayAbout is say for words that name another attempt.
func (p *process) sayAbout(env *sim.Env, r request, format string, other attempt) {
	if env.Explains() {
		p.say(env, r, format, other.name())
	}
}

// sayDies says that a transaction aborts itself, in the step of its request. An arrow from the site of the lock would
// look as if another transaction had aborted it, which is wound-wait.
func (p *process) sayDies(env *sim.Env, r request) {
	if !env.Explains() {
		return
	}
	p.say(env, r, "dies", action.Abort)
	if r.Done > 0 {
		p.say(env, r, "releases %s", p.held(r.Txn, r.Done))
	}
	env.ShowOf(r.Txn.Client, "")
}

// sayKeeper explains why a process that has no part in a conflict sends a message about it.
func (p *process) sayKeeper(env *sim.Env, r request, to attempt) {
	if env.Self() != r.Txn.Client && env.Self() != to.Client {
		env.Say("manages the lock of %s", p.config().Items[r.Item], action.ManageLock)
	}
}

// sayOf says something that names an attempt, on the lane of a process.
func sayOf(env *sim.Env, lane sim.NodeID, format string, a attempt) {
	if env.Explains() {
		env.SayOf(lane, format, a.name())
	}
}

// sayOverdue says why a process begins to look for a deadlock.
func (p *process) sayOverdue(env *sim.Env, lane sim.NodeID, r request) {
	if !env.Explains() {
		return
	}
	switch item, patience := p.config().Items[r.Item], p.config().patience; {
	case lane == r.Txn.Client && patience == 0:
		env.SayOf(lane, "checks at once")
	case lane == r.Txn.Client:
		env.SayOf(lane, "has waited %v", patience)
	case patience == 0:
		env.Say("manages %s, for which %s waits", item, r.Txn.name())
	default:
		env.Say("manages %s, for which %s has waited %v", item, r.Txn.name(), patience)
	}
}

// sayImpatient says that a transaction will wait no longer.
func (p *process) sayImpatient(env *sim.Env, r request) {
	if patience := p.config().patience; patience > 0 {
		env.SayOf(r.Txn.Client, "has waited %v", patience)
	} else {
		env.SayOf(r.Txn.Client, "has no patience")
	}
}

// held names the items of the first operations of a transaction.
func (p *process) held(txn attempt, done int) string {
	name := func(op workload.Op) string { return p.config().Items[op.Item] }
	return strings.Join(sliceutil.Distinct(sliceutil.Map(declaredOps(p.config(), txn)[:done], name)), ", ")
}

// show draws what a transaction holds after some operations, and what else it does.
func (p *process) show(env *sim.Env, txn attempt, done int, more ...string) {
	if !env.Explains() {
		return
	}
	if done > 0 {
		more = slices.Insert(more, 0, "holds "+p.held(txn, done))
	}
	env.ShowOf(txn.Client, "%s", strings.Join(more, "; "))
}

func (p *process) sayHeld(env *sim.Env, verb string) {
	if env.Explains() && p.done > 0 {
		env.Say("%s %s", verb, p.held(p.txn, p.done))
	}
}

func (p *process) sayGranted(env *sim.Env, r request) {
	if r.Write {
		p.say(env, r, "locks %s", p.config().Items[r.Item])
	} else {
		p.say(env, r, "read-locks %s", p.config().Items[r.Item])
	}
	p.show(env, r.Txn, r.Done+1)
}

func (p *process) sayWaits(env *sim.Env, r request) {
	if !env.Explains() {
		return
	}
	others := p.holders(r)
	if others == nil {
		others = r.conflicting(p.table.Waiting()[:slices.Index(p.table.Waiting(), r.lock())])
	}
	format := "waits for %s"
	if _, wounds := p.by.(woundWait); wounds && sliceutil.Count(others, r.Txn.olderThan) == len(others) {
		format = "waits for %s to roll back"
	}
	blockers := sliceutil.Map(sliceutil.Distinct(others), attempt.name)
	p.say(env, r, format, blockers, action.Wait, blockers)
	p.show(env, r.Txn, r.Done, "waits for "+p.config().Items[r.Item])
}

// sayAges compares the timestamp of a request with those of the transactions in its way.
func (p *process) sayAges(env *sim.Env, r request, others []attempt) {
	if !env.Explains() {
		return
	}
	for _, other := range others {
		sign, than := ">", "younger"
		if r.Txn.olderThan(other) {
			sign, than = "<", "older"
		}
		if r.Txn.Stamp == other.Stamp {
			sign = "="
		}
		p.say(env, r, "ts %s %s %s: %s than %s", p.ts(r.Txn), sign, p.ts(other), than, other.name())
	}
}

// ts formats the timestamp of an attempt, in a lesson with the decimals that it gives.
func (p *process) ts(a attempt) string {
	if s := p.config().Schedule; s != nil {
		return textutil.Decimal(int(a.Stamp), s.Decimals)
	}
	return strconv.FormatInt(int64(a.Stamp), 10)
}

// around writes a cycle: T1 → T2 → T1.
func around(cycle []attempt) string {
	return strings.Join(sliceutil.Map(append(slices.Clip(cycle), cycle[0]), attempt.name), " → ")
}

func sayCycle(env *sim.Env, format string, cycle []waiting) {
	if env.Explains() {
		env.Say(format, around(sliceutil.Map(cycle, func(w waiting) attempt { return w.Txn })))
	}
}

func edgeWords(edges []waiting) string {
	words := sliceutil.Map(edges, func(w waiting) string { return w.Txn.name() + " → " + w.Holder.name() })
	return cmp.Or(strings.Join(words, ", "), "no waits")
}
