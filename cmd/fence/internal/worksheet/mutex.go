package worksheet

import (
	"slices"
	"strings"

	"fence/internal/action"
)

// drawRicartAgrawala draws three requests. The last is made after its process has heard of an earlier one.
func drawRicartAgrawala(d *dice) draft {
	processes := processNames(d.between(3, 4))
	askers := d.distinct(3, 0, len(processes)-1)
	clocks := d.distinct(len(processes), 1, 20)
	if d.oneIn(3) { // a tie, which the ids decide
		clocks[askers[1]] = clocks[askers[0]]
	}
	heard := askers[d.between(0, 1)]
	if !d.oneIn(4) { // the third timestamp then depends on the received request
		clocks[askers[2]] = d.between(0, clocks[heard])
	}
	first, second, third := processes[askers[0]], processes[askers[1]], processes[askers[2]]
	file := processesKey(processes, "clock", clocks) + stepsKey(first+" asks", second+" asks",
		third+" receives request from "+processes[heard], third+" asks")
	rules := []string{
		"The steps happen in the order shown, before any other message arrives. Every request arrives before anyone " +
			"leaves the critical section. Each process that asks enters once.",
		"To ask, a process adds 1 to its clock and sends that timestamp to all others. On receiving a request, it " +
			"sets its clock to the maximum of the clock and the timestamp, without adding 1.",
		"The lower timestamp has priority. If two are equal, the process with the lower number goes first.",
	}
	return draft{file, rules, func(s *solved) []question {
		return askRicartAgrawala(s, []string{first, second, third})
	}}
}

// askRicartAgrawala requires that the processes do not enter in the order in which they ask.
func askRicartAgrawala(s *solved, askers []string) []question {
	entered := strings.Split(s.fact("order of entry"), ", ")
	if slices.Equal(entered, askers) {
		return nil
	}
	var stamps, deferred []question
	order := listQuestion("order of entry", processOrder)
	for _, who := range entered {
		order.consider(who, true)
	}
	for _, who := range slices.Sorted(slices.Values(askers)) {
		stamp := question{label: "timestamp of " + who + "'s request", form: lamportStamp(who)}
		defers := listQuestion(who+" defers its reply to", processSet)
		var heard []int
		for _, m := range s.messages("request") {
			if s.sender(m) == who {
				stamp.answer, stamp.steps = s.payload(m), []int{m.Sent}
			}
			if s.receiver(m) == who {
				defers.consider(s.sender(m), s.does(m.Received, action.Defer), m.Received)
				heard = append(heard, m.Received)
			}
		}
		if first := slices.Min(heard); first < stamp.steps[0] {
			stamp.steps = append(stamp.steps, first)
		}
		defers.steps = heard
		// A process enters before another because it defers that one's request.
		order.consider(who, false, append(s.stepsDoing(who, action.Defer), s.stepsDoing(who, action.Enter)...)...)
		stamps, deferred = append(stamps, stamp), append(deferred, defers)
	}
	order.steps = s.stepsDoing(anyone, action.Enter)
	total := howMany("requests and replies sent in all", s.Diagram.Messages)
	return slices.Concat(stamps, deferred, []question{order, total})
}
