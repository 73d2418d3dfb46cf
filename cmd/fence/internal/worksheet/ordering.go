package worksheet

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/steps"
	"fence/internal/action"
	"fence/internal/sliceutil"
)

// VectorClocks is the one topic that is a scenario, and so has no FAMILY/ALGORITHM name.
const VectorClocks = "vector-clocks"

// event is a step of a scenario.
type event struct {
	name, process string
	isReceipt     bool
}

// drawVectorClocks draws ten events on three processes: four messages and two local events.
func drawVectorClocks(d *dice) draft {
	type message struct{ name, to string }
	var (
		processes = processNames(3)
		lines     = map[string][]string{} // by process; %s is the place of the event's name
		inFlight  []message
		sent      int
	)
	for todo := []string{"send", "send", "send", "send", "local", "local"}; len(todo) > 0; {
		at := d.between(0, len(todo)-1)
		kind, who, line := todo[at], pick(d, processes), "{local: %s}"
		todo = slices.Delete(todo, at, at+1)
		switch kind {
		case "send":
			sent++
			m := message{fmt.Sprint("m", sent), pick(d, without(processes, who))}
			inFlight, todo = append(inFlight, m), append(todo, "recv")
			line = "{send: %s, message: " + m.name + ", to: " + m.to + "}"
		case "recv":
			who, line = inFlight[0].to, "{recv: %s, message: "+inFlight[0].name+"}"
			inFlight = inFlight[1:]
		}
		lines[who] = append(lines[who], line)
	}
	// Events are named process by process, so the alphabet says nothing about their order.
	var events []event
	file := "nodes: [" + commas(processes) + "]\nprocesses:\n"
	for _, who := range processes {
		if lines[who] == nil {
			return drawVectorClocks(d)
		}
		file += "  " + who + ":\n"
		for _, line := range lines[who] {
			e := event{string(rune('a' + len(events))), who, strings.HasPrefix(line, "{recv")}
			events = append(events, e)
			file += "    - " + fmt.Sprintf(line, e.name) + "\n"
		}
	}
	rules := []string{
		"Each process performs its events in the order shown. All clocks start at 0.",
		"Every event (local, send or receive) adds 1 to the Lamport clock of its process, and to the process's own " +
			"entry in its vector. A message carries the timestamps of its send event.",
		"A receive event first takes the maximum with the message's timestamps, and then adds 1.",
	}
	pairs := shuffled(d, pairsAcrossProcesses(events))[:3]
	return draft{file, rules, func(s *solved) []question { return askVectorClocks(s, events, pairs) }}
}

func pairsAcrossProcesses(events []event) (pairs [][2]string) {
	for i, a := range events {
		for _, b := range events[i+1:] {
			if a.process != b.process {
				pairs = append(pairs, [2]string{a.name, b.name})
			}
		}
	}
	return pairs
}

// askVectorClocks requires that some event knows of all processes, and that the pairs are neither all ordered nor all
// concurrent.
func askVectorClocks(s *solved, events []event, pairs [][2]string) []question {
	index := func(name string) int {
		i, _ := s.order.Find(name)
		return i
	}
	stepOf := func(name string) int { return s.Diagram.StepOf(index(name)) }
	lamport := func(e event) uint64 { return s.order.Lamport()[index(e.name)] }
	var vectors, lamports, relations []question
	for i, e := range events {
		if !e.isReceipt {
			continue
		}
		at := []int{stepOf(e.name)}
		vectors = append(vectors, question{label: "vector of " + e.name, form: vector, steps: at,
			answer: s.order.Vectors()[index(e.name)].String()})
		own := uint64(0)
		if i > 0 && events[i-1].process == e.process {
			own = lamport(events[i-1])
		}
		m := s.Diagram.Messages[slices.IndexFunc(s.Diagram.Messages, func(m steps.Message) bool {
			return m.Received == at[0]
		})]
		send := events[slices.IndexFunc(events, func(e event) bool { return stepOf(e.name) == m.Sent })]
		reason := fmt.Sprintf("%s's clock was %d, and the message from %s carries %d: max(%[2]d, %[4]d) + 1",
			e.process, own, send.name, lamport(send))
		lamports = append(lamports, question{label: "Lamport timestamp of " + e.name, form: lamportStamp(e.process),
			steps: at, answer: strconv.FormatUint(lamport(e), 10), reason: reason})
	}
	for _, pair := range pairs {
		a, b := pair[0], pair[1]
		q := question{label: "order of " + a + " and " + b, form: relation(a, b), answer: concurrent,
			steps: []int{stepOf(a), stepOf(b)}}
		comparison := "each vector has an entry that is larger than in the other"
		if s.order.HappenedBefore(index(a), index(b)) {
			q.answer = a + " -> " + b
			comparison = fmt.Sprintf("every entry of %s's vector is at most that of %s's", a, b)
		} else if s.order.HappenedBefore(index(b), index(a)) {
			q.answer = b + " -> " + a
			comparison = fmt.Sprintf("every entry of %s's vector is at most that of %s's", b, a)
		}
		all := s.order.Vectors()
		q.reason = fmt.Sprintf("%s has %v and %s has %v: %s", a, all[index(a)], b, all[index(b)], comparison)
		relations = append(relations, q)
	}
	knowsAll := slices.ContainsFunc(vectors, func(q question) bool { return !strings.Contains(q.answer, "0") })
	unordered := sliceutil.Count(relations, func(q question) bool { return q.answer == concurrent })
	if !knowsAll || unordered == 0 || unordered == len(relations) {
		return nil
	}
	return slices.Concat(vectors, lamports, relations)
}

// drawCausal draws four multicasts among three processes, and the order in which their copies arrive.
func drawCausal(d *dice) draft {
	processes, messages := processNames(3), []string{"m1", "m2", "m3", "m4"}
	var lines, inFlight []string
	for sent := 0; sent < len(messages) || len(inFlight) > 0; {
		if sent < len(messages) && (len(inFlight) == 0 || d.oneIn(3)) {
			who := pick(d, processes)
			lines = append(lines, who+" multicasts "+messages[sent])
			for _, to := range without(processes, who) {
				inFlight = append(inFlight, to+" receives "+messages[sent])
			}
			sent++
			continue
		}
		receipt := pick(d, inFlight)
		lines, inFlight = append(lines, receipt), without(inFlight, receipt)
	}
	rules := []string{
		"The steps happen in the order shown. \"Receives\" means that the network hands over the message; the " +
			"process may deliver it later.",
		"Vectors start at [0,0,0]. To multicast, a process adds 1 to its own entry, stamps the message with its " +
			"vector, and delivers the message to itself at once.",
		"A received message is held back until all messages that causally precede it have been delivered, and no " +
			"longer. Delivering it adds 1 to the sender's entry only.",
	}
	file := "processes: [" + commas(processes) + "]\n" + stepsKey(lines...)
	return draft{file, rules, func(s *solved) []question { return askCausal(s, processes, messages) }}
}

// askCausal requires a message that is held back for another sender's message, which FIFO order would not do.
func askCausal(s *solved, processes, messages []string) []question {
	var stamps, held, orders []question
	for _, name := range messages {
		m := s.copiesOf(name)[0]
		stamps = append(stamps, question{label: "vector of " + name, form: vector, answer: s.payload(m),
			steps: []int{m.Sent}})
	}
	beyondFIFO := false
	for _, who := range processes {
		holds := listQuestion(who+" holds back", messageSet)
		for _, name := range messages {
			for _, m := range s.copiesOf(name) {
				if s.receiver(m) == who {
					isHeld := s.does(m.Received, action.Hold, name)
					holds.consider(name, isHeld, m.Received)
					holds.steps = append(holds.steps, m.Received)
					beyondFIFO = beyondFIFO || isHeld && !s.does(m.Received, action.Hold, s.sender(m))
				}
			}
		}
		order := listQuestion(who+" delivers", messageOrder)
		for _, name := range strings.Split(s.fact(who+" delivers"), ", ") {
			order.consider(name, true, s.stepsDoing(who, action.Deliver, name)...)
		}
		if releasesConcurrent(s, order) {
			return nil
		}
		held, orders = append(held, holds), append(orders, order)
	}
	if !beyondFIFO {
		return nil
	}
	return slices.Concat(stamps[1:], held, orders)
}

// releasesConcurrent reports whether one step delivers two concurrent messages, which could go in either order.
func releasesConcurrent(s *solved, order question) bool {
	names := strings.Split(order.answer, ", ")
	for i := 1; i < len(names); i++ {
		if order.steps[i-1] != order.steps[i] {
			continue
		}
		earlier, later := s.payload(s.copiesOf(names[i-1])[0]), s.payload(s.copiesOf(names[i])[0])
		for at := range len(earlier) { // every component is one digit
			if earlier[at] > later[at] {
				return true
			}
		}
	}
	return false
}
