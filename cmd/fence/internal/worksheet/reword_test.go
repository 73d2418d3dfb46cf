package worksheet

import (
	"fmt"
	"strings"
	"testing"
)

// TestQuestionsDoNotDependOnWording replaces the words of every step, message and state of a solution by "x". The
// answers and the steps that decide them must stay the same, and so must the choice of suitable instances.
func TestQuestionsDoNotDependOnWording(t *testing.T) {
	describe := func(questions []question) (text string) {
		for _, q := range questions {
			text += fmt.Sprintln(q.label, q.answer, q.steps, q.stepsOf)
		}
		return text
	}
	for _, topic := range topics {
		d := newDice(1, topic.name)
		for suitable := false; !suitable; {
			drawn := topic.draw(d)
			if topic.name != VectorClocks {
				drawn.file = "algorithm: " + topic.name + "\n" + drawn.file
			}
			run, err := solve(t.Context(), topic.name, drawn.file)
			if err != nil {
				t.Fatal(err)
			}
			want := describe(drawn.ask(run))
			reword(run)
			if got := describe(drawn.ask(run)); got != want {
				t.Fatalf("%s\nreworded: got\n%s\nwant\n%s", drawn.file, got, want)
			}
			suitable = want != ""
		}
	}
}

// TestSheetsOmitWhatTheSimulatorAssumes pins the key by which a sheet finds that part of a solution.
func TestSheetsOmitWhatTheSimulatorAssumes(t *testing.T) {
	s := sheet(t, "clocksync/berkeley", 1)
	assumption := s.solution.Given[len(s.solution.Given)-1]
	if !strings.HasPrefix(assumption, "assumed: ") || strings.Contains(commas(s.given()), assumption) {
		t.Errorf("the solution has %q and the sheet %q; want the key assumed in the solution alone", s.solution.Given,
			s.given())
	}
}

func reword(s *solved) {
	d := s.Diagram
	for i := range d.Steps {
		d.Steps[i].Words = []string{"x"}
		for j := range d.Steps[i].Actions {
			d.Steps[i].Actions[j].Words = "x"
		}
	}
	for i := range d.Messages {
		d.Messages[i].Words = "x"
	}
	for i := range d.States {
		d.States[i].Words = "x"
	}
}
