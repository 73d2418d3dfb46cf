package renewal

import (
	"time"

	"fence/internal/lockspec"
)

// shedLock follows ShedLock's README, KeepAliveLockProvider.java and LockConfiguration.java.
// Its setting takes one whole number with a unit.
func shedLock() *system {
	provider := &keepAlive{name: "KeepAliveLockProvider", renewals: 2, shortest: 30 * second}
	return &system{
		preset: Preset{
			Name: "shedlock", Title: "ShedLock",
			Lease:  Lease{Lasts: 600 * second, Section: 120 * second, Look: every("1m")},
			Source: github + "lukas-krecan/ShedLock/blob/00bc847746081aa9556666eaec262fb502baebfa/README.md",
			Note: "ShedLock has no default for lockAtMostFor, so the preset uses 10 min, as ShedLock's README " +
				"does. Use --section to say how long the task takes. The preset's 2 min is only an example. " +
				"For KeepAliveLockProvider, set --retry to half of --lease, which must be at least 30 s.",
			Token: noToken,
		},
		behavior: lockspec.Behavior{
			Version:    "ShedLock 7.9",
			Loss:       lockspec.Loss{Patience: wholeLease},
			Service:    lockspec.Service{Stamps: true},
			TakeoverIf: "the task is scheduled every minute",
		},
		keepAlive: provider,
		unseen:    "A node whose clock is ahead takes the lock early; with JDBC, usingDbTime() prevents that.",
		grant: func(l *Lease, changed *lines) {
			if l.Retry != l.Lasts/time.Duration(provider.renewals) {
				return
			}
			l.Renewals = provider.renewals
			if l.Lasts < provider.shortest {
				changed.add("%s throws an exception if lockAtMostFor is below %v.", provider.name, provider.shortest)
			}
		},
		requires: func(l *Lease) (string, time.Duration) {
			if l.usesKeepAlive() && l.Lasts < provider.shortest {
				return "your own code extends it", 0
			}
			return "", 0
		},
		shortest: func(l *Lease) time.Duration {
			if l.usesKeepAlive() {
				return provider.shortest
			}
			return 0
		},
		destination: "Set this in the task's @SchedulerLock. ShedLock throws an exception if lockAtLeastFor is longer.",
		paste: one(`lockAtMostFor = "LEASE"`, func(d time.Duration) string {
			if d%time.Second != 0 {
				return inMillis(d) + "ms"
			}
			return inSeconds(d) + "s"
		}),
	}
}
