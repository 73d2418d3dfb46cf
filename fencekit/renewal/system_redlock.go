package renewal

import (
	"time"
)

const redisKeepsKeys = "Redis keeps its keys"

func lostKeys() hazard {
	return hazard{Risk: Risk{Name: "lost-keys", Severity: MayOverlap, Mark: "lost keys",
		Text: "If Redis loses its keys, two clients can hold the lock.", Remedy: useAFence, requires: redisKeepsKeys,
		detail: "Redis can lose keys in a restart or a failover."}}
}

// redlock follows NewMutex in redsync.go of redsync 4.13.0.
func redlock() *system {
	return &system{
		preset: Preset{
			Name: "redlock", Title: "Redlock, redsync",
			Lease:  Lease{Lasts: 8 * second, Section: 2 * second, Look: every("uniform(50ms,250ms)"), Redlock: true},
			Source: github + "go-redsync/redsync/blob/01d5d90fdc6530128c4996881050e40e972b70ae/redsync.go",
			Note: "Nothing is renewed unless the program extends the lock. Use --section to say how long the lock " +
				"is held.",
			Token: noToken,
		},
		behavior: Behavior{
			version: "redsync 4.13.0", client: "redsync 4.13",
			Requests: Requests{TimeoutOf: "lease", TimeoutDivisor: 20}, // Lock's timeoutFactor
			// Until, if the program extends the lock
			Loss:       Loss{Patience: wholeLease},
			Tries:      32,
			Service:    Service{Servers: 5, WallClock: true},
			measured:   true,
			Assumes:    "Any extension is assumed to time out after 5 % of the lease; redsync itself sets no limit.",
			TakeoverIf: "the waiters call Lock again when it gives up, after about 5 s",
		},
		paste:       one("redsync.WithExpiry(LEASE * time.Millisecond)", inMillis),
		destination: "Pass this option to NewMutex.",
		shortest:    func(*Lease) time.Duration { return 3 * time.Millisecond }, // a shorter lock is never valid
		keptIf:      redisKeepsKeys,
		hazards:     []hazard{lostKeys()},
		tips:        "Keep a crashed server down for longer than your longest lease.",
		extenders:   "Some clients, such as RedLock.net, extend the lock by themselves; for those, give --retry.",
	}
}
