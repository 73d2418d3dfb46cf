package clocksync

import (
	"fmt"
	"slices"
	"time"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/action"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
)

// wording is how a run tells of clocks.
type wording struct {
	dial
	stamps bool // an exchange is told as NTP does it, by T1 to T4
	// clockUnknown is set if the lesson gives round trips but not the client's clock, so that offsets mean nothing.
	clockUnknown bool
	// sampleOnly is set if such a client chooses one sample. The steps then report it and omit the correction.
	sampleOnly bool
}

func (r request) Words() string {
	if r.Round > 1 {
		return fmt.Sprint("request ", r.Round)
	}
	return "request"
}

func (r reply) Words() string {
	switch {
	case r.Stratum == 0:
		return "no time yet"
	case r.words.stamps:
		return "T2, T3"
	}
	return r.words.reads(r.Left)
}

func (a adjust) Words() string    { return signed(a.By) }
func (b broadcast) Words() string { return b.words.reads(b.Time) }
func (p pulse) Words() string     { return p.words.reads(p.Time) }

// say explains the reply's timestamps. It omits T2 if the receive step has shown it.
func (r reply) say(env *sim.Env, said string) {
	switch {
	case !r.words.stamps || r.Stratum == 0:
	case r.words.reads(r.Came) == said:
		r.words.sayStamp(env, 3, r.Left)
	case r.Came == r.Left:
		env.Say("T2 = T3 = %s", r.words.reads(r.Left))
	default:
		r.words.sayStamp(env, 2, r.Came)
		r.words.sayStamp(env, 3, r.Left)
	}
}

// sayStamp says one of the four timestamps.
func (w wording) sayStamp(env *sim.Env, number int, t time.Duration) {
	if env.Explains() && w.stamps {
		env.Say("T%d = %s", number, w.reads(t))
	}
}

// sayExchange says what a client makes of a reply.
func (c *client) sayExchange(env *sim.Env, e estimate) {
	w, trip := c.wording, e.at-c.Sent
	if w.stamps {
		w.sayStamp(env, 4, env.Now().Sub(0))
		env.Say("offset %s", signed(e.ahead(env)), action.Estimate)
		env.Say("delay %s", timetext.Compact(e.delay))
		return
	}
	env.Say("round trip %s", timetext.Compact(trip), action.Estimate)
	if trip > e.delay {
		env.Say("less %s held", timetext.Compact(trip-e.delay))
	}
	env.Say("adds half, %s: %s", timetext.Compact(e.delay/2), w.reads(e.at+e.Offset))
	if ahead := e.ahead(env); ahead != 0 {
		env.Say("offset %s", signed(ahead))
	}
}

// sayCorrection says how a clock is about to be corrected.
func (w wording) sayCorrection(env *sim.Env, by time.Duration, steps bool) {
	switch to := w.reads(env.Now().Sub(0) + by); {
	case w.sampleOnly:
	case isNothing(by):
		env.Say("reads %s", to)
	case steps && by < 0:
		env.Say("steps back %s to %s", timetext.Compact(-by), to)
	case steps:
		env.Say("steps %s to %s", signed(by), to)
	default:
		env.Say("slews %s to %s", signed(by), to)
	}
}

// sayAverage says which clocks the daemon averages, by how far each is ahead of its own.
func (b *berkeley) sayAverage(env *sim.Env) {
	all, whose := append([]time.Duration{0}, b.ahead...), append([]sim.NodeID{env.Self()}, b.heard...)
	agreed := agreeing(all, b.tolerance)
	mean := signed(Average(all, b.tolerance)[0])
	left := sliceutil.Where(sliceutil.UpTo(len(all)), func(i int) bool { return !slices.Contains(agreed, all[i]) })
	switch {
	case len(all) == 1:
		env.Say("nobody has answered")
	case len(agreed) < 2 || agreed[len(agreed)-1]-agreed[0] > b.tolerance:
		env.Say("no two within %s: median %s", timetext.Compact(b.tolerance), mean)
	case left != nil:
		outliers := sliceutil.Map(left, func(i int) sim.NodeID { return whose[i] })
		env.Say("leaves out %v: not within %s", outliers, timetext.Compact(b.tolerance))
		env.Say("mean of the other %d: %s", len(agreed), mean, action.Average, outliers)
	default:
		env.Say("mean of all %d: %s", len(all), mean, action.Average)
	}
}

// sayChoice says what Cristian's client makes of the answers of a round.
func (c *cristian) sayChoice(env *sim.Env, answers []estimate) {
	best := quickest(answers)
	reading, age := best.at+best.Offset, monotonic(env)-best.at
	switch {
	case len(answers) == 1 && !c.sampleOnly:
	case c.averages && c.clockUnknown:
		env.Say("carries each estimate forward to now")
		env.Say("mean of %v", sliceutil.Map(answers, func(e estimate) string {
			return c.reads(env.Now().Sub(0) + e.ahead(env))
		}))
	case c.averages:
		env.Say("mean of %v", sliceutil.Map(answers, func(e estimate) string { return signed(e.ahead(env)) }))
	default:
		sample := slices.IndexFunc(answers, func(e estimate) bool { return e.at == best.at })
		env.Say("shortest trip: %s", timetext.Compact(best.delay), action.Choose, sample)
		env.Say("chooses %s", c.reads(reading))
		if age > 0 && !c.sampleOnly {
			env.Say("%s have passed since", timetext.Compact(age))
		}
		env.Record(trace.KindSay, trace.D(sampleField, reading), trace.D("bound", best.Bound))
	}
	if c.shortest > 0 {
		env.Say("each way takes %s at least", timetext.Compact(c.shortest))
	}
	if c.sampleOnly {
		env.Say("±%s", timetext.Compact(best.Bound))
	}
}

// sampleField holds the reading of the sample that a client has chosen, as of the arrival of its reply.
const sampleField = "sample"

// sayVote says which servers selection has left out, by their places among those that have answered.
func (n *ntp) sayVote(env *sim.Env, falsetickers []int) {
	heard := sliceutil.Where(sliceutil.UpTo(len(n.servers)), func(i int) bool { return n.filters[i] != nil })
	if falsetickers != nil {
		env.Say("%v outvoted", sliceutil.Map(falsetickers, func(i int) sim.NodeID { return n.servers[heard[i]] }))
	} else if len(heard) > 1 {
		env.Say("all %d agree", len(heard))
	}
}
