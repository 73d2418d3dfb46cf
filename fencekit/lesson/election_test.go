package lesson_test

import (
	"strings"
	"testing"

	"fence/fencekit/election"
	"fence/fencekit/lesson"
	"fence/internal/label"
)

func electionSolve(t *testing.T, file string) (*lesson.Solution, error) {
	t.Helper()
	l, err := lesson.Read(strings.NewReader("algorithm: election/"+file), "mine.yaml", &election.Family)
	if err != nil {
		return nil, err
	}
	return l.Run(t.Context())
}

func TestElectionSolvesInstancesThatAreNotShipped(t *testing.T) {
	for _, c := range []struct{ file, says string }{
		{`chang-roberts
processes: [n20, n100, n3]
steps: [n3 calls an election]
expect: {leader: n100}`, "n20 < n100: sends its own"},
		{`bully
processes: [Ann, Bob, Cy]
leader: Bob
steps: [Ann calls an election]
expect: {leader: Cy, violates: one leader at a time}`, "Cy > Ann: ok"},
		{`raft
processes: {P1: {log: 1}, P2: {log: 2}, P3: {log: 2}}
steps: [P1 calls an election]
expect: {leader: none, violates: all follow one leader}`, "log 1 < 2: refuses P1"},
		{`bully
processes: 2
leader: P2
set: {writes: 2, beat: 30ms}
steps: [P2 pauses for 30ms after S takes, P1 calls an election, P2 loses election, P2 loses coordinator]
expect:
  writes taken: [P2, P1, P1]
  violates: [one leader at a time, all follow one leader, the highest id leads]`, "token 1 < 2: refuses"},
	} {
		s, err := electionSolve(t, c.file)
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

func TestElectionRefusesWithTheLineAndTheReason(t *testing.T) {
	for _, c := range [][3]string{
		{"bully\nprocesses: [1, Bob]", "processes", "Bob has no id"},
		{"bully\nprocesses: [a1, b1]", "processes", "the same id"},
		{"bully\nleader: P3\nsteps: [P3 crashes, P1 times out]", "line 3", `write "P1 calls an election"`},
		{"bully\nleader: Bob", "line 2", "must be one of P1, P2, P3"},
		{"bully\nprocesses: {P1: {log: 2}, P2: {}}", "line 2", "only raft processes"},
		{"ring\nset: {starters: 2}", "line 2", "has no effect"},
		{"bully\nleader: P3\nsteps: [P3 calls an election]", "line 3", "the leader cannot call"},
		{"bully\nset: {writes: 1}\nsteps: [S calls an election]", "line 3", "has no actions of its own"},
	} {
		_, err := electionSolve(t, c[0])
		if err == nil || !strings.Contains(err.Error(), c[1]) || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%q: got %v; must have %q and %q", c[0], err, c[1], c[2])
		}
	}
}

func TestElectionMayBeStarted(t *testing.T) {
	clocksyncCheck(t, &election.Family, false, []clocksyncCase{
		{"bully\nsteps: [P1 starts an election]", "Leader: P3."},
	})
}

func TestBullyIsNotBlamedForTerms(t *testing.T) {
	const file = "bully\nleader: P3\n" +
		"steps: [P3 crashes, P1 calls an election, P3 restarts after P1 follows]\n"
	for expect, blamed := range map[string]bool{"": false, "expect: {violates: one leader a term}": true} {
		s, err := electionSolve(t, file+expect)
		if err != nil {
			t.Fatal(err)
		}
		if strings.Contains(s.Diagram.Outcome, label.Rule(election.OneATerm)) != blamed {
			t.Errorf("with %q the outcome is %q", expect, s.Diagram.Outcome)
		}
		if !strings.HasPrefix(s.Diagram.Title, "Leader: P3.") {
			t.Errorf("the title is %q; want the outcome", s.Diagram.Title)
		}
	}
}

func TestALessonExpectsARuleByItsNameOrItsLabel(t *testing.T) {
	const file = "algorithm: election/ring-published\nprocesses: [1, 2, 3]\n" +
		"steps: [P1 calls an election, P1 crashes, stop after P3 again]\nexpect:\n  violates: "
	for _, rule := range []string{"no election circles", "no circling messages", "termination"} {
		if s, err := solve(file + rule); err != nil || s.Unexpected != nil {
			t.Errorf("%s: got %v, %v; want the lesson to go as expected", rule, s, err)
		}
	}
	if _, err := solve(file + "[termination, liveness]"); err == nil {
		t.Error("an unknown rule was accepted")
	}
}
