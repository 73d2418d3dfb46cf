package wording

import "strings"

// The released wording of common assumptions. A reader states them before a style is chosen, in a list of strings, and
// may put a line number in front.
const (
	ActorIsWorker     = "the actor of a row is taken to be the worker that got the lock, wrote or released it"
	HoldsUntilLastRow = "a worker acts as holder at least from its grant to its last row about the lock, but " +
		"not after its release or loss, even if it writes later: begin and end are added"
	EndsAtNextGrant = "a lease without until or ttl has ended when its lock is next granted: an event expire " +
		"is added"
	LastsForTTL       = "a lease is taken to last for its ttl from the time of its row"
	ObjectPerLock     = "no object is named: each lock is taken to guard one"
	Reentry           = "a holder gets its lock again and releases it as often: this is taken as a re-entry"
	RenewalWithoutEnd = "the renewal of a lease without a known end shows only that its worker still acts as holder"
	GrantAtFirstRow   = "a worker uses a lock, and the log does not show since when: a grant is added at its " +
		"first row"
	NoLeaseEnd   = "a grant has no field until: its lease lasts until an event ends it"
	NoLockName   = "an event of a lease has no field lock: all such events are about one lock without a name"
	NoObjectName = "a write or read has no field obj: all of them are about one object without a name"
)

// OtherMeanings ends the released remark on a word that the user has not mapped to an event.
const OtherMeanings = "one of WORD=lost, WORD=release or WORD=note"

// ResultChanges is the format of the sentence that names the condition on which a verdict depends.
const ResultChanges = "The result changes if %s."

// assumptions has the plain wording of each. The brief one is "" if the steps or the digest show the assumption.
var assumptions = []struct{ released, plain, brief string }{
	{ActorIsWorker, "each row names the worker that got the lock, wrote or released it", ""},
	{HoldsUntilLastRow, "a worker uses the lock from its grant until at least its last row, or until it " +
		"releases or loses the lock", ""},
	{EndsAtNextGrant, "a lease with no logged length ended when the next worker got the lock", ""},
	{LastsForTTL, "a lease starts at the time of its row and lasts for its ttl", "each ttl counts from its row"},
	{ObjectPerLock, "each lock protects one object, since the log names no objects", "one object for each lock"},
	{Reentry, "the lock is re-entrant, since a holder gets it again and releases it as often",
		"a re-entrant lock"},
	{RenewalWithoutEnd, "a renewal with no logged length shows only that the worker still uses the lock",
		"a worker that renews still uses the lock"},
	{GrantAtFirstRow, "a worker with no logged grant got the lock at its first row",
		"a worker with no logged grant got the lock at its first row"},
	{NoLeaseEnd, "a lease with no logged end time lasts until an event ends it", ""},
	{NoLockName, "all events that name no lock are about the same lock", "one lock for all events that name none"},
	{NoObjectName, "all writes and reads that name no object are about the same object",
		"one object for all writes and reads that name none"},
}

// Assumption returns a remark in the plain wording, and as a clause for one screen, which may be "". A remark that is
// not among the constants of this package is returned as it is.
func Assumption(remark string) (plain, brief string) {
	for _, a := range assumptions {
		if place, found := strings.CutSuffix(remark, a.released); found {
			return place + a.plain, a.brief
		}
	}
	if start, found := strings.CutSuffix(remark, OtherMeanings); found {
		remark = start + "WORD=applied for a write, or " + OtherMeanings
	}
	return remark, remark
}
