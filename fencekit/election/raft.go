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

func (r requestVote) Words() string {
	if r.Log > 0 {
		return fmt.Sprintf("request (term %d, log %d)", r.Term, r.Log)
	}
	return fmt.Sprintf("request (term %d)", r.Term)
}

func (v vote) Words() string {
	if v.Granted {
		return "vote yes"
	}
	return "vote no"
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
		return &raft{log: i*s.Int("behind") + s.Lesson.IntOf(i, "log"), generous: generous}
	}
}

func (r *raft) Begin(env *sim.Env, m *Member) {
	r.voters = []sim.NodeID{env.Self()}
	env.Save("voted", m.term)
	env.Say("term %d: votes for itself", m.term)
	m.listen(env) // for another random time, after which the votes count as split
	m.tell(env, requestVote{m.term, r.log}, passed(env, env.Self()))
}

func (r *raft) Receive(env *sim.Env, m *Member, from sim.NodeID, message sim.Message) {
	switch message := message.(type) {
	case requestVote:
		r.hear(env, m, message.Term)
		granted := r.grants(env, m, from, message)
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
		r.voters = append(r.voters, from)
		env.Say("%d of %d votes", len(r.voters), m.n)
		if len(r.voters) == m.n/2+1 && m.led < m.term {
			m.lead(env, m.term, heartbeat{m.term})
		}
	}
}

// grants reports whether a candidate gets the vote of the process.
func (r *raft) grants(env *sim.Env, m *Member, to sim.NodeID, request requestVote) bool {
	switch voted := sim.LoadOr(env, "voted", 0) == m.term; {
	case request.Term < m.term:
		env.Say("term %d < %d: refuses %v", request.Term, m.term, to)
	case voted && !r.generous:
		env.Say("has voted in term %d: refuses %v", m.term, to)
	case request.Log < r.log:
		env.Say("log %d < %d: refuses %v", request.Log, r.log, to)
	case voted:
		env.Say("has voted in term %d, yet votes for %v", m.term, to)
		return true
	default:
		env.Say("first in term %d: votes for %v", m.term, to)
		return true
	}
	return false
}

// hear goes over to a later term, in which the process follows nobody yet.
func (r *raft) hear(env *sim.Env, m *Member, term int) {
	if term <= m.term {
		return
	}
	if m.leads {
		env.Say("term %d > %d: steps down", term, m.term)
	}
	unwatched := m.leads || m.idle
	m.Hear(env, term)
	m.resign(env)
	if unwatched {
		m.listen(env)
	}
}
