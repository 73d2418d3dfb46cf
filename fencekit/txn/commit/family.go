package commit

import (
	"fmt"
	"math"
	"slices"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/pristine"
)

// Family is the family of atomic commitment.
var Family = protocol.Family{
	Name: "commit", Title: "atomic commitment", Notebook: "50-transactions",
	Events: "intent and outcome of one transaction: sites that decide differently, or stay in doubt", Reads: "intent outcome begin end",
	Algorithms: []protocol.Algorithm{
		{Name: "two-phase", Source: "J. Gray, Notes on Data Base Operating Systems, 1978", Nodes: sites(nil), Formulas: threeRounds},
		{Name: "cooperative", Source: "the same, and a site in doubt asks the others", FIFO: true, Formulas: threeRounds,
			Explored: map[string]string{"impatient": "1"}, Nodes: sites(func(env *sim.Env) { env.Broadcast(ask) })},
		{Name: "timeout-aborts", Source: "a site in doubt gives up and aborts", Twin: true, Breaks: []string{Agreement},
			Explored: map[string]string{"impatient": "1"}, Nodes: sites(func(env *sim.Env) { decide(env, abort) })},
		{Name: "timeout-commits", Source: "a site in doubt hopes for the best and commits", Twin: true, Breaks: []string{Agreement},
			Explored: map[string]string{"impatient": "1"}, Nodes: sites(func(env *sim.Env) { decide(env, commit) })},
	},
	Rules: []protocol.Rule{
		{Name: Agreement, Judge: agreement, Compares: []trace.Kind{}}, {Name: Unblocked, Judge: unblocked, Compares: []trace.Kind{}, Final: true},
	},
	Measures: []protocol.Measure{
		{Name: "messages", Meaning: "all messages for one transaction", Of: protocol.Count(protocol.Is(trace.KindSend))},
		{Name: "in_doubt_ms", Meaning: "the longest time from a site's yes to its decision, if all decide", Of: longestDoubt},
		{Name: "blocked", Meaning: "sites that are still in doubt at the end", Of: func(l *trace.Log) float64 { return float64(len(blocked(l))) }},
	},
	Checked: []map[string]string{{"refusing": "1"}, {"fault": "at 9ms crash C; at 12ms crash P1; at 60ms restart C; at 90ms restart P1"}},
	Knobs: []protocol.Knob{
		{Name: "refusing", Default: "0", Meaning: "how many of the last sites vote no"},
		{Name: "timeout", Default: "40ms", Meaning: "how long C waits for votes, and an impatient site for the decision"},
		{Name: "impatient", Default: "100", Meaning: "how many of the first sites act on that timeout, except in two-phase"},
	},
	Sketch: func(l *trace.Log) *trace.Log {
		return protocol.Part(l, func(e *trace.Event) bool { return e.Kind != trace.KindIntent })
	},
}

func init() { pristine.Note(Family.Name, &Family) } // sweeps are kept of the family as it is here

// The rules of the family.
const (
	Agreement = "all commit or none"
	Unblocked = "nobody stays in doubt"
)

// The words of its logs.
const (
	inDoubt   = "in doubt"
	committed = "committed"
	aborted   = "aborted"
)

var threeRounds = map[string]protocol.Formula{"messages": func(s protocol.Setting) float64 { return 3 * float64(s.N) }}

func sites(impatient func(*sim.Env)) func(protocol.Setting) ([]sim.Node, error) {
	return func(s protocol.Setting) ([]sim.Node, error) {
		if s.Int("refusing") > s.N {
			return nil, fmt.Errorf("refusing = %s: must be n = %d at most", s.Text("refusing"), s.N)
		}
		all := protocol.Nodes(s.N, func(i int) sim.Process {
			p := &site{vote: yes, timeout: s.Duration("timeout")}
			if i >= s.N-s.Int("refusing") {
				p.vote = no
			}
			if i < s.Int("impatient") {
				p.impatient = impatient
			}
			return p
		})
		return append(all, sim.Node{Name: "C", New: func() sim.Process { return &coordinator{s.Duration("timeout"), make([]bool, s.N)} }}), nil
	}
}

// agreement holds if nobody commits while another aborts or has voted to.
func agreement(l *trace.Log) audit.Verdict {
	commits := slices.IndexFunc(l.Events, func(e trace.Event) bool { return e.First("is") == committed })
	aborts := slices.IndexFunc(l.Events, func(e trace.Event) bool { return e.First("is") == aborted || e.First("outcome") == string(abort) })
	switch {
	case commits >= 0 && aborts >= 0:
		return protocol.Broken([]int{commits, aborts}, "%s commits and %s aborts", l.Events[commits].Actor, l.Events[aborts].Actor)
	case commits >= 0:
		return protocol.Held("all who decide commit")
	case aborts >= 0:
		return protocol.Held("all who decide abort")
	}
	return protocol.Unknown("nobody decides")
}

func blocked(l *trace.Log) []trace.Period {
	return slices.DeleteFunc(protocol.Spans(l, inDoubt), func(p trace.Period) bool { return !p.Open })
}

func unblocked(l *trace.Log) audit.Verdict {
	if all := blocked(l); len(all) > 0 {
		return protocol.Broken([]int{all[0].Seq}, "%s has voted yes and never learns the decision", all[0].Actor)
	}
	if len(protocol.Spans(l, inDoubt)) == 0 {
		return protocol.Unknown("nobody is in a span %q", inDoubt)
	}
	return protocol.Held("every site that voted yes and is up knows the decision")
}

func longestDoubt(l *trace.Log) float64 {
	var longest time.Duration
	voted := map[string]time.Duration{} // a crash ends a span, and not the doubt
	for _, p := range protocol.Spans(l, inDoubt) {
		if _, before := voted[p.Actor]; !before {
			voted[p.Actor] = p.From
		}
		if longest = max(longest, p.To-voted[p.Actor]); p.Open {
			return math.NaN()
		}
	}
	return longest.Seconds() * 1e3
}
