package election

import (
	"fmt"
	"time"

	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// claim asks the store for a token, granted has it, write carries it, and refused answers a write whose token is too old.
type (
	claim   struct{}
	granted struct{ Token int64 }
	write   struct {
		Token int64
		ID    string
	}
	refused struct{ Token int64 }
)

func (claim) Type() string   { return "claim" }
func (granted) Type() string { return "granted" }
func (write) Type() string   { return "write" }
func (refused) Type() string { return "refused" }

func (g granted) Words() string { return fmt.Sprint("token ", g.Token) }

func (w write) Words() string {
	if w.Token == 0 {
		return "write"
	}
	return fmt.Sprintf("write (token %d)", w.Token)
}

// writer is what a leader does with its office: it writes to a store.
type writer struct {
	writes int // in each office
	every  time.Duration
	fenced bool // the store gives tokens, and takes only the latest

	left  int
	count int64
	token int64
}

func (w *writer) start(env *sim.Env, m *Member) {
	w.left, w.token = w.writes, 0
	env.StopTimer("write") // of an earlier office
	switch {
	case w.writes == 0:
	case w.fenced:
		env.Send(sim.NodeID(m.n), claim{})
	default:
		w.write(env, m)
	}
}

func (w *writer) receive(env *sim.Env, m *Member, answer sim.Message) {
	switch answer := answer.(type) {
	case granted:
		w.token = answer.Token
		w.write(env, m)
	case refused:
		if answer.Token == w.token { // somebody else leads
			env.Say("its token is old: steps down")
			m.resign(env)
		}
	}
}

func (w *writer) write(env *sim.Env, m *Member) {
	if !m.leads || w.left == 0 {
		return
	}
	if w.left == w.writes {
		env.Say("writes")
	} else {
		env.Say("knows of no other leader: writes again")
	}
	w.left--
	w.count++
	env.Send(sim.NodeID(m.n), write{w.token, env.Name(env.Self()) + "-" + trace.N("", w.count).Value})
	env.SetTimer("write", w.every)
}

// store takes the writes of leaders. With a fence it has given each a token, and refuses writes with an older one than the latest.
type store struct{ latest int64 }

func (s *store) Start(env *sim.Env) { s.latest = sim.LoadOr[int64](env, "latest", 0) }

func (s *store) Receive(env *sim.Env, from sim.NodeID, message sim.Message) {
	switch message := message.(type) {
	case claim:
		s.latest++
		env.Save("latest", s.latest)
		env.Record(trace.KindGrant, trace.S("lock", office), trace.S("to", env.Name(from)), trace.N("token", s.latest))
		env.Say("gives %v token %d", from, s.latest)
		env.Send(from, granted{s.latest})
	case write:
		about := []trace.Field{trace.S("id", message.ID), trace.S("by", env.Name(from)), trace.N("token", message.Token)}
		if message.Token < s.latest {
			env.Record(trace.KindRefused, about...)
			env.Say("token %d < %d: refuses", message.Token, s.latest)
			env.Send(from, refused{message.Token})
			return
		}
		env.Record(trace.KindApplied, about...)
		if message.Token == 0 {
			env.Say("checks no token: takes %v's write", from)
		} else {
			env.Say("token %d is the latest: takes it", message.Token)
		}
	}
}

func (s *store) Timeout(*sim.Env, string) {}
