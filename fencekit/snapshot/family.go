package snapshot

import (
	"cmp"
	"errors"
	"math"
	"time"

	"fence/fencekit/dist"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/unmodified"
	"fence/internal/usererr"
)

// Family is the family of global snapshots.
var Family = protocol.Family{
	Name: "snapshot", Logs: "cut", Title: "global snapshot recording", Notebook: "40-snapshots",
	Events: "send, recv, snapshot and channel-recorded: messages that a restore would repeat or lose",
	Reads:  "snapshot channel-recorded create deliver process state announce:sum begin end", Fields: "ckpt",
	Algorithms: []protocol.Algorithm{
		{Name: "chandy-lamport", Source: "Chandy-Lamport snapshot: a process saves its state at the first marker, " +
			"then records each other channel until its marker arrives. See K. M. Chandy and L. Lamport, " +
			"ACM TOCS 3(1), 1985", FIFO: true,
			Nodes: setup{by: plain}.nodes, Formulas: markerPerChannel, Written: onePerChannel},
		{Name: "blocking", Source: "Blocking Chandy-Lamport: a process halts from its first marker to its last",
			FIFO:  true,
			Nodes: setup{by: func(place) method { return &blocking{} }}.nodes, Formulas: markerPerChannel,
			Written: onePerChannel},
		{Name: "collected", Source: "Chandy-Lamport with a collector: P1 collects every process's part of the snapshot",
			FIFO:  true,
			Nodes: setup{by: func(p place) method { return &collected{next: p.next} }}.nodes, Formulas: markerPerChannel,
			Written: onePerChannel},
		{Name: "incremental", Source: "Incremental Chandy-Lamport: saves only the accounts that changed since the " +
			"last snapshot", FIFO: true,
			Nodes: setup{by: plain, snapshots: 3, incremental: true}.nodes, Formulas: markerPerChannel, Explored: twoSnapshots,
			Written: onePerChannel},
		{Name: "concurrent", Source: "Concurrent Chandy-Lamport: different processes start snapshots at the same time",
			FIFO:  true,
			Nodes: setup{by: plain, snapshots: 3, starts: atOnce}.nodes, Formulas: markerPerChannel, Explored: twoSnapshots,
			Written: onePerChannel},
		{Name: "lai-yang", Source: "Lai-Yang snapshot: colours messages, so it needs no FIFO channels. See T. H. " +
			"Lai and T. H. Yang, Information Processing Letters 25(3), 1987. This version uses message counts " +
			"instead of histories",
			Nodes: setup{by: newLaiYang, anyOrder: true}.nodes, Formulas: markerPerChannel, Written: onePerChannel},
		{Name: "save-when-you-like", Source: "Uncoordinated checkpointing: each process saves its state at its own " +
			"time, and no channel is recorded", Twin: true, FIFO: true,
			Breaks: []string{Conserved, Consistent, OnePlace}, Nodes: setup{by: func(place) method { return &careless{} }, starts: atWill}.nodes},
		{Name: "states-only", Source: "Chandy-Lamport without channel recording: finds a consistent cut, " +
			"but misses the messages in transit", Twin: true, FIFO: true,
			Breaks: []string{Conserved, OnePlace}, Nodes: setup{by: func(place) method { return &statesOnly{} }}.nodes},
		{Name: "chandy-lamport-unordered",
			Source: "Chandy-Lamport without FIFO channels: markers and transfers can overtake each other", Twin: true,
			Breaks: []string{Conserved, Consistent, OnePlace}, Nodes: setup{by: plain, anyOrder: true}.nodes},
	},
	Rules: []protocol.Rule{
		{Name: Conserved, Judge: conserved, Compares: []trace.Kind{}},
		{Name: Consistent, Judge: consistent, Compares: []trace.Kind{}},
		{Name: OnePlace, Judge: onePlace, Compares: []trace.Kind{}},
		{Name: Completes, Waiting: true, Judge: completes, Compares: []trace.Kind{}, Final: true},
	},
	Counters: counters, Measures: measures, Graphs: Graphs, Sketch: sketch, Reject: reject,
	Checked: []map[string]string{{"graph": "complete", "snapshots": "3", "every": "3ms", "starters": "2"}},
	Knobs: []protocol.Knob{
		protocol.DensityKnob, protocol.GraphKnob,
		{Name: "money", Label: "money", Default: "120",
			Meaning: "the total money in all branches of the bank; each process is a branch"},
		{Name: "transfers", Label: "transfers", Default: "4", Explored: "1",
			Meaning: "how many times each branch sends money"},
		{Name: "gap", Label: "time between transfers", Default: "6ms",
			Meaning: "the mean time between two transfers of a branch"},
		{Name: "snapshots", Label: "snapshots", Default: "0", Meaning: "how many snapshots are taken; " +
			"0 means one, or three for the algorithms incremental and concurrent"},
		{Name: "every", Label: "time between snapshots", Default: "8ms",
			Meaning: "the time before the first snapshot, and also the time between two snapshots"},
		{Name: "starters", Label: "starters", Default: "1", Meaning: "how many branches start each snapshot"},
		{Name: "fifo", Label: "FIFO", Default: "true",
			Meaning: "whether channels are FIFO, for the algorithms that need it"},
	},

	Question: costQuestion, Teaching: teaching, Retell: silenceCrashed, Prevents: prevents,
}

func init() { Family.Register() }

func init() { unmodified.Note(Family.Name, &Family) } // sweeps are kept of the family as it is here

// The rules of the family.
const (
	Conserved  = "total conserved"
	Consistent = "consistent cut"
	OnePlace   = "every message in one place"
	Completes  = "every snapshot completes"
)

// The largest runs.
const (
	maxSnapshots = 100
	maxMessages  = 1_000_000
)

var twoSnapshots = map[string]string{"snapshots": "2"}

var markerPerChannel = map[string]protocol.Formula{"markers": func(s protocol.Setting) float64 {
	g, err := s.Channels()
	if err != nil {
		return math.NaN()
	}
	return float64(len(g.Edges))
}}

var errUnordered = errors.New("must be true, because a marker separates earlier from later messages only on a FIFO " +
	"channel; snapshot/lai-yang works without FIFO, and snapshot/chandy-lamport-unordered demonstrates what goes wrong")

// setup is how the branches of an algorithm differ from those of others.
type setup struct {
	by          func(place) method
	starts      timing
	snapshots   int // by default, if more than one
	incremental bool
	anyOrder    bool
}

// place is what a branch knows of the graph.
type place struct {
	in, out int        // channels
	next    sim.NodeID // on a shortest path to P1
}

func plain(place) method { return &chandyLamport{} }
func newLaiYang(p place) method {
	return &laiYang{sent: make([]int, p.out), received: make([]int, p.in)}
}

func (u setup) nodes(s protocol.Setting) ([]sim.Node, error) {
	g, err := s.Channels()
	if err != nil {
		return nil, err
	}
	u.snapshots = cmp.Or(s.Int("snapshots"), u.snapshots, 1)
	if err := errors.Join(g.CheckStronglyConnected(), u.check(s, len(g.Edges))); err != nil {
		return nil, err
	}
	back := g.Reversed()
	in, out := protocol.Neighbours(back), protocol.Neighbours(g)
	_, next := back.Search(0)
	var lesson *given
	if s.Lesson != nil {
		lesson, _ = readGiven(s.Lesson) // stage has checked it
		lesson.storage = newStorage(lesson.balances)
	}
	return protocol.Nodes(s.N, func(i int) sim.Process {
		at := place{len(in[i]), len(out[i]), sim.NodeID(next[i])}
		b := &branch{bank: newBank(s, i, out[i]), by: u.by(at), in: in[i], out: out[i],
			total: s.Int("money"), starts: u.startsOf(s, i), incremental: u.incremental}
		if lesson != nil {
			return lesson.lessonProcess(b, i, u.starts == atOnce, func() method { return u.by(at) })
		}
		return b
	}), nil
}

func (u setup) check(s protocol.Setting, channels int) error {
	switch fifo := s.Text("fifo"); {
	case fifo != "true" && fifo != "false":
		return usererr.Parameter("fifo").Errorf("%q: must be true or false", fifo)
	case fifo == "false" && !u.anyOrder:
		return usererr.Parameter("fifo").Errorf("false: %w", errUnordered)
	case s.Int("starters") < 1 || s.Int("starters") > s.N:
		return usererr.Parameter("starters").Errorf("%s: must be from 1 to n = %d", s.Text("starters"), s.N)
	case s.Float("money") > maxValue:
		return usererr.Parameter("money").Errorf("%s: must be %d at most", s.Text("money"), maxValue)
	case s.Float("snapshots") > maxSnapshots:
		return usererr.Parameter("snapshots").Errorf("%s: must be %d at most", s.Text("snapshots"), maxSnapshots)
	case s.Float("transfers")*float64(s.N)+float64(u.snapshots*channels) > maxMessages:
		return usererr.Parameter("transfers").Errorf("%s at n = %d, plus %d markers: exceeds the limit of %d messages",
			s.Text("transfers"), s.N,
			u.snapshots*channels, maxMessages)
	}
	return nil
}

// timing says who starts snapshots, and when.
type timing int

const (
	inTurn timing = iota // the first branches, one snapshot after the other
	atOnce               // other branches for each snapshot, all at the same time
	atWill               // every branch, at random times
)

// startsOf returns the snapshots that branch i starts.
func (u setup) startsOf(s protocol.Setting, i int) (all []start) {
	every, stream := s.Duration("every"), dist.NewStream(s.Seed, "saves "+protocol.Name(i))
	for k := range u.snapshots {
		switch {
		case u.starts == inTurn && i < s.Int("starters"):
			all = append(all, start{k + 1, every})
		case u.starts == atOnce && (i+s.N-k%s.N)%s.N < s.Int("starters"):
			all, every = append(all, start{k + 1, every}), 0
		case u.starts == atWill:
			all = append(all, start{k + 1, time.Duration(stream.Uint64n(3*uint64(every) + 1))})
		}
	}
	return all
}
