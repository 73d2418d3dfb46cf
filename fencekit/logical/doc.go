// Package logical computes the happens-before relation of a log, and the Lamport, vector and hybrid timestamps of its
// events.
//
// The wall clocks of two machines differ, so timestamps cannot show which of two events depends on the other. The
// structure of the log can. An event depends on the earlier events of its own process, a receipt depends on its send,
// and the relation is transitive (L. Lamport, CACM 21(7), 1978). This is a partial order. Two events that it leaves
// unordered are concurrent: neither can have influenced the other through anything in the log.
//
// # Happens-before
//
// Start with [OrderOf]. The [Order] that it returns gives the edges of the relation, an event's causal past and future,
// the events concurrent with it, and shortest causal paths. Compare events with the predicates HappenedBefore and
// Concurrent; a three-way comparison could not express concurrency.
//
//   - [Passages] lists the path of each message, including those that were lost or never arrived.
//   - [CheckStamps] checks the logical timestamps recorded in a log against the relation.
//
// # Clocks
//
//   - [Lamport] is a counter: a → b implies L(a) < L(b), but not the reverse.
//   - [Stamp] is a counter and a process, which give a total order consistent with happens-before.
//   - [Vector] has a counter per process: a → b if and only if V(a) < V(b).
//   - [Sparse] is a vector that omits the processes that it has never heard from.
//   - [HybridStamp] is a counter that stays close to the wall clock.
//   - [Register] stores the versions of a value, with concurrent ones as siblings. It uses plain version vectors,
//     dotted version vectors or causal histories.
//
// A local event or a send adds one to a clock. A receipt takes the maximum of both readings and adds one. [Growth]
// measures how the size of timestamps grows with the number of processes.
//
// # Assumptions and limits
//
// The log must record every message, and every synchronisation between the threads of one actor. Threads are not
// ordered merely because they share a log or a machine.
//
// Happens-before shows possible causes, and only through channels that are in the log. A telephone call between two
// people leaves their events concurrent, even if one caused the other.
//
// Logical timestamps do not measure elapsed time. No counter can show that no message with a smaller timestamp is still
// in flight, and a vector shows only which messages from its own past are missing locally. A total order of timestamps
// does not mean that processes agree on which events exist.
package logical
