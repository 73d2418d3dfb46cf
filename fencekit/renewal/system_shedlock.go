package renewal

import (
	"time"

	"fence/internal/lockspec"
)

// shedLock follows ShedLock's README. Its setting takes one whole number with a unit.
func shedLock() *system {
	return &system{
		preset: Preset{
			Name: "shedlock", Title: "ShedLock",
			Lease:  Lease{Lasts: 600 * second, Section: 120 * second, Look: every("1m")},
			Source: github + "lukas-krecan/ShedLock/blob/00bc847746081aa9556666eaec262fb502baebfa/README.md",
			Note: "lockAtMostFor has no default; 10 min is the example of its README. " +
				"--section is how long the task takes; the preset's 2 min is only an example.",
			Token: noToken,
		},
		behavior: lockspec.Behavior{Loss: lockspec.Loss{Patience: wholeLease}, Service: lockspec.Service{Stamps: true}},
		destination: "This is an attribute of the task's @SchedulerLock. Keep it well above the longest run. " +
			"If a task has no known upper bound, wrap its lock provider in KeepAliveLockProvider, " +
			"which extends the lock whenever half of lockAtMostFor has passed.",
		paste: one(`lockAtMostFor = "LEASE"`, func(d time.Duration) string {
			if d%time.Second != 0 {
				return inMillis(d) + "ms"
			}
			return inSeconds(d) + "s"
		}),
	}
}
