package commit_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/txn/commit"
)

type word string

func (w word) Type() string { return string(w) }

// counter is a coordinator that commits once it has enough votes yes.
type counter struct{ missing int }

func (c *counter) Start(env commit.Env) { env.Broadcast(word("prepare")) }

func (c *counter) Receive(env commit.Env, _ sim.NodeID, m sim.Message) {
	switch c.missing--; {
	case env.Decided():
	case m == word("no"):
		env.Abort()
		env.Broadcast(word("abort"))
	case c.missing == 0:
		env.Commit()
		env.Broadcast(word("commit"))
	}
}

type voter struct{}

func (voter) Start(commit.Env) {}

func (voter) Receive(env commit.Env, from sim.NodeID, m sim.Message) {
	switch {
	case m == word("commit"):
		env.Commit()
	case m == word("abort"):
		env.Abort()
	case env.Vote():
		env.Send(from, word("yes"))
	default:
		env.Send(from, word("no"))
	}
}

func allVotes(n int) commit.Process  { return &counter{n} }
func voters(int, int) commit.Process { return voter{} }

func ExampleOwn() {
	majority := func(n int) commit.Process { return &counter{n/2 + 1} }
	for _, coordinator := range []func(int) commit.Process{allVotes, majority} {
		marks, _ := commit.Family.Mark(context.Background(), commit.Own("mine", coordinator, voters), protocol.MarkOptions{})
		fmt.Println(marks.Passed(), failed(marks))
	}
	// Output:
	// true []
	// false [all commit or none; the votes decide]
}

func failed(marks *protocol.Marks) string {
	var rules []string
	for _, m := range marks.Marks {
		if !m.Passed {
			rules = append(rules, m.Rule)
		}
	}
	return "[" + strings.Join(rules, "; ") + "]"
}

// only is a process that does one thing at its start.
type only func(commit.Env)

func (o only) Start(env commit.Env)                      { o(env) }
func (only) Receive(commit.Env, sim.NodeID, sim.Message) {}

// sleeper is a coordinator that asks for votes, ignores them, and aborts at a timeout.
type sleeper struct{ only }

func (sleeper) Timeout(env commit.Env, _ string) {
	env.Abort()
	env.Broadcast(word("abort"))
}

func TestWrongAlgorithmsFail(t *testing.T) {
	everywhere := func(o only) protocol.Algorithm {
		return commit.Own("mine", func(int) commit.Process { return o }, func(int, int) commit.Process { return o })
	}
	led := func(p commit.Process) protocol.Algorithm {
		return commit.Own("mine", func(int) commit.Process { return p }, voters)
	}
	ask := func(env commit.Env) { env.Broadcast(word("prepare")) }
	boastful := commit.Own("mine", allVotes, voters)
	boastful.Survives.Faults = protocol.Loss
	for name, c := range map[string]struct {
		algorithm protocol.Algorithm
		fails     string
	}{
		"does nothing":   {everywhere(func(commit.Env) {}), commit.Validity},
		"always aborts":  {everywhere(commit.Env.Abort), commit.Validity},
		"always commits": {everywhere(commit.Env.Commit), commit.Validity},
		"makes its own no": {everywhere(func(env commit.Env) {
			if env.Abort(); env.Self() != env.Coordinator() {
				env.Vote()
			}
		}), commit.Validity},
		"aborts at a timeout": {led(sleeper{func(env commit.Env) { ask(env); env.SetTimer("t", time.Second) }}), commit.Validity},
		"never decides":       {led(only(ask)), commit.Unblocked},
		"never resends":       {boastful, commit.Unblocked},
	} {
		marks, err := commit.Family.Mark(t.Context(), c.algorithm, protocol.MarkOptions{Seeds: 5})
		if err != nil || !strings.Contains(failed(marks), c.fails) {
			t.Errorf("%s: should fail %q: %v\n%v", name, c.fails, err, marks)
		}
	}
	_, err := commit.Family.Mark(t.Context(), led(only(func(env commit.Env) { env.SetTimer("t", 0) })), protocol.MarkOptions{})
	if err == nil || !strings.Contains(err.Error(), "must have a method Timeout(commit.Env, string)") {
		t.Errorf("a timer without Timeout: got %v", err)
	}
}
