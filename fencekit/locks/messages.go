package locks

import (
	"time"

	"fence/fencekit/sim"
)

// The operations of the lock service, and those of the store.
const (
	opAcquire = "acquire"
	opRenew   = "renew"
	opUnlock  = "unlock"
	opWatch   = "watch" // only as a reply: the lease is gone

	opOpen  = "open"
	opRead  = "read"
	opWrite = "write"
	opRaise = "raise" // from the service, at a grant
)

// request is what a client asks of the service or the store.
type request struct {
	op     string
	client sim.NodeID
	owner  string // the client's identity, which others may share
	hold   string // the incarnation of the lock, which is unique
	token  int64
	number int           // among the client's requests; a resend has the same
	sent   time.Duration // on the clock that the client counts leases on
	stamp  time.Duration // the end of the lease on the client's wall clock
	over   int           // of a takeover: the version of the lease that the client found expired
	id     string        // of a write
	wire   time.Duration // how much longer than other messages it takes
}

func (r request) Type() string { return r.op }

// reply answers a request.
type reply struct {
	to      request
	outcome outcome
	token   int64
	lasts   time.Duration // how long the lease lasts, counted from the arrival of the request
	holder  sighting      // where the lock is taken
	value   string        // of the store: the write that it holds
}

func (r reply) Type() string { return r.to.op + "-reply" }

type outcome int

const (
	refused outcome = iota
	done
	queued
	expired // the hold that is asked for is over
)

// sighting is what a contender sees of a lease. The version changes with every grant and renewal; 0 is no lease.
type sighting struct {
	version      int
	lease, stamp time.Duration
}

func answer(env *sim.Env, r reply) { env.Send(r.to.client, r) }
