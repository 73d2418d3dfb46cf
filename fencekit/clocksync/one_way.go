package clocksync

import (
	"time"

	"fence/fencekit/clocksync/gps"
	"fence/fencekit/sim"
)

// broadcast is the time, sent over the network unasked. pulse is the same from a reference clock inside the machine.
type (
	broadcast struct {
		Time  time.Duration
		words dial
	}
	pulse struct {
		Time, Bound time.Duration
		words       dial
	}
)

func (broadcast) Type() string { return "broadcast" }
func (pulse) Type() string     { return "pulse" }

// beacon sends the time to every client in each round.
type beacon struct {
	*params
	signal func(*sim.Env, *params) (sim.Message, error)
	round  int
}

func (b *beacon) Start(env *sim.Env)                      { b.Timeout(env, pollTimer) }
func (*beacon) Receive(*sim.Env, sim.NodeID, sim.Message) {}

func (b *beacon) Timeout(env *sim.Env, _ string) {
	for to := range env.Self() {
		if m, err := b.signal(env, b.params); err != nil {
			skip(env, err.Error())
		} else {
			env.Send(to, m)
		}
	}
	if b.round++; b.round < b.rounds {
		env.SetTimer(pollTimer, b.poll)
	}
}

func overNetwork(env *sim.Env, p *params) (sim.Message, error) {
	return broadcast{env.Now().Sub(0) + p.lieOf(0), p.dial}, nil
}
func fromAtomic(env *sim.Env, p *params) (sim.Message, error) {
	env.Say("counts its own time")
	return pulse{Time: env.Now().Sub(0), words: p.dial}, nil
}

// fromSatellites solves one fix under a sky of its own.
func fromSatellites(env *sim.Env, p *params) (sim.Message, error) {
	wrong, bound, err := gps.Sample(env.Rand(), p.satellites, p.noise)
	env.Say("solves for position and time from %d satellites", p.satellites)
	return pulse{env.Now().Sub(0) + wrong, bound, p.dial}, err
}

// listener adopts the time as it arrives. It cannot measure the delay, so it is behind by all of it, and can promise something only if
// delays have a limit.
type listener struct{ keeper }

func (l *listener) Start(env *sim.Env)             { l.start(env) }
func (l *listener) Timeout(env *sim.Env, _ string) { l.promise(env) }

func (l *listener) Receive(env *sim.Env, _ sim.NodeID, m sim.Message) {
	e := estimate{at: monotonic(env)}
	switch m := m.(type) {
	case broadcast:
		env.Say("ignores the delay")
		e.Interval, e.stratum = Interval{m.Time - e.at, min(l.back.Max(), unbounded)}, 1
	case pulse:
		env.Say("no network on the way")
		e.Interval = Interval{m.Time - e.at, m.Bound + min(l.internal.Max(), unbounded)}
	}
	e.Bound += l.tick
	l.adopt(env, e)
}
