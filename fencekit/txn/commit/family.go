package commit

import (
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/unmodified"
)

// Family is the family of atomic commitment.
var Family = protocol.Family{
	Name: "commit", Title: "atomic commitment", Notebook: "53-commit",
	Events: "intent and outcome of one transaction: sites that decide differently, or stay in doubt", Reads: "intent outcome begin end",
	Algorithms: algorithms,
	Rules: []protocol.Rule{
		{Name: Agreement, Judge: agreement, Compares: []trace.Kind{}},
		{Name: Unblocked, Waiting: true, Judge: unblocked, Compares: []trace.Kind{}, Final: true},
		{Name: Validity, Judge: validity, Compares: []trace.Kind{}, Final: true}, // final, since it needs the whole log
	},
	Measures: []protocol.Measure{
		{Name: "messages", Label: "messages per transaction", Meaning: "messages per transaction",
			Of: protocol.Count(protocol.Is(trace.KindSend))},
		{Name: "in_doubt_ms", Label: "longest time in doubt",
			Meaning: "the longest time from a site's yes to its decision, if all decide", Of: longestDoubt},
		{Name: "blocked", Label: "blocked sites per run", Trouble: true,
			Meaning: "sites that are still in doubt at the end",
			Of:      func(l *trace.Log) float64 { return float64(len(blocked(l))) }},
	},
	Checked: []map[string]string{{"refusing": "1"}},
	Knobs: []protocol.Knob{
		{Name: "refusing", Label: "sites that vote no", Default: "0",
			Meaning: "how many sites vote no, counted from the last site"},
		{Name: "timeout", Label: "timeout", Default: "40ms",
			Meaning: "how long the coordinator C waits for votes or acknowledgements. " +
				"An impatient site waits equally long for the decision"},
		{Name: "impatient", Label: "impatient sites", Default: "100",
			Meaning: "how many sites, counted from the first, act when their timeout " +
				"expires; ignored by two-phase and two-phase-resend"},
	},
	Sketch: func(l *trace.Log) *trace.Log {
		return protocol.Part(l, func(e *trace.Event) bool { return e.Kind != trace.KindIntent })
	},

	Question: costQuestion, Teaching: teaching,
}

func init() { Family.Register() }

func init() { unmodified.Note(Family.Name, &Family) } // sweeps are kept of the family as it is here

// The rules of the family.
const (
	Agreement = "all commit or none"
	Unblocked = "nobody stays in doubt"
	Validity  = "the votes decide"
)

// The words of its logs.
const (
	inDoubt   = "in doubt"
	committed = "committed"
	aborted   = "aborted"
)

var algorithms = []protocol.Algorithm{
	{Name: "two-phase", Source: "Two-phase commit: a coordinator collects votes, then sends its decision once. " +
		"See J. Gray, Notes on Data Base Operating Systems, 1978. This version omits acknowledgements and resending",
		Nodes: twoPhase(nil), Formulas: rounds(3), Survives: blocking(protocol.Crash | protocol.Restart | protocol.Duplicates),
		Written: formulaTexts("3n")},
	{Name: "two-phase-resend", Source: "Two-phase commit with acknowledgements: " +
		"resends the decision until every site has acknowledged it. See J. Gray, 1978", Repeats: true,
		Nodes: resending, Formulas: rounds(4), Survives: blocking(protocol.AllFaults), Written: formulaTexts("4n")},
	{Name: "cooperative", Source: "Two-phase commit with cooperative termination: " +
		"a site in doubt asks the others until one knows the decision", FIFO: true, Repeats: true,
		Explored: oneImpatient, Nodes: twoPhase(askAll), Formulas: rounds(3), Survives: blocking(protocol.AllFaults),
		Written: formulaTexts("3n")},
	{Name: "timeout-aborts", Source: "Two-phase commit with abort on timeout: " +
		"a site in doubt aborts without knowing the decision", Twin: true, Breaks: []string{Agreement},
		Explored: oneImpatient, Nodes: twoPhase(giveUp)},
	{Name: "timeout-commits", Source: "Two-phase commit with commit on timeout: " +
		"a site in doubt commits without knowing the decision", Twin: true, Breaks: []string{Agreement, Validity},
		Explored: oneImpatient, Nodes: twoPhase(hope)},
}

var oneImpatient = map[string]string{"impatient": "1"}

// blocking is the survival of a protocol that waits for as long as a node that it needs is down.
func blocking(faults protocol.Faults) protocol.Survival {
	return protocol.Survival{Faults: faults, StayDown: func(int) int { return 0 },
		Variants: []map[string]string{nil, {"refusing": "1"}, {"timeout": "12ms"}}}
}

func rounds(k float64) map[string]protocol.Formula {
	return map[string]protocol.Formula{"messages": func(s protocol.Setting) float64 { return k * float64(s.N) }}
}

func twoPhase(impatient func(*site, Env)) func(protocol.Setting) ([]sim.Node, error) {
	return func(s protocol.Setting) ([]sim.Node, error) {
		return nodesFrom(0, s, func(int) Process { return newCoordinator(s) }, func(i, _ int) Process {
			if i >= s.Int("impatient") {
				return &site{}
			}
			return &site{timeout: s.Duration("timeout"), impatient: impatient}
		})
	}
}

func resending(s protocol.Setting) ([]sim.Node, error) {
	return nodesFrom(0, s, func(n int) Process { return &resender{*newCoordinator(s), make([]bool, n)} },
		func(int, int) Process { return &acknowledger{} })
}
