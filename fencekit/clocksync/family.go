package clocksync

import (
	"fmt"
	"math"
	"slices"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/internal/sliceutil"
	"fence/internal/unmodified"
)

// Family is the family of clock synchronisation. Its twins keep their promises in a calm world, and break them in the one that they endure.
var Family = protocol.Family{
	Name: "clocksync", Title: "clock synchronisation", Notebook: "20-clocks",
	Events: "check (with offset, bound and true time): clocks that exceed their error bound or run backwards",
	Reads:  "check bound read state discard promoted",
	Algorithms: []protocol.Algorithm{
		byCristian{oneStamp: true}.algorithm("cristian", "Cristian's algorithm: "+
			"takes the server's time plus half the round trip. See F. Cristian, Distributed Computing 3, 1989"),
		byCristian{}.algorithm("cristian-handling",
			"Cristian's algorithm with handling time: subtracts the server's handling time from the round trip"),
		byCristian{several: true, averages: true}.algorithm("cristian-average",
			"Cristian's algorithm with averaging: takes the mean of k estimates"),
		byCristian{several: true}.algorithm("cristian-best",
			"Cristian's algorithm with the best of k: sends k requests and uses the one with the shortest round trip"),
		{Name: "berkeley", Source: "Berkeley algorithm: a time daemon polls the clocks and corrects them to their " +
			"average. See R. Gusella and S. Zatti, IEEE Transactions on Software Engineering 15(7), 1989", Timed: true,
			Endures: map[string]string{"outliers": "1", "fault": "at 15s crash P1"}, Survives: pollsOn(protocol.Crash),
			Formulas: messages(func(p *params) int { return 3 * (p.n - 1) }), Written: formulaTexts("3(n−1)·rounds"),
			Nodes: nodes(func(p *params) []sim.Node {
				return protocol.Nodes(p.n, func(int) sim.Process { return &berkeley{keeper: keeper{params: p}} })
			})},
		{Name: "ntp", Source: "NTP: filters each server's samples, then selects the servers that agree. See D. " +
			"Mills and others, RFC 5905, 2010", Timed: true, Endures: oneLiar,
			Survives: pollsOn(protocol.AllFaults), Nodes: nodes(byNTP{}.nodes),
			Formulas: messages(func(p *params) int { return 2 * p.n * p.servers }),
			Written:  formulaTexts("2n·servers·rounds")},
		{Name: "ntp-strata", Source: "NTP with strata: P1 asks the stratum 1 server, and each client serves two more",
			Timed:    true,
			Survives: pollsOn(badNetwork), Nodes: nodes(byNTP{tree: true}.nodes),
			Formulas: messages(func(p *params) int { return 2 * p.n }), Written: formulaTexts("2n·rounds")},
		oneWay("ntp-broadcast", "NTP broadcast mode: the server broadcasts its time, and clients ignore the delay",
			"S1", overNetwork),
		oneWay("gps", "GPS: a receiver in each machine solves for position and time", "GPS", fromSatellites),
		oneWay("atomic", "Atomic clock: each machine reads the time from its own atomic clock", "atomic", fromAtomic),
		{Name: "cristian-any-answer", Source: "Cristian's algorithm without reply matching: " +
			"mistakes a late reply for the reply to its latest request. Try poll=30ms", Twin: true, Timed: true,
			Breaks: []string{WithinBound}, Endures: map[string]string{"poll": "30ms"}, Nodes: nodes(byCristian{oneStamp: true, anyAnswer: true}.nodes)},
		{Name: "ntp-trusting", Source: "NTP without selection: follows the nearest server, " +
			"even if its time is wrong. Try liars=1", Twin: true, Timed: true,
			Breaks: []string{WithinBound}, Endures: oneLiar, Nodes: nodes(byNTP{trusting: true}.nodes)},
		{Name: "ntp-steps-back", Source: "NTP with backward steps: sets a clock back if it is far ahead, " +
			"as ntpd does. Try offset=1s", Twin: true, Timed: true,
			Breaks: []string{Forward}, Endures: map[string]string{"offset": "1s"}, Nodes: nodes(byNTP{stepsBack: true}.nodes)},
	},
	Rules: []protocol.Rule{
		{Name: WithinBound, Judge: withinBound}, {Name: Forward, Judge: forward},
		{Name: Corrected, Waiting: true, Final: true, Judge: corrected},
	},
	Measures: measures, Knobs: knobs, Network: network, Clocks: clocks, Reject: reject, Sketch: sketch,
	Question: costQuestion, Teaching: teaching,
}

func init() { Family.Register() }

const badNetwork = protocol.Loss | protocol.Duplicates | protocol.Partition

// pollsOn is the survival of who asks again in the next round: the faults are over when half of the ten rounds are. Servers are spared.
func pollsOn(faults protocol.Faults, spared ...string) protocol.Survival {
	return protocol.Survival{Faults: faults, Spared: append(spared, "S"), Within: 25 * time.Second}
}

func init() { unmodified.Note(Family.Name, &Family) } // sweeps are kept of the family as it is here

// The rules of the family.
const (
	WithinBound = "error within the promised bound"
	Forward     = "no clock is set back"
	Corrected   = "every clock gets a correction"
)

var oneLiar = map[string]string{"liars": "1"}

func nodes(of func(*params) []sim.Node) func(protocol.Setting) ([]sim.Node, error) {
	return func(s protocol.Setting) ([]sim.Node, error) {
		p, err := paramsOf(s)
		if err != nil {
			return nil, err
		}
		if s.Lesson != nil {
			return p.lessonNodes(of(p), s.Lesson), nil
		}
		return of(p), nil
	}
}

func formula(of func(*params) float64) protocol.Formula {
	return func(s protocol.Setting) float64 {
		p, _ := paramsOf(s) // the runs have reported it
		return of(p)
	}
}

func messages(eachRound func(*params) int) map[string]protocol.Formula {
	return map[string]protocol.Formula{"messages": formula(func(p *params) float64 { return float64(p.rounds * eachRound(p)) })}
}

// ids returns n nodes in a row.
func ids(first, n int) []sim.NodeID {
	return sliceutil.Map(sliceutil.UpTo(n), func(i int) sim.NodeID { return sim.NodeID(first + i) })
}

// withServers returns the clients, and behind them so many servers.
func (p *params) withServers(servers int, client func(i int) sim.Process) []sim.Node {
	return append(protocol.Nodes(p.n, client), sliceutil.Map(sliceutil.UpTo(servers), func(i int) sim.Node {
		return sim.Node{Name: fmt.Sprintf("S%d", i+1),
			New: func() sim.Process { return &server{params: p, ahead: p.lieOf(i)} }}
	})...)
}

type byCristian struct{ oneStamp, several, averages, anyAnswer bool }

func (c byCristian) requests(p *params) int {
	if c.several {
		return p.k
	}
	return 1
}

func (c byCristian) nodes(p *params) []sim.Node {
	return p.withServers(1, func(int) sim.Process {
		return &client{keeper: keeper{params: p}, asking: asking{oneStamp: c.oneStamp, anyAnswer: c.anyAnswer},
			servers: slices.Repeat(ids(p.n, 1), c.requests(p)),
			by:      &cristian{wording: p.wording, shortest: p.shortest(), several: c.several, averages: c.averages}}
	})
}

func (c byCristian) algorithm(name, source string) protocol.Algorithm {
	formulas := messages(func(p *params) int { return 2 * p.n * c.requests(p) })
	formulas["error_ms_p50"] = formula(func(p *params) float64 { // half the asymmetry, where delays are constant
		if p.there.Min() != p.there.Max() || p.back.Min() != p.back.Max() || p.liars > 0 || p.tick > 0 {
			return math.NaN()
		}
		asymmetry := p.there.Min() - p.back.Min()
		if c.oneStamp {
			asymmetry += p.handling
		}
		return ms(asymmetry.Abs()) / 2
	})
	return protocol.Algorithm{Name: name, Source: source, Survives: pollsOn(protocol.AllFaults),
		Timed: true, Nodes: nodes(c.nodes), Formulas: formulas, Written: c.formulaTexts()}
}

type byNTP struct{ tree, trusting, stepsBack bool }

func (n byNTP) nodes(p *params) []sim.Node {
	primary := p.servers
	if n.tree {
		primary = 1
	}
	return p.withServers(primary, func(i int) sim.Process {
		servers := ids(p.n, primary)
		if n.tree && i > 0 {
			servers = ids((i-1)/2, 1)
		}
		return &client{keeper: keeper{params: p, stepsBack: n.stepsBack}, servers: servers,
			by: &ntp{servers: servers, filters: make([][]estimate, len(servers)), trusting: n.trusting}}
	})
}

func oneWay(name, source, sender string, signal func(*sim.Env, *params) (sim.Message, error)) protocol.Algorithm {
	return protocol.Algorithm{Name: name, Source: source, Timed: true, Endures: map[string]string{"back": "uniform(100us,1ms)"},
		Survives: pollsOn(protocol.Crash|protocol.Restart|protocol.Loss|protocol.Partition, sender),
		Written:  formulaTexts("n·rounds"),
		Formulas: messages(func(p *params) int { return p.n }), Nodes: nodes(func(p *params) []sim.Node {
			return append(protocol.Nodes(p.n, func(int) sim.Process { return &listener{keeper{params: p}} }),
				sim.Node{Name: sender, New: func() sim.Process { return &beacon{params: p, signal: signal} }})
		})}
}
