package workflow

import (
	"fmt"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/unmodified"
	"fence/internal/usererr"
)

// Family is the family of workflows with an effect outside their own store.
var Family = protocol.Family{
	Name: "workflow", Title: "idempotent workflow execution", Notebook: "72-agents",
	Events: "applied (at a provider) and state (of a store): duplicate, unapproved or lost bookings of one trip",
	Reads:  "applied refused state",
	Algorithms: []protocol.Algorithm{
		{Name: "keys", Source: "Idempotency keys: each version of a trip has one key, " +
			"which the next agent uses to look up the booking",
			Nodes:    setup{keys: true, trusts: true}.nodes,
			Survives: agentsFail(protocol.AllFaults)},
		{Name: "no-keys", Source: "Manual reconciliation: the provider has no idempotency keys, " +
			"so the next agent leaves an uncertain booking for a person to resolve", Nodes: setup{}.nodes,
			Survives: agentsFail(protocol.AllFaults &^ protocol.Duplicates)},
		{Name: "fence-only", Source: "Fencing without idempotency keys: the store is fenced, " +
			"but the provider ignores keys, so two agents can both book", Twin: true,
			Breaks: []string{Once, Accounted}, Nodes: setup{trusts: true}.nodes},
		{Name: "key-per-attempt", Source: "Idempotency key per attempt: each agent creates its own key, " +
			"so the provider cannot recognise a retry", Twin: true,
			Breaks: []string{Once, Accounted}, Nodes: setup{keys: true, trusts: true, ownKey: true}.nodes},
		{Name: "any-approval", Source: "Approval without a version check: approving one proposal also approves " +
			"later ones; try revisions=1", Twin: true,
			Breaks: []string{AsApproved}, Explored: revised, Nodes: setup{keys: true, trusts: true, anyApproval: true}.nodes},
	},
	Rules: []protocol.Rule{
		{Name: Once, Judge: once, Compares: []trace.Kind{}}, {Name: AsApproved, Judge: asApproved, Compares: []trace.Kind{}},
		{Name: Accounted, Judge: accounted, Compares: []trace.Kind{}, Final: true},
	},
	Measures: []protocol.Measure{
		{Name: "bookings", Label: "bookings per run", Meaning: "bookings that the provider makes",
			Of: protocol.Count(protocol.Is(trace.KindApplied))},
		{Name: "unresolved", Label: "unresolved cases per run", Meaning: "how often a person is needed",
			Of: protocol.Count(func(e trace.Event) bool { return e.First("to") == string(Unresolved) })},
		{Name: "refused", Label: "changes refused per run", Meaning: "changes that the store refuses",
			Of: protocol.Count(protocol.Is(trace.KindRefused))},
		{Name: "calls", Label: "provider calls per run", Meaning: "calls of agents to the provider",
			Of: protocol.Count(isCall)},
	},
	Checked: []map[string]string{revised, {"turn": "10ms", "lost": "0"}}, Network: network,
	Knobs: []protocol.Knob{
		{Name: "lost", Label: "lost replies", Default: "1",
			Meaning: "how many agents, counted from the first, never get the provider's answer"},
		{Name: "turn", Label: "turn length", Default: "50ms", Meaning: "how long until the next agent takes over"},
		{Name: "revisions", Label: "revisions", Default: "0",
			Meaning: "if 1, the proposal is replaced after it was approved"},
		{Name: "reconcile", Label: "reconciliation delay", Default: "30ms",
			Meaning: "how long until a person investigates an unresolved trip; 0s means never"},
		{Name: "delay", Label: "delay", Default: "uniform(3ms,7ms)",
			Meaning: "how long a message takes, a distribution"},
	},
	Sketch: func(l *trace.Log) *trace.Log {
		return protocol.Part(l, func(e *trace.Event) bool { return e.Kind != trace.KindTimer && e.First("type") != start{}.Type() })
	},

	Question: costQuestion, Teaching: teaching,
}

func init() { Family.Register() }

// agentsFail is what agents survive. The last two take over from the one that never gets its answer, so one of them must stay.
func agentsFail(faults protocol.Faults) protocol.Survival {
	return protocol.Survival{Faults: faults, Spared: []string{"traveller", "store", "provider"}, StayDown: func(int) int { return 1 }}
}

func init() { unmodified.Note(Family.Name, &Family) } // sweeps are kept of the family as it is here

// The rules of the family.
const (
	Once       = "booked at most once"
	AsApproved = "booked as approved"
	Accounted  = "no booking is lost"
)

var revised = map[string]string{"revisions": "1"}

const agentNames = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"

func network(s protocol.Setting) ([]sim.Rule, error) {
	delay, err := s.Dist("delay")
	lost := sim.Match{Type: answer{}.Type(), Also: func(p *sim.Packet) bool { return p.To >= firstAgent && int(p.To-firstAgent) < s.Int("lost") }}
	return []sim.Rule{sim.Only(lost, sim.Lose("lost")), sim.Delay(delay)}, err
}

// setup says whether the provider has keys, whether agents trust it to, and which fault a twin has.
type setup struct{ keys, trusts, ownKey, anyApproval bool }

func (u setup) nodes(s protocol.Setting) ([]sim.Node, error) {
	if s.N > len(agentNames) {
		return nil, fmt.Errorf("n = %d: must be at most %d", s.N, len(agentNames))
	}
	if s.Float("revisions") > 1 {
		return nil, usererr.Parameter("revisions").Errorf("%s: must be at most 1", s.Text("revisions"))
	}
	changes := []Change{{Do: Approve, Version: approvedVersion}, {Do: Propose, Version: approvedVersion + 1}}[:1+s.Int("revisions")]
	all := []sim.Node{
		travellerNode: {Name: "traveller", New: func() sim.Process { return &traveller{changes, s.Duration("reconcile")} }},
		storeNode:     {Name: "store", New: func() sim.Process { return &store{anyApproval: u.anyApproval} }},
		providerNode:  {Name: "provider", New: func() sim.Process { return &provider{keys: u.keys} }},
	}
	for _, name := range agentNames[:s.N] {
		all = append(all, sim.Node{Name: string(name), New: func() sim.Process { return &agent{turn: s.Duration("turn"), keys: u.trusts, ownKey: u.ownKey} }})
	}
	if s.Lesson != nil {
		return lessonNodes(all), nil
	}
	return all, nil
}
