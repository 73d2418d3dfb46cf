package mutex

import (
	"slices"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// receipt says that the token has arrived.
type receipt struct{}

func (receipt) Type() string { return "ack" }

// closingRing is a token ring that goes on without processes that crash. Who does not acknowledge the token in time is left out from
// then on.
//
// That does not help where the holder crashes, which the textbooks leave open. Here time is cut into rounds, which belong to the
// processes in turn. Who has not seen the token for a whole round makes a new one at the end of its own. A token that lives comes by in
// every round, so there are never two, as long as messages take no longer than they should.
type closingRing struct {
	answer, round time.Duration // the longest times of an acknowledgement, and of the token's way round

	token      token
	seen       time.Duration // when it last had the token
	next       sim.NodeID
	unanswered int // passes to it
	wants      bool
	idle       bool // it keeps the token, as the last one left or for its first request
	keeps      bool // it has the token first, and its request is about to come
	over       bool // it knows that nobody wants to enter any more
}

func closing(s protocol.Setting) ([]sim.Node, error) {
	delay, err := longestDelay(s)
	if err != nil {
		return nil, err
	}
	answer := 2*delay + time.Millisecond
	return clients(func(s protocol.Setting, i int) Algorithm {
		// Until the token has been there, each process may still want to enter.
		return &closingRing{answer: answer, round: time.Duration(s.N) * (answer + s.Duration("work")), next: sim.NodeID((i + 1) % s.N),
			token: token{slices.Repeat([]int{1}, s.N)}, keeps: i == 0 && asksAtOnce(s.Lesson)}
	})(s)
}

func (r *closingRing) Start(env *sim.Env, c *Client) {
	env.SetTimer("round", time.Duration(env.Self()+1)*r.round)
	if env.Self() == 0 && env.Restarts() == 0 {
		env.Say("has the token first")
		if r.idle = r.keeps; !r.idle {
			r.pass(env, c)
		}
	}
}

func (r *closingRing) Ask(env *sim.Env, c *Client) {
	if r.wants = true; r.idle {
		r.take(env, c)
	}
}

func (r *closingRing) Leave(env *sim.Env, c *Client) { r.pass(env, c) }

func (r *closingRing) Receive(env *sim.Env, c *Client, from sim.NodeID, m sim.Message) {
	t, isToken := m.(token)
	if !isToken {
		if r.unanswered--; r.unanswered == 0 { // a quick token may be back before the answer to its last pass
			env.StopTimer("ack")
		}
		return
	}
	env.Send(from, receipt{})
	if r.over && t.isDone() { // the news has been round
		env.Say("nobody will ask: the run ends")
		return
	}
	r.token = t
	r.take(env, c)
}

func (r *closingRing) take(env *sim.Env, c *Client) {
	r.seen, r.idle = time.Duration(env.Elapsed()), false
	if !r.wants {
		env.Say("not asking")
		r.pass(env, c)
		return
	}
	r.wants = false
	c.Enter(env)
}

func (r *closingRing) pass(env *sim.Env, c *Client) {
	r.token.Left = slices.Clone(r.token.Left) // a message is not changed once it is sent
	if r.token.Left[env.Self()] = c.Left(); r.wants {
		r.token.Left[env.Self()]++
	}
	for gone := r.after(env, env.Self()); gone != r.next; gone = r.after(env, gone) {
		r.token.Left[gone] = 0
	}
	if r.token.isDone() {
		r.over = true
		env.StopTimer("round")
	}
	if r.idle = r.next == env.Self(); !r.idle {
		env.Send(r.next, r.token)
		env.SetTimer("ack", r.answer)
		r.unanswered++
	} else if r.wants {
		r.take(env, c)
	}
}

func (r *closingRing) after(env *sim.Env, id sim.NodeID) sim.NodeID {
	return (id + 1) % sim.NodeID(env.Nodes())
}

func (r *closingRing) Timeout(env *sim.Env, c *Client, timer string) {
	if timer == "ack" {
		env.Note("hears nothing from " + env.Name(r.next) + " and closes the ring around it")
		env.Say("no ack for %v: skips %v", r.answer, r.next)
		r.next, r.unanswered = r.after(env, r.next), 0
		r.pass(env, c)
		return
	}
	env.SetTimer("round", time.Duration(env.Nodes())*r.round)
	if !r.idle && time.Duration(env.Elapsed())-r.seen >= r.round {
		env.Note("has not seen the token for a round and makes a new one")
		env.Say("no token for a round: makes a new one")
		r.take(env, c)
	}
}
