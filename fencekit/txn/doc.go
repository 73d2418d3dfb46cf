// Package txn compares schemes of concurrency control on one schedule of requests.
//
// # The problem
//
// Transactions that run at the same time must have the effect of some serial order. A scheme ensures that by making requests wait or by
// aborting transactions. Package workload draws the requests, and package history judges the log.
//
// # Algorithms
//
// Requests are those of a transaction with r reads and w > 0 writes that meets no conflict. Each has a reply.
//
//	algorithm           serialisable  on a conflict                       requests
//	2pl                 yes           waits; aborts can cascade           r + w + 1
//	strict-2pl          yes           waits; a deadlock costs an abort    r + w + 1
//	timestamp           yes           aborts at the access; reads wait    r + w + 1
//	optimistic          yes           aborts at the commit                r + w + 1
//	snapshot-isolation  no            aborts the second writer to commit  r + w + 1
//
// These run at one site. Three forms of strict two-phase locking keep a copy of every item at each of k sites:
//
//	centralised-2pl   one lock manager               2r + w + k + 1
//	primary-copy-2pl  locks at the item's primary    (2 - 1/k)r + w + k + the primaries used
//	distributed-2pl   a write locks every copy       r + kw + 2k
//
// Two more schemes use several sites:
//
//	replicated-timestamp  Lamport timestamps; a write is checked at every copy  r + kw + k
//	partitioned-2pl       each item at one site; two-phase commit               r + w + 2 * the sites used
//
// A site finds the deadlocks in its own lock table. A timeout ends those that span sites, and also some waits that were only long.
//
// In replicated-timestamp a client reads one copy and writes all. In partitioned-2pl the client coordinates the commit
// and repeats a request after patience; a site that restarts aborts what is not prepared, and locks again what is.
//
// [Interleave] runs programs in an order that you choose.
//
// # What is not promised
//
// Only partitioned-2pl recovers from crashes and from lost or repeated messages, and it blocks while a node that it needs is down. In the
// other schemes a process that restarts stays silent. A transaction may be aborted until its client gives up. There are no reads by
// predicate, and so no phantoms.
package txn
