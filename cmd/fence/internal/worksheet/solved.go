package worksheet

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"fence/cmd/fence/internal/causalview"
	"fence/fencekit/families"
	"fence/fencekit/lesson"
	"fence/fencekit/logical"
	"fence/fencekit/scenario"
	"fence/fencekit/steps"
	"fence/internal/action"
	"fence/internal/sliceutil"
)

// solved is the solver's result for an instance, with methods to look up answers in it.
type solved struct {
	*lesson.Solution
	order *logical.Order // only for a scenario
}

// solve runs the file of a topic.
func solve(ctx context.Context, topic, file string) (*solved, error) {
	if topic == VectorClocks {
		return solveScenario(file)
	}
	l, err := lesson.Read(strings.NewReader(file), topic, families.All...)
	if err != nil {
		return nil, err
	}
	solution, err := l.Run(ctx)
	return &solved{Solution: solution}, err
}

func solveScenario(file string) (*solved, error) {
	s, err := scenario.Read(strings.NewReader(file), VectorClocks)
	if err != nil {
		return nil, err
	}
	run, err := s.Run()
	if err != nil {
		return nil, err
	}
	stamped, err := causalview.Of(run.Log, causalview.Options{Stamps: "both"})
	if err != nil {
		return nil, err
	}
	bare, err := causalview.Of(run.Log, causalview.Options{Stamps: "none"})
	if err != nil {
		return nil, err
	}
	solution := &lesson.Solution{
		Diagram:  stamped.Diagram("", causalview.Reasons),
		Exercise: bare.Diagram("", causalview.OneClock),
	}
	return &solved{solution, run.Order}, nil
}

// fact returns a part of the outcome, or "" if the solution does not show it.
func (s *solved) fact(name string) string {
	for _, f := range s.Outcome {
		if strings.EqualFold(f.Name, name) {
			return f.Value
		}
	}
	return ""
}

// factOf returns the value for one name in a fact such as "P1 +5min, P2 −3min".
func (s *solved) factOf(fact, name string) string {
	for part := range strings.SplitSeq(s.fact(fact), ", ") {
		if value, ok := strings.CutPrefix(part, name+" "); ok {
			return value
		}
	}
	return ""
}

// does reports whether a step has an action of a kind, with the given operands.
func (s *solved) does(step int, kind action.Kind, operands ...string) bool {
	return s.Diagram.Steps[step].Actions.Has(kind, operands...)
}

// operands returns the operands of a step's action.
func (s *solved) operands(step int, kind action.Kind) []string {
	return s.Diagram.Steps[step].Actions.Operands(kind)
}

// anyone matches every process in stepsDoing.
const anyone = ""

// stepsDoing returns the steps of a process that have an action of a kind, with the given operands.
func (s *solved) stepsDoing(who string, kind action.Kind, operands ...string) []int {
	return sliceutil.Where(sliceutil.UpTo(len(s.Diagram.Steps)), func(step int) bool {
		return (who == anyone || s.Diagram.Who(step) == who) && s.does(step, kind, operands...)
	})
}

// messages returns the messages of a type, in the order of sending.
func (s *solved) messages(messageType string) []steps.Message {
	return s.messagesWhere(func(m steps.Message) bool { return m.Type == messageType })
}

// copiesOf returns the messages that carry a named multicast, in the order of sending.
func (s *solved) copiesOf(name string) []steps.Message {
	return s.messagesWhere(func(m steps.Message) bool { return s.does(m.Sent, action.Send, name) })
}

func (s *solved) messagesWhere(keep func(steps.Message) bool) []steps.Message {
	all := sliceutil.Where(s.Diagram.Messages, keep)
	slices.SortStableFunc(all, func(a, b steps.Message) int { return a.Sent - b.Sent })
	return all
}

func (s *solved) sender(m steps.Message) string   { return s.Diagram.Who(m.Sent) }
func (s *solved) receiver(m steps.Message) string { return s.Diagram.Lanes[m.To].Name }

// payload returns what a message carries: its timestamp, id, vector or amount.
func (s *solved) payload(m steps.Message) string {
	operands := s.operands(m.Sent, action.Send)
	return operands[len(operands)-1]
}

// howMany asks for the number of messages. Every step that sends one of them decides the answer.
func howMany(label string, messages []steps.Message) question {
	sends := sliceutil.Distinct(sliceutil.Map(messages, func(m steps.Message) int { return m.Sent }))
	slices.Sort(sends)
	return question{label: label, form: number, answer: strconv.Itoa(len(messages)), steps: sends}
}

// listQuestion returns a question whose answer is the empty list. Use consider to fill it.
func listQuestion(label string, f form) question {
	return question{label: label, form: f, answer: none, stepsOf: map[string][]int{}}
}

// consider records the steps that decide about an item, and appends the item to the answer if it belongs there.
func (q *question) consider(item string, belongs bool, steps ...int) {
	q.stepsOf[item] = append(q.stepsOf[item], steps...)
	if !belongs {
		return
	}
	q.steps = append(q.steps, steps...)
	if q.answer == none {
		q.answer = item
	} else {
		q.answer += ", " + item
	}
}
