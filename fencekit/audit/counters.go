package audit

// First the columns of the lease engine, in its order, then those that only other histories have.
const (
	grants counter = iota
	attempts
	sent
	aborted
	unlockedArrived
	unlockedApplied
	workDestroyed
	newerOverwritten
	refused
	refusedLive
	sameToken
	releasedStranger
	marginsCancelled
	bothHeld
	bothHeldTime
	lostUpdates

	maxHolders
	outlived
	unlockedOverwrote
	staleTokenApplied
	earlyTakeover
	earlyRevoke
	tokenRegress
	unrequestedExtension
	overstay
	staleRead
	ackedLost
	releaseRefused
	fenceUndone
	storesDiverged
)

const nanoseconds = "ns"

var leaseMeanings = []meaning{
	grants: {"grants", "grants", "the lock service granted a lock"},
	attempts: {"attempts", "holds",
		"a client acted as holder of a lock, and finished before the trial's time limit (if there is one)"},
	sent:    {"sent", "writes", "a client sent a write, whether or not it was applied"},
	aborted: {"aborted", "writes", "a client aborted a write before sending it"},
	unlockedArrived: {"unlocked_arrived", "writes",
		"a write reached the store while its sender had no valid lease"},
	unlockedApplied: {"unlocked_applied", "writes", "a write was applied while its sender had no valid lease"},
	workDestroyed: {"work_destroyed", "writes",
		"a write overwrote another client's value that has a higher token number (or a newer grant, " +
			"if there are no tokens)"},
	newerOverwritten: {"newer_overwritten", "writes",
		"a write overwrote what another client wrote under a newer grant, regardless of their tokens"},
	refused: {"refused", "writes", "the store refused a write"},
	refusedLive: {"refused_live", "writes",
		"the store refused a write although its sender's lease was valid, or was not yet due to end"},
	sameToken: {"same_token", "writes", "a write overwrote another client's value that has the same token"},
	releasedStranger: {"released_stranger", "releases",
		"a client's release freed a lease that had been granted to another client"},
	marginsCancelled: {"margins_cancelled", "writes",
		"a write was sent although the true time left on the lease at the expiry check did not exceed the margin"},
	bothHeld:     {"both_held", "moments", "a client began to act as holder of a lock while another still did"},
	bothHeldTime: {"both_held_ms", nanoseconds, "time during which two or more clients acted as holders of one lock"},
	lostUpdates: {"lost_updates", "writes",
		"a write overwrote a value that another client wrote after the writer's last read"},
	maxHolders: {"max_holders", "clients", "the most clients that acted as holders of one lock at once"},
	outlived: {"outlived", "holds",
		"a client acted as holder at a time when it had no valid lease"},
	unlockedOverwrote: {"unlocked_overwrote", "writes",
		"a write without a valid lease overwrote another client's value"},
	staleTokenApplied: {"stale_token_applied", "writes",
		"a write was applied although its object had already accepted a higher token"},
	earlyTakeover: {"early_takeover", "grants", "a lock was granted while another client's lease on it was valid"},
	earlyRevoke:   {"early_revoke", "grants", "the service ended a lease before the time promised to its holder"},
	tokenRegress:  {"token_regress", "grants", "a grant's token was not higher than those of all earlier grants of its lock"},
	unrequestedExtension: {"unrequested_extension", "extensions",
		"a lease was extended although its holder had not asked"},
	overstay: {"overstay_ms",
		nanoseconds, "total time that leases lasted beyond the expiry last given to their holders"},
	staleRead: {"stale_read", "reads",
		"a client without a valid lease read a value that had been replaced"},
	ackedLost:      {"acked_lost", "writes", "an acknowledged write was discarded"},
	releaseRefused: {"release_refused", "releases", "a client asked to release a lock on which it no longer had a lease"},
	fenceUndone:    {"fence_undone", "events", "a store forgot the highest token it had accepted"},
	storesDiverged: {"diverged", "objects",
		"two stores each applied a write to the same object, and neither applied the other's write"},
}
