// Package history checks a history of transactions: whether it is serialisable, whether an abort can cascade, and
// whether each transaction ended as its client asked.
//
// A history is a [trace.Log]. [Read] creates one from textbook notation or from a Jepsen history. [Of] extracts its
// transactions, and [History.Conflicts] builds their conflict graph. [Serialisable] and [Cascadeless] give verdicts on
// a log.
//
// Serialisable means that the conflict graph of the committed transactions has no cycle (Bernstein, Hadzilacos and
// Goodman, 1987; for multiple versions, Adya, 1999). Only [Conflicts.Strict] also requires the order to agree with real
// time. The package does not distinguish isolation levels, and does not model predicate reads or phantoms.
//
// # Events
//
//	read     txn obj [value] [from]   from is the transaction whose write it saw, or "initial"
//	write    txn obj [value] [ver]    ver is an integer that orders the versions of obj
//	outcome  txn is [ver]             is=committed or is=aborted; ver applies to all of its writes
//	commit   txn [ver]                the same as outcome with is=committed
//	begin    txn                      optional: when the transaction was requested
//	abort    txn                      the same as outcome with is=aborted
//	hold, got, free  txn lock         only checked for an unlock without a lock
//	state    items                    optional: all items, separated by commas
//
// Each attempt of a transaction needs its own name. Several actors may record its outcome, each after its own reads and
// writes.
//
// Without from and ver, each item has one copy that is updated in place. Versions are then in log order, and a read
// sees the last write that has not been aborted. A deferred write must be recorded when it is installed.
//
// A scheme with several versions, workspaces or replicas must give from on every read, and ver on every write unless it
// records writes in version order. The order of the log then does not matter. The value field identifies the write that
// a read saw in two cases: if a transaction wrote the item twice, or if a read has no from and its value differs from
// the last write.
//
// The checks compare events of different actors only where from or ver is missing. An exploration therefore need not
// order any event kinds if one actor records everything about an item: its reads, its writes and the outcomes of its
// writers.
//
// A history observed by clients has less information, and uses these fields:
//
//	ver=unknown        a version after all numbered ones, in no known order
//	when=unknown       on an outcome: its position in the log has no meaning
//	anomaly            on a read: why no version explains its result
//	from=several       on a read: it saw one of several writes of its value
//	assumes            on a read: it is explained only if this is the initial value
//	onto               on a write: it appends after the element of the named transaction
//	invoked, answered  on an outcome: integers that order requests and answers in real time;
//	                   the default is the times of the events, in nanoseconds
//
// [Counters] compare outcomes with what the clients intended, using these events:
//
//	write    txn id         a record
//	intent   txn outcome    the client asks to commit or abort
//	marker   txn of         a control message that ends txn; of is the transaction that it belongs to
//	outcome  txn id is      the fate of one record: committed, aborted, lost, or still blocked
//
// # Incomplete histories
//
// The verdict is Unknown rather than OK if an event of an unknown kind names a transaction and an item, if an outcome
// has an unknown value, or if the verdict depends on a misspelt word. Times are taken as exact.
//
// A log may lack a write, so a value that nobody wrote counts as the initial value only if another read confirms this.
// A committed value is assumed to differ from the initial value, unless a read shows otherwise or the reader began
// before the first commit to the item.
//
// # Jepsen histories
//
// Real-time order comes from :index. Without it, the order of the entries is used, or :time if that disagrees with
// their order. Keys and values are compared as text, and the nemesis is ignored. Every verdict respects the order of a
// list's elements. The search for an order of register writes has a limit that grows with the history.
//
//   - A transaction is named by the :index of its completion. Its real time runs from the invocation to :ok.
//   - One that ended in :info, or never, counts as committed if a read saw one of its writes.
//   - Clients do not see the moment of a commit, so "no cascading aborts" and "recoverable" are often Unknown.
//   - In list-append, reads show the version order. In rw-register, Fence searches for one, and says Unknown at its
//     limit.
//   - A read of a value with several writers is Violated if none of them explains it, and otherwise Unknown.
//   - A read of a value without a writer is Violated if no initial state explains the history, and otherwise Unknown.
//     So write the initial values in a first transaction.
//
// If a history has invocations but some :ok lacks one, the recording began late and any write may be missing. A value
// that nobody wrote is then compared only within a transaction.
//
// [WriteEDN] and [WriteJSONLines] export a history. Each write appends a unique number, and each read returns the whole
// list. If a version of unknown order was read, the export is an rw-register history instead. Elle would count a
// transaction without an outcome as committed, and would miss a violation if only some versions have a known order, so
// such exports are refused.
//
// An export ends with a transaction that reads everything, and has at most 50 million elements. A drawn conflict graph
// omits conflicts that others on the same item imply. Above 12 transactions, it shows the cycle, or else the first 12.
//
// # Atomicity
//
// The audit of the family txn also checks how transactions end. The event "intent" gives the outcome that a client
// wants, and "marker" is the control message that ends the transaction. The event "outcome" is the result of the
// transaction or, with the field "id", of one record. A transaction counts as blocked in two cases:
//
//   - A site's last state is prepared, in-doubt or blocked.
//   - No outcome follows a write after the marker, or a crash after the intent.
package history
