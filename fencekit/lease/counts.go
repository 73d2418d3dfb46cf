package lease

import "time"

// Counter identifies a quantity that is counted in a run under a posture. Its String method returns the column name.
type Counter int

// The counters, in the order of the columns.
const (
	Grants           Counter = iota // grants after the warm-up and before the horizon
	Attempts                        // holds that are counted; see [End]
	Sent                            // writes sent
	Aborted                         // writes that the expiry check stopped
	UnlockedArrived                 // writes that arrived without a live lease
	UnlockedApplied                 // writes that arrived without a live lease and were applied
	WorkDestroyed                   // writes applied over another client's value with a higher token
	NewerOverwritten                // writes applied over another client's value from a newer grant
	Refused                         // writes the resource refused
	RefusedLive                     // writes refused before the promised end of their lease
	SameToken                       // writes applied over another client's value with the same token
	ReleasedStranger                // releases that freed a lease granted to another client
	MarginsCancelled                // writes that passed the check but would have failed it with a correct clock
	BothHeld                        // times that a client began a hold while another believed it held the lock
	BothHeldTime                    // nanoseconds in which two or more clients believed they held the lock
	LostUpdates                     // writes applied over a value that another client wrote after the writer's read

	NumCounters
)

var counterNames = [NumCounters]string{
	"grants", "attempts", "sent", "aborted", "unlocked_arrived", "unlocked_applied", "work_destroyed",
	"newer_overwritten", "refused", "refused_live", "same_token", "released_stranger", "margins_cancelled",
	"both_held", "both_held_ms", "lost_updates",
}

// String returns the name of the counter's column. A unit, if any, is a suffix, as in both_held_ms.
func (c Counter) String() string { return counterNames[c] }

// Counts holds the counters of one trial under one posture. BothHeldTime is in nanoseconds; the others count events.
type Counts [NumCounters]int64

// BothHeldTime returns the time during which two or more clients believed that they held the lock.
func (c *Counts) BothHeldTime() time.Duration { return time.Duration(c[BothHeldTime]) }
