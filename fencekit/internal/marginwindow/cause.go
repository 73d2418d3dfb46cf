package marginwindow

import (
	"time"

	"fence/fencekit/lease"
)

// A Cause is the reason why a write that was sent arrived without a lease.
type Cause int

// The causes.
const (
	Pause       Cause = iota // between the check and the send
	Network                  // the write's delay
	Gap                      // the running time from the check to the send
	Clock                    // the client believed that more of the lease was left
	Overdue                  // the user's own posture sent the write, although nothing was left
	Failover                 // the lock service forgot the lease
	LostRelease              // another client's release freed the lease
	NumCauses
)

var causeWords = [NumCauses]string{
	Pause:       "a pause after the check",
	Network:     "a slow network",
	Gap:         "the gap between the check and the write",
	Clock:       "a wrong clock",
	Overdue:     "a check that passes after the lease is over",
	Failover:    "a failover that forgets the lease",
	LostRelease: "another client's release of the lease",
}

// String returns the cause as a noun phrase, such as "a slow network".
func (c Cause) String() string { return causeWords[c] }

// CauseOf returns why a write of a timeline came late. If its lease ran out, that is the cause which took most time.
func CauseOf(t *lease.Timeline, w *lease.Write) Cause {
	switch t.Grants[w.Grant].How {
	case lease.Forgotten:
		return Failover
	case lease.Released:
		if w.Promised {
			return LostRelease
		}
	}
	gap := min(t.Schedule.Params.Gap, w.Send-w.Check)
	times := [...]time.Duration{
		Pause:   w.Send - w.Check - gap,
		Network: w.Arrive - w.Send,
		Gap:     gap,
		Clock:   w.Believed - w.Remaining,
		Overdue: -w.Believed,
	}
	longest := Pause
	for c, d := range times {
		if d > times[longest] {
			longest = Cause(c)
		}
	}
	return longest
}
