package worksheet

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/families"
	"fence/fencekit/lesson"
	"fence/fencekit/logical"
	"fence/fencekit/scenario"
	"fence/fencekit/steps"
	"fence/internal/present/causalview"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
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

// says reports whether the explanation of a step contains a phrase.
func (s *solved) says(step int, phrase string) bool {
	return textutil.Contains(strings.Join(s.Diagram.Steps[step].Words, "; "), phrase)
}

// anyone matches every process in stepsSaying.
const anyone = ""

// stepsSaying returns the steps of a process whose explanation contains a phrase.
func (s *solved) stepsSaying(who, phrase string) []int {
	return sliceutil.Where(sliceutil.UpTo(len(s.Diagram.Steps)), func(step int) bool {
		return (who == anyone || s.Diagram.Who(step) == who) && s.says(step, phrase)
	})
}

// messages returns the messages whose label begins with the given word, in the order of sending.
func (s *solved) messages(word string) []steps.Message {
	all := sliceutil.Where(s.Diagram.Messages, func(m steps.Message) bool {
		return strings.HasPrefix(m.Words+" ", word+" ")
	})
	slices.SortStableFunc(all, func(a, b steps.Message) int { return a.Sent - b.Sent })
	return all
}

func (s *solved) sender(m steps.Message) string   { return s.Diagram.Who(m.Sent) }
func (s *solved) receiver(m steps.Message) string { return s.Diagram.Lanes[m.To].Name }

// payload returns the label of a message without its first word.
func payload(m steps.Message) string {
	_, rest, _ := strings.Cut(m.Words, " ")
	return rest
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
