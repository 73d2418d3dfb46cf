package mutex

import (
	"slices"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/usererr"
)

// token goes round. Left is, by process, how many entries it still wants to make: where there are none P1 keeps the token, so that a
// run has an end.
type token struct{ Left []int }

func (token) Type() string { return "token" }

func (t token) isDone() bool { return !slices.ContainsFunc(t.Left, func(n int) bool { return n > 0 }) }

// ring is the token ring: whoever has the token may enter, and passes it on if it does not want to.
type ring struct {
	token token // as the process saw it last
	wants bool  // it waits
	keeps bool  // it has the token first, and its request is about to come
	// patience is, for P1 alone, how long it waits for the token to come back until it makes a new one; 0 is for ever.
	patience time.Duration
}

func withRing(s protocol.Setting, i int) Algorithm {
	r := &ring{}
	if i == 0 {
		r.keeps = asksAtOnce(s.Lesson)
		for k := range s.N {
			r.token.Left = append(r.token.Left, entriesOf(s, k))
		}
	}
	return r
}

// regenerating returns a ring that survives the loss of its token, if P1 waits for as long as a round can take. One that waits for a
// part of that has two tokens.
func regenerating(part float64) func(protocol.Setting) ([]sim.Node, error) {
	return func(s protocol.Setting) ([]sim.Node, error) {
		delay, err := longestDelay(s)
		if err != nil {
			return nil, err
		}
		round := time.Duration(s.N)*(delay+s.Duration("work")) + time.Millisecond
		return clients(func(s protocol.Setting, i int) Algorithm {
			r := withRing(s, i).(*ring)
			if i == 0 {
				r.patience = time.Duration(part * float64(round))
			}
			return r
		})(s)
	}
}

// longestDelay is that of a message, by which a ring knows that its token is lost.
func longestDelay(s protocol.Setting) (time.Duration, error) {
	const longest = time.Minute
	delay, err := s.Dist("delay")
	if err != nil {
		return 0, err
	}
	if delay.Max() > longest {
		return 0, usererr.Parameter("delay").Errorf(
			"%v: must have an upper bound of at most %v, or a lost token cannot be detected", delay, longest)
	}
	return delay.Max(), nil
}

func (r *ring) Start(env *sim.Env, c *Client) {
	if env.Self() != 0 {
		return
	}
	env.Say("has the token first")
	if r.keeps = r.keeps && env.Restarts() == 0; !r.keeps {
		r.pass(env, c)
	}
}

func (r *ring) pass(env *sim.Env, c *Client) {
	left := c.entries
	if r.wants {
		left++
	}
	r.token.Left = slices.Clone(r.token.Left) // a message is not changed once it is sent
	r.token.Left[env.Self()] = left
	if env.Self() == 0 && r.token.isDone() {
		env.Say("nobody will ask: the run ends")
		return
	}
	env.Send((env.Self()+1)%sim.NodeID(env.Nodes()), r.token)
	if r.patience > 0 {
		env.SetTimer("regenerate", r.patience)
	}
}

func (r *ring) Ask(env *sim.Env, c *Client) {
	if r.wants = !r.keeps; r.keeps {
		r.keeps = false
		c.Enter(env)
	}
}

func (r *ring) Receive(env *sim.Env, c *Client, _ sim.NodeID, m sim.Message) {
	r.token = m.(token)
	if r.patience > 0 {
		env.StopTimer("regenerate")
	}
	if !r.wants {
		env.Say("not asking")
		r.pass(env, c)
		return
	}
	r.wants = false
	c.Enter(env)
}

func (r *ring) Leave(env *sim.Env, c *Client) { r.pass(env, c) }

// Timeout makes a new token in place of one that did not come back.
func (r *ring) Timeout(env *sim.Env, c *Client, _ string) {
	env.Say("no token for %v: makes a new one", r.patience)
	r.pass(env, c)
}

// regeneratesInVain finds a ring whose new tokens are all lost at a process that is down.
func regeneratesInVain(l *trace.Log, since int) string {
	lost, at := 0, ""
	for _, e := range l.Events[since:] {
		if e.Kind == trace.KindDrop && e.First("type") == "token" && e.First("reason") == "down" {
			lost, at = lost+1, e.First("to")
		}
	}
	if lost < 2*len(l.Header.Actors) { // more than may have been under way
		return ""
	}
	return "the run never ends: P1 keeps creating tokens, and each is lost at " + at + ", which is down"
}
