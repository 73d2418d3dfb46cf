package lesson_test

import (
	"strings"
	"testing"

	"fence/fencekit/lesson"
	"fence/fencekit/txn/commit"
)

func commitSolve(t *testing.T, file string) (*lesson.Solution, error) {
	t.Helper()
	l, err := lesson.Read(strings.NewReader("algorithm: commit/"+file), "mine.yaml", &commit.Family)
	if err != nil {
		return nil, err
	}
	return l.Run(t.Context())
}

func TestCommitSolvesInstancesThatAreNotShipped(t *testing.T) {
	for _, c := range []struct{ file, says string }{
		{`two-phase
processes: {A: {}, B: {vote: no}, C: {}}
expect: {decision: abort, aborted: [A, B, C]}`, "one no is enough"},
		{`two-phase
processes: 2
steps: [crash coordinator after the votes, coordinator restarts after 1s]
expect: {aborted: [P1, P2], in doubt: none}`, "has stored no decision; logs the decision; aborts"},
		{`cooperative
processes: 2
steps: [crash coordinator after the votes, stop at 500ms]
expect: {decision: none, in doubt: [P1, P2]}`, "in doubt too: cannot tell"},
	} {
		s, err := commitSolve(t, c.file)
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

func TestCommitRefusesWithTheLineAndTheReason(t *testing.T) {
	for _, c := range [][3]string{
		{"two-phase\nprocesses: {P1: {vote: maybe}}", "line 2", "must be yes or no"},
		{"two-phase\nservers: {boss: {vote: no}}", "line 2", "only sites have a vote"},
		{"two-phase\nset: {refusing: 1}", "line 2", "has no effect"},
	} {
		_, err := commitSolve(t, c[0])
		if err == nil || !strings.Contains(err.Error(), c[1]) || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%q: got %v; must have %q and %q", c[0], err, c[1], c[2])
		}
	}
}

func TestCommitTakesVotesAsDecisions(t *testing.T) {
	clocksyncCheck(t, &commit.Family, false, []clocksyncCase{
		{"two-phase\nprocesses: {A: {vote: commit}, B: {vote: abort}}", "Decision: abort."},
		{"two-phase\nprocesses: {A: {vote: commit}}", "Decision: commit."},
	})
}
