package episode

import (
	"cmp"
	"slices"

	"fence/fencekit/steps"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// The limits of a picture. A run that fits as a whole may have more arrows, since none of its steps lacks its cause.
const (
	mostArrows        = 12
	mostArrowsOfWhole = 14
	mostLabels        = 10
	mostKeys          = 12
	mostSteps         = 32
)

// selection holds the state of choosing a part of a diagram. Its numbers are indices of steps.
type selection struct {
	d      *steps.Diagram
	from   int
	keys   []int
	sends  []int // the keys whose messages are the evidence
	hidden []string
}

// choose returns the part of a diagram that shows an episode. It modifies d.
func choose(d *steps.Diagram, ep episode, l *trace.Log, hidden []string) *steps.Diagram {
	s := &selection{d: d, hidden: hidden}
	d.Stressed = ep.findDecisiveStep(d)
	for _, event := range last(ep.keys, mostKeys) {
		step := max(d.StepOf(event), 0)
		s.keys = append(s.keys, step)
		if kind := l.Events[event].Kind; kind == trace.KindSend || kind == trace.KindRequest && ep.isViolation() {
			s.sends = append(s.sends, step)
		}
	}
	if len(s.keys) == 0 { // show how the run begins
		s.keys = first(sliceutil.UpTo(len(d.Steps)), mostKeys)
	}
	s.keys = append(s.keys, max(d.Stressed, 0))
	end := slices.Max(s.keys) + 1
	endsAtKey := ep.isViolation() && !ep.final
	if ep.final {
		end += mostArrows
	}
	if endsAtKey || !s.fits() {
		d.Cut(end)
	}
	var messages []int
	if s.fits() {
		messages = s.messages(func(m steps.Message) bool {
			if endsAtKey {
				return s.matters(m)
			}
			return ep.final || !isInFlight(m)
		})
	} else {
		messages = s.chooseMessages()
	}
	return s.diagram(s.chooseSteps(messages), messages)
}

// messages returns the indices of the messages that match and are not hidden.
func (s *selection) messages(match func(steps.Message) bool) []int {
	return sliceutil.Where(sliceutil.UpTo(len(s.d.Messages)), func(i int) bool {
		return !slices.Contains(s.hidden, s.d.Messages[i].Type) && match(s.d.Messages[i])
	})
}

// fits reports whether the whole diagram fits into a picture.
func (s *selection) fits() bool {
	arrows := s.messages(func(steps.Message) bool { return true })
	return len(s.d.Steps) <= mostSteps && len(arrows) <= mostArrowsOfWhole
}

func isInFlight(m steps.Message) bool { return m.Received == steps.None && m.Lost == "" }

// matters reports whether a message can have had an effect on a key step, by arriving or by failing to.
func (s *selection) matters(m steps.Message) bool {
	if slices.Contains(s.sends, m.Sent) {
		return true
	}
	if m.Received == steps.None {
		return slices.ContainsFunc(s.keys, func(key int) bool {
			return key > m.Sent && (m.Lost != "" || s.d.Steps[key].Lane == m.To)
		})
	}
	return s.isMain(m.To) || slices.ContainsFunc(s.d.Messages, func(next steps.Message) bool {
		return next.Sent >= m.Received && s.d.Steps[next.Sent].Lane == m.To
	})
}

// causes returns the last few messages that led to each key step, the nearest first.
func (s *selection) causes() (messages []int) {
	const hops = 6
	front := s.keys
	for range hops {
		found := s.messages(func(m steps.Message) bool { return slices.Contains(front, m.Received) })
		messages = append(messages, found...)
		front = sliceutil.Map(found, func(i int) int { return s.d.Messages[i].Sent })
	}
	return messages
}

// findUnanswered returns the last messages that the marked process sent in vain, if its step is caused by a timer.
func (s *selection) findUnanswered() []int {
	marked := s.d.Stressed
	if marked == steps.None || len(s.messages(func(m steps.Message) bool { return m.Received == marked })) > 0 {
		return nil
	}
	sent := s.messages(func(m steps.Message) bool {
		return m.Sent < marked && m.Received == steps.None && s.d.Steps[m.Sent].Lane == s.d.Steps[marked].Lane
	})
	return sliceutil.Where(sent, func(i int) bool { return s.d.Messages[i].Sent == s.d.Messages[sent[len(sent)-1]].Sent })
}

// losses returns the lost messages of the key steps, and the messages of those steps with their lost replies.
func (s *selection) losses() (messages []int) {
	for _, i := range s.messages(func(m steps.Message) bool { return slices.Contains(s.keys, m.Sent) }) {
		m := s.d.Messages[i]
		replies := s.messages(func(reply steps.Message) bool { return reply.Sent == m.Received && reply.Lost != "" })
		if len(replies) > 0 || m.Lost != "" && s.matters(m) {
			messages = slices.Concat(messages, []int{i}, replies)
		}
	}
	return messages
}

// crossesCut reports whether a message is sent on one side of a snapshot's cut, and not received on that side.
func (s *selection) crossesCut(m steps.Message) bool {
	hasSaved := func(lane, step int) bool {
		return slices.ContainsFunc(s.keys, func(key int) bool {
			return s.d.Steps[key].Snapshot > 0 && s.d.Steps[key].Lane == lane && (key <= step || step == steps.None)
		})
	}
	return hasSaved(s.d.Steps[m.Sent].Lane, m.Sent) != hasSaved(m.To, m.Received)
}

// faults returns the last step of the network before the episode, and the changes of state since then, if the
// episode loses a message to a partition or has a later step of the network.
func (s *selection) faults(messages []int) (chosen []int) {
	if !slices.ContainsFunc(messages, func(i int) bool { return s.d.Messages[i].Lost == "partition" }) &&
		!slices.ContainsFunc(s.d.Steps[s.from:], func(step steps.Step) bool { return step.Lane == steps.None }) {
		return nil
	}
	for step := range s.from {
		changes := func(state steps.State) bool { return state.From == step }
		if s.d.Steps[step].Lane == steps.None {
			chosen = []int{step}
		} else if chosen != nil && slices.ContainsFunc(s.d.States, changes) {
			chosen = append(chosen, step)
		}
	}
	return chosen
}

// isMain reports whether a lane has a key step.
func (s *selection) isMain(lane int) bool {
	return slices.ContainsFunc(s.keys, func(step int) bool { return s.d.Steps[step].Lane == lane })
}

// distance returns how far a step is from the nearest key step.
func (s *selection) distance(step int) int {
	return slices.Min(sliceutil.Map(s.keys, func(key int) int { return max(key-step, step-key) }))
}

// chooseMessages returns the messages to draw, and sets the first step of the episode. After the causes it takes only
// whole groups, so that a picture does not show some replies of a round and hide the others.
func (s *selection) chooseMessages() []int {
	evidence := s.messages(func(m steps.Message) bool {
		isLate := isInFlight(m) && slices.Contains(s.keys, m.Sent) && s.matters(m)
		return isLate || s.crossesCut(m)
	})
	causes := sliceutil.Distinct(s.causes())
	lostWithCauses := s.messages(func(m steps.Message) bool {
		return m.Lost != "" && slices.ContainsFunc(causes, func(i int) bool { return s.d.Messages[i].Sent == m.Sent })
	})
	chosen := slices.Concat(first(causes, mostArrows/2), evidence, s.findUnanswered(), s.losses(), causes,
		lostWithCauses)
	chosen = first(sliceutil.Distinct(chosen), mostArrows)
	senders := sliceutil.Map(chosen, func(i int) int { return s.d.Messages[i].Sent })
	s.from = slices.Min(slices.Concat(s.keys, senders))
	for _, isInGroup := range []func(steps.Message) bool{
		func(m steps.Message) bool { return slices.Contains(s.keys, m.Sent) && s.isMain(m.To) },
		func(m steps.Message) bool { return s.isMain(s.d.Steps[m.Sent].Lane) && s.isMain(m.To) },
	} {
		group := s.messages(func(m steps.Message) bool {
			return m.Sent >= s.from && m.Received != steps.None && isInGroup(m)
		})
		more := sliceutil.Distinct(slices.Concat(chosen, group))
		if len(more) > mostArrows {
			break
		}
		chosen = more
	}
	chosen = s.withTriggers(chosen)
	slices.Sort(chosen)
	return chosen
}

// withTriggers adds the message that each sender reacts to, as far as there is room.
func (s *selection) withTriggers(chosen []int) []int {
	senders := sliceutil.Map(chosen, func(i int) int { return s.d.Messages[i].Sent })
	triggers := s.messages(func(m steps.Message) bool { return m.Sent >= s.from && slices.Contains(senders, m.Received) })
	return first(sliceutil.Distinct(slices.Concat(chosen, triggers)), mostArrowsOfWhole)
}

// chooseSteps returns the key steps, the ends of the messages, and the nearest steps on their lanes that change a
// state or receive nothing.
func (s *selection) chooseSteps(messages []int) []int {
	chosen, lanes := slices.Concat(s.keys, s.faults(messages)), map[int]bool{steps.None: true}
	for _, i := range messages {
		m := s.d.Messages[i]
		chosen, lanes[m.To] = append(chosen, m.Sent, max(m.Sent, m.Received)), true
	}
	chosen = sliceutil.Distinct(chosen)
	for _, step := range chosen {
		lanes[s.d.Steps[step].Lane] = true
	}
	dull := map[int]bool{}
	for _, m := range s.d.Messages {
		dull[m.Received], dull[m.Sent] = true, true
	}
	for _, state := range s.d.States {
		dull[state.From], dull[state.To] = false, false
	}
	var others []int
	for step := s.from; step < len(s.d.Steps); step++ {
		if lanes[s.d.Steps[step].Lane] && !dull[step] && !slices.Contains(chosen, step) {
			others = append(others, step)
		}
	}
	slices.SortStableFunc(others, func(a, b int) int { return cmp.Compare(s.distance(a), s.distance(b)) })
	chosen = append(chosen, others[:min(len(others), max(mostSteps-len(chosen), 0))]...)
	slices.Sort(chosen)
	return chosen
}

// diagram returns a diagram of some steps and messages, both in order. A bar that lacks the step at one of its ends
// gets shorter, so that no two bars overlap that did not.
func (s *selection) diagram(kept, messages []int) *steps.Diagram {
	out := &steps.Diagram{Lanes: s.d.Lanes, Stressed: slices.Index(kept, s.d.Stressed)}
	atOrBefore := func(step int) int { return sliceutil.Count(kept, func(k int) bool { return k <= step }) - 1 }
	for _, i := range kept {
		step := s.d.Steps[i]
		isInCut := func(k int) bool { return s.d.Steps[k].Snapshot == step.Snapshot }
		if sliceutil.Count(kept, isInCut) < len(s.d.Lanes) { // a cut needs all lanes
			step.Snapshot = 0
		}
		out.Steps = append(out.Steps, step)
	}
	for _, i := range messages {
		m := s.d.Messages[i]
		m.Sent = atOrBefore(m.Sent)
		m.Received, m.LostAfter = atOrBefore(m.Received), atOrBefore(m.LostAfter)
		out.Messages = append(out.Messages, m)
	}
	for _, state := range s.d.States {
		from, to := atOrBefore(state.From-1)+1, atOrBefore(state.To)
		if state.From < kept[0] {
			from = steps.None
		}
		if state.To == steps.None || state.To > kept[len(kept)-1] {
			to = len(kept)
		}
		if from >= to {
			continue
		}
		if to == len(kept) {
			to = steps.None
		}
		state.From, state.To = from, to
		out.States = append(out.States, state)
	}
	return out
}
