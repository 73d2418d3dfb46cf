package election

import (
	"fmt"
	"slices"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// requestVote asks for a vote in a term, and vote answers. Log is the length of the candidate's log.
type (
	requestVote struct{ Term, Log int }
	vote        struct {
		Term    int
		Granted bool
	}
)

func (requestVote) Type() string     { return "request-vote" }
func (vote) Type() string            { return "vote" }
func (r requestVote) String() string { return fmt.Sprintf("request-vote(%d)", r.Term) }
func (v vote) String() string {
	if v.Granted {
		return fmt.Sprintf("vote(%d)", v.Term)
	}
	return fmt.Sprintf("no-vote(%d)", v.Term)
}

// raft is the election of Raft: who hears nothing for a random time asks for votes in a new term, and a majority makes it the leader. A
// process votes once a term, and for nobody whose log is shorter than its own. Heartbeats are not answered here, so that a leader that
// was replaced learns it from its successor's.
type raft struct {
	log      int
	voters   []sim.NodeID // for it in this term, each once however often its vote arrives
	generous bool         // the twin's fault: it votes for all who ask
}

func newRaft(generous bool) func(protocol.Setting, []sim.NodeID, int) Algorithm {
	return func(s protocol.Setting, _ []sim.NodeID, i int) Algorithm {
		return &raft{log: i * s.Int("behind"), generous: generous}
	}
}

func (r *raft) Begin(env *sim.Env, m *Member) {
	r.voters = []sim.NodeID{env.Self()}
	env.Save("voted", m.term)
	m.listen(env) // for another random time, after which the votes count as split
	m.tell(env, requestVote{m.term, r.log}, passed(env, env.Self()))
}

func (r *raft) Receive(env *sim.Env, m *Member, from sim.NodeID, message sim.Message) {
	switch message := message.(type) {
	case requestVote:
		r.hear(env, m, message.Term)
		voted, _ := env.Load("voted")
		granted := message.Term == m.term && (voted != m.term || r.generous) && message.Log >= r.log
		if granted {
			env.Save("voted", m.term)
			m.listen(env)
		}
		env.Send(from, vote{m.term, granted})
	case vote:
		r.hear(env, m, message.Term)
		if !message.Granted || message.Term < m.term || slices.Contains(r.voters, from) {
			return
		}
		if r.voters = append(r.voters, from); len(r.voters) == m.n/2+1 && m.led < m.term {
			m.lead(env, m.term, heartbeat{m.term})
		}
	}
}

// hear goes over to a later term, in which the process follows nobody yet.
func (r *raft) hear(env *sim.Env, m *Member, term int) {
	if term <= m.term {
		return
	}
	unwatched := m.leads || m.idle
	m.Hear(env, term)
	m.resign(env)
	if unwatched {
		m.listen(env)
	}
}
