package deadlock

import (
	"slices"

	"fence/fencekit/sim"
)

// waitDie lets a transaction wait only for younger ones, so every edge leads from older to younger. Those in the queue count too: each of
// them will be the holder first.
type waitDie struct{ ignore }

func (waitDie) request(env *sim.Env, p *process, r request) {
	others := append(p.holders(r), p.ahead(r)...)
	if at := slices.IndexFunc(others, func(other attempt) bool { return other.olderThan(r.Txn) }); at >= 0 {
		if env.Explains() && at >= len(p.holders(r)) {
			p.sayAbout(env, r, comparesWithWaiter, others[at])
		}
		p.sayAges(env, r, others[at:at+1])
		p.sayDies(env, r)
		p.send(env, r.Txn.Client, kill{r.Txn, r.Done, died})
	} else {
		p.sayAges(env, r, others)
		p.acquire(env, r)
	}
}

// comparesWithWaiter explains a death that textbooks, which compare only with the holder, would not predict.
const comparesWithWaiter = "compares with waiters too: %s is ahead in the queue"

// died is the reason for the abort of a transaction that may not wait.
const died = "died"
