package locks

import (
	"time"

	"fence/fencekit/clock"
	"fence/fencekit/dist"
)

// options are the values of the knobs for one node. The tables below say what each means.
type options struct {
	holds, writes, tries, resends                           int
	start, think, startDelay, work, look, timeout           dist.Dist
	notice, stopDelay, revokeAfter                          dist.Dist
	lease, gap, margin, quit, renew, retry, deadline        time.Duration
	jitter                                                  float64
	check, onAbort, countFrom, read, onRefusal, clock       string
	deadlineFrom, renewBy, onLoss, unlock, takeover, called string
	cache, reopen, reenter, watch                           bool

	pause, stall, stallAt, delay, writeDelay, duplicateDelay dist.Dist
	pauseAt                                                  instant
	lose                                                     string
	loseP, duplicateP                                        float64

	offset, step               signed
	drift                      clock.Rate
	stepAt, suspend, suspendAt time.Duration

	servers, failovers, failoverLoses, outages, outageHits            int
	queue, expiry, serviceClock, fence, raise, token, outageKind, log string
	wakeDead, restartTTL                                              bool
	tick, lockDelay, failoverTakes, forget, rollbackAt                time.Duration
	failoverEvery, outageEvery, outage                                dist.Dist
}

// signed is a duration that may be negative.
type signed time.Duration

// instant is a distribution of durations, or of shares of the work.
type instant struct{ dist.Dist }

// option ties a knob to its field. The values of a choice have bars between them, and the first is its default.
type option struct {
	name, values string
	field        any
	meaning      string
}

// ofLock is how a client gets, keeps and returns the lock.
func (o *options) ofLock() []option {
	return []option{
		{"lease", "10s", &o.lease, "how long a grant or a renewal lasts"},
		{"look", "1s", &o.look, "the wait before a client asks again for a lock that is taken"},
		{"tries", "0", &o.tries, "after how many failed tries it skips its turn; 0 is never"},
		{"timeout", "1s", &o.timeout, "after how long a request without an answer has failed"},
		{"resends", "0", &o.resends, "how often a failed unlock, write, read or open is sent again"},
		{"renew", "0s", &o.renew, "the wait from one renewal to the next; 0s is no renewals"},
		{"retry", "0s", &o.retry, "the wait after a failed renewal; 0s is as long as renew"},
		{"jitter", "0.0", &o.jitter, "renew and retry are longer by a random share, up to this"},
		{"deadline", "0s", &o.deadline, "how long a holder goes on that cannot renew; 0s is until it is refused"},
		{"deadline-from", "renewal|attempt|between", &o.deadlineFrom,
			"from the last renewal; from the next attempt, even if refused (client-go); or tested only between attempts"},
		{"renew-by", "hold|owner|token|name|overwrite", &o.renewBy, "what a renewal must match; overwrite takes the lock from whoever has it"},
		{"unlock", "hold|owner|token|name|none", &o.unlock, "what an unlock must match; with none the lease runs out"},
		{"takeover", "compare|blind", &o.takeover, "whether a contender's takeover fails if the lease has changed since it looked"},
		{"identity", "", &o.called, "the owner's name at the service, if that is not the client's"},
		{"reenter", "no|yes", &o.reenter, "a lock that is held under the same identity is granted at once"},
		{"revoke-after", "0s", &o.revokeAfter, "when the service takes a grant back, renewed or not; 0s is never"},
		{"watch", "no|yes", &o.watch, "the service tells a holder of its loss, without waiting for a renewal"},
		{"notice", "0s", &o.notice, "from when the lock library learns of a loss until the program knows"},
		{"stop-delay", "0s", &o.stopDelay, "from then until the work stops"},
		{"on-loss", "stop|continue", &o.onLoss, "what a program does that knows of its loss"},
	}
}

// ofWork is what a client does with the lock.
func (o *options) ofWork() []option {
	return []option{
		{"holds", "1", &o.holds, "how many turns a client takes"},
		{"start", "uniform(0s,1s)", &o.start, "when it first asks for the lock"},
		{"think", "1s", &o.think, "the time between two turns"},
		{"quit", "0s", &o.quit, "after how long it exits without unlocking; 0s is never"},
		{"start-delay", "0s", &o.startDelay, "from the grant to the start of the work, as for a prefetched task"},
		{"work", "4s", &o.work, "the running time of a hold"},
		{"writes", "2", &o.writes, "into how many equal parts the work is cut, each ending in a write"},
		{"gap", "0s", &o.gap, "the running time from the check to the sending of a write"},
		{"check", "none|clock|gate", &o.check, "clock tests the time left and known losses before the gap, gate only known losses after it"},
		{"margin", "0s", &o.margin, "check=clock wants more than this left of the lease"},
		{"count-from", "request|reply", &o.countFrom, "from when a client counts its lease"},
		{"clock", "monotonic|wall|frozen", &o.clock, "the clock on which it counts leases"},
		{"on-abort", "continue|stop", &o.onAbort, "what it does after a failed check"},
		{"on-refusal", "continue|stop|reopen", &o.onRefusal, "what it does when the store refuses it"},
		{"read", "none|plain|guarded", &o.read, "whether a hold starts with a read, and whether the fence guards that"},
		{"cache", "no|yes", &o.cache, "before each write it answers a read from its own copy"},
		{"reopen", "no|yes", &o.reopen, "it opens the store again after a pause"},
	}
}

// ofTrouble is what goes wrong for a client and its messages.
func (o *options) ofTrouble() []option {
	return []option{
		{"pause", "0s", &o.pause, "how long the whole client stands still, once a hold"},
		{"pause-at", "uniform(0.0,1.0)", &o.pauseAt, "when it pauses: a running time within the hold, or a share of the hold below 1"},
		{"stall", "0s", &o.stall, "how long only its renewals stand still, once a turn"},
		{"stall-at", "0s", &o.stallAt, "when they stall, counted from asking for the lock"},
		{"delay", "uniform(1ms,9ms)", &o.delay, "how long a message from or to a client takes"},
		{"write-delay", "0s", &o.writeDelay, "how much longer a write takes"},
		{"lose", "none|acquire|acquire-reply|renew|renew-reply|unlock|unlock-reply|write|write-reply", &o.lose, "which of its messages are lost"},
		{"lose-p", "1.0", &o.loseP, "the share of those that are lost"},
		{"duplicate-p", "0.0", &o.duplicateP, "the share of its requests that arrive twice"},
		{"duplicate-delay", "5s", &o.duplicateDelay, "how much later the copy arrives"},
	}
}

// ofClock is how a clock is wrong. Without a node's name these are of all clients; a server has them by name only, as svc.drift.
func (o *options) ofClock() []option {
	return []option{
		{"offset", "0s", &o.offset, "how far the wall clock is ahead; negative is behind"},
		{"drift", "0", &o.drift, "by how many parts per million clocks and timers are fast; negative is slow"},
		{"step", "0s", &o.step, "how far the wall clock jumps; negative is back"},
		{"step-at", "0s", &o.stepAt, "when it jumps"},
		{"suspend", "0s", &o.suspend, "how long the machine stands still together with its clocks"},
		{"suspend-at", "0s", &o.suspendAt, "when it is suspended"},
	}
}

// ofServers is how the lock service and the store behave.
func (o *options) ofServers() []option {
	return []option{
		{"servers", "1", &o.servers, "more than one is Redlock: independent servers R1, R2, …, a majority and no tokens"},
		{"queue", "none|fifo|session", &o.queue, "whether the service keeps a queue; with session, lease and token date from joining it"},
		{"wake-dead", "no|yes", &o.wakeDead, "a waiter whose session has expired is told that it has the lock"},
		{"expiry", "service|stamp|seen|seen-own", &o.expiry,
			"who ends a lease: the service; a contender, by the holder's timestamp; or after seeing no change for the holder's or its own lease"},
		{"service-clock", "monotonic|wall", &o.serviceClock, "the clock on which the service counts leases"},
		{"tick", "0s", &o.tick, "the service ends leases only at multiples of this"},
		{"lock-delay", "0s", &o.lockDelay, "how long nobody gets a lock that expired or was revoked"},
		{"failovers", "0", &o.failovers, "how often the service fails over"},
		{"failover-every", "exp(20s)", &o.failoverEvery, "the time before each failover"},
		{"failover-takes", "0s", &o.failoverTakes, "how long the service answers nothing"},
		{"failover-loses", "0", &o.failoverLoses, "how many of its newest grants and tokens it forgets"},
		{"restart-ttl", "no|yes", &o.restartTTL, "leases start anew after a failover or a restart"},
		{"outages", "0", &o.outages, "how often clients are cut off from the service"},
		{"outage-every", "5s", &o.outageEvery, "the time before each outage"},
		{"outage", "5s", &o.outage, "how long it lasts"},
		{"outage-hits", "0", &o.outageHits, "how many clients it hits, drawn each time; 0 is all"},
		{"outage-kind", "lose|hold", &o.outageKind, "whether their messages are lost or arrive afterwards"},
		{"fence", "none|lower|owner|strict|validated", &o.fence,
			"the store refuses lower tokens; also equal ones of others; also a token's second write; or asks the service"},
		{"raise", "write|grant|open", &o.raise, "the store learns tokens from writes; also from the service; also when a holder opens it"},
		{"token", "service|store", &o.token, "who issues tokens; the store gives the next to whoever opens it"},
		{"forget", "0s", &o.forget, "after how long without use the store forgets its highest token; 0s is never"},
		{"rollback-at", "0s", &o.rollbackAt, "when the store fails over to a copy that lacks the last write; 0s is never"},
		{"log", "leases|messages", &o.log, "whether the log also has every message and timer"},
	}
}
