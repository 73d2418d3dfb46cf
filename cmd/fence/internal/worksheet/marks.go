package worksheet

import (
	"errors"
	"fmt"
	"slices"

	"fence/fencekit/steps"
	"fence/internal/input/answer"
	"fence/internal/sliceutil"
)

// Marks is a marked sheet.
type Marks struct {
	Sheet   *Sheet
	student string // the name on the sheet, or ""
	marks   []mark
	ignored []string // a sentence for each line that is no answer
}

type verdict string

const (
	right      verdict = "right"
	wrong      verdict = "wrong"
	unanswered verdict = "blank"
	unreadable verdict = "unclear"
)

// mark is the verdict on one answer.
type mark struct {
	question
	given    string
	verdict  verdict
	err      error // why the answer is unclear
	deciding []int // the steps that show why the answer is wrong
}

func (s *Sheet) mark(answers []string) *Marks {
	m := &Marks{Sheet: s}
	for i, q := range s.questions {
		m.marks = append(m.marks, q.mark(answers[i]))
	}
	return m
}

func (q question) parser() answer.Question {
	return answer.Question{Kind: q.form.kind, Text: q.label, Names: q.form.names}
}

func (q question) mark(given string) mark {
	m := mark{question: q, given: given}
	got, want, err := q.parser().Compare(given, q.answer)
	switch text := answer.Normalize(given); {
	case text == "" || text == "?":
		m.verdict = unanswered
	case err != nil:
		m.verdict, m.err = unreadable, err
	case slices.Equal(got, want):
		m.verdict = right
	default:
		m.verdict = wrong
		m.deciding = q.decidingSteps(got, want)
	}
	return m
}

// decidingSteps returns the steps at which a wrong answer departs from the right one. For a set, they concern the
// missing and the extra items. For a sequence, they concern the first position that differs.
func (q question) decidingSteps(got, want []string) []int {
	var disputed []string
	if !q.form.isOrdered() {
		disputed = append(without(want, got...), without(got, want...)...)
	} else {
		same := 0
		for same < min(len(got), len(want)) && got[same] == want[same] {
			same++
		}
		if same < len(want) {
			disputed = want[same : same+1]
		} else {
			disputed = got[same:]
		}
	}
	var deciding []int
	for _, item := range disputed {
		deciding = append(deciding, q.stepsOf[item]...)
	}
	if deciding == nil {
		deciding = slices.Clone(q.steps)
	}
	slices.Sort(deciding)
	return slices.Compact(deciding)
}

// sentence describes the answer. It reveals the right one only after an attempt, so unfinished work can be marked.
func (m mark) sentence() string {
	switch m.verdict {
	case wrong:
		return fmt.Sprintf("%s: you wrote %.80s; the answer is %s", m.label, m.given, m.answer)
	case unreadable:
		why := ""
		if !errors.Is(m.err, answer.ErrSyntax) {
			why = ": " + m.err.Error()
		}
		return fmt.Sprintf("%s: cannot read %.80q%s; write %s", m.label, m.given, why, m.form.hint)
	case unanswered:
		return m.label
	}
	return m.label + ": " + m.answer
}

// explanation returns the lines that show why an answer is wrong, given the solution's diagram.
func (m mark) explanation(d *steps.Diagram) []string {
	if m.verdict == wrong && m.reason != "" {
		return []string{m.reason}
	}
	return sliceutil.Map(m.deciding, func(step int) string {
		return fmt.Sprintf("step %d, %s: %s", step+1, d.Who(step), d.Sentence(step))
	})
}

// Faults returns a sentence for each answer that is not right.
func (m *Marks) Faults() []string {
	faulty := sliceutil.Where(m.marks, func(one mark) bool { return one.verdict != right })
	return sliceutil.Map(faulty, func(one mark) string { return string(one.verdict) + ": " + one.sentence() })
}

func (m *Marks) count(v verdict) int {
	return sliceutil.Count(m.marks, func(one mark) bool { return one.verdict == v })
}

// score returns a sentence such as "4 of 7 right, 2 wrong, 1 blank."
func (m *Marks) score() string {
	text := fmt.Sprintf("%d of %d right", m.count(right), len(m.marks))
	for _, v := range []verdict{wrong, unreadable, unanswered} {
		if m.count(v) > 0 {
			text += fmt.Sprintf(", %d %s", m.count(v), v)
		}
	}
	return text + "."
}
