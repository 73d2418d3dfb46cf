package renewal

import "time"

// Behavior describes a client library and its lock service, apart from the settings that users choose.
type Behavior struct {
	Requests
	Loss
	Waiting    Waiting
	Tries      int  // after which a waiter gives up; 0 means never
	Scheduled  bool // the waiters ask at the same instants, which a scheduler sets
	Rebalances bool // a takeover waits until every other client has finished its work; package locks ignores this
	Service

	version     string // of the source that was read, such as "Patroni 4.0.6"
	client      string // a short name for headlines, such as "client-go 0.34"
	measured    bool   // it was compared with the running system, and not only read from its source
	Assumes     string // sentences on the client options that change the results of pauses and outages
	FatalErrors string // a sentence on errors that end the lease at once, and are not modelled
	TakeoverIf  string // a clause on what the time of a takeover assumes of the other clients
	applyWith   string // a sentence on how to apply settings, if that is not obvious
	MixedLeases string // a sentence on why two can lead if the replicas have different leases

	// Option names a client option that changes the behavior, and apply makes the change.
	Option string
	apply  func(*Behavior)
}

// Requests describes the renewals of a client. Without a timeout, a request waits for its answer.
type Requests struct {
	Timeout        time.Duration
	TimeoutOf      string // "lease" or "deadline", if the timeout is that setting divided by TimeoutDivisor
	TimeoutDivisor int
	Retry          time.Duration // from the start of a failed renewal to the next; 0 means the renewal period
	Lag            time.Duration // a renewal is sent up to this much after it is due
	Reserve        time.Duration // a failed renewal is not repeated if less than this would be left of the deadline

	// A failed renewal is repeated this many times, RepeatAfter apart, before the client waits for Retry.
	Repeats     int
	RepeatAfter time.Duration
}

// Loss describes when a holder stops, and what it does then.
type Loss struct {
	// Patience is the part of the lease after which a holder without a renewal deadline stops, counted from its last
	// renewal. If it is zero, only the service can stop the holder.
	Patience     Fraction
	BetweenTries bool  // Patience is tested only after a renewal has failed
	Notice       Range // from then until the program is told

	StopsAtError   bool // it stops as soon as its connection fails
	StopsAtRefusal bool // it does not wait for its renewal deadline once the service has refused a renewal
	dropsExpired   bool // it does not renew a lease that has expired on its own clock, even if nobody has taken it
	Watches        bool // the service tells it when the lease ends

	// ReleasesFirst means that a holder that has missed its renewal deadline tries to release the lease before it tells
	// the program. If the service does not answer, the work goes on for one more deadline. A request timeout would
	// cut that short, but client-go's own example sets none.
	ReleasesFirst bool

	// A holder with a Reconnect time is only suspended when it stops. It tries to connect at such intervals for the
	// length of a lease, and goes on if its session is still alive.
	Reconnect Range
	// Reenters means that a holder that has stopped takes its own lease back, and works one renewal period later.
	Reenters bool
}

// Suspends reports whether a holder that stops can go on under the same grant.
func (l *Loss) Suspends() bool { return l.Reconnect.Max > 0 }

// Waiting is how the other clients wait for the lock.
type Waiting int

// These are the ways to wait.
const (
	Polls  Waiting = iota // they ask at intervals
	Woken                 // they also ask as soon as the lease ends
	Queued                // they have a session and a place in a queue
)

// Rejoin is how long a program is assumed to wait after an error before it asks for the lock again.
const Rejoin = time.Second

// Service describes a lock service.
type Service struct {
	Servers        int  // that are independent, as in Redlock; 0 means one
	WallClock      bool // it measures leases with its wall clock
	Stamps         bool // it only stores the end of the lease, which waiters compare with their own clocks
	RenewsByOwner  bool // it compares the owner, and not the hold
	UnlocksByOwner bool
	RefusesOverdue bool // it refuses to renew a lease whose time is up, even before the waiters learn of that

	RestartsLeases bool          // after a failover, each lease has its full length again
	RestartExtra   time.Duration // and this much more
}

// A Fraction is a part of a duration.
type Fraction struct{ Numerator, Denominator time.Duration }

// of returns the fraction f of d.
func (f Fraction) of(d time.Duration) time.Duration { return d * f.Numerator / max(1, f.Denominator) }

// A Range is a uniform distribution.
type Range struct{ Min, Max time.Duration }

// At returns the quantile q.
func (r Range) At(q float64) time.Duration { return r.Min + time.Duration(q*float64(r.Max-r.Min)) }

// Evidence returns a phrase that says whether the behavior was measured or only read from source code.
func (b *Behavior) Evidence() string {
	if b.measured {
		return "compared with measurements"
	}
	return "based on source code, not measured"
}

// Basis returns a sentence that says which version is modelled, and how it is known.
func (b *Behavior) Basis() string {
	if b.version == "" {
		return ""
	}
	if b.measured {
		return "The preset models " + b.version + ", and was tested against the real system."
	}
	return "The preset models " + b.version + ". It is " + b.Evidence() + "."
}

// With returns the behavior with a client option. It ignores an option that the system does not have.
func (b *Behavior) With(option string) *Behavior {
	if b.apply == nil || option != b.Option {
		return b
	}
	changed := *b
	b.apply(&changed)
	return &changed
}
