package deadlock

import (
	"slices"

	"fence/fencekit/sim"
)

// waitDie lets a transaction wait only for younger ones, so every edge leads from older to younger. Those in the queue count too: each of
// them will be the holder first.
type waitDie struct{ ignore }

func (waitDie) request(env *sim.Env, p *process, r request) {
	if slices.ContainsFunc(append(p.holders(r), p.ahead(r)...), func(other attempt) bool { return other.olderThan(r.Txn) }) {
		p.send(env, r.Txn.Client, kill{r.Txn, r.Done, "died"})
	} else {
		p.acquire(env, r)
	}
}
