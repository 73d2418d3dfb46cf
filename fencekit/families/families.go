// Package families lists the families of protocols that come with the program. A family that is in the list is run, explored,
// counted, judged and tested by everything that goes through it.
//
// Importing it lets package audit judge the logs of all of them. A notebook that needs one family imports that family's
// own package, and links no other.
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
