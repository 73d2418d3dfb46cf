package lesson

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/protocol"
	"fence/fencekit/steps"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// hide removes from a solution what the key hide lists, and says so with the lesson's inputs.
func (s *stage) hide(out *Solution) {
	var hidden []string
	for _, e := range s.hidden {
		if s.hideFact(out, e.value) || s.hideLane(out.Diagram, e.value) || s.hideWords(out.Diagram, e.value) {
			hidden = append(hidden, "“"+e.value+"”")
		} else {
			out.Remarks = append(out.Remarks,
				fmt.Sprintf("Line %[2]d hides %[1]q, but no step contains that text.", e.value, e.line))
		}
	}
	if hidden != nil {
		dropEmptySteps(out.Diagram)
		in := out.Instance
		in.Settings = append(in.Settings, [2]string{label.HiddenKey, strings.Join(hidden, ", ")})
		out.Given = givenParts(in)
	}
}

// hideFact hides the part of the outcome with a name, and reports whether there is one.
func (s *stage) hideFact(out *Solution, name string) bool {
	at := slices.IndexFunc(out.Outcome, func(f protocol.Fact) bool { return s.namesFact(name, f.Name) })
	if at >= 0 {
		out.Outcome[at].Minor = true
	}
	return at >= 0
}

// hideLane removes a process with its steps, states and messages, and reports whether there is one of that name.
func (s *stage) hideLane(d *steps.Diagram, name string) bool {
	lane := slices.IndexFunc(d.Lanes, func(l steps.Lane) bool { return l.Name == s.spelled(name) })
	if lane < 0 {
		return false
	}
	d.Messages = slices.DeleteFunc(d.Messages, func(m steps.Message) bool {
		return m.To == lane || d.Steps[m.Sent].Lane == lane
	})
	d.States = slices.DeleteFunc(d.States, func(state steps.State) bool { return state.Lane == lane })
	for i := range d.Steps {
		if d.Steps[i].Lane == lane {
			d.Steps[i].Words, d.Steps[i].Snapshot = nil, 0
		}
	}
	dropEmptySteps(d)
	dropIfEmpty(d, lane)
	return true
}

// hideWords removes the phrases and messages that contain some words, and reports whether there were any. The words
// may begin with the process that says or sends them. A message may be given as in the text: "sends ack to P2".
func (s *stage) hideWords(d *steps.Diagram, text string) (found bool) {
	who, words := s.subject(text)
	matches := func(step int, phrase string) bool {
		match := (who == "" || d.Who(step) == who) && textutil.Contains(phrase, words)
		found = found || match
		return match
	}
	isHidden := func(m steps.Message) bool {
		if strings.HasPrefix(words, "sends ") {
			return matches(m.Sent, "sends "+m.Words+" to "+d.Lanes[m.To].Name)
		}
		return matches(m.Sent, m.Words)
	}
	hidden := sliceutil.Where(d.Messages, isHidden)
	d.Messages = slices.DeleteFunc(d.Messages, isHidden)
	for _, m := range hidden {
		if followsShown(d, m) {
			mergeIntoPrevious(d, m.Received)
		}
	}
	for i := range d.Steps {
		d.Steps[i].Words = slices.DeleteFunc(d.Steps[i].Words, func(phrase string) bool { return matches(i, phrase) })
	}
	return found
}

// followsShown reports whether a hidden message travels directly behind one that is shown: both leave in one step for
// one process, and arrive in consecutive steps.
func followsShown(d *steps.Diagram, hidden steps.Message) bool {
	return hidden.Received != steps.None && slices.ContainsFunc(d.Messages, func(m steps.Message) bool {
		return m.Sent == hidden.Sent && m.To == hidden.To && m.Received == hidden.Received-1
	})
}

// mergeIntoPrevious moves all that happens in a step to the step before it, which must be of the same process.
func mergeIntoPrevious(d *steps.Diagram, step int) {
	from, into := &d.Steps[step], &d.Steps[step-1]
	into.Words = append(into.Words, from.Words...)
	into.Actions = append(into.Actions, from.Actions...)
	from.Words = nil
	from.Actions = nil
	move := func(use *int) {
		if *use == step {
			*use = step - 1
		}
	}
	for i := range d.Messages {
		move(&d.Messages[i].Sent)
	}
	for i := range d.States {
		move(&d.States[i].From)
		move(&d.States[i].To)
	}
	d.States = slices.DeleteFunc(d.States, func(s steps.State) bool { return s.From == step-1 && s.To == step-1 })
	// A state that was interrupted only between the two steps is now one state.
	lane := into.Lane
	ends := slices.IndexFunc(d.States, func(s steps.State) bool { return s.Lane == lane && s.To == step-1 })
	begins := slices.IndexFunc(d.States, func(s steps.State) bool { return s.Lane == lane && s.From == step-1 })
	if ends >= 0 && begins >= 0 && d.States[ends].Words == d.States[begins].Words {
		d.States[ends].To = d.States[begins].To
		d.States = slices.Delete(d.States, begins, begins+1)
	}
}

// dropEmptySteps removes the steps that show nothing, and renumbers the others.
func dropEmptySteps(d *steps.Diagram) {
	var uses, follows []*int
	for i := range d.Messages {
		uses = append(uses, &d.Messages[i].Sent, &d.Messages[i].Received)
		follows = append(follows, &d.Messages[i].LostAfter)
	}
	for i := range d.States {
		uses = append(uses, &d.States[i].From, &d.States[i].To)
	}
	used := map[int]bool{}
	for _, step := range uses {
		used[*step] = true
	}
	var kept []steps.Step
	number := map[int]int{steps.None: steps.None} // a removed step gets the number of the one before it
	for i, step := range d.Steps {
		if used[i] || len(step.Words) > 0 || step.Snapshot > 0 {
			kept = append(kept, step)
		}
		number[i] = len(kept) - 1
	}
	d.Steps = kept
	for _, step := range slices.Concat(uses, follows) {
		*step = number[*step]
	}
}
