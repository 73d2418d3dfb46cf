package lesson

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"fence/fencekit/steps"
	"fence/internal/label"
)

// givenParts tells the instance: who takes part, the keys of the file, and the knobs that it or the algorithm's preset
// sets.
func (s *stage) givenParts(solution *steps.Diagram) []string {
	var processes, servers []string
	for _, lane := range solution.Lanes {
		text := lane.Name
		if lane.Note != "" {
			text += " (" + lane.Note + ")"
		}
		if slices.Contains(s.own[:len(s.in.Names)], lane.Name) {
			processes = append(processes, text)
		} else {
			servers = append(servers, text)
		}
	}
	parts := []string{strings.Join(processes, ", ")}
	if servers != nil {
		parts[0] += " with " + strings.Join(servers, ", ")
	}
	for _, e := range slices.Concat(s.given, s.knobs) {
		parts = append(parts, e.key+": "+e.value)
	}
	_, evaluated, _ := s.family.Logged(s.config.Header) // a preset's value may be an expression
	for _, knob := range slices.Sorted(maps.Keys(s.algorithm.Preset)) {
		_, set := s.in.Knobs[knob]
		if value := cmp.Or(evaluated.Knobs[knob], s.algorithm.Preset[knob]); !set && value != "0s" {
			parts = append(parts, s.told(knob)+": "+value)
		}
	}
	if s.in.Assumed != nil {
		parts = append(parts, label.AssumedKey+": "+strings.Join(s.in.Assumed, ", and "))
	}
	return parts
}

// exercise returns what the file gives, as steps without their consequences.
func (s *stage) exercise(solution *steps.Diagram) *steps.Diagram {
	given := slices.Concat([]string{s.family.Name + "/" + s.algorithm.Name}, s.givenParts(solution)[1:])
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
