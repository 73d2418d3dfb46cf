// Package history judges what transactions did: whether it is serialisable, whether an abort can cascade, and whether each transaction
// ended as its client asked. A history is a [trace.Log]; [Read] makes one of textbook notation or of a Jepsen history.
//
// # Events
//
//	read     txn obj [value] [from]   from is the transaction whose write it saw, or "initial"
//	write    txn obj [value] [ver]    ver is a whole number that orders the versions of obj
//	outcome  txn is [ver]             is committed or aborted; ver stands for that of all its writes
//	commit   txn [ver]                the same as an outcome that is committed
//	begin    txn                      optional: when it was asked for
//	abort    txn                      the same as an outcome that is aborted
//	hold, got, free  txn lock         only checked for an unlock without a lock
//	state    items                    optional: all items, separated by commas
//
// Every attempt of a transaction has a name of its own. Several actors may record its outcome, each after its own reads and writes.
//
// Without from and ver there is one copy of each item, changed in place: versions are in the order of the log, and a read sees the last
// write that has not been aborted. A deferred write is then recorded when it is installed. A scheme with several versions, workspaces
// or replicas gives from on every read, and ver unless it records writes in the order of their versions. Then the order of the log
// does not matter. If a transaction wrote an item twice, value tells which write a read saw. So it does for a read
// without from whose value is not that of the last write.
//
// The rules compare events of different actors only where from or ver is missing. An exploration need not order any kinds of events
// if one actor records all that concerns an item: its reads, its writes and the outcomes of its writers.
//
// A history that clients observed tells less. There ver=unknown is a version after all numbered ones, in no known order; when=unknown on
// an outcome says that its place in the log means nothing; and anomaly on a read says why no version explains its result.
// A read with from=several saw one of the writes of its value, and one with assumes is explained only if that is the initial value.
// A write with onto is an append, after the element of the transaction that it names. On an outcome, invoked and answered are whole
// numbers that order requests and answers in real time; without them the times of the events count, in nanoseconds.
//
// [Counters] compare outcomes with intentions:
//
//	write    txn id         a record
//	intent   txn outcome    the client asks for commit or abort
//	marker   txn of         the control message of the transaction of ends txn
//	outcome  txn id is      what became of one record: committed, aborted, lost, or still blocked
//
// # Incomplete histories
//
// A log is Unknown, not OK, if an event of an unknown kind names a transaction and an item, if an outcome is an unknown
// word, or if the verdict depends on a misspelt word. Its times are taken as they stand. A log may lack a write, so a
// value that nobody wrote is the initial one only if another read shows that. A committed value is taken not to be the
// initial one too, unless a read shows that or the reader began before the first commit to the item.
//
// In a Jepsen history, real time goes by :index, or else by the order of the entries, or by :time if that disagrees
// with their order. Keys and values are compared as text, and the nemesis is ignored. Every verdict keeps the order of
// a list. The search for an order of registers has a limit that grows with the history. A history with invocations that
// has an :ok without one began late and may lack any write; there a value that nobody wrote is only compared within a
// transaction.
//
// In an export each write appends a number of its own, and each read repeats its whole list. Where a version of unknown
// order was read, the export is an rw-register history. Elle would count a transaction without an outcome as committed,
// and misses a violation if only some versions have a known order, so such exports are refused.
//
// # What is not promised
//
// Serialisable means that the conflict graph of the committed transactions has no cycle (Bernstein, Hadzilacos and Goodman, 1987; for
// versions Adya, 1999). Only [Conflicts.Strict] asks that the order agree with real time. Isolation levels are not told apart.
// Reads by predicate, and so phantoms, are not modelled.
package history
