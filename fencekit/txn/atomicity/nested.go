package atomicity

import (
	"fmt"
	"strings"

	"fence/fencekit/frame"
)

// nestedStep is what a transaction or its child does next.
type nestedStep struct {
	by, does string
	do       func(*Store) error
}

func begins(s *Store) error {
	s.Begin()
	return nil
}

func sets(by, item string, value int64) nestedStep {
	return nestedStep{by, fmt.Sprintf("%s = %d", item, value), func(s *Store) error { return s.Set(item, value) }}
}

var nestedSteps = []nestedStep{
	{"T1", "begin", begins}, sets("T1", "x", 1),
	{"child of T1", "begin", begins}, sets("child of T1", "y", 2), {"child of T1", "commit", (*Store).Commit},
	{"T1", "abort", (*Store).Abort},
	{"T2", "begin", begins}, sets("T2", "x", 3),
	{"child of T2", "begin", begins}, sets("child of T2", "y", 4), {"child of T2", "abort", (*Store).Abort},
	{"T2", "commit", (*Store).Commit},
}

// Nested runs two transactions on real files, each with a child. The first aborts after its child has committed, and the second
// commits after its child has aborted. A row has the items after a step, and what recovery would find after a crash there.
func Nested(m Method) (frame.Frame, error) {
	seen, recovered := make([]string, len(nestedSteps)), make([]string, len(nestedSteps))
	for i := range nestedSteps {
		states, _, err := afterCrash(m, func(s *Store, _ *disk) error {
			for _, step := range nestedSteps[:i+1] {
				if err := step.do(s); err != nil {
					return err
				}
			}
			seen[i] = s.String()
			return nil
		})
		if err != nil {
			return frame.Frame{}, err
		}
		recovered[i] = strings.Join(states, " or ")
	}
	f, err := frame.New(frame.ColumnOf("transaction", nestedSteps, func(s nestedStep) string { return s.by }),
		frame.ColumnOf("step", nestedSteps, func(s nestedStep) string { return s.does }),
		frame.Strings("items", seen), frame.Strings("after_a_crash", recovered))
	return f.WithCaption(fmt.Sprintf("%s: a committed child is undone with its parent; only the outermost commit is durable", m)), err
}
