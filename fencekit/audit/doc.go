// Package audit checks a log for violations, such as two holders of one lock or a write that destroyed newer work.
//
// An audit uses only the log. A simulated run, a recording of a real service and a timeline from an incident report are
// all read in the same way, so each counter has one definition.
//
// Start with [Of]. It chooses the audits from the family that the log names, or else from the events that it contains.
// The resulting [Report] has counters, verdicts and findings. A finding describes one counted occurrence in plain words
// and cites the events that show it.
//
// Each audit can also be called directly, and documents the events and fields that it reads:
//
//   - [Lease]: who held a lock, who believed they did, and what was written under it
//   - [Causal]: delivery of messages that depend on each other, and the resulting replicas
//   - [HLC]: timestamps of hybrid logical clocks
//   - [Clock]: skew between clocks
//   - [Siblings]: concurrent values that are stored side by side
//   - [Total]: the same delivery order at all replicas
//   - [LWW]: last write wins
//   - [Versions]: versions that a store applies, in whatever order they arrive
//
// [Tell] audits a log of any family and returns a [Story], which groups the findings into cases and says what would
// have prevented each. For leases it also lists every hold and write, what each guard would have done, and the closest
// call.
//
// # Lease definitions
//
// A lease log records what the lock service granted, what the clients believed and what the resource did. Whether a
// write is harmful depends on who held the lock when it arrived, so [Lease] follows all three in one pass.
//
// A grant is live from its event until it expires or an event ends it. It has not expired while t < until, where until
// comes from the grant or from its last renew or extend. The events that end it are expire, release, revoke, a failover
// whose counter is below the grant's token, and the next grant of the same lock. Events with equal times happen in log
// order. A release, expire or revoke has no effect if it names a different holder or token than the lock's newest
// grant. A renew or extend revives a grant that has ended, from that moment on, if it is still the lock's newest. A
// grant without until, or with until=inf, never, forever or none, lasts until an event ends it.
//
// A belief is the interval from a client's begin event to its end event for one lock. A client may have several at
// once, distinguished by the fields token and hold. An end belongs to the newest begin with the same values, or else to
// the newest begin whose values do not conflict with its own. A belief that ends at the instant it began is not
// counted. A belief without an end lasts until its client crashes, restarts, or begins again with the same token and
// hold. Failing that, it lasts until the horizon in the header's parameters, or until the last event.
//
// A lock that has no grant in the log is not a lease, and neither is a span that a client is in. For such a lock or
// span, the audit only checks whether two holders act at once, and does not count their writes as unlocked.
//
// A write is one applied or refused event. It names its hold if it has a hold field, or if its id starts with the name
// of a hold (the hold field of a grant) and a dot. Such a write is locked while that particular grant is live, and
// refused_live uses the expiry time promised with that grant. A write that names no hold is locked while its sender has
// any live grant (of the write's lock, if it has a lock field), and refused_live uses the same test. To place it in the
// order of grants, the audit uses the sender's newest grant with the write's token, or else the sender's newest grant.
// A write whose sender has no grant is older than every grant.
//
// If the header's parameters give a horizon, the run was cut off there. A hold that began but did not end is then not
// an attempt, and its writes and aborts are not counted, although its writes still change the resource. Without a
// horizon, as in an imported timeline, every hold and every write counts. Grants and beliefs always count. A write is
// sent at its send event or, if it has none, when it arrives. A write still in flight at the end of the log counts only
// as sent.
//
// Values belong to objects, and tokens to locks. If a write or the value that it replaces has no token, work_destroyed
// uses the order of grants. A discarded write is removed from its object's history, and the previous value becomes
// current again.
//
// An object belongs to a store: the actor that applies the writes, or the one in the store field. Clients that log
// their own writes share one store. A write with replica=1 was copied from another store. It needs no lease, but can
// still overwrite newer work.
//
// # Assumptions and limits
//
// By default the audit assumes that the log is complete and in order, and that its times are true times. It goes by
// what the lock service recorded, not by what the service answered. Each actor name is one client.
//
// If the header has a [trace.Doubt], the audit reports only what the log proves. A finding counts only if no shift of
// the times within that uncertainty removes it, and a verdict is OK only if no such shift violates it. An assumed event
// is then not taken as fact: its fields earliest and latest bound its time.
//
// The counters say what happened, not why, and say nothing about events that were not logged. [Report.Remarks] lists
// what was assumed where the log lacks information. An OK verdict applies to this log, not to the system that wrote it.
//
// If two locks guard one object, a writer's grant of either lock counts. Tokens must be integers in grants, writes and
// reads, where they are compared by size. Elsewhere any text is accepted as a name.
package audit
