package protocol_test

import (
	"context"
	"fmt"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// here is what every process sends to the first one, which announces how many there are.
type here struct{}

func (here) Type() string { return "here" }

type member struct {
	hasty bool // the twin's fault: it does not wait for all
	heard int
}

func (m *member) Start(env *sim.Env) {
	if env.Self() != 0 {
		env.Send(0, here{})
	}
}

func (m *member) Receive(env *sim.Env, _ sim.NodeID, _ sim.Message) {
	if m.heard++; m.heard == env.Nodes()-1 || m.hasty {
		env.Record(trace.KindAnnounce, trace.N("count", int64(m.heard+1)))
	}
}

func (m *member) Timeout(*sim.Env, string) {}

func members(hasty bool) func(protocol.Setting) ([]sim.Node, error) {
	return func(s protocol.Setting) ([]sim.Node, error) {
		return protocol.Nodes(s.N, func(int) sim.Process { return &member{hasty: hasty} }), nil
	}
}

// complete holds if whoever announces a number has counted all.
func complete(l *trace.Log) audit.Verdict {
	for i, e := range l.Events {
		if e.Kind != trace.KindAnnounce {
			continue
		}
		if count, err := e.Int("count"); err != nil || int(count) != len(l.Actors()) {
			return protocol.Broken([]int{i}, "%s announces %d of %d", e.Actor, count, len(l.Actors()))
		}
		return protocol.Held("%s counts all", e.Actor)
	}
	return protocol.Unknown("nobody announces a number")
}

func census() protocol.Family {
	return protocol.Family{
		Name: "census", Title: "counting who is there",
		Algorithms: []protocol.Algorithm{
			{Name: "patient", Nodes: members(false), Formulas: map[string]protocol.Formula{
				"messages": func(s protocol.Setting) float64 { return float64(s.N - 1) }}},
			{Name: "hasty", Twin: true, Nodes: members(true), Breaks: []string{"complete"}},
		},
		Rules:    []protocol.Rule{{Name: "complete", Judge: complete}},
		Measures: []protocol.Measure{{Name: "messages", Of: protocol.Count(protocol.Sends("here"))}},
	}
}

// A whole family: two algorithms, a rule and a measure. The rest follows.
func Example() {
	f, ctx := census(), context.Background()
	fmt.Println("check:", f.Check(ctx, 20))

	run, _ := f.Run(ctx, "hasty", protocol.Setting{N: 3, Seed: 7})
	fmt.Println(f.Judge(run.Log, true)[0])

	orders, _ := f.Explore(ctx, "patient", protocol.Setting{N: 3}, protocol.ExploreOptions{})
	fmt.Println(orders.Verdicts[0])

	table, _ := f.Costs(ctx, protocol.CostOptions{Algorithms: []string{"patient", "hasty"}, Settings: protocol.Sizes(2, 8)})
	fmt.Println(table)
	// Output:
	// check: <nil>
	// complete: Violated: P1 announces 2 of 3
	// complete: OK: it holds in all 13 states
	// The costs of counting who is there are based on 50 runs
	// algorithm  twin   n  messages  messages_low  messages_high  messages_formula  runs
	// patient    false  2         1             1              1                 1    50
	// patient    false  8         7             7              7                 7    50
	// hasty      true   2         1             1              1                 -    50
	// hasty      true   8         7             7              7                 -    50
}
