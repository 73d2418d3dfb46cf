package ordering

import (
	"fmt"
	"math"
	"slices"
	"time"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/unmodified"
	"fence/internal/usererr"
)

// Family is the family of ways in which consumers keep the changes of an entity in order.
var Family = protocol.Family{
	Name: "ordering", Title: "per-entity event ordering", Notebook: "11-order-o17",
	Events: "event-applied, event-dropped and queue: conflicting payloads, stuck versions, " +
		"and everything that the versions family finds",
	Reads: "event-applied event-dropped refused queue", Reject: reject,
	Sketch: func(l *trace.Log) *trace.Log {
		return protocol.Part(l, func(e *trace.Event) bool { return e.Kind != trace.KindTimer })
	},
	Algorithms: []protocol.Algorithm{
		{Name: "gap-buffer", Source: "Resequencer: buffers a version until all earlier ones have arrived, " +
			"and assumes that the broker loses none. See G. Hohpe and B. Woolf, Enterprise Integration Patterns, 2003",
			Survives: consumersBear(protocol.Duplicates), Nodes: withBuffer(buffered{}), Formulas: costs(1),
			Written: formulaTexts("delay")},
		{Name: "gap-buffer-replay", Source: "Resequencer with replay: buffers versions that arrive early, " +
			"and asks for the missing ones", Timed: true, Endures: map[string]string{"loss": "0.1", "room": "1"},
			Survives: consumersBear(protocol.AllFaults), Nodes: withBuffer(buffered{recovery: replays}), Formulas: costs(1),
			Written: formulaTexts("delay")},
		{Name: "gap-buffer-read",
			Source: "Resequencer with state transfer: asks for the whole state when a version is missing", Timed: true,
			Endures: map[string]string{"loss": "0.1"}, Survives: consumersBear(protocol.AllFaults),
			Nodes: withBuffer(buffered{recovery: reads}), Formulas: costs(1), Written: formulaTexts("delay")},
		{Name: "snapshots", Source: "Event-carried state transfer: each change carries the whole state, " +
			"and the newest version wins", Breaks: []string{NoGap},
			Survives: consumersBear(protocol.AllFaults), Nodes: withBuffer(buffered{snapshots: true}), Formulas: costs(1),
			Written: formulaTexts("delay")},
		{Name: "partitions", Source: "Partitioning by key: all changes of an entity go through one ordered " +
			"partition, so consumers need no buffer", FIFO: true,
			Survives: consumersBear(protocol.Duplicates), Nodes: withPartitions(byEntity), Formulas: costs(2),
			Written: formulaTexts("2·delay")},
		{Name: "arrival-order", Source: "Arrival order: applies every version as it arrives",
			Twin: true, Breaks: []string{Forward}, Nodes: withComparison(always, 0)},
		{Name: "position-must-grow", Source: "High-water mark: drops any version that is not above the last one " +
			"applied, as if it were a duplicate", Twin: true,
			Breaks: []string{NoneLost, NoGap}, Nodes: withComparison(byPosition, 0)},
		{Name: "last-writer-wins", Source: "Last writer wins: keeps the change with the latest timestamp, " +
			"but one of the publisher's two clocks is 20 ms behind", Twin: true, Timed: true,
			Breaks: []string{Forward, NoneLost}, Nodes: withComparison(byStamp, 20*time.Millisecond)},
		{Name: "two-authorities", Source: "Resequencer with two writers: a consumer cancels a paid order under a " +
			"version number that the publisher also uses", Twin: true,
			Breaks: []string{OnePayload, NoneWaits}, Nodes: withBuffer(buffered{invents: true})},
		{Name: "wrong-key", Source: "Partitioning by the wrong key: spreads an entity's changes over several " +
			"partitions, so they can arrive out of order", Twin: true, FIFO: true,
			Breaks: []string{NoneLost, NoGap}, Nodes: withPartitions(byVersion)},
	},
	Rules: []protocol.Rule{
		audited(Forward), audited(NoGap), audited(Once), audited(NoneLost),
		{Name: OnePayload, Judge: onePayload, Compares: []trace.Kind{}},
		{Name: NoneWaits, Waiting: true, Judge: noneWaits, Compares: []trace.Kind{}, Final: true},
	},
	Measures: []protocol.Measure{
		{Name: "age_ms", Label: "age when applied",
			Meaning: "the time from first sending a version to applying it; the formula is for a constant delay",
			Of:      age},
		{Name: "most_waiting", Label: "peak versions buffered", Trouble: true,
			Meaning: "the most versions that wait at one consumer", Of: mostWaiting},
		{Name: "messages_per_version", Label: "messages per version",
			Meaning: "messages for each version that is applied",
			Of:      protocol.Per(protocol.Is(trace.KindSend), protocol.Is(trace.KindEventApplied))},
	},
	Knobs: []protocol.Knob{
		{Name: "sent", Label: "versions sent", Default: "1,2,3,2",
			Meaning: "the versions of each entity, in sending order; a repeated version is a retry"},
		{Name: "every", Label: "time between versions", Default: "2ms",
			Meaning: "the time between sending two versions"},
		{Name: "entities", Label: "entities", Default: "2", Explored: "1",
			Meaning: "how many entities there are, each with versions of its own"},
		{Name: "room", Label: "buffer size", Default: "64",
			Meaning: "the maximum number of versions of one entity that a consumer buffers"},
		{Name: "patience", Label: "patience", Default: "20ms",
			Meaning: "how long a consumer waits for a missing version before it asks for it"},
	},

	Question: costQuestion, Teaching: teaching, Prevents: prevents,
}

func init() { Family.Register() }

// consumersBear spares the authority and the broker.
func consumersBear(faults protocol.Faults) protocol.Survival {
	return protocol.Survival{Faults: faults, Spared: []string{"P1", "B"}}
}

func init() { unmodified.Note(Family.Name, &Family) } // sweeps are kept of the family as it is here

// maxEntities bounds the tables that each consumer allocates before the run begins.
const maxEntities = 100_000_000

// nodes returns the authority P1 and the consumers that create makes, by the number of entities.
func nodes(s protocol.Setting, a authority, create func(entities int) sim.Process) ([]sim.Node, error) {
	var err error
	if a.versions, err = versionsOf(s); err != nil {
		return nil, err
	}
	a.entities, a.consumers, a.every = s.Int("entities"), s.N-1, s.Duration("every")
	switch {
	case s.N < 2:
		return nil, fmt.Errorf("n = %d: must be 2 or more: the authority and a consumer", s.N)
	case a.entities < 1:
		return nil, usererr.Parameter("entities").Errorf("0: must be 1 or more")
	case a.entities > maxEntities:
		return nil, usererr.Parameter("entities").Errorf("%d: must be at most %d", a.entities, maxEntities)
	case s.Int("room") < 1:
		return nil, usererr.Parameter("room").Errorf("0: must be 1 or more")
	case s.Duration("patience") == 0:
		return nil, usererr.Parameter("patience").Errorf("0s: must be above 0")
	}
	return protocol.Nodes(s.N, func(i int) sim.Process {
		if i == 0 {
			first := a
			if s.Lesson != nil {
				return lessonProcess{&first}
			}
			return &first
		}
		return create(a.entities)
	}), nil
}

// withBuffer returns consumers like one.
func withBuffer(like buffered) func(protocol.Setting) ([]sim.Node, error) {
	return func(s protocol.Setting) ([]sim.Node, error) {
		return nodes(s, authority{}, func(entities int) sim.Process {
			b := like
			b.patience = s.Duration("patience")
			b.orders = slices.Repeat([]Buffer[string]{{Snapshots: b.snapshots, Room: s.Int("room")}}, entities)
			return &b
		})
	}
}

func withComparison(wins comparison, behind time.Duration) func(protocol.Setting) ([]sim.Node, error) {
	return func(s protocol.Setting) ([]sim.Node, error) {
		return nodes(s, authority{behind: behind}, func(entities int) sim.Process {
			return &comparing{wins: wins, last: make([]update, entities)}
		})
	}
}

// withPartitions returns consumers behind a broker, whose partitions are B1 and B2.
func withPartitions(key func(update) int) func(protocol.Setting) ([]sim.Node, error) {
	return func(s protocol.Setting) ([]sim.Node, error) {
		all, err := nodes(s, authority{partition: key}, func(entities int) sim.Process {
			return &comparing{wins: byPosition, last: make([]update, entities)}
		})
		for i := range partitions {
			all = append(all, sim.Node{Name: fmt.Sprintf("B%d", i+1), New: func() sim.Process { return partition{s.N - 1} }})
		}
		return all, err
	}
}

// costs are the formulas where a version takes so many messages one after the other, all equally long, and none is sent before its
// predecessor.
func costs(hops float64) map[string]protocol.Formula {
	return map[string]protocol.Formula{"age_ms": func(s protocol.Setting) float64 {
		d, err := s.Dist("delay")
		if err != nil || d.Min() != d.Max() || !inOrder(s) {
			return math.NaN()
		}
		return hops * d.Min().Seconds() * 1e3
	}}
}

func inOrder(s protocol.Setting) bool {
	versions, err := versionsOf(s)
	highest := int64(0)
	for _, v := range versions {
		if v > highest+1 {
			return false
		}
		highest = max(highest, v)
	}
	return err == nil
}
