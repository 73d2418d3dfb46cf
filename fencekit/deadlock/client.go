package deadlock

import (
	"cmp"
	"slices"
	"strconv"
	"time"

	"fence/fencekit/clock"
	"fence/fencekit/internal/locktable"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/fencekit/txn/workload"
	"fence/internal/action"
	"fence/internal/sliceutil"
)

// attempt identifies one try at a transaction.
type attempt struct {
	Client      sim.NodeID
	Number, Try int
	Stamp       clock.WallTime
	scheduled   bool // it is of a lesson: see name
}

func (a attempt) String() string { return workload.Name(a.Number, a.Try) }

func (a attempt) olderThan(b attempt) bool {
	return cmp.Or(cmp.Compare(a.Stamp, b.Stamp), cmp.Compare(a.Number, b.Number)) < 0
}

type (
	request struct {
		Txn        attempt
		Item, Done int // Done counts the operations before this one
		Write      bool
	}
	grant   struct{ Txn attempt }
	release struct{ Txn attempt }
	// kill tells a client to abort, if its attempt still waits in the same operation.
	kill struct {
		Txn    attempt
		Done   int // or anyTime
		Reason string
	}
)

func (r request) lock() locktable.Request[attempt] {
	return locktable.Request[attempt]{Txn: r.Txn, Item: r.Item, Mode: locktable.For(r.Write)}
}

func (request) Type() string { return "request" }
func (grant) Type() string   { return "grant" }
func (release) Type() string { return "release" }
func (kill) Type() string    { return "kill" }

const (
	anyTime                  = -1
	thinkTimer, backoffTimer = "think", "backoff"
)

// client runs its transactions one after another under strict two-phase locking, with one request at a time.
type client struct {
	txn             attempt
	finished, done  int // transactions; operations of this attempt
	running, asking bool
}

func (p *process) ops() []workload.Op { return p.config().Clients[p.txn.Client][p.finished].Ops }

// asks returns the item for which an attempt asks, if it is the client's and does ask.
func (p *process) asks(txn attempt) (item int, ok bool) {
	if !p.asking || p.txn != txn {
		return 0, false
	}
	return p.ops()[p.done].Item, true
}

func (p *process) beginTransaction(env *sim.Env) {
	if all := p.config().Clients[env.Self()]; p.finished < len(all) {
		p.txn = attempt{Client: env.Self(), Number: all[p.finished].Number, scheduled: p.turns != nil}
		p.beginAttempt(env)
	}
}

func (p *process) beginAttempt(env *sim.Env) {
	// The first transactions are all from time 0. Not looking at the clock for them keeps an exploration small.
	if c := p.config(); c.stamped && (p.txn.Try == 0 && p.finished > 0 || p.txn.Try > 0 && c.restamp) {
		p.txn.Stamp = env.Now()
	} else if c.Schedule != nil {
		p.txn.Stamp = clock.WallTime(c.Schedule.Stamps[env.Self()])
	}
	p.running = true
	p.think(env)
}

func (p *process) think(env *sim.Env) {
	if p.turns != nil {
		p.turns.Ready(env)
	} else if d := p.ops()[p.done].Think; d > 0 {
		env.SetTimer(thinkTimer, d)
	} else {
		p.ask(env)
	}
}

func (p *process) ask(env *sim.Env) {
	op := p.ops()[p.done]
	covers := func(earlier workload.Op) bool { return earlier.Item == op.Item && (earlier.Write || !op.Write) }
	p.asking = true
	if slices.ContainsFunc(p.ops()[:p.done], covers) {
		p.say(env, request{p.txn, op.Item, p.done, op.Write}, "has the lock already")
		p.proceed(env, grant{p.txn})
	} else {
		p.send(env, p.siteOf(op.Item), request{p.txn, op.Item, p.done, op.Write})
	}
}

func (p *process) proceed(env *sim.Env, g grant) {
	if _, ok := p.asks(g.Txn); !ok {
		return
	}
	if p.done, p.asking = p.done+1, false; p.done < len(p.ops()) || p.turns != nil {
		p.think(env)
	} else {
		p.commit(env)
	}
}

func (p *process) commit(env *sim.Env) {
	env.Say("commits", action.Commit)
	p.sayHeld(env, "releases")
	env.Record(kindCommit, trace.S("txn", p.txn.String()))
	p.releaseAll(env)
	p.nextTransaction(env)
}

func (p *process) obey(env *sim.Env, k kill) {
	if !p.running || p.txn != k.Txn || k.Done != anyTime && (!p.asking || p.done != k.Done) {
		env.Say("too late: ignores it")
		return
	}
	if k.Reason != died { // sayDies has already reported the abort and the release
		env.Say("%s", abortWords(k.Reason), action.Abort)
		p.sayHeld(env, "releases")
	}
	env.Record(trace.KindAbort, trace.S("txn", p.txn.String()), trace.S("reason", k.Reason), trace.S("ops", strconv.Itoa(p.done)))
	env.StopTimer(thinkTimer)
	p.releaseAll(env)
	p.client = client{txn: p.txn, finished: p.finished}
	if p.txn.Try++; p.txn.Try == p.config().attempts {
		p.nextTransaction(env)
	} else {
		env.SetTimer(backoffTimer, p.pause(env))
	}
}

// pause is random, or those who aborted together would meet again. Without timestamps it also grows with every tenth try: victims that
// come back too soon can abort each other in turn for ever.
func (p *process) pause(env *sim.Env) time.Duration {
	mean := p.config().backoff
	if !p.config().stamped {
		mean *= time.Duration(1 + p.txn.Try/10)
	}
	return time.Duration(1 + env.Rand().Uint64n(2*uint64(mean)))
}

func (p *process) releaseAll(env *sim.Env) {
	env.Show("")
	asked := p.ops()[:p.done]
	if p.asking {
		asked = p.ops()[:p.done+1]
	}
	for _, site := range sliceutil.Distinct(sliceutil.Map(asked, func(op workload.Op) sim.NodeID { return p.siteOf(op.Item) })) {
		p.send(env, site, release{p.txn})
	}
}

func (p *process) nextTransaction(env *sim.Env) {
	if p.turns != nil {
		p.turns.End()
	}
	p.client = client{finished: p.finished + 1}
	p.beginTransaction(env)
}
