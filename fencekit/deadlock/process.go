package deadlock

import (
	"time"

	"fence/fencekit/sim"
	"fence/fencekit/txn/workload"
)

// strategy is what a process does about deadlock.
type strategy interface {
	// request decides about a request that has arrived at the site of its item.
	request(env *sim.Env, p *process, r request)
	// overdue is called once for a wait that the site was told to watch, when patience has run out.
	overdue(env *sim.Env, p *process, r request)
	// receive sees every message, after the client or the site has.
	receive(env *sim.Env, p *process, m sim.Message)
}

// ignore lets every request wait. Other strategies embed it for the methods that they do not need.
type ignore struct{}

func (ignore) request(env *sim.Env, p *process, r request) { p.acquire(env, r) }
func (ignore) overdue(*sim.Env, *process, request)         {}
func (ignore) receive(*sim.Env, *process, sim.Message)     {}

// watching lets every request wait, and has the wait watched. Detectors embed it.
type watching struct{ ignore }

func (watching) request(env *sim.Env, p *process, r request) {
	if !p.acquire(env, r) {
		p.watch(env, r.Txn)
	}
}

// config is what all processes of a run share and never change.
type config struct {
	*workload.Workload
	patience, backoff time.Duration
	attempts          int
	victim            policy
	stamped, restamp  bool // transactions have timestamps; a restart takes a new one

	keepers []sim.NodeID // by item, where a lesson has its lock; else nil
}

// coordinator is the process that some strategies add after the clients.
func (c *config) coordinator() sim.NodeID { return sim.NodeID(len(c.Clients)) }

// process is a machine with a client that runs transactions, and a site that keeps the locks of some items.
type process struct {
	config func() *config // a function, so that an exploration does not take it for state
	by     strategy
	client
	site
	local []sim.Message // between its own client and site: these cost nothing and take no time

	turns *workload.Turns // in a lesson, when the client may go on; else nil
}

func (p *process) Start(env *sim.Env) {
	if env.Restarts() == 0 { // a client that has crashed does not know which transactions it has run
		p.beginTransaction(env)
	}
	p.drain(env)
}

func (p *process) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	p.local = append(p.local, m)
	p.drain(env)
}

func (p *process) Timeout(env *sim.Env, timer string) {
	switch timer {
	case thinkTimer:
		p.ask(env)
	case backoffTimer:
		p.beginAttempt(env)
	default:
		p.losePatience(env, timer)
	}
	p.drain(env)
}

func (p *process) send(env *sim.Env, to sim.NodeID, m sim.Message) {
	if to == env.Self() {
		p.local = append(p.local, m)
	} else {
		env.Send(to, m)
	}
}

func (p *process) drain(env *sim.Env) {
	for ; len(p.local) > 0; p.local = p.local[1:] {
		switch m := p.local[0].(type) {
		case request:
			p.by.request(env, p, m)
		case release:
			p.release(env, m.Txn)
		case grant:
			p.proceed(env, m)
		case kill:
			p.obey(env, m)
		}
		p.by.receive(env, p, p.local[0])
	}
	p.local = nil
}

func (p *process) siteOf(item int) sim.NodeID {
	if keepers := p.config().keepers; keepers != nil {
		return keepers[item]
	}
	return sim.NodeID(p.config().Site(item))
}
