package multicast

import (
	"math"

	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/unmodified"
)

// Family is the family of multicasts.
var Family = protocol.Family{
	Name: "multicast", Title: "ordered multicast", Notebook: "12-multicast",
	Events: "create, deliver and state: group messages delivered twice, to only some members, or in different orders",
	Reads:  "create deliver state:val", Reject: reject, Sketch: sketch,
	Algorithms: []protocol.Algorithm{
		{Name: "unordered", Source: "Basic multicast: sends a copy to each process, which delivers it on arrival",
			Breaks: []string{FIFO, Causal, Total, Replicas},
			Nodes:  members(func(_, _ int) Algorithm { return unordered{} }), Formulas: costs(copies, 1),
			Written: formulaTexts("n", "n−1", "delay")},
		{Name: "reliable", Source: "Reliable multicast: each process forwards a new message to the others, " +
			"in case the sender has crashed halfway",
			Breaks:   []string{FIFO, Causal, Total, Replicas},
			Survives: protocol.Survival{Faults: protocol.Crash | protocol.Duplicates, Knobs: halfway},
			Nodes:    members(func(_, n int) Algorithm { return &reliable{had: make([][]bool, n)} }),
			Formulas: costs(relayed, 1), Written: formulaTexts("n+(n−1)(n−2)", "(n−1)²", "delay")},
		{Name: "fifo", Source: "FIFO multicast: numbers each sender's messages, and delivers them in that order",
			Breaks:   []string{Causal, Total, Replicas},
			Nodes:    members(func(_, n int) Algorithm { return &fifo{delivered: make([]int, n)} }),
			Formulas: costs(copies, 1), Written: formulaTexts("n", "n−1", "delay")},
		{Name: "causal", Source: "Causally ordered multicast: uses vector timestamps to deliver a message only " +
			"after those that happened before it. See K. Birman, A. Schiper and P. Stephenson, ACM TOCS 9(3), 1991",
			Breaks: []string{Total, Replicas},
			Nodes:  members(withVectors(false)), Formulas: costs(copies, 1),
			Written: formulaTexts("n", "n−1", "delay")},
		{Name: "acknowledged", Source: "Totally ordered multicast: delivers in timestamp order, " +
			"once every process has acknowledged. See L. Lamport, CACM 21(7), 1978", FIFO: true,
			Explored: concurrent, Nodes: members(func(_, _ int) Algorithm { return &acknowledged{} }),
			Formulas: costs(func(n float64) (all, network float64) { return n + n*n, n*n - 1 }, 2),
			Written:  formulaTexts("n+n²", "n²−1", "2·delay")},
		{Name: "sequencer", Source: "Totally ordered multicast with a sequencer: " +
			"one server forwards all messages in the order in which it receives them", FIFO: true,
			Survives: protocol.Survival{Faults: protocol.Crash, Spared: []string{"S"}},
			Explored: concurrent, Nodes: withServer,
			Formulas: costs(func(n float64) (all, network float64) { return n + 1, n + 1 }, 2),
			Written:  formulaTexts("n+1", "n+1", "2·delay")},
		{Name: "reliable-forgetful", Source: "Reliable multicast without duplicate detection: " +
			"delivers every copy of a message", Twin: true, Breaks: []string{Once},
			Nodes: members(func(_, n int) Algorithm { return &reliable{forgetful: true, had: make([][]bool, n)} })},
		{Name: "causal-with-gaps", Source: "Causally ordered multicast without a gap check: " +
			"delivers a message even if an earlier one from its sender is missing", Twin: true,
			Breaks: []string{FIFO, Causal, Total, Replicas}, Nodes: members(withVectors(true))},
		{Name: "acknowledged-impatient", Source: "Totally ordered multicast without waiting: " +
			"delivers the first message in the queue before it is acknowledged", Twin: true, FIFO: true,
			Explored: concurrent, Breaks: []string{Causal, Total, Replicas},
			Nodes: members(func(_, _ int) Algorithm { return &acknowledged{impatient: true} })},
		{Name: "acknowledged-overtaken", Source: "Totally ordered multicast without FIFO channels: " +
			"acknowledgements can overtake messages", Twin: true,
			Explored: concurrent, Breaks: []string{FIFO, Causal, Total, Replicas},
			Nodes: members(func(_, _ int) Algorithm { return &acknowledged{} })},
	},
	Rules: []protocol.Rule{
		{Name: Once, Judge: once, Compares: []trace.Kind{}},
		{Name: FIFO, Judge: ordered(false), Compares: []trace.Kind{}},
		{Name: Causal, Judge: causalOrder, Compares: []trace.Kind{}},
		{Name: Total, Judge: inOneOrder, Compares: []trace.Kind{}},
		{Name: AllOrNone, Judge: allOrNone, Compares: []trace.Kind{}, Final: true},
		{Name: Replicas, Judge: replicasEqual, Compares: []trace.Kind{}, Final: true},
	},
	Measures: []protocol.Measure{
		{Name: perMulticast, Label: "messages per multicast", Of: sendsPerMulticast(true),
			Meaning: "messages for each multicast, including those that a process sends to itself, " +
				"as in the literature"},
		{Name: onNetwork, Label: "network messages per multicast",
			Meaning: "messages to other processes for each multicast", Of: sendsPerMulticast(false)},
		{Name: untilAll, Label: "delivery time",
			Meaning: "the time from a multicast until the last process has delivered it; " +
				"the formula is for a constant delay and one sender", Of: deliveryTime},
	},
	Knobs: []protocol.Knob{
		{Name: "senders", Label: "senders", Default: "1000", Explored: "1",
			Meaning: "how many processes start multicasts; a value above n means all of them"},
		{Name: "posts", Label: "multicasts per sender", Default: "3", Explored: "2",
			Meaning: "how many messages each sender multicasts"},
		{Name: "answers", Label: "answers", Default: "1", Meaning: "how many processes reply to P1's last message"},
		{Name: "every", Label: "time between multicasts", Default: "50ms",
			Meaning: "the mean time between two messages of one sender"},
		{Name: "apart", Label: "time between copies", Default: "0ms",
			Meaning: "the time between sending a message to one receiver and to the " +
				"next; the sender may crash in between"},
	},

	Question: costQuestion, Teaching: teaching,
}

func init() { Family.Register() }

func init() { unmodified.Note(Family.Name, &Family) } // sweeps are kept of the family as it is here

// halfway lets a sender crash between two copies.
var halfway = map[string]string{"apart": "2ms", "every": "10ms"}

// concurrent is an exploration with two messages that know nothing of each other, for algorithms that put those in order too.
var concurrent = map[string]string{"senders": "2", "posts": "1", "answers": "0"}

// The rules of the family.
const (
	Once      = "delivered once" // nobody delivers a message twice
	FIFO      = "FIFO order"     // a sender's messages are delivered in the order in which it sent them
	Causal    = "causal order"   // a message is delivered after all that happened before it
	Total     = "total order"    // no two processes deliver two messages in different orders
	AllOrNone = "all or none"    // nobody who is up lacks a message that another one has
	Replicas  = "replicas equal" // all accounts are the same in the end
)

const (
	perMulticast = "messages_per_multicast"
	onNetwork    = "network_messages_per_multicast"
	untilAll     = "delivery_ms"
)

// costs are the formulas of an algorithm: how many messages n processes need, in all and to others, and how many of them follow
// each other until all have delivered.
func costs(messages func(n float64) (all, network float64), hops float64) map[string]protocol.Formula {
	return map[string]protocol.Formula{
		perMulticast: func(s protocol.Setting) float64 { all, _ := messages(float64(s.N)); return all },
		onNetwork:    func(s protocol.Setting) float64 { _, network := messages(float64(s.N)); return network },
		untilAll: func(s protocol.Setting) float64 {
			d, err := s.Dist("delay")
			if err != nil || d.Min() != d.Max() || s.Int("senders") > 1 || s.Duration("apart") > 0 {
				return math.NaN()
			}
			return hops * d.Mean().Seconds() * 1e3
		},
	}
}

func copies(n float64) (all, network float64)  { return n, n - 1 }
func relayed(n float64) (all, network float64) { return n + (n-1)*(n-2), (n - 1) * (n - 1) }
