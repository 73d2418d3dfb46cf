package election

import (
	"fmt"
	"strings"
	"time"

	"fence/fencekit/internal/leadership"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/unmodified"
	"fence/internal/usererr"
)

// Family is the family of elections of a leader.
var Family = protocol.Family{
	Name: "election", Title: "leader election", Notebook: "31-election",
	Events: "announce, begin and end (span=leader): two leaders at once, and processes without a live leader",
	Reads:  "begin end announce applied",
	Algorithms: []protocol.Algorithm{
		{Name: "bully", Source: "Bully algorithm: a process wins if no higher id answers in time. This textbook " +
			"version is based on H. Garcia-Molina, IEEE Transactions on Computers C-31(1), 1982. In the paper, " +
			"the winner first halts all lower ids",
			Timed: true, Endures: leaderCrashes,
			Survives: recovers, Waives: notRound, Nodes: setup{by: newBully}.nodes, Formulas: messages(bullyMessages),
			Written: formulaTexts("n²−1")},
		{Name: "ring", Source: "Ring election: a message collects ids until a process finds its own id in it, " +
			"and the highest id wins. This textbook version is based on G. Le Lann, IFIP Congress, 1977",
			Timed: true, Endures: leaderCrashes,
			Survives: recovers, Nodes: setup{by: withRing(false)}.nodes, Formulas: messages(ringMessages),
			Written: formulaTexts("2n")},
		{Name: "ring-published", Source: "Ring election as published: only the initiator ends a round, " +
			"so its message can circulate forever if it crashes", Timed: true, Breaks: []string{NoCircle},
			Endures: map[string]string{"fault": "at 500us crash P1", "until": "1s"}, Nodes: setup{by: withRing(true)}.nodes,
			Formulas: messages(ringMessages), Endless: circles, Written: formulaTexts("2n")},
		{Name: "chang-roberts", Source: "Chang-Roberts ring election: only the highest id gets around the ring, " +
			"and a second round announces the winner. See E. Chang and R. Roberts, CACM 22(5), 1979", FIFO: true,
			Waives: notRound, Nodes: setup{by: withIDs(false), untimed: true}.nodes, Formulas: messages(changRobertsMessages),
			Written: formulaTexts("3n−1")},
		{Name: "raft", Source: "Raft leader election: a process asks for votes after a random timeout, " +
			"and wins with a majority. See D. Ongaro and J. Ousterhout, USENIX ATC, 2014, section 5.2",
			Timed: true, Breaks: []string{Highest}, Endures: leaderCrashes,
			Nodes: setup{by: newRaft(false), random: true}.nodes, Waives: []string{OneLeader, NoCircle}, // a replaced leader learns it late
			Survives: watched(protocol.Survival{Faults: protocol.AllFaults, StayDown: protocol.Minority})},
		{Name: "bully-impatient", Source: "Bully algorithm with a short timeout: waits only half as long as a reply " +
			"may take, and mistakes a slow message for a crash", Twin: true, Timed: true,
			Breaks: []string{OneLeader, OneATerm}, Nodes: setup{by: newBully, hurry: 0.5}.nodes},
		{Name: "bully-unfenced", Source: "Bully algorithm without fencing: the store accepts every write, " +
			"even from a leader that was paused and replaced", Twin: true, Timed: true,
			Breaks: []string{OneLeader, OneWriter}, Nodes: setup{by: newBully, unfenced: true}.nodes,
			Endures: map[string]string{"writes": "20", "watch": "300ms", "fault": "at 50ms pause P4 for 100ms"}},
		{Name: "chang-roberts-passes-all", Source: "Chang-Roberts without comparing ids: forwards lower ids too, " +
			"so every candidate gets its own id back and wins", Twin: true, FIFO: true,
			Breaks: []string{OneLeader}, Nodes: setup{by: withIDs(true), untimed: true}.nodes, Explored: map[string]string{"starters": "2"}},
		{Name: "raft-votes-twice", Source: "Raft election with repeated votes: a process votes for every " +
			"candidate in a term", Twin: true, Timed: true, Breaks: []string{OneLeader, OneATerm},
			Nodes: setup{by: newRaft(true), random: true}.nodes},
	},
	Rules: []protocol.Rule{
		{Name: OneLeader, Judge: oneLeader, Compares: []trace.Kind{trace.KindBegin, trace.KindEnd, trace.KindCrash}},
		{Name: OneATerm, Judge: oneATerm, Compares: []trace.Kind{}},
		{Name: Agreed, Judge: agreed, Compares: []trace.Kind{}, Final: true},
		{Name: Highest, Judge: highest, Compares: []trace.Kind{}, Final: true},
		{Name: NoCircle, Judge: noCircle, Compares: []trace.Kind{}},
		{Name: OneWriter, Judge: oneWriter, Compares: []trace.Kind{trace.KindBegin, trace.KindApplied}},
	},
	Measures: []protocol.Measure{
		{Name: perElection, Label: "election messages per run",
			Meaning: "election messages, excluding failure detection and messages to or from the store",
			Of:      protocol.Count(ofElections)},
		{Name: "detector_messages", Label: "detector messages per run",
			Meaning: "acknowledgements, heartbeats and pings, which detect crashes",
			Of:      protocol.Count(protocol.Sends(ofDetectors...))},
		{Name: "leaderless_ms", Label: "time without a leader",
			Meaning: "how long nobody leads: from the start, or from the last crash of a leader",
			Of:      leadership.Downtime},
	},
	Review:  review,
	Checked: []map[string]string{{"starters": "4"}, {"writes": "3"}},
	Knobs: []protocol.Knob{
		{Name: "starters", Label: "starters", Default: "1",
			Meaning: "how many processes notice at the start that there is no leader; " +
				"in raft, all wait for a random timeout"},
		{Name: "first", Label: "first starter", Default: "1",
			Meaning: "the lowest id among the processes that start an election"},
		{Name: "ring", Label: "ring", Meaning: "the order of the ring, such as P1,P3,P2, or random; empty means by id"},
		{Name: "watch", Label: "monitoring time", Default: "0ms",
			Meaning: "the time until which processes monitor the leader to detect a crash. " +
				"If a fault names the leader, the default is long enough to detect that fault"},
		{Name: "beat", Label: "heartbeat period", Default: "20ms",
			Meaning: "the time between two heartbeats or pings, and between two writes"},
		{Name: "detector", Label: "detector", Default: "heartbeats", Meaning: "whether a crash is detected by " +
			"\"heartbeats\" from the leader or by \"pings\" to it. Raft always uses heartbeats"},
		{Name: "patience", Label: "patience", Default: "1.0", Meaning: "a factor for the timeouts. At 1, " +
			"they allow for the longest message delay. Below 1, they can expire too early"},
		{Name: "timeout", Label: "election timeout", Default: "uniform(150ms,300ms)",
			Meaning: "the election timeout of raft, a distribution"},
		{Name: "head-start", Label: "head start", Default: "no", Needs: "head-start",
			Meaning: `in raft, "yes" lets the highest id ask for votes at once, so that a fault soon finds a leader`},
		{Name: "behind", Label: "processes behind", Default: "0",
			Meaning: "in raft, how many entries each process's log is behind the next process's"},
		{Name: "writes", Label: "writes", Default: "0",
			Meaning: "how many times a leader writes to the store S. The store gives each leader a token, " +
				"and refuses older tokens"},
	},

	Question: costQuestion, Teaching: teaching,
	Leadership: leadership.Offices[protocol.Setting](), Defaults: watchFaults,
}

func init() { Family.Register() }

func init() { unmodified.Note(Family.Name, &Family) } // sweeps are kept of the family as it is here

// The rules of the family.
const (
	OneLeader = "one leader at a time"
	OneATerm  = "one leader a term"
	Agreed    = "all follow one leader"
	Highest   = "the highest id leads"
	NoCircle  = "no election circles"
	OneWriter = "a replaced leader writes no more"
)

const perElection = "messages"

// watchFaults gives watch a default if a fault names the leader, since nobody would notice that fault otherwise.
func watchFaults(s protocol.Setting) (map[string]string, error) {
	if until := leadership.RunLength(s.Knobs, 2); until > 0 {
		return map[string]string{"watch": until.String()}, nil
	}
	return nil, nil
}

// leaderCrashes is a world in which the highest of four crashes, and mostly leads.
var leaderCrashes = map[string]string{"watch": "900ms", "fault": "at 400ms crash P4"}

// notRound is waived where no message gathers the ids that it passes, so that the rule has nothing to judge.
var notRound = []string{NoCircle}

// recovers is what the textbooks claim of bully and ring. A process that is back takes over at once, so for a moment two may lead.
var recovers = watched(protocol.Survival{Faults: protocol.Crash | protocol.Restart, Waives: []string{OneLeader, OneATerm},
	By: protocol.Restart})

// watched lets faults come while leaders are watched, and write. Heartbeats mend much by the way, and pings do not.
func watched(s protocol.Survival) protocol.Survival {
	s.Spared, s.Knobs, s.Within = []string{"S"}, map[string]string{"watch": "2s", "writes": "3"}, 500*time.Millisecond
	s.Variants = []map[string]string{{"detector": "pings"}, {}, {"detector": "pings", "ring": "random", "starters": "2"}}
	return s
}

// Own returns an algorithm of one's own for [protocol.Family.Mark]. Create makes the part of process i of n. The family starts the
// elections, watches the leader, and records who leads and who follows. For faults, set Survives.Faults: after a restart two
// may then lead for a moment, as in bully, unless you clear Survives.Waives. If any id may win, add Highest
// to Waives.
func Own(name string, create func(i, n int) Algorithm) protocol.Algorithm {
	_, isTimed := create(0, 2).(timed)
	survives := recovers
	survives.Faults = 0
	by := func(s protocol.Setting, _ []sim.NodeID, i int) Algorithm { return create(i, s.N) }
	return protocol.Algorithm{Name: name, Timed: isTimed, Waives: []string{NoCircle}, Survives: survives,
		Endures: map[string]string{"first": "2"},
		Nodes:   setup{by: by, untimed: !isTimed, meek: true}.nodes}
}

func messages(of protocol.Formula) map[string]protocol.Formula {
	return map[string]protocol.Formula{perElection: of}
}

// setup is how the members of an algorithm differ from those of others.
type setup struct {
	by       func(s protocol.Setting, ring []sim.NodeID, i int) Algorithm
	untimed  bool    // it never waits, and needs no limit of how long a message takes
	random   bool    // it bears silence for a random time, and lets any id lead
	meek     bool    // it holds no election because a lower id leads
	hurry    float64 // the part of the time that it does not wait; a twin's fault
	unfenced bool    // the store takes every write; likewise
}

// review says what decides the number of messages, besides the algorithm.
func review(a *protocol.Algorithm, s protocol.Setting) (r protocol.Remarks) {
	if !strings.HasPrefix(a.Name, "raft") && s.Int("starters") == 1 {
		r.Assumptions = []string{"one process starts the first election\nthe parameter starters sets how many processes start"}
	}
	if strings.HasPrefix(a.Name, "bully") && s.Int("first") == 1 {
		r.ByMeasure = map[string][]string{
			perElection: {"the lowest id starts, which is the worst case\nthe parameter first sets which id starts"}}
	}
	if strings.HasPrefix(a.Name, "ring") {
		r.ByMeasure = map[string][]string{perElection: {"acknowledgements are not election messages"}}
	}
	return r
}

// nodes returns the members, and a store if leaders write.
func (u setup) nodes(s protocol.Setting) ([]sim.Node, error) {
	first, last := s.Int("first"), s.Int("first")+s.Int("starters")-1
	switch {
	case s.N < 2:
		return nil, fmt.Errorf("n = %d: must be 2 or more: one process needs no election", s.N)
	case first < 1 || first > s.N:
		return nil, usererr.Parameter("first").Errorf("%d: must be from 1 to n = %d", first, s.N)
	case last < first || last > s.N:
		return nil, usererr.Parameter("starters").Errorf(
			"%d: must be 1 or more, and first + starters - 1 must not exceed n = %d", s.Int("starters"), s.N)
	case s.Duration("beat") == 0:
		return nil, usererr.Parameter("beat").Errorf("0s: must be above 0")
	case s.Text("head-start") != "yes" && s.Text("head-start") != "no":
		return nil, usererr.Parameter("head-start").Errorf("%q: must be yes or no", s.Text("head-start"))
	case s.Text("detector") != "heartbeats" && s.Text("detector") != "pings":
		return nil, usererr.Parameter("detector").Errorf("%q: must be heartbeats or pings", s.Text("detector"))
	}
	ring, err := ringOf(s)
	if err != nil {
		return nil, err
	}
	like := Member{n: s.N, bullies: !u.random && !u.untimed && !u.meek, beat: s.Duration("beat"), watch: s.Duration("watch"),
		asks:   s.Text("detector") == "pings" && !u.random,
		writer: writer{writes: s.Int("writes"), every: s.Duration("beat"), fenced: !u.unfenced}}
	if like.bound, err = u.bound(s); err != nil {
		return nil, err
	}
	if delay, _ := s.Dist("delay"); !u.random && !u.untimed { // bound has read it
		like.patient = time.Duration(20*s.N) * max(like.bound, delay.Max()+time.Millisecond) // far longer than any election
	}
	if u.random {
		if like.timeout, err = s.Dist("timeout"); err != nil || like.timeout.Min() <= 0 {
			return nil, usererr.Parameter("timeout").Errorf("%q: must be a distribution of durations above 0",
				s.Text("timeout"))
		}
	}
	nodes := protocol.Nodes(s.N, func(i int) sim.Process {
		m := like
		m.by, m.starts = u.by(s, ring, i), first <= i+1 && i+1 <= last
		if u.random {
			m.starts = s.Text("head-start") == "yes" && i == s.N-1
		}
		if s.Lesson != nil {
			return newPupil(&m, s.Lesson)
		}
		return &m
	})
	if like.writer.writes > 0 {
		nodes = append(nodes, sim.Node{Name: "S", New: func() sim.Process { return &store{} }})
	}
	return nodes, nil
}

// bound returns what processes take for the longest time of a message.
func (u setup) bound(s protocol.Setting) (time.Duration, error) {
	delay, err := s.Dist("delay")
	if err != nil {
		return 0, err
	}
	const longest = time.Minute
	if delay.Max() > longest && !u.untimed && !u.random {
		return 0, usererr.Parameter("delay").Errorf("%v: must have an upper bound of at most %v, "+
			"or a slow message cannot be distinguished from a crash", delay, longest)
	}
	return time.Duration((1 - u.hurry) * s.Float("patience") * float64(min(delay.Max(), longest)+time.Millisecond)), nil
}

func newBully(protocol.Setting, []sim.NodeID, int) Algorithm { return &bully{} }
