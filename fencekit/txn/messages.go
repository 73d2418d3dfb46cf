package txn

import (
	"slices"

	"fence/fencekit/trace"
	"fence/fencekit/txn/history"
	"fence/fencekit/txn/workload"
)

// attempt is one try at a transaction. It also stands for the values that it writes: a version is known by its writer.
type attempt struct{ Number, Retry int }

func (a attempt) String() string {
	if a.Number == 0 {
		return history.Initial
	}
	return workload.Name(a.Number, a.Retry)
}

func (a attempt) field() trace.Field { return trace.S("txn", a.String()) }

// verb is what a request asks for.
type verb string

const (
	read   verb = "read"
	write  verb = "write"
	commit verb = "commit"
	abort  verb = "abort"
	unlock verb = "unlock" // only in a lesson

	// With replicas, locks and data are at different sites.
	lock    verb = "lock"
	fetch   verb = "fetch"
	update  verb = "update"
	release verb = "release"

	prewrite verb = "prewrite" // a write at another copy than the client's own, under timestamp ordering
	prepare  verb = "prepare"  // asks for a vote
)

func (v verb) locks() bool { return v == read || v == write || v == lock }

func verbOf(op workload.Op) verb {
	if op.Unlock {
		return unlock
	}
	if op.Lock {
		return lock
	}
	if op.Write {
		return write
	}
	return read
}

// request goes from a client to a site, which serves it once.
type request struct {
	Verb verb
	Txn  attempt
	Ops  []workload.Op // the program; only basic two-phase locking looks ahead in it
	Done int           // how many of them are done

	Stamp, Clock int // the attempt's timestamp and the client's Lamport clock, where clients have them
	decimals     int // of Stamp; see workload.Schedule.Decimals

	item   string // the name of the operation's item, in a lesson
	direct bool   // it goes to the only site, and a lesson does not draw it
}

func (r request) Type() string { return string(r.Verb) }

func (r request) op() workload.Op { return r.Ops[r.Done] }

// hasOp reports whether an operation is left. If none is, op panics.
//
// A client that mistakes a duplicated answer for a new one sends its next request while an earlier one still waits at
// a site. The session stores only the latest request, so a scheduler must call hasOp before it resumes a wait. This
// only prevents the panic: if an operation is left, the resumed wait performs it instead of the one that waited.
func (r request) hasOp() bool { return r.Done < len(r.Ops) }

// tried returns the operations that are done, and the one that is asked for.
func (r request) tried() []workload.Op { return r.Ops[:min(r.Done+1, len(r.Ops))] }

func writes(ops []workload.Op) bool {
	return slices.ContainsFunc(ops, func(op workload.Op) bool { return op.Write })
}

// place numbers the requests of a client in the order in which it makes them, to tell a new one from a late or repeated one.
type place [3]int

func (r request) place() place {
	if r.Verb == commit || r.Verb == abort {
		return place{r.Txn.Number, r.Txn.Retry, len(r.Ops) + 1}
	}
	return place{r.Txn.Number, r.Txn.Retry, r.Done}
}

// answer goes from a site to a client.
type answer struct {
	reply
	To    place
	Clock int // the site's Lamport clock, where clients have one
}

// ownWrite returns which earlier operation wrote the item of this one, or -1.
func (r request) ownWrite() int {
	return slices.IndexFunc(r.Ops[:r.Done], func(earlier workload.Op) bool { return earlier.Write && earlier.Item == r.op().Item })
}

// reply is ok, or the reason why the site has aborted the attempt.
type reply string

const (
	ok         reply = "ok"
	rolledBack reply = "rollback" // as the client asked
	deadlocked reply = "deadlock"
	timedOut   reply = "timeout"
	cascaded   reply = "cascade"
	lateRead   reply = "late-read"
	lateWrite  reply = "late-write"
	conflicted reply = "validation"
	crashed    reply = "crash"
)

func (r reply) Type() string {
	if r == ok {
		return "ok"
	}
	return "aborted"
}
