package lesson

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/graph"
	"fence/fencekit/protocol"
	"fence/fencekit/steps"
	"fence/fencekit/trace"
	"fence/internal/arith"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// diagram returns the steps of a run, with the lesson's names and lanes.
func (s *stage) diagram(explained *trace.Log) *steps.Diagram {
	l := *explained
	l.Header.Actors = s.lanes(explained)
	d := steps.Of(&l)
	if s.teaching.Redraw != nil {
		s.teaching.Redraw(d)
		dropEmptySteps(d)
	}
	for lane := len(d.Lanes) - 1; lane >= 0; lane-- {
		if slices.Contains(s.usual[len(s.in.Names):], d.Lanes[lane].Name) {
			dropIfEmpty(d, lane)
		}
	}
	for i := range d.Lanes {
		d.Lanes[i] = s.lane(d.Lanes[i].Name)
	}
	for i := range d.Steps {
		d.Steps[i].Words = sliceutil.Map(d.Steps[i].Words, s.told)
		for j := range d.Steps[i].Actions {
			a := &d.Steps[i].Actions[j]
			a.Words = s.told(a.Words)
			a.Operands = sliceutil.Map(a.Operands, s.told)
		}
	}
	for i := range d.Messages {
		d.Messages[i].Words = s.told(d.Messages[i].Words)
	}
	for i := range d.States {
		d.States[i].Words = s.told(d.States[i].Words)
	}
	if s.teaching.Graph != nil {
		d.Graph = s.renamed(s.teaching.Graph(explained))
	}
	return d
}

// renamed gives the nodes of a graph the lesson's names. The graph may be nil.
func (s *stage) renamed(g *graph.Graph) *graph.Graph {
	if g == nil {
		return nil
	}
	for i := range g.Nodes {
		g.Nodes[i].Name = s.told(g.Nodes[i].Name)
	}
	return g
}

// byTime makes a diagram one about leases, if there is a lease log.
func (s *stage) byTime(d *steps.Diagram, leases *trace.Log) {
	if leases == nil || len(leases.Events) == 0 {
		return
	}
	d.Leases, d.Messages, d.States = &trace.Log{Header: leases.Header}, nil, nil
	for _, e := range protocol.Part(leases, func(e *trace.Event) bool { return e.Kind != trace.KindNote }).Events { // steps tell those
		e.Fields = sliceutil.Map(e.Fields, func(f trace.Field) trace.Field {
			if f.Key != "lock" { // which may be called as a server is
				f.Value = s.told(f.Value)
			}
			return f
		})
		if e.Actor = s.told(e.Actor); e.Actor == "net" {
			e.Actor = "network" // as its steps call it
		}
		d.Leases.Events = append(d.Leases.Events, e)
	}
	d.Steps = sliceutil.Where(d.Steps, func(step steps.Step) bool { return step.Words != nil })
}

// dropIfEmpty removes a lane that shows nothing, as that of a server whose words all stand on the lanes of its clients.
func dropIfEmpty(d *steps.Diagram, lane int) {
	var uses []*int
	for i := range d.Steps {
		uses = append(uses, &d.Steps[i].Lane)
	}
	for i := range d.Messages {
		uses = append(uses, &d.Messages[i].To)
	}
	for i := range d.States {
		uses = append(uses, &d.States[i].Lane)
	}
	if slices.ContainsFunc(uses, func(use *int) bool { return *use == lane }) {
		return
	}
	for _, use := range uses {
		*use -= arith.One[int](*use > lane)
	}
	d.Lanes = slices.Delete(d.Lanes, lane, lane+1)
}

// lanes returns the nodes from top to bottom: the processes as they are listed, and the nodes that the algorithm adds.
// If all messages go through the added nodes, these are in the middle, where their arrows cross the fewest lanes. If
// the processes also talk to each other, they stay together, below the added nodes.
func (s *stage) lanes(l *trace.Log) []string {
	processes, added := sliceutil.Map(s.in.Listed, protocol.Name), s.usual[len(s.in.Names):]
	betweenProcesses := func(e trace.Event) bool {
		isPeer := func(to string) bool { return to != e.Actor && (to == "all" || slices.Contains(processes, to)) }
		return e.Kind == trace.KindSend && slices.Contains(processes, e.Actor) &&
			(isPeer(e.First("to")) || slices.ContainsFunc(e.Receivers(), isPeer))
	}
	if slices.ContainsFunc(l.Events, betweenProcesses) {
		return slices.Concat(added, processes)
	}
	return slices.Insert(processes, (len(processes)+1)/2, added...)
}

// footer returns the text below the picture. That is the lesson's caption, if it has one and all went as expected.
// Otherwise it is the sentences of the outcome, and a rule that holds. The last sentence names the violated rules, if
// there are any. For an expected violation by a correct algorithm, it becomes "The rule X holds, but not Y".
func (s *stage) footer(out *Solution, sentences []string) string {
	if s.caption != nil && out.Unexpected == nil {
		return strings.Join(sliceutil.Map(s.caption, func(line entry) string { return line.value }), "\n")
	}
	sentences = slices.Clone(sentences)
	violated := sliceutil.Map(s.violated(out), func(v Verdict) string { return "“" + label.Rule(v.Property) + "”" })
	kept := s.highlighted(out.Rules)
	switch {
	case len(violated) == 0 && (kept != "" || out.Rules[0].Outcome == audit.OK):
		sentences = append(sentences, "The rule “"+label.Rule(cmp.Or(kept, out.Rules[0].Property))+"” holds.")
	case kept != "" && !s.algorithm.Twin && out.Unexpected == nil:
		sentences[len(sentences)-1] = "The rule “" + label.Rule(kept) + "” holds, but not " +
			textutil.Join(violated, "or") + "."
	}
	return strings.Join(sentences, " ")
}

// highlighted returns the first of the family's highlighted rules that the algorithm promises and keeps, or "".
func (s *stage) highlighted(rules []Verdict) string {
	for _, name := range s.teaching.Highlights {
		isKept := func(v Verdict) bool { return v.Property == name && v.Promised && v.Outcome == audit.OK }
		if slices.ContainsFunc(rules, isKept) {
			return name
		}
	}
	return ""
}

// lane returns the lane of a node, with the starting state that the lesson gives it.
func (s *stage) lane(node string) steps.Lane {
	lane := steps.Lane{Name: s.told(node)}
	for _, p := range slices.Concat(s.processes, s.servers) {
		if proper(p.name) == lane.Name {
			lane.Note = strings.Join(sliceutil.Map(p.state, func(e entry) string { return e.key + " " + e.written() }), ", ")
		}
	}
	return lane
}

// cost counts the messages that are drawn, and sets the family's measure beside its formula.
func (s *stage) cost(out *Solution, setting protocol.Setting) string {
	text := counted(out.Diagram.Messages, label.MessagesOf(s.family.Name, out.Log.Header.Params))
	measures := s.family.Measures
	at := slices.IndexFunc(measures, func(m protocol.Measure) bool { return m.Name == s.teaching.Cost })
	if at < 0 || !protocol.Ended(out.Log) || math.IsNaN(measures[at].Of(out.Log)) {
		return text
	}
	short := func(x float64) string { return strconv.FormatFloat(math.Round(100*x)/100, 'f', -1, 64) }
	text += fmt.Sprintf(" In the whole run, the number of %s is %s", cmp.Or(measures[at].Label, s.teaching.Cost),
		short(measures[at].Of(out.Log)))
	if formula := s.algorithm.Formulas[s.teaching.Cost]; formula != nil && !math.IsNaN(formula(setting)) {
		written := s.family.FormulaText(s.algorithm, s.teaching.Cost, setting)
		if value := short(formula(setting)); written == "" || written == value {
			text += ". In theory, that number is " + value
		} else {
			text += ". In theory, that number is " + written + ", which here comes to " + value
		}
	}
	return strings.TrimSpace(text) + "."
}

func firstWord(m steps.Message) string {
	first, _, _ := strings.Cut(m.Words, " ")
	return strings.TrimSuffix(first, ":")
}

// counted says how many messages there are of each type. A type goes by the word with which all its arrows begin, if
// that is its own.
func counted(messages []steps.Message, labels label.Messages) string {
	var counts []string
	for _, kind := range sliceutil.Distinct(sliceutil.Map(messages, func(m steps.Message) string { return m.Type })) {
		of := sliceutil.Where(messages, func(m steps.Message) bool { return m.Type == kind })
		first := sliceutil.Distinct(sliceutil.Map(of, func(m steps.Message) string { return firstWord(m) }))
		others := sliceutil.Count(messages, func(m steps.Message) bool { return firstWord(m) == first[0] || m.Type == first[0] }) - len(of)
		if len(first) == 1 && others == 0 && len(first[0]) > 3 && strings.Trim(first[0], "abcdefghijklmnopqrstuvwxyz") == "" {
			kind = first[0]
		}
		if len(of) == len(messages) {
			return fmt.Sprintf("The steps show %s of the type “%s”.",
				textutil.Count(len(of), "message"), labels.Of(kind))
		}
		counts = append(counts, fmt.Sprintf("%s (%d)", labels.Of(kind), len(of)))
	}
	if counts == nil {
		return ""
	}
	return fmt.Sprintf("The steps show %d messages of these types: %s.", len(messages), strings.Join(counts, ", "))
}
