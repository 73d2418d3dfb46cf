package renewal

import (
	"time"

	"fence/internal/timetext"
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
				"does. Use --section to say how long the task takes. " +
				"For KeepAliveLockProvider, set --retry to half of --lease, which must be at least 30 s.",
			Token: noToken,
		},
		behavior: Behavior{
			version: "ShedLock 7.9", client: "ShedLock 7.9",
			Loss:       Loss{Patience: wholeLease},
			Service:    Service{Stamps: true},
			Scheduled:  true,
			TakeoverIf: "the task is scheduled every minute",
		},
		keepAlive: provider,
		hazards: []hazard{{Risk: Risk{Name: "clock-ahead", Severity: MayOverlap, Mark: "clock skew",
			Text:   "If a node's clock is ahead, it takes the lock early, so two workers can run at once.",
			Remedy: "With JdbcTemplateLockProvider, call usingDbTime()."}}},
		grant: func(l *Lease, _ *lines) {
			if l.Retry == l.Lasts/time.Duration(provider.renewals) {
				l.Renewals = provider.renewals
			}
		},
		needs: func(l *Lease) outsideLimit {
			if !l.usesKeepAlive() || l.Lasts >= provider.shortest {
				return outsideLimit{}
			}
			return outsideLimit{requires: "your own code extends it",
				text: provider.name + " refuses a lockAtMostFor below " + timetext.Seconds(provider.shortest) + "."}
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
