package clocksync

import (
	"time"

	"fence/fencekit/clock"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/timetext"
)

// estimate says how far a reference is ahead of the monotonic clock. Corrections of the wall clock therefore spoil no estimate.
type estimate struct {
	Interval
	at      time.Duration // on the monotonic clock
	delay   time.Duration
	stratum int // of its source
}

// unbounded is the bound of an estimate that promises nothing.
const unbounded = 1 << 60

// The states of a client in the log.
const (
	unsynchronised = "unsynchronised"
	synchronised   = "synchronised"
)

// keeper corrects the clock of a machine, and knows how wrong it may be.
type keeper struct {
	*params
	stepsBack bool // a twin's fault
	last      *estimate
	corrected bool
}

func monotonic(env *sim.Env) time.Duration { return env.Elapsed().Sub(0) }

// aged returns an estimate as it stands now: the clock may have drifted since it was made.
func (p *params) aged(env *sim.Env, e estimate) estimate {
	e.Bound += p.drifts(monotonic(env) - e.at)
	e.at = monotonic(env)
	return e
}

// ahead returns how far the reference is ahead of the wall clock.
func (e estimate) ahead(env *sim.Env) time.Duration {
	return monotonic(env) + e.Offset - env.Now().Sub(0)
}

// record writes an estimate into the log, where the rule compares it with the truth.
func (e estimate) record(env *sim.Env, more ...trace.Field) {
	fields := append(more, trace.D("offset", e.ahead(env)))
	if e.Bound < unbounded {
		fields = append(fields, trace.D("bound", e.Bound))
	}
	env.Record(trace.KindCheck, fields...)
}

func (k *keeper) start(env *sim.Env) { env.Record(trace.KindState, trace.S("to", unsynchronised)) }

// adopt corrects the clock by an estimate.
func (k *keeper) adopt(env *sim.Env, e estimate) {
	k.promise(env)
	e = k.aged(env, e)
	e.record(env, trace.N("stratum", int64(e.stratum+1)))
	k.last = &e
	k.correct(env, e.ahead(env))
	if e.Bound < unbounded && env.Explains() && !k.sampleOnly {
		env.Say("±%s", timetext.Compact(e.Bound))
	}
	k.promise(env)
	// The end of a slew is a corner in the clock's course, which a picture needs.
	if takes := float64(e.ahead(env).Abs()) * float64(clock.MaxRate) / float64(k.slew); 0 < takes && takes < float64(k.poll) {
		env.SetTimer(slewTimer, time.Duration(takes))
	}
}

// correct steps a clock that is far behind, and otherwise slews it, so that it never runs backwards.
func (k *keeper) correct(env *sim.Env, by time.Duration) {
	way, rest := "slew", by
	steps := by > k.step || k.stepsBack && -by > k.step
	if env.Explains() {
		k.sayCorrection(env, by, steps)
	}
	if steps {
		env.StepClock(by)
		way, rest = "step", 0
	}
	env.SlewClock(rest, k.slew)
	env.Local("", way, trace.D("by", by))
	if !k.corrected {
		k.corrected = true
		env.State(unsynchronised, synchronised)
	}
}

// promise records how far the wall clock may be from the reference: the bound of the last estimate, and what is not yet corrected.
func (k *keeper) promise(env *sim.Env) {
	if k.last != nil && k.last.Bound < unbounded {
		e := k.aged(env, *k.last)
		env.Record(trace.KindBound, trace.D("ms", e.Bound+e.ahead(env).Abs()))
	}
}

func skip(env *sim.Env, reason string) {
	env.Say("%s: skips it", reason)
	env.Record(trace.KindDiscard, trace.S("reason", reason))
}

// drifts returns how far a clock may drift while it counts a duration. A slow clock counts less than has passed, hence ρ/(1-ρ). The few
// nanoseconds more are for roundings.
func (p *params) drifts(counted time.Duration) time.Duration {
	if p.rho == 0 && p.tick == 0 && p.lesson != nil && p.lesson.exchanges != nil {
		return 0 // given timestamps are exact, and the allowance for roundings would show in a long exchange
	}
	return (p.rho*clock.MaxRate/(clock.MaxRate-p.rho) + 1).Over(counted+p.tick) + 4
}
