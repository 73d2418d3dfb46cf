// Package atomicity demonstrates two ways to make a single-site transaction atomic across crashes, using real files.
//
// A transaction changes several items, but a disk writes one thing at a time. A crash can happen between two writes or
// in the middle of one, and loses whatever was not flushed. [Open] returns a [Store] that handles this by one of two
// methods:
//
//	method     write                                        commit             abort
//	Workspace  writes a new block, in a private index       writes the index   drops the private index
//	Log        flushes a log record, then writes in place   writes one record  restores the old values
//
// Transactions can be nested. Only the outermost commit is durable: a committed child is undone if its parent aborts,
// as [Nested] shows. [Crashes] crashes the textbook's example transaction at every step, and [Costs] measures bytes
// against the proportion of aborts.
//
// [ReadProgram] reads your own transactions. Their children may run on other hosts, each with its own store. Such a
// child commits provisionally, and the top-level transaction ends in two-phase commit among the hosts. A program may
// also use END_TRANSACTION for commit and rollback for abort, and # begins a comment.
//
// An item is stored at the host that writes it, and any host may read it. If a host crashes after a provisional commit,
// it votes no and the whole transaction aborts. Only hosts whose subtransactions committed and have no aborted ancestor
// take part in the commit. The coordinator's record "decide NAME" makes it durable. Undos are logged too, so a crash
// during recovery is safe.
//
// The package is for teaching. A store runs one transaction at a time in one process, never truncates its journal, and
// does not sync its folder. It must be reopened after a disk error. Hosts are folders: no message between them is lost,
// a crashed host recovers at once, and subtransactions run one after the other.
package atomicity
