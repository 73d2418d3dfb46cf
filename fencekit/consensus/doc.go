// Package consensus runs a token service on etcd's Raft library, go.etcd.io/raft/v3, in the simulator.
//
// A client C asks for one token after another. Each request becomes an entry of the replicated log, and takes the next number when it is
// applied. The knob story selects a prepared run, such as a leader in the minority or figure 8 of the Raft paper.
//
//	algorithm      the leader answers                                   what goes wrong
//	raft           when the library has committed the entry             nothing
//	counts-copies  when a majority stores the entry, whatever its term  a later leader overwrites an entry that was applied
//	forgetful      at once, and replicates afterwards                   the next leader issues the same numbers again
//
// The library is the same in all three. The faults of the twins are in the code that calls it. [Replica] is that code, and can run other
// state machines too.
//
// The library draws election timeouts from a source without a seed. So only the leader is ticked, and seeded timers
// call Campaign. A crash keeps what the library asked to sync, and an append carries one entry. The leader of
// counts-copies ignores the library's commit index, reads how far each follower's log matches, and applies whatever a
// majority stores.
//
// # What is not promised
//
// A request that timed out may still take effect, so the tokens that a client sees can have gaps. Without a majority nothing is committed.
// A member that loses its disk must not rejoin under its old name: the library stops it if it notices, and otherwise entries can be lost.
//
// Membership is fixed, the log is never compacted, and PreVote and CheckQuorum are off. The library keeps state in maps, so these
// algorithms are judged by runs and cannot be explored.
package consensus
