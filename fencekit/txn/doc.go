// Package txn simulates concurrency control schemes and compares them on the same schedule of requests.
//
// Concurrent transactions must have the same effect as some serial order. A scheme ensures this by making requests wait
// or by aborting transactions.
//
// Run or compare the schemes through [Family]. [Interleave] runs transactions in an order that you choose. Package
// workload generates the requests, and package history checks the resulting log.
//
// # Algorithms
//
// The last column counts the requests of a transaction with r reads and w > 0 writes that meets no conflict. Each
// request has a reply. These schemes run at one site:
//
//	algorithm           serialisable  on a conflict                       requests
//	2pl                 yes           waits; aborts can cascade           r + w + 1
//	strict-2pl          yes           waits; a deadlock costs an abort    r + w + 1
//	timestamp           yes           aborts at the access; reads wait    r + w + 1
//	timestamp-basic     yes           aborts at the access; can cascade   r + w + 1
//	timestamp-thomas    yes           the same; ignores obsolete writes   r + w + 1
//	optimistic          yes           aborts at the commit                r + w + 1
//	snapshot-isolation  no            aborts the second writer to commit  r + w + 1
//
// Three forms of strict two-phase locking keep a copy of every item at each of k sites:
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
// Each site detects the deadlocks in its own lock table. A timeout ends deadlocks that span sites, and also some waits
// that were merely long.
//
// In replicated-timestamp, a client reads one copy and writes all copies. In partitioned-2pl, the client coordinates
// the commit and resends a request after the time set by the knob patience. A site that restarts aborts its unprepared
// transactions, and takes the locks of the prepared ones again.
//
// # The model
//
//   - Each client runs its transactions in turn, and retries an aborted one after a random pause. T7r2 is the second
//     retry of T7. Deadlock victims count as aborts; voluntary rollbacks do not.
//   - The database has length / contention items.
//   - optimistic validates writes as well as reads. So it aborts one of two concurrent transactions that only write x,
//     where Kung and Robinson's algorithm commits both.
//   - Locking and timestamp ordering spend the time check at every access. The optimistic schemes spend it once, at the
//     commit. This assumes that a call to the scheduler costs more than the comparison of timestamps in it.
//   - Throughput is counted up to the last commit. Raise transactions to approach a steady state.
//
// The usual rules for tentative versions leave four points open. timestamp-literal follows them word for word, so a
// transaction that reads its own write waits for ever. timestamp settles them, and each twin omits one rule:
//
//   - A write needs ts ≥ ts_read and ts > ts_write (timestamp-unchecked-write).
//   - A transaction reads its own tentative version at once (timestamp-skips-own).
//   - A read that waited chooses its version again (timestamp-keeps-choice).
//   - An older version that commits later never replaces a newer one (timestamp-last-commit-wins).
//
// # Limits
//
// Only partitioned-2pl recovers from crashes and from lost or duplicated messages, and it blocks while a node that it
// needs is down. In the other schemes, a process that restarts stays silent. A transaction may be aborted repeatedly
// until its client gives up. There are no predicate reads, and so no phantoms.
package txn
