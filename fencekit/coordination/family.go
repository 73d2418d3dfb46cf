package coordination

import (
	"fence/fencekit/consensus"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/unmodified"
	"fence/internal/usererr"
)

// Family is the family of ways to coordinate sites that take orders.
var Family = protocol.Family{
	Name: "coordination", Title: "coordination", Notebook: "73-coordination",
	Events: "acked (with a seat field): a seat that is sold twice",
	Reads:  "request acked give-up event-applied begin end", Network: network, Sketch: sketch,
	Algorithms: []protocol.Algorithm{
		{Name: "none", Source: "No coordination: each site decides alone and tells the others. See P. " +
			"Bailis et al., PVLDB 8(3), 2014",
			Timed: true, FIFO: true, Breaks: []string{SoldOnce}, Nodes: sites(newIndependent, nil)},
		{Name: "lease", Source: "Lease: a site acquires a lease for each order. It is based on C. Gray and D. " +
			"Cheriton, SOSP, 1989",
			Timed: true, FIFO: true, Breaks: []string{SoldOnce}, Nodes: sites(newHolder, servers(false))},
		{Name: "fenced-lease", Source: "Lease with fencing tokens: a site acquires a lease for each order, " +
			"and the store refuses old tokens. It is based on M. Burrows, OSDI, 2006",
			Timed: true, FIFO: true, Nodes: sites(newHolder, servers(true)),
			Survives: protocol.Survival{Faults: protocol.AllFaults, Spared: []string{"L", "S"}}},
		{Name: "consensus", Source: "State machine replication: each order is an entry in a Raft log. See D. " +
			"Ongaro and J. Ousterhout, USENIX ATC, 2014",
			Timed: true, FIFO: true, Nodes: sites(newReplicated, nil),
			Survives: protocol.Survival{Faults: protocol.AllFaults, StayDown: protocol.Minority}},
	},
	Rules: []protocol.Rule{{Name: SoldOnce, Judge: soldOnce}},
	Measures: []protocol.Measure{
		{Name: "messages", Label: "messages per order",
			Meaning: "messages per order while nothing fails, without heartbeats", Of: perOrder(consensus.IsMessage)},
		{Name: "fsyncs", Label: "fsyncs per order",
			Meaning: "synced writes per order while nothing fails, on all machines", Of: perOrder(consensus.IsFsync)},
		{Name: "round_trips", Label: "round trips per order",
			Meaning: "round trips between an order and its answer while nothing fails", Of: roundTrips},
		{Name: "availability", Label: "availability (share of orders)",
			Meaning: "the share of orders answered in " + deadline.String() + " while a site is cut off",
			Of:      availability, Share: true},
		{Name: "broken_runs", Label: "seat sold twice (share of runs)",
			Meaning: "the share of runs in which a seat is sold twice", Of: broken, Share: true},
	},
	Knobs: []protocol.Knob{
		{Name: "workload", Label: "workload", Default: "seats",
			Meaning: "what is ordered. With \"seats\", no seat may be sold twice. With \"likes\", " +
				"there is no such rule"},
		{Name: "orders", Label: "orders", Default: "5",
			Meaning: "the number of orders in each of the three phases: no faults, a partition, stalled messages"},
		{Name: "stalls", Label: "stall probability", Default: "0.1",
			Meaning: "the share of messages in the last phase that stall for twice the lease length"},
		{Name: "delay", Label: "delay", Default: "uniform(1ms,9ms)",
			Meaning: "how long a message takes, a distribution"},
	},

	Question: costQuestion, Teaching: teaching, Prevents: prevents,
}

func init() { Family.Register() }

func init() { unmodified.Note(Family.Name, &Family) } // sweeps are kept of the family as it is here

// sites returns what makes the nodes: the sites with their sellers, and then the servers.
func sites(newSeller func(s protocol.Setting, i int, at *site) seller,
	servers func(witness) []sim.Node) func(protocol.Setting) ([]sim.Node, error) {
	return func(s protocol.Setting) ([]sim.Node, error) {
		workload := s.Text("workload")
		if workload != "seats" && workload != "likes" {
			return nil, usererr.Parameter("workload").Errorf("%q: must be seats or likes", workload)
		}
		orders, err := drawOrders(s)
		if err != nil {
			return nil, err
		}
		nodes := protocol.Nodes(s.N, func(i int) sim.Process {
			at := &site{seats: workload == "seats", orders: orders[i]}
			at.seller = newSeller(s, i, at)
			return at
		})
		if servers != nil {
			nodes = append(nodes, servers(s.Lesson != nil)...)
		}
		return nodes, nil
	}
}

// sketch keeps what the customers see, the faults, and of the messages those that grant, write or are lost. A run
// has too many others for one picture.
func sketch(l *trace.Log) *trace.Log {
	shown := protocol.Is(trace.KindGiveUp, trace.KindBegin, trace.KindEnd, trace.KindCrash, trace.KindRestart,
		trace.KindPause, trace.KindPartition, trace.KindHeal)
	decides, sent := protocol.Sends("granted", "write"), map[string]bool{}
	for _, e := range l.Events {
		if decides(e) || e.Kind == trace.KindDrop {
			sent[e.First("msg")] = true
		}
	}
	return protocol.Part(l, func(e *trace.Event) bool {
		if msg := e.First("msg"); msg != "" {
			return sent[msg]
		}
		if e.Kind != trace.KindAcked {
			return shown(*e)
		}
		text := "like"
		if seat, ok := e.Get("seat"); ok {
			text = "seat " + seat
		}
		e.Kind, e.Fields = trace.KindLocal, []trace.Field{trace.S("text", text)}
		return true
	})
}
