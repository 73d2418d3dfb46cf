package locks

import (
	"cmp"
	"slices"
	"time"

	"fence/fencekit/renewal"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// The client of a real system has a connection, so it sees at once that the service is down. Other clients only see
// their requests time out.

func (o *options) hasConnection() bool { return o.behavior != &noBehavior }

// mayDisconnect reports whether [world.disconnections] may have a period for a client, whatever the seed.
func (o *options) mayDisconnect() bool {
	isCutOff := o.outages > 0 && o.outageKind == "lose" && o.outage.Max() > 0
	losesServer := o.servers == 1 && o.failovers > 0 && o.failoverTakes > 0
	return o.hasConnection() && (isCutOff || losesServer)
}

// disconnections returns the periods in which each client's requests fail at once, on its monotonic clock.
func (w *world) disconnections(outages []outage) [][]trace.Span {
	byClient := make([][]trace.Span, w.clients)
	if !w.hasConnection() {
		return byClient
	}
	var all []outage
	if w.outageKind == "lose" {
		all = sliceutil.Where(outages, func(o outage) bool { return o.Length() > 0 })
	}
	if w.servers == 1 {
		all = append(all, w.failoverOutages()...)
	}
	slices.SortFunc(all, func(a, b outage) int { return cmp.Compare(a.From, b.From) })
	for i, name := range w.names[:w.clients] {
		own := w.of[i].clockModel()
		for _, o := range all {
			if slices.Contains(o.hit, name) {
				from, to := own.Monotonic(o.From), own.Monotonic(o.To)
				byClient[i] = append(byClient[i], trace.Span{From: time.Duration(from), To: time.Duration(to)})
			}
		}
	}
	return byClient
}

// A connection is a client's view of its disconnections.
type connection struct {
	coming    []trace.Span
	downUntil time.Duration
}

// awaitDisconnection passes the disconnections that have begun, and sets the timer for the next.
func (c *client) awaitDisconnection(env *sim.Env) {
	for len(c.coming) > 0 && c.coming[0].From <= elapsed(env) {
		c.downUntil = max(c.downUntil, c.coming[0].To)
		c.coming = c.coming[1:]
	}
	if len(c.coming) > 0 {
		env.SetTimer("disconnect", c.coming[0].From-elapsed(env))
	}
}

func (c *client) isDisconnected(env *sim.Env) bool {
	return c.downUntil > 0 && elapsed(env) < c.downUntil
}

// disconnect fails everything that uses the connection.
func (c *client) disconnect(env *sim.Env) {
	c.awaitDisconnection(env)
	if c.renewing.isOpen() {
		env.SetTimer("renew-timeout", 0)
	}
	switch {
	case c.granted && c.behavior.StopsAtError && !c.suspended:
		env.Say("loses its connection")
		c.giveUp(env)
	case !c.granted && c.hold != "" && c.behavior.Waiting != renewal.Polls: // it may miss its turn
		c.askAfterError(env)
	}
}

// askAfterError makes a waiter ask again soon. One that the service wakes would otherwise wait far too long.
func (c *client) askAfterError(env *sim.Env) {
	wait := c.nextLook(env)
	if c.behavior.Waiting != renewal.Polls {
		wait = min(wait, renewal.Rejoin)
	}
	env.SetTimer("look", wait)
}

// suspends reports whether the holder stops its work at a deadline or an error, but keeps its session.
func (c *client) suspends() bool { return c.behavior.Suspends() && c.granted && c.renew.isSet() }

// giveUp handles a deadline that has passed, or an error.
func (c *client) giveUp(env *sim.Env) {
	if !c.suspends() || c.suspended || c.final {
		c.learn(env, true)
		return
	}
	env.Say("is suspended, and tries to connect again")
	c.suspended, c.renewing = true, ballot{}
	c.cancel(env, "renew", "renew-timeout", "deadline")
	env.SetTimer("deadline", c.term)
	c.reconnect(env)
	if c.onLoss == "stop" {
		env.SetTimer("suspend", c.notice.Draw(env.Rand())+c.stopDelay.Draw(env.Rand()))
	}
}

func (c *client) reconnect(env *sim.Env) {
	env.SetTimer("renew", c.behavior.Reconnect.At(env.Rand().Float64()))
}

// reasonSuspended is the reason of an end after which the client still has its lease.
const reasonSuspended = "suspended"

// suspendWork stops the work of a suspended holder.
func (c *client) suspendWork(env *sim.Env) {
	if c.acts {
		env.Record(trace.KindEnd, theLock, trace.N("token", c.number), trace.S("reason", reasonSuspended))
		c.ran -= max(0, c.workEnds-elapsed(env))
	}
	c.acts, c.waits = false, false
	c.cancel(env, "begin", "work")
}

// resume lets a suspended holder go on, once a renewal has succeeded.
func (c *client) resume(env *sim.Env) {
	c.suspended = false
	c.cancel(env, "suspend", "begin")
	if !c.acts {
		env.SetTimer("begin", c.grantedAt+c.turns[0].startDelay-elapsed(env))
	}
}
