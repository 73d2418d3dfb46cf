// Package families lists the protocol families that come with Fence. [All] has every family, and [Named] finds one by
// name. Commands and tests use this list to run, explore, measure and check them.
//
// Importing this package lets package audit check the logs of all families. A notebook that needs only one should
// import that family's package, so that it does not link the others.
package families

import (
	"fence/fencekit/clocksync"
	"fence/fencekit/consensus"
	"fence/fencekit/coordination"
	"fence/fencekit/deadlock"
	"fence/fencekit/election"
	"fence/fencekit/locks"
	"fence/fencekit/multicast"
	"fence/fencekit/mutex"
	"fence/fencekit/ordering"
	"fence/fencekit/protocol"
	"fence/fencekit/snapshot"
	"fence/fencekit/termination"
	"fence/fencekit/txn"
	"fence/fencekit/txn/commit"
	"fence/fencekit/workflow"
)

// All are the families.
var All = []*protocol.Family{&mutex.Family, &ordering.Family, &multicast.Family, &election.Family, &snapshot.Family,
	&termination.Family, &clocksync.Family, &txn.Family, &commit.Family, &deadlock.Family, &consensus.Family, &coordination.Family,
	&workflow.Family, &locks.Family}

// Named returns the family that has a name, or whose logs have it, or nil.
func Named(name string) *protocol.Family {
	for _, f := range All {
		if f.Name == name || f.LogName() == name {
			return f
		}
	}
	return nil
}
