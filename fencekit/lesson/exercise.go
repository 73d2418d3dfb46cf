package lesson

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"fence/fencekit/steps"
	"fence/internal/label"
	"fence/internal/sliceutil"
)

// instance returns who takes part, the keys of the file, and the knobs that it or the algorithm's preset sets.
func (s *stage) instance(solution *steps.Diagram) *label.Instance {
	in := &label.Instance{}
	for _, lane := range solution.Lanes {
		text := lane.Name
		if lane.Note != "" {
			text += " (" + lane.Note + ")"
		}
		if slices.Contains(s.own[:len(s.in.Names)], lane.Name) {
			in.Processes = append(in.Processes, text)
		} else {
			in.Servers = append(in.Servers, text)
		}
	}
	for _, e := range slices.Concat(s.given, s.knobs) {
		in.Settings = append(in.Settings, [2]string{e.key, e.value})
	}
	_, evaluated, _ := s.family.Logged(s.config.Header) // a preset's value may be an expression
	for _, knob := range slices.Sorted(maps.Keys(s.algorithm.Preset)) {
		_, set := s.in.Knobs[knob]
		if value := cmp.Or(evaluated.Knobs[knob], s.algorithm.Preset[knob]); !set && value != "0s" {
			in.Settings = append(in.Settings, [2]string{s.told(knob), value})
		}
	}
	if s.in.Assumed != nil {
		in.Settings = append(in.Settings, [2]string{label.AssumedKey, strings.Join(s.in.Assumed, ", and ")})
	}
	return in
}

// givenParts formats an instance for [Solution.Given].
func givenParts(in *label.Instance) []string {
	nodes := strings.Join(in.Processes, ", ")
	if in.Servers != nil {
		nodes += " with " + strings.Join(in.Servers, ", ")
	}
	settings := sliceutil.Map(in.Settings, func(s [2]string) string { return s[0] + ": " + s[1] })
	return append([]string{nodes}, settings...)
}

// exercise returns what the file gives, as steps without their consequences.
func (s *stage) exercise(solution *steps.Diagram) *steps.Diagram {
	given := slices.Concat([]string{s.family.Name + "/" + s.algorithm.Name}, givenParts(s.instance(solution))[1:])
	title := cmp.Or(s.question.value, s.in.Question, s.teaching.Question, "What happens?")
	if s.teaching.QuestionDiagram != nil && len(solution.Steps) <= steps.Most {
		if d := s.teaching.QuestionDiagram(solution, s.in); d != nil {
			d.Title, d.Outcome = title, strings.Join(given, "; ")+"."
			return d
		}
	}
	if len(s.steps) > 1 && solution.Messages != nil { // the picture spreads the steps, as if messages arrived between them
		given = append(given, "each step comes as early as it can, before any message that it does not wait for")
	}
	d := &steps.Diagram{Lanes: slices.Clone(solution.Lanes), Stressed: steps.None,
		Title: title, Outcome: strings.Join(given, "; ") + "."}
	for _, e := range s.steps {
		cue, _ := s.cue(e) // it was read before
		if cue.Stops() {   // where the solution ends would give it away
			continue
		}
		who := s.told(cue.Node)
		lane := slices.IndexFunc(d.Lanes, func(l steps.Lane) bool { return l.Name == who })
		words := withoutAnswer(s.told(cue.Text), solution)
		if lane != steps.None {
			words = strings.TrimPrefix(words, who+" ")
		}
		d.Steps = append(d.Steps, steps.Step{Lane: lane, Words: []string{words}})
	}
	return d
}

// withoutAnswer replaces a condition such as "after P3 holds b", which is part of the answer, by the receipt that leads
// to it.
func withoutAnswer(step string, solution *steps.Diagram) string {
	what, condition, _ := strings.Cut(step, " after ")
	who, words, _ := strings.Cut(condition, " ")
	at := find(solution, who, words)
	if words == "" || at == steps.None {
		return step
	}
	for _, m := range solution.Messages {
		if m.Received == at {
			return what + " after " + who + " receives " + firstWord(m) + " from " + solution.Who(m.Sent)
		}
	}
	return step
}
