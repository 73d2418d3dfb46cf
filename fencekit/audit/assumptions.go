package audit

import "strings"

// Common assumptions of log readers and audits. They are stored as remarks, and may follow a line number.
const (
	ActorIsWorker     = "each row names the worker that got the lock, wrote or released it"
	HoldsUntilLastRow = "a worker uses the lock from its grant until at least its last row, or until it " +
		"releases or loses the lock"
	EndsAtNextGrant   = "a lease with no logged length ended when the next worker got the lock"
	LastsForTTL       = "a lease starts at the time of its row and lasts for its ttl"
	ObjectPerLock     = "each lock protects one object, since the log names no objects"
	Reentry           = "the lock is re-entrant, since a holder gets it again and releases it as often"
	RenewalWithoutEnd = "a renewal with no logged length shows only that the worker still uses the lock"
	GrantAtFirstRow   = "a worker with no logged grant got the lock at its first row"
	noLeaseEnd        = "a lease with no logged end time lasts until an event ends it"
	NoLockName        = "all events that name no lock are about the same lock"
	NoObjectName      = "all writes and reads that name no object are about the same object"
)

// OthersSkipped ends the remark that counts the lines about leases. A screen shows that count in its footer.
const OthersSkipped = "; the others are skipped"

// ResultChanges is the format of the sentence that names the condition on which a verdict depends.
const ResultChanges = "The result changes if %s."

var briefAssumptions = []struct{ full, brief string }{
	{ActorIsWorker, ""},
	{HoldsUntilLastRow, ""},
	{EndsAtNextGrant, ""},
	{LastsForTTL, "each ttl counts from its row"},
	{ObjectPerLock, "one object for each lock"},
	{Reentry, "a re-entrant lock"},
	{RenewalWithoutEnd, "a worker that renews still uses the lock"},
	{GrantAtFirstRow, GrantAtFirstRow},
	{noLeaseEnd, ""},
	{NoLockName, "one lock for all events that name none"},
	{NoObjectName, "one object for all writes and reads that name none"},
}

// ShortenAssumption shortens a remark to a clause for one screen. It returns "" if the screen already shows the
// assumption, and the remark itself if it is not one of the common assumptions.
func ShortenAssumption(remark string) string {
	for _, a := range briefAssumptions {
		if strings.HasSuffix(remark, a.full) {
			return a.brief
		}
	}
	return remark
}
