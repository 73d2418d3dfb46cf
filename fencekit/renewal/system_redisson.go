package renewal

import (
	"time"
)

// redisson follows version 3.52.0. RenewalTask.run waits a third of the lease after a success and after a failure.
func redisson() *system {
	return &system{
		preset: Preset{
			Name: "redisson", Title: "Redisson lock with watchdog",
			Lease: Lease{Lasts: 30 * second, Retry: 10 * second, Section: 10 * second, Look: every("10ms")},
			Source: github + "redisson/redisson/blob/01919c7bbcbb01129777457de6e313423933f963/redisson/src/main/" +
				"java/org/redisson/config/Config.java",
			Note: "If the lock is lost, the watchdog stops renewing it, but your code keeps running. " +
				"For a lock with a leaseTime, give --retry 0. " +
				"Use --section to say how long the lock is held. The preset's 10 s is only an example.",
			Token: "RLock provides no fencing token. RFencedLock does, from 3.19 on, " +
				"unless Redis loses its counter in a failover.",
		},
		behavior: Behavior{
			version: "Redisson 3.52.0", client: "Redisson 3.52",
			// In BaseConfig, retryDelay is 0.5 to 1 s for the first repeat, and then 1 to 2 s: at least 3.5 s in all.
			Requests:  Requests{Timeout: 3 * second, Repeats: 4, RepeatAfter: 3500 * time.Millisecond / 4},
			Waiting:   Woken, // RedissonLock.lock waits for a message or the key's TTL
			Service:   Service{WallClock: true, RenewsByOwner: true, UnlocksByOwner: true},
			applyWith: "A leaseTime turns the watchdog off.",
			Assumes: "A failed renewal is assumed to be repeated 4 times in 3.5 s. " +
				"With the default retryAttempts and retryDelay, that takes 3.5 to 7 s.",
		},
		renewals: 3, paste: pasteRedisson,
		destination: "Call setLockWatchdogTimeout on the Config before Redisson.create. " +
			"A lock that is taken with a leaseTime ignores it.",
		keptIf: redisKeepsKeys,
		needs: func(l *Lease) outsideLimit {
			if l.Lasts >= time.Second || l.Retry == 0 {
				return outsideLimit{}
			}
			return outsideLimit{requires: "renewals are on time", // initTimer; see redisson/redisson#3429
				text: "Redisson's timer can be 100 ms late, which can lose a lease below 1 s."}
		},
		hazards: []hazard{lostKeys(), {
			applies: func(l *Lease, _ concern) bool { return l.needsRenewal() },
			Risk: Risk{Name: "lease-time", Severity: MayOverlap, Mark: "leaseTime",
				Text:   "A lock with a leaseTime is never renewed, so two workers can run at once.",
				Remedy: "Omit the leaseTime, or test it with --retry 0."},
		}, {
			applies: func(l *Lease, c concern) bool { return c.outage && l.Retry > 0 },
			Risk: Risk{Name: "old-redisson", Severity: MayLose,
				Text: "Before Redisson 3.44, one failed renewal can lose the lock."},
		}},
	}
}

// pasteRedisson follows RedissonLock.tryAcquireAsync, which starts the watchdog only without a leaseTime.
func pasteRedisson(l *Lease) []string {
	if l.Retry == 0 {
		return []string{"lock.lock(" + javaLong(l.Lasts) + ", TimeUnit.MILLISECONDS);"}
	}
	return []string{"config.setLockWatchdogTimeout(" + javaLong(l.Lasts) + ");"}
}
