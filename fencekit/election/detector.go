package election

import (
	"time"

	"fence/fencekit/sim"
)

// heartbeat says that its sender still leads. Leaders send it from time to time, or when a ping asks for it.
type (
	heartbeat struct{ Term int }
	ping      struct{}
)

func (heartbeat) Type() string { return "heartbeat" }
func (ping) Type() string      { return "ping" }

func (heartbeat) Words() string { return "" }
func (ping) Words() string      { return "" }

// isSettled reports whether the process has a leader and need not watch it any more.
func (m *Member) isSettled(env *sim.Env) bool {
	return m.led > 0 && m.led == m.term && time.Duration(env.Elapsed()) >= m.watch
}

// listen waits until the next heartbeat or ping is due.
func (m *Member) listen(env *sim.Env) {
	m.idle = m.isSettled(env)
	env.StopTimer("silence")
	env.StopTimer("ping")
	switch {
	case m.idle:
	case m.leads:
		if !m.asks {
			env.SetTimer("heartbeat", m.beat)
		}
	case m.asks:
		env.SetTimer("ping", m.beat)
	case m.timeout.IsZero():
		env.SetTimer("silence", m.beat+m.bound)
	default:
		env.SetTimer("silence", m.timeout.Draw(env.Rand()))
	}
}

// check is called when a timer of the detector runs out. Silence is all that it can notice: a slow message, a pause of the leader and a
// partition are as silent as a crash.
func (m *Member) check(env *sim.Env, timer string) {
	switch {
	case m.isSettled(env):
		m.idle = true
	case timer == "heartbeat":
		m.tell(env, heartbeat{m.led})
		m.listen(env)
	case timer == "ping":
		env.Send(m.leader, ping{})
		env.SetTimer("silence", 2*m.bound)
	default:
		if m.led == m.term && m.led > 0 {
			env.Note("hears nothing from " + env.Name(m.leader) + " and takes it for crashed")
			env.Say("hears nothing from %v", m.leader)
		}
		m.elect(env)
	}
}
