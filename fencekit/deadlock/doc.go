// Package deadlock simulates deadlock detection, prevention and avoidance among transactions, and checks the deadlocks
// that a log declares.
//
// Transactions that hold their locks until they end can wait for each other in a cycle. Each site sees only the waits
// for its own items, and its reports are out of date when they arrive. A detector must find every cycle, and must not
// report one that does not exist.
//
// Run or compare the algorithms through [Family]. [Interleave] runs transactions in an order that you choose, and
// [WaitsFor] and [Graphs] return the wait-for graphs of a log.
//
// # Algorithms
//
// All algorithms run the same workload over FIFO channels. Every process has a client, and the first few also store the
// items. Random transactions only write. In programs that you supply, a read takes a shared lock, and a later write of
// the same item upgrades it.
//
//	algorithm          strategy  aborts                          further messages
//	ignore             ignore    nobody: it deadlocks            none
//	chandy-misra-haas  detect    a member of the cycle           up to 2 for each edge and lap of a probe
//	central            detect    a member of the cycle           2n for each survey, two surveys for a cycle
//	wait-die           prevent   a younger requester             none
//	wound-wait         prevent   the younger holders             1 for each wound
//	snapshot           prevent   whoever would close a cycle     2n + 2 for each conflict
//	banker             avoid     nobody                          none; one site, and all items known in advance
//
// Requests are served in arrival order, so readers do not overtake a waiting writer, but upgrades go first. A writer
// thus waits for all holders, and a reader for an exclusive holder, earlier writers and upgrading holders. wound-wait
// instead serves the oldest transaction and wounds every younger holder. banker has no queue and grants any safe
// request. A run of ignore that deadlocks counts as hung, and has no throughput.
//
// None of them survives a crash or a lost message. A transaction can starve, unless age decides which one aborts and a
// restarted transaction keeps its age.
//
// # Real and phantom deadlocks
//
// The checker follows the true wait-for graph. A transaction leaves the graph when it aborts, even if its locks are
// freed later. A declared deadlock is
//
//   - real if, at that moment, its members contain a cycle or all wait for one;
//   - redundant if all its members were on one cycle at the same time, until one of them was aborted as a victim. No
//     detector can learn of a remote abort at once. A second victim for such a cycle is counted separately, as a
//     redundant abort;
//   - not judged if the log lacks a member's waits, or the holder that it waits for;
//   - a phantom otherwise. This includes the cases in which an abort removed one edge before another appeared, or a
//     member gave up by itself.
//
// The waits of a wounded transaction are not edges, since it will abort whether or not they end.
//
// A declaration's victim is checked when it aborts, whatever reason the abort gives. If the abort is logged before the
// declaration, the declaration is checked against the graph at the abort. This does not apply if the victim has
// continued since then, or had been aborted for another reason, such as a timeout. A log whose graph needs more than
// 100 search steps per event is refused.
//
// # Restarts and exploration
//
// In algorithms that do not use timestamps, the pause before a restart grows after every ten tries. Otherwise victims
// could abort each other for ever. An exploration never restarts an aborted transaction.
//
// The following test runs the correct algorithms in every message order, for every workload of three transactions on
// three items. In workloads of more than five operations, central and snapshot deliver requests to a client's own site
// immediately, and central gets a tenth of those workloads, chosen by the version.
//
//	FENCE_TESTS=long go test -timeout 1h -run EveryOrder ./fencekit/deadlock
//
// # Logs
//
// In a log of the family "waits", a transaction logs "hold" for a lock that it has, "wait" when it blocks, "got" when
// the wait succeeds, and "free" for a release.
//
//   - The actor, or the field txn, names the transaction. A dot begins a parallel branch: A.s1 belongs to A, so write
//     an address as 10_0_0_1. scope=end marks a hold that lasts until all branches are done.
//   - The events "commit" and "abort" end all holds and waits, and "give-up" ends only the waits. To reuse a
//     transaction's name after a commit, log a new "begin".
//   - The field mode is shared (S, read, ShareLock) or, by default, exclusive (X, write, ExclusiveLock). Others are
//     refused.
package deadlock
