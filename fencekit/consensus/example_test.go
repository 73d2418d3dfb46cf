package consensus_test

import (
	"context"
	"fmt"

	"fence/fencekit/consensus"
	"fence/fencekit/protocol"
)

// Figure 8 of the Raft paper, with and without the current-term rule.
func Example() {
	for _, algorithm := range []string{"raft", "counts-copies"} {
		run, err := consensus.Family.Run(context.Background(), algorithm, protocol.Setting{N: 5}.With("story", "figure-8"))
		if err != nil {
			fmt.Println(err)
			return
		}
		fmt.Println(consensus.Family.JudgeBy(consensus.OneLog, run.Log, true))
	}
	// Output:
	// all apply the same log: OK: the members agree on every log entry that they apply (4 in total)
	// all apply the same log: Violated: the entries applied at index 2 differ. P1 applies “r1” from term 1, but P5 applies “no-op” from term 2
}
