package deadlock

import (
	"slices"

	"fence/fencekit/internal/locktable"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/fencekit/txn/workload"
	"fence/internal/sliceutil"
)

// unsafe is the reason of a wait that is in no queue: the lock may be free, and a reader does not wait for the writers that asked before it.
const unsafe = "unsafe"

// banker avoids deadlock at one site that knows every transaction's items in advance. It grants a lock only if the state stays safe:
// the transactions can still finish one after another. Nobody is ever aborted.
type banker struct {
	ignore
	deferred []request
}

func (b *banker) request(env *sim.Env, p *process, r request) {
	if isSafe(p, r) {
		p.acquire(env, r)
		return
	}
	b.deferred = append(b.deferred, r)
	sayDeferred(env, p, r)
	if r.Write && p.holders(r) != nil {
		p.record(env, trace.KindWait, r.lock())
	} else {
		p.record(env, trace.KindWait, r.lock(), trace.S("reason", unsafe))
	}
}

func (b *banker) receive(env *sim.Env, p *process, m sim.Message) {
	if _, ok := m.(release); !ok {
		return
	}
	var left []request
	for _, r := range b.deferred {
		if !isSafe(p, r) {
			left = append(left, r)
			continue
		}
		p.table.Acquire(r.Txn, r.Item, r.lock().Mode)
		p.say(env, r, "is safe now")
		p.sayGranted(env, r)
		p.record(env, trace.KindGot, r.lock())
		p.send(env, r.Txn.Client, grant{r.Txn})
	}
	b.deferred = left
}

// isSafe reports whether a request can be granted. A state is safe exactly if "will need a lock that conflicts with one of" has no
// cycle. A new cycle would pass through the requester.
func isSafe(p *process, r request) bool {
	return p.holders(r) == nil && cycleOfNeeds(p, r) == nil
}

func cycleOfNeeds(p *process, r request) []attempt {
	_, cycle := sliceutil.Topological([]attempt{r.Txn}, func(txn attempt) (holders []attempt) {
		for _, op := range declaredOps(p.config(), txn) {
			need := request{Txn: txn, Item: op.Item, Write: op.Write}
			holders = slices.Concat(holders, p.holders(need), need.conflicting([]locktable.Request[attempt]{r.lock()}))
		}
		return holders
	})
	return cycle
}

func sayDeferred(env *sim.Env, p *process, r request) {
	if !env.Explains() {
		return
	}
	if p.holders(r) != nil {
		p.sayWaits(env, r)
		return
	}
	item := p.config().Items[r.Item]
	p.say(env, r, "%s is free, but later needs could close %s", item, around(cycleOfNeeds(p, r)))
	p.say(env, r, "unsafe: waits")
	p.show(env, r.Txn, r.Done, "waits for "+item)
}

func declaredOps(c *config, txn attempt) []workload.Op {
	all := c.Clients[txn.Client]
	i, _ := slices.BinarySearchFunc(all, txn.Number, func(t workload.Transaction, number int) int { return t.Number - number })
	return all[i].Ops
}
