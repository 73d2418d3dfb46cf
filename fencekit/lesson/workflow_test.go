package lesson_test

import (
	"strings"
	"testing"

	"fence/fencekit/lesson"
	"fence/fencekit/workflow"
)

func workflowSolve(t *testing.T, file string) (*lesson.Solution, error) {
	t.Helper()
	l, err := lesson.Read(strings.NewReader("algorithm: workflow/"+file), "mine.yaml", &workflow.Family)
	if err != nil {
		return nil, err
	}
	return l.Run(t.Context())
}

func TestWorkflowSolvesInstancesThatAreNotShipped(t *testing.T) {
	for _, c := range []struct{ file, says string }{
		{`keys
processes: [Ann, Bob]
steps: [Ann takes over, Bob takes over after provider makes, Ann receives answer after Bob stops]
expect: {bookings: 1, trip in the store: booked, status of the trip in the store: booked}`, "token 1 < 2: refuses Ann"},
		{`keys
steps: [traveller proposes 4, P1 takes over, traveller approves 4 after P1 may not, P2 takes over]
expect: {bookings: 1}`, "v3 is approved, v4 is not: refuses"},
	} {
		s, err := workflowSolve(t, c.file)
		if err != nil {
			t.Fatal(err)
		}
		var said []string
		for _, step := range s.Diagram.Steps {
			said = append(said, step.Words...)
		}
		if s.Unexpected != nil || !strings.Contains(strings.Join(said, "; "), c.says) {
			t.Errorf("%s\nmust go as expected and say %q: %q, %q", c.file, c.says, s.Unexpected, said)
		}
	}
}

func TestWorkflowRefusesWithTheLineAndTheReason(t *testing.T) {
	for _, c := range [][3]string{
		{"keys\nsteps: [traveller takes over]", "line 2", "only an agent"},
		{"keys\nsteps: [P1 approves 3]", "line 2", "only the traveller"},
		{"keys\nsteps: [P1 takes over, P1 takes over]", "line 2", "has already taken over"},
		{"keys\nset: {lost: 1}", "line 2", "has no effect"},
	} {
		_, err := workflowSolve(t, c[0])
		if err == nil || !strings.Contains(err.Error(), c[1]) || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%q: got %v; must have %q and %q", c[0], err, c[1], c[2])
		}
	}
}

func TestHideLeavesOutProcessesWordsAndFacts(t *testing.T) {
	s, err := workflowSolve(t, `keys
steps: [P1 takes over, P1 loses answer, P2 takes over]
hide: [store, P1 takes over, tells the store, look-up, stores the key, stops, bookings, nonsense]`)
	if err != nil {
		t.Fatal(err)
	}
	const want = ` 1  P1: books with the key trip-17-v3; sends book trip-17-v3 to provider
 2  provider: gets book trip-17-v3 from P1; makes booking-1; for version 3; sends booking-1 to P1 (lost)
 3  P2: takes over the trip
 4  P2: may be booked: asks by key trip-17-v3
 5  provider: finds booking-1; sends booking-1 to P2
 6  P2: gets booking-1 from provider; records it
`
	if got := s.Diagram.String(); got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
	if want := "Trip in the store: booked."; s.Answer != want {
		t.Errorf("got the answer %q, want %q", s.Answer, want)
	}
	if len(s.Remarks) != 1 || !strings.Contains(s.Remarks[0], `Line 3 hides "nonsense"`) {
		t.Errorf("got the remarks %q", s.Remarks)
	}
}
