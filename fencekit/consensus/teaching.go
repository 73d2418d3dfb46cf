package consensus

import (
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"go.etcd.io/raft/v3/raftpb"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/lazyregexp"
	"fence/internal/sliceutil"
)

var teaching = &protocol.Teaching{
	Question: "Who leads, what is in each log, and which tokens does the client get?",
	Given: []protocol.Knob{{Name: "log", Default: "1, 1, 2", Each: true,
		Meaning: "the terms of the member's log entries, none known to be committed; " +
			"all members start in the highest term of any log"}},
	Acts:       []string{"calls an election", "starts an election", "sends heartbeats", "asks P"},
	Stage:      stage,
	Highlights: []string{OneLog},
	Outcome:    facts,
	Table:      candidateTable,
}

func stage(in *protocol.Instance) error {
	if err := in.Unused(`write steps, as in "P1 calls an election" or "client asks P1"`,
		"requests", "story", "every", "beat", "timeout", "campaigns"); err != nil {
		return err
	}
	for _, c := range in.Cues {
		if c.Act != nil && c.Act[0] == "starts" {
			c.Act[0] = "calls"
		}
	}
	logs, err := logsOf(in)
	if len(slices.Concat(logs...)) > 0 && !hasActs(in) {
		in.Question = "Which members can win an election, and with whose votes?"
	}
	return err
}

// hasActs reports whether a step calls an election, sends heartbeats or asks for a token.
func hasActs(in *protocol.Instance) bool {
	return slices.ContainsFunc(in.Cues, func(c sim.Cue) bool { return c.Act != nil })
}

// logsOf returns the terms of the entries with which each member starts.
func logsOf(in *protocol.Instance) ([][]uint64, error) {
	logs := make([][]uint64, len(in.Names))
	for _, key := range slices.Sorted(maps.Keys(in.Given)) {
		who := strings.TrimSuffix(key, ".log")
		if !slices.Contains(sliceutil.Map(in.Listed, protocol.Name), who) {
			return nil, in.Errorf(key, "only members have a log")
		}
		var terms []uint64
		for text := range strings.FieldsSeq(strings.ReplaceAll(in.Text(key), ",", " ")) {
			term, err := strconv.ParseUint(text, 10, 31)
			if terms = append(terms, term); err != nil || term == 0 || !slices.IsSorted(terms) {
				return nil, in.Errorf(key, "%q must be a non-decreasing list of terms of 1 or more, such as [1, 1, 2]",
					in.Text(key))
			}
		}
		for other, theirs := range logs {
			for _, term := range sliceutil.Distinct(terms) {
				at := slices.Index(theirs, term)
				if at >= 0 && !slices.Equal(theirs[:at], terms[:slices.Index(terms, term)]) {
					return nil, in.Errorf(key, "%s has term %d too, so the entries before that term must be the same",
						protocol.Name(other), term)
				}
			}
		}
		logs[protocol.ID(who)] = terms
	}
	return logs, nil
}

// namesEntries matches a step that names an entry, or a message that may carry or acknowledge one.
var namesEntries = lazyregexp.New(`(?i)#|\b(appends?|acks?|stores|overwrites|lacks)\b|(receives|loses)( from|$)`)

// lessonNodes returns the nodes of a lesson. No timer runs in them: the steps say who calls an election.
func lessonNodes(like service, s protocol.Setting) []sim.Node {
	logs, _ := logsOf(s.Lesson) // stage has checked them
	term := slices.Max(append(slices.Concat(logs...), 0))
	// A step that refers to single entries, as in figure 8 of the paper, needs one append per entry.
	batches := !strings.Contains(s.Lesson.Stress, "#") &&
		!slices.ContainsFunc(s.Lesson.Cues, func(c sim.Cue) bool { return namesEntries.MatchString(c.Text) })
	nodes := protocol.Nodes(s.N, func(i int) sim.Process {
		p := &lessonProcess{service: like, first: record{state: &raftpb.HardState{Term: new(term)}}}
		p.Members, p.Timers, p.Apply = s.N, Timers{Until: -time.Nanosecond}, p.issue
		p.batches = batches
		for at, term := range logs[i] {
			p.first.entries = append(p.first.entries, &raftpb.Entry{Index: new(uint64(at + 1)), Term: new(term)})
		}
		return p
	})
	return append(nodes, sim.Node{Name: "client", New: func() sim.Process { return pupilClient{&client{members: s.N}} }})
}

// lessonProcess is a member that acts when a lesson tells it to, and says what the library has made of each input.
type lessonProcess struct {
	service
	first  record       // what its disk has at the start
	voters []sim.NodeID // for it in its last election; the library keeps its own count to itself
}

func (p *lessonProcess) Start(env *sim.Env) {
	if env.Restarts() == 0 {
		env.Save("wal", []record{p.first})
	}
	p.service.Start(env)
	p.tell(env, func() {}, func(_, _ status) {})
}

func (p *lessonProcess) Receive(env *sim.Env, from sim.NodeID, m sim.Message) {
	p.tell(env, func() { p.service.Receive(env, from, m) }, func(before, after status) {
		switch m := m.(type) {
		case request:
			sayProposal(env, m.ID, before, after)
		case message:
			p.sayMessage(env, from, m.raft, before, after)
		}
	})
}

func (p *lessonProcess) Act(env *sim.Env, words []string) error {
	switch {
	case words[0] == "asks":
		return errors.New("only the client can ask for tokens")
	case words[0] == "calls" && p.leads:
		return errors.New("the leader cannot call an election")
	case words[0] == "sends" && !p.leads:
		return errors.New("it is not the leader")
	}
	p.tell(env, func() { p.Timeout(env, roleTimer) }, func(before, after status) {
		env.Say("%s", strings.Join(words, " "))
		if !before.leads {
			p.voters = []sim.NodeID{env.Self()}
			env.Say("term %d: votes for itself", after.term)
		}
	})
	return nil
}

type pupilClient struct{ *client }

func (c pupilClient) Start(env *sim.Env) { c.sent = sim.LoadOr(env, "sent", 0) }

func (c pupilClient) Act(env *sim.Env, words []string) error {
	if words[0] != "asks" {
		return errors.New("the client is not a cluster member: it can only ask for tokens")
	}
	c.giveUp(env)
	c.asks = protocol.ID(words[1])
	c.ask(env)
	return nil
}

func facts(l *trace.Log, in *protocol.Instance) []protocol.Fact {
	var leading, tokens []string
	logs := map[string]string{}
	for _, e := range l.Events {
		switch e.Kind {
		case trace.KindBegin:
			leading = append(leading, e.Actor)
		case trace.KindEnd, trace.KindCrash:
			leading = slices.DeleteFunc(leading, func(who string) bool { return who == e.Actor })
		case trace.KindAcked:
			tokens = append(tokens, e.First("token"))
		case trace.KindState:
			logs[e.Actor] = e.First("val")
		}
	}
	each := sliceutil.Map(in.Listed, func(i int) string { return protocol.Name(i) + " [" + logs[protocol.Name(i)] + "]" })
	candidates := candidateFacts(l, in)
	idle := !candidates[0].Minor && !hasActs(in)
	return append(candidates, protocol.Fact{Name: "leader", Value: strings.Join(leading, ", "), Minor: idle},
		protocol.Fact{Name: "terms in the logs", Value: strings.Join(each, ", "), Minor: idle},
		protocol.Fact{Name: "tokens", Value: strings.Join(tokens, ", "), Minor: in.Acts("client", "asks") == nil})
}
