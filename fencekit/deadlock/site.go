package deadlock

import (
	"slices"

	"fence/fencekit/internal/locktable"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// site keeps locks, and records what happens to them.
type site struct {
	table  locktable.Table[attempt]
	queued []request // those that wait in the table
}

// waiting is an edge of the wait-for graph as a site sees it. One that has ended never comes back, since an attempt makes each request once
// and keeps its locks to its end. So an edge that is seen twice was there all the time in between.
type waiting struct {
	request
	Holder attempt // or a writer that will hold the item before this reader
}

// conflicting returns the other attempts among some locks or requests that cannot have the item together with a request.
func (r request) conflicting(all []locktable.Request[attempt]) (others []attempt) {
	for _, other := range all {
		if other.Item == r.Item && other.Txn != r.Txn && (r.Write || other.Mode == locktable.Exclusive) {
			others = append(others, other.Txn)
		}
	}
	return others
}

// holders returns those whose locks are in the way of a request.
func (s *site) holders(r request) []attempt { return r.conflicting(s.table.Holders(r.Item)) }

// ahead returns those whose requests are in the way of one that waits, or of one that is about to. An upgrade passes them all.
func (s *site) ahead(r request) []attempt {
	if s.table.Holds(r.Txn, r.Item) != locktable.None {
		return nil
	}
	queue := s.table.Waiting()
	if own := slices.IndexFunc(queue, func(q locktable.Request[attempt]) bool { return q.Txn == r.Txn }); own >= 0 {
		queue = queue[:own]
	}
	return r.conflicting(queue)
}

// edges returns for whom a request waits, or would wait. A writer needs no edge to those ahead: they wait for the same holders.
func (s *site) edges(r request) []waiting {
	others := s.holders(r)
	if !r.Write {
		others = append(others, s.ahead(r)...)
	}
	return sliceutil.Map(others, func(other attempt) waiting { return waiting{r, other} })
}

func (s *site) waits() []waiting { return slices.Concat(sliceutil.Map(s.queued, s.edges)...) }

// lockFields name a lock in a log. One without a mode is exclusive.
func lockFields(item string, mode locktable.Mode) []trace.Field {
	if mode == locktable.Shared {
		return []trace.Field{trace.S("lock", item), trace.S("mode", mode.String())}
	}
	return []trace.Field{trace.S("lock", item)}
}

func (p *process) record(env *sim.Env, kind trace.Kind, r locktable.Request[attempt], more ...trace.Field) {
	env.Record(kind, slices.Concat([]trace.Field{trace.S("txn", r.Txn.String())}, lockFields(p.config().Items[r.Item], r.Mode),
		[]trace.Field{trace.S("client", env.Name(r.Txn.Client))}, more)...)
}

// acquire grants a request or queues it, and reports whether it is granted.
func (p *process) acquire(env *sim.Env, r request) bool {
	granted := p.table.Acquire(r.Txn, r.Item, r.lock().Mode)
	p.answer(env, r, granted)
	return granted
}

// answer follows what the table has decided about a request. The fields are for the record of a wait.
func (p *process) answer(env *sim.Env, r request, granted bool, fields ...trace.Field) {
	if granted {
		p.sayGranted(env, r)
		p.record(env, trace.KindHold, r.lock())
		p.send(env, r.Txn.Client, grant{r.Txn})
	} else {
		p.queued = append(p.queued, r)
		p.sayWaits(env, r)
		p.record(env, trace.KindWait, r.lock(), fields...)
	}
}

func (p *process) release(env *sim.Env, txn attempt) {
	for _, held := range p.table.HeldBy(txn) {
		p.record(env, trace.KindFree, held)
	}
	p.dequeue(env, txn, trace.KindFree)
	p.handOver(env, p.table.ReleaseAll(txn))
	if p.turns != nil {
		env.ShowOf(txn.Client, "") // it may have been granted a lock while its release was in flight
	}
}

func (p *process) handOver(env *sim.Env, granted []locktable.Request[attempt]) {
	for _, r := range granted {
		p.dequeue(env, r.Txn, trace.KindGot)
		p.send(env, r.Txn.Client, grant{r.Txn})
	}
}

// dequeue ends the wait of an attempt, if it has one here, and records how.
func (p *process) dequeue(env *sim.Env, txn attempt, how trace.Kind) {
	if i := slices.IndexFunc(p.queued, func(r request) bool { return r.Txn == txn }); i >= 0 {
		if how == trace.KindGot {
			p.sayGranted(env, p.queued[i])
		}
		p.record(env, how, p.queued[i].lock())
		p.queued = slices.Delete(p.queued, i, i+1)
		env.StopTimer(patienceTimer(env, txn))
	}
}

func patienceTimer(env *sim.Env, txn attempt) string { return "patience with " + env.Name(txn.Client) }

func (p *process) watch(env *sim.Env, txn attempt) {
	if d := p.config().patience; d > 0 {
		env.SetTimer(patienceTimer(env, txn), d)
	} else {
		p.losePatience(env, patienceTimer(env, txn))
	}
}

func (p *process) losePatience(env *sim.Env, timer string) {
	for _, r := range slices.Clone(p.queued) {
		if patienceTimer(env, r.Txn) == timer {
			p.by.overdue(env, p, r)
		}
	}
}
