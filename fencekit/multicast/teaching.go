package multicast

import (
	"errors"
	"strings"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

var teaching = &protocol.Teaching{
	Question: "Which messages are held back, and in which order does each process deliver?",
	Given: []protocol.Knob{{Name: "account", Default: "$1000",
		Meaning: "the initial balance of each replica of an account; a message may change it by +100, -20 or +1%"},
		{Name: "clock", Default: "7", Each: true,
			Meaning: "the process's Lamport clock before its first multicast, in the acknowledged algorithms"}},
	Acts:       []string{"multicasts NAME", "multicasts NAME CHANGE"},
	Cast:       protocol.ByID,
	Stage:      stage,
	Outcome:    outcome,
	Cost:       onNetwork,
	Highlights: []string{Total, Causal, FIFO, AllOrNone},
}

func stage(in *protocol.Instance) error {
	if err := in.Unused(`write a step for each message, such as "P1 multicasts a"`,
		"senders", "posts", "answers", "every"); err != nil {
		return err
	}
	for i := range in.Names {
		if in.Of(i, "clock") != "" && !strings.HasPrefix(in.Algorithm, "acknowledged") {
			return in.Errorf(protocol.Name(i)+".clock", "%s has no Lamport clocks; remove it", in.Algorithm)
		}
	}
	_, err := planOf(in)
	return err
}

// lessonProcess is a member that multicasts when a lesson tells it to.
type lessonProcess struct{ *Member }

func (p lessonProcess) Start(env *sim.Env) { p.lesson.record(env) }

func (p lessonProcess) Receive(env *sim.Env, from sim.NodeID, x sim.Message) {
	p.Member.Receive(env, from, unlabelled(x))
}

func (p lessonProcess) Act(env *sim.Env, words []string) error {
	if env.Restarts() > 0 {
		return errors.New("the process has restarted and lost the sequence number of its next message")
	}
	env.Say("%s", strings.Join(words, " "))
	p.post(env)
	return nil
}

func outcome(l *trace.Log, in *protocol.Instance) (facts []protocol.Fact) {
	var accounts []string
	for _, who := range sliceutil.Map(in.Listed, protocol.Name) {
		var delivered []string
		account := ""
		for _, e := range l.Events {
			switch {
			case e.Actor != who:
			case e.Kind == trace.KindDeliver:
				delivered = append(delivered, nameOf(e))
			case e.Kind == trace.KindState:
				account = e.First("val")
			}
		}
		facts = append(facts, protocol.Fact{Name: who + " delivers", Value: strings.Join(delivered, ", ")})
		if account != "" {
			accounts = append(accounts, account+" at "+who)
		}
	}
	return append(facts, protocol.Fact{Name: "accounts", Value: strings.Join(accounts, ", "), Minor: accounts == nil})
}
