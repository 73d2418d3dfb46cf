package renewal

import (
	"time"
)

// etcd follows client/v3/lease.go and server/lease/lessor.go of version 3.6.4.
func etcd() *system {
	return &system{
		preset: Preset{
			Name: "etcd", Title: "etcd with Go's concurrency.Session",
			Lease: Lease{Lasts: 60 * second, Retry: 20 * second, Look: every("500ms"), Served: true},
			Source: github + "etcd-io/etcd/blob/0d6f42a41ee6bdc4f268edc035922ea981d9e99f/client/v3/concurrency/" +
				"session.go",
			Note: "The client renews the lease after a third of its time to live (TTL). " +
				"Your program must stop its work when Session.Done() fires.",
			Token: "Use the create revision of the lock's key as the fencing token: it rises with each holder.",
		},
		behavior: Behavior{
			version: "etcd 3.6.4", client: "etcd's Go client",
			// sendKeepAliveLoop wakes every retryConnWait, and deadlineLoop every second.
			Requests: Requests{Retry: 500 * time.Millisecond, Lag: 500 * time.Millisecond},
			Loss:     Loss{Patience: wholeLease, Notice: Range{Max: second}},
			Waiting:  Queued, // concurrency.Mutex
			// Renew refuses an expired lease before runLoop revokes it, and Promote adds the election timeout.
			Service: Service{UnlocksByOwner: true, RefusesOverdue: true, RestartsLeases: true,
				RestartExtra: second},
			measured: true,
			Assumes:  "If all servers go down, gRPC waits before it reconnects. The figures omit that wait.",
		},
		renewals: 3, // recvKeepAlive
		grant: func(l *Lease, changed *lines) {
			if ttl := max(2*time.Second, l.Lasts.Truncate(time.Second)); ttl != l.Lasts {
				changed.add("A lease of %v counts as %v: etcd grants whole seconds, and by default at least 2.",
					l.Lasts, ttl)
				l.Lasts = ttl
			}
		},
		describes:   isRenewed,
		paste:       one("concurrency.WithTTL(LEASE)", inSeconds),
		tips:        "Do not set a timeout on the session's context: renewals stop when it ends.",
		outageNote:  "Nothing is renewed while etcd has no leader, as in an election or without a majority.",
		destination: "Pass this option to concurrency.NewSession.",
	}
}
