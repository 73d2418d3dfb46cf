package election_test

import (
	"context"
	"fmt"

	"fence/fencekit/election"
	"fence/fencekit/protocol"
)

// P4 leads and stands still for 100 ms. P3 is elected, and then there are two leaders; the store takes writes of one.
func Example() {
	s := protocol.Setting{N: 4, Seed: 1}.With("watch", "300ms").With("writes", "20").With("fault", "at 50ms pause P4 for 100ms")
	run, err := election.Family.Run(context.Background(), "bully", s)
	if err != nil {
		fmt.Println(err)
		return
	}
	for _, rule := range []string{election.OneLeader, election.OneWriter} {
		fmt.Println(election.Family.JudgeBy(rule, run.Log, true))
	}
	// Output:
	// one leader at a time: Violated: P3 becomes the leader while P4 leads
	// no leader overwrites its successor: OK: no applied write came from a replaced leader (24 checked)
}
