package locks

import "fence/fencekit/protocol"

// incidents returns public reports of locks that failed. The mechanism and the lease are the reporters'; when the clients come and
// write is chosen to show it once. Further clients start too late to get in its way.
func incidents() []protocol.Algorithm {
	overwrites := []string{NoDestroyed, NoOverwritten}
	return []protocol.Algorithm{
		incident("01", "redisson-watchdog-starved", 2, overwrites,
			"Redisson: renewals stall while the job runs on (redisson/redisson#5698)",
			`lease=30s renew=10s look=1m work=5m writes=3 on-loss=continue
			P1.stall-at=130s P1.stall=45s P1.writes=1 start=1m`),
		incident("02", "etcd-lock-granted-after-lease-died", 3, overwrites,
			"etcd: a waiting client gets the lock after its lease has expired (etcd-io/etcd#11456)",
			`lease=2s renew=667ms queue=session wake-dead=yes work=2s
			P1.work=5s P1.writes=0 P2.start=500ms P2.stall=5.9s P2.work=2.6s start=1s`),
		incident("05", "clientgo-unequal-lease-durations", 2, overwrites,
			"Kubernetes: a candidate uses its own, shorter lease duration, not the leader's "+
				"(fabric8io/kubernetes-client#7160)",
			`expiry=seen-own lease=30s renew=20s work=30s
			start=1m P2.start=10ms P2.lease=10s P2.renew=1s P2.work=9s P2.writes=3`),
		incident("09", "shedlock-three-minute-skew", 2, nil,
			"ShedLock: a contender's clock is 3 minutes ahead (lukas-krecan/ShedLock#231)",
			`expiry=stamp lease=2m unlock=none tries=1 work=7s writes=1
			start=1s P2.offset=3m`),
		incident("12", "redis-failover-reissues-lock", 2, []string{NoOverwritten, TokensMonotone},
			"Redis: the promoted replica never saw the lock (sibson/redbeat#163)",
			`lease=30s renew=10s failovers=1 failover-every=200ms failover-takes=4.8s failover-loses=1 work=18s
			start=20s P2.start=5.1s P2.work=3s`),
		incident("15", "celery-visibility-redelivery", 3, nil,
			"Celery: a task outlasts the visibility timeout (celery/celery#5935)",
			`lease=1h queue=fifo look=1h unlock=none work=100m writes=1 quit=10000s
			P1.start-delay=50m P2.start=1s start=2s`),
		incident("17", "posthog-zombie-fences-the-owner", 2, []string{NoOverwritten},
			"Fencing tokens: the last client to open the store gets the highest token (PostHog/posthog#76100)",
			`lease=10s renew=3s fence=lower raise=open token=store reopen=yes notice=500ms
			P1.work=2.4s P1.pause-at=1s P1.pause=12s start=20s P2.start=10.5s`),
		incident("24", "etcd-stale-unlock-retry", 2, overwrites,
			"etcd: a retried unlock deletes the session's next lock (etcd-io/etcd#22082)",
			`lease=1m renew=3s queue=session unlock=owner timeout=2s resends=1
			P1.holds=2 P1.lose=unlock-reply start=5.5s P2.work=3s P2.writes=4`),
		incident("", "jepsen-etcd", 5, []string{NoLostUpdate},
			"etcd: paused servers starve the renewals (jepsen.io/analyses/etcd-3.4.3)",
			`lease=2s renew=667ms queue=session wake-dead=yes on-loss=continue timeout=1m look=1m
			holds=10 think=0s read=plain work=uniform(0s,2s) writes=1
			outages=5 outage=5s outage-every=5s outage-hits=2 outage-kind=hold`),
	}
}

// incident returns a preset in which two clients hold the lock and one writes without it, and that breaks further rules.
func incident(number, name string, clients int, breaks []string, source, knobs string) protocol.Algorithm {
	a := preset(name, source, "delay=1ms P1.start=0s "+knobs)
	a.N, a.Twin, a.Breaks = clients, true, append([]string{Exclusion, NoUnlocked}, breaks...)
	if number != "" {
		a.Aliases = []string{number, number + "-" + name}
	}
	return a
}
