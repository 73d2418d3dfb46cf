package consensus

import (
	"math"
	"slices"

	"go.etcd.io/raft/v3"
	"go.etcd.io/raft/v3/tracker"

	"fence/fencekit/protocol"
	"fence/fencekit/sim"
)

// applyByCount leaves out the current-term rule (section 5.4.2 of the paper): a leader may count copies only of entries of its own term.
// The library cannot be told to drop the rule. So this leader does not wait for the library's commit index: it reads how far each
// member's log matches its own, and applies whatever a majority stores. Followers still apply only what the library commits.
func (r *Replica) applyByCount(env *sim.Env) {
	var matched []uint64
	r.node.WithProgress(func(_ uint64, _ raft.ProgressType, p tracker.Progress) { matched = append(matched, p.Match) })
	slices.Sort(matched)
	if stored := matched[protocol.Minority(r.Members)]; stored > r.applied {
		entries, err := r.disk.Entries(r.applied+1, stored+1, math.MaxUint64)
		must(err)
		r.apply(env, entries)
	}
}
