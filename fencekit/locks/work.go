package locks

import (
	"fmt"
	"time"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// worker is the program's way through a hold: open, read, and for each write a part of the work, a check, a gap and the sending.
type worker struct {
	opened, hasRead bool
	ran             time.Duration // running time, up to the timer that is set
	written, pauses int           // how many are behind it
	checked, aborts bool          // of the next write
	unanswered      int           // requests to the store
	waits           bool          // for their answers
	busy            time.Duration // until when the aborted writes would have been under way
	copy            string        // the last value of the store that it knows
}

func (c *client) begin(env *sim.Env) {
	c.acts, c.opened, c.hasRead = true, c.raise != "open" && c.token != "store", c.read == "none"
	env.Record(trace.KindBegin, theLock, trace.N("token", c.number))
	if c.renew > 0 {
		env.Say("starts %v of work, and renews every %v", about(c.turns[0].work), about(c.renew))
	} else {
		env.Say("starts %v of work, and never renews", about(c.turns[0].work))
	}
	c.proceed(env)
}

// proceed works until there is something to wait for.
func (c *client) proceed(env *sim.Env) {
	for c.acts && c.nextStep(env) {
	}
}

// nextStep does one thing, and reports whether the next can follow at once.
func (c *client) nextStep(env *sim.Env) bool {
	t, due := &c.turns[0], c.due()
	pausing := c.pauses < len(t.pauses) && t.pauses[c.pauses].at < due
	if pausing {
		due = t.pauses[c.pauses].at
	}
	switch {
	case !c.opened:
		c.opened, c.waits = true, true
		c.callStore(env, c.request(env, opOpen))
	case !c.hasRead:
		c.hasRead, c.waits = true, true
		c.callStore(env, c.request(env, opRead))
	case c.unanswered >= mostInFlight:
		c.waits = true
	case c.ran < due:
		env.SetTimer("work", due-c.ran)
		c.ran = due
	case pausing:
		c.standStill(env, t.pauses[c.pauses].lasts)
	case c.written < c.writes && !c.checked:
		c.checkLease(env)
		return true
	case c.written < c.writes:
		c.write(env)
		return true
	case c.unanswered > 0:
		c.waits = true
	case elapsed(env) < c.busy:
		env.SetTimer("work", c.busy-elapsed(env))
	default:
		c.finish(env, "")
	}
	return false
}

// due returns the running time of the next check or sending, or of the end.
func (c *client) due() time.Duration {
	work, n, i := c.turns[0].work, time.Duration(c.writes), time.Duration(c.written)
	if i == n {
		return work + n*c.gap
	}
	due := work/n*(i+1) + work%n*(i+1)/n + i*c.gap
	if c.checked {
		due += c.gap
	}
	return due
}

func (c *client) writeID() trace.Field { return trace.S("id", fmt.Sprintf("%s.%d", c.hold, c.written)) }

func (c *client) write(env *sim.Env) {
	if c.check == "gate" && c.noticed {
		if c.abort(env); !c.acts {
			return
		}
	}
	id, wire := c.writeID(), c.turns[0].wires[c.written]
	if c.aborts { // it takes as long as a write, so that a run with checks has the same races as one without
		c.busy = max(c.busy, elapsed(env)+wire)
	} else {
		if c.cache && c.copy != "" {
			env.Record(trace.KindRead, trace.S("by", env.Name(env.Self())), theLock, theObject, trace.S("saw", c.copy))
		}
		r := c.request(env, opWrite)
		r.id, r.wire = id.Value, wire
		env.Record(trace.KindSend, id, theObject, trace.N("token", c.epoch))
		c.callStore(env, r)
	}
	c.written, c.checked, c.aborts = c.written+1, false, false
}

func (c *client) callStore(env *sim.Env, r request) {
	r.token = c.epoch
	c.unanswered++
	c.call(env, c.world.store(), r)
}

func (c *client) storeAnswered(env *sim.Env, r reply) {
	switch {
	case r.outcome == done && r.to.op == opOpen:
		c.epoch = r.token
	case r.outcome == done:
		c.copy = r.value
	case c.onRefusal == "stop":
		env.Say("is refused: stops")
		c.finish(env, "refused")
		return
	case c.onRefusal == "reopen" && r.to.op != opOpen:
		c.opened = false
	}
	c.storeDone(env)
}

// storeDone ends a request to the store, answered or not.
func (c *client) storeDone(env *sim.Env) {
	if c.unanswered--; c.unanswered == 0 && c.waits {
		c.waits = false
		c.proceed(env)
	}
}
