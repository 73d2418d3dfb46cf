// Package deadlock detects, prevents and avoids deadlocks among transactions, and judges the deadlocks that any log declares.
//
// # The problem
//
// Transactions that keep their locks to the end can wait for each other in a cycle. Each site sees only the waits for its own items, and
// its news is old when it arrives. A detector must find every cycle and invent none.
//
// # Algorithms
//
// All run one workload over FIFO channels. Each process has a client, and the first few also keep the items. Random transactions only
// write. In given programs a read takes a shared lock, and a later write of the item upgrades it.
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
// # Real and phantom
//
// An oracle follows the true wait-for graph. A transaction leaves it at its abort, even if its locks are freed later. A declaration is
//
//   - real if at that moment its members contain a cycle, or all of them wait for one;
//   - redundant if all its members were on one cycle at one moment, until one of them was aborted as a victim. No detector can know of an
//     abort elsewhere at once. A second victim for such a cycle is a redundant abort, and is counted by itself;
//   - not judged if the log lacks the waits of a member, or the holder for which it waits;
//   - a phantom otherwise: also if an abort removed one edge before another began, or if a member gave up by itself.
//
// The waits of a wounded transaction are no edges, since it will abort whether or not they end.
//
// The victim of a declaration is judged at its abort, whatever reason that gives. If the abort is logged first, the
// declaration is judged as of that moment, unless the victim has gone on since, or was aborted earlier for another
// reason, such as a timeout. A log whose graph takes more than 100 steps of search for each event is refused.
//
// # Restarts and explorations
//
// Where no timestamps decide, the pause before a restart grows with every tenth try, or victims could abort each other
// for ever. No exploration restarts an aborted transaction.
//
// The command below takes the correct algorithms through every order of messages, for every workload of three
// transactions on three items. Above five operations, requests of central and snapshot to a client's own site take
// effect at once.
//
//	FENCE_LONG=1 go test -timeout 1h -run EveryOrder ./fencekit/deadlock
//
// # What is not promised
//
// No algorithm here survives a crash or a lost message. A transaction can starve, unless age decides who aborts and it keeps its age.
package deadlock
