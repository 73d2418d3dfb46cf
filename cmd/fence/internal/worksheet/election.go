package worksheet

import (
	"slices"

	"fence/fencekit/steps"
	"fence/internal/action"
	"fence/internal/sliceutil"
)

const (
	maxID  = 30
	idRule = "The number in a name is the process's id."
)

// electionFile returns a lesson in which the leader and perhaps others crash, and then one process notices.
func electionFile(processes, crashed []string, starter string) string {
	lines := sliceutil.Map(crashed, func(who string) string { return who + " crashes" })
	return "processes: [" + commas(processes) + "]\nleader: " + crashed[0] + "\n" +
		stepsKey(append(lines, starter+" calls an election")...)
}

// drawCrashes returns the processes that crash, the highest first, and the others by rising id.
func drawCrashes(d *dice, ids []int) (crashed, alive []string) {
	byID := withIDs(slices.Sorted(slices.Values(ids)))
	crashed = []string{byID[len(byID)-1]}
	if d.oneIn(2) {
		crashed = append(crashed, pick(d, byID[:len(byID)-1]))
	}
	return crashed, without(byID, crashed...)
}

func askLeader(s *solved) question {
	return question{label: "new leader", form: oneProcess, answer: s.fact("leader"),
		steps: s.stepsDoing(anyone, action.Win)}
}

// drawBully draws a starter that has two or three live processes above it.
func drawBully(d *dice) draft {
	ids := d.distinct(d.between(5, 7), 1, maxID)
	slices.Sort(ids)
	crashed, alive := drawCrashes(d, ids)
	starter := alive[len(alive)-1-d.between(2, min(3, len(alive)-1))]
	rules := []string{
		idRule + " Nobody knows who has crashed. Nothing else fails, and live processes answer before any timeout.",
		"To hold an election, a process sends \"election\" to every higher id. A process answers each \"election\" " +
			"with \"ok\", and holds an election of its own unless it has already held one.",
		"A process that gets no \"ok\" wins, and sends \"coordinator\" to all other processes, higher ones too.",
		"Messages to crashed processes count as sent.",
	}
	return draft{electionFile(withIDs(ids), crashed, starter), rules, func(s *solved) []question {
		holders := listQuestion("processes that hold an election", processSet)
		for _, who := range withIDs(ids) {
			held := s.stepsDoing(who, action.Challenge)
			holders.consider(who, held != nil, append(held, s.stepsDoing(who, action.Crash)...)...)
		}
		return []question{holders, howMany("election messages sent", s.messages("election")),
			howMany("ok messages sent", s.messages("ok")),
			howMany("coordinator messages sent", s.messages("coordinator")), askLeader(s)}
	}}
}

const ringRule = idRule + " The processes form a ring in the order shown: each sends to the next, and the last to " +
	"the first."

func drawRing(d *dice) draft {
	ids := d.distinct(d.between(5, 7), 1, maxID)
	crashed, alive := drawCrashes(d, ids)
	starter := pick(d, alive[:len(alive)-1])
	rules := []string{
		ringRule + " A sender skips a crashed process and tries the one after it. Nothing else fails.",
		"The starter sends an election message with its own id, and each receiver appends its id. When the message " +
			"is back, the starter chooses the highest id, and sends a leader message once around the ring, back " +
			"to itself.",
	}
	return draft{electionFile(withIDs(ids), crashed, starter), rules, func(s *solved) []question {
		arrived := func(m steps.Message) bool { return m.Received != steps.None }
		elections := sliceutil.Where(s.messages("election"), arrived)
		collected := listQuestion("ids in the election message when it returns to the starter", processOrder)
		choice := s.stepsDoing(starter, action.Choose)
		for _, who := range s.operands(choice[0], action.Choose) {
			added := append(s.stepsDoing(who, action.Call), s.stepsDoing(who, action.AddID)...)
			collected.consider(who, true, added...)
		}
		skippers := listQuestion("processes that skip a successor", processSet)
		for _, m := range elections {
			skippers.consider(s.sender(m), s.does(m.Sent, action.Skip), m.Sent)
		}
		leader := askLeader(s)
		leader.steps = choice
		received := howMany("election and leader messages received in all",
			append(elections, sliceutil.Where(s.messages("leader"), arrived)...))
		return []question{collected, skippers, leader, received}
	}}
}

// drawChangRoberts draws two starters, so that one election extinguishes the other.
func drawChangRoberts(d *dice) draft {
	ring := withIDs(d.distinct(d.between(5, 6), 1, maxID))
	starters := shuffled(d, ring)[:2]
	file := "processes: [" + commas(ring) + "]\n" +
		stepsKey(starters[0]+" calls an election", starters[1]+" calls an election")
	rules := []string{
		ringRule + " Channels are FIFO, and nothing fails. Both starters send their own id before any message arrives.",
		"A process forwards an id that is higher than its own. It replaces a lower id by its own if it has sent " +
			"nothing yet, and otherwise drops it.",
		"A process that receives its own id wins, and sends \"elected\" once around the ring, back to itself.",
	}
	return draft{file, rules, func(s *solved) []question { return askChangRoberts(s, starters) }}
}

// askChangRoberts requires that an id is dropped and that another is replaced.
func askChangRoberts(s *solved, starters []string) []question {
	if s.stepsDoing(anyone, action.Drop) == nil || s.stepsDoing(anyone, action.ReplaceID) == nil {
		return nil
	}
	var questions []question
	for _, who := range starters {
		sent := listQuestion("ids in the election messages that "+who+" sends", processOrder)
		for _, m := range s.messages("election") {
			if s.sender(m) == who {
				sent.consider(s.payload(m), true, m.Sent)
			} else if s.receiver(m) == who && s.does(m.Received, action.Drop) {
				sent.consider(s.payload(m), false, m.Received)
			}
		}
		questions = append(questions, sent)
	}
	dropping := listQuestion("processes that drop an id", processSet)
	for _, m := range s.messages("election") {
		dropping.consider(s.receiver(m), s.does(m.Received, action.Drop), m.Received)
	}
	return append(questions, dropping, howMany("election messages sent", s.messages("election")),
		howMany("elected messages sent", s.messages("elected")), askLeader(s))
}
