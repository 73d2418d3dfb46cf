package renewal

import (
	"time"

	"fence/internal/lockspec"
)

// kafka follows HeartbeatThread in AbstractCoordinator.java, which never stops a consumer that is cut off.
func kafka() *system {
	return &system{
		preset: Preset{
			Name: "kafka", Title: "Kafka consumer group",
			Lease: Lease{Lasts: 45 * second, Retry: 3 * second, Section: 10 * second, MaxSection: 300 * second,
				Look: every("3s"), Served: true},
			Source: github + "apache/kafka/blob/0025adef0001fec3522a0e6ee12dc1601fc8eb4f/clients/src/main/java/org/" +
				"apache/kafka/clients/consumer/" +
				"ConsumerConfig.java",
			Note: "With group.protocol=consumer, the brokers set the session timeout and the heartbeat interval. " +
				"Use --section to say how long a batch takes. The preset's 10 s is only an example.",
			Token: "Kafka checks the group's generation only on offset commits. " +
				"Send it as the fencing token with other writes.",
		},
		behavior: lockspec.Behavior{
			Version: "Kafka's Java client of October 2024",
			// These are request.timeout.ms and retry.backoff.max.ms in ConsumerConfig.
			Requests: lockspec.Requests{Timeout: 30 * second, Retry: second},
			// The others learn of an expiry with their next heartbeat. onGroupLoaded restarts all sessions.
			Waiting: lockspec.Woken,
			Service: lockspec.Service{RefusesOverdue: true, RestartsLeases: true},
			// maybeCompleteJoinElseSchedule waits for every member, which rejoins in its next poll.
			Rebalances: true,
			TakeoverIf: "the group uses the classic protocol, in which a rebalance waits for each consumer's batch",
		},
		longest: 30 * time.Minute, maxSection: longestIntSetting,
		limitName: "the brokers' default group.max.session.timeout.ms, which you can raise",
		requires: func(l *Lease) (string, time.Duration) {
			if brokersRefuse(l) {
				return "the brokers allow this session timeout", 0
			}
			return "", 0
		},
		unseen: "KafkaJS has no background heartbeats and no max.poll.interval.ms: call heartbeat() within every " +
			"sessionTimeout. Any rebalance can move partitions, so make processing safe to repeat.",
		destination: "These are properties of the consumer. With group.protocol=consumer only the last is allowed, " +
			"and the brokers set the others.",
		describes: func(l *Lease) bool { return isRenewed(l) && l.MaxSection >= time.Millisecond },
		rejects: func(l *Lease) string {
			if max(l.Lasts, l.MaxSection) > longestIntSetting {
				return "Kafka refuses times above " + inMillis(longestIntSetting) + " ms: its settings are of the " +
					"type int."
			}
			return ""
		},
		// three heartbeats, as its manual asks
		shortest: func(l *Lease) time.Duration { return max(6*time.Second, 3*l.Retry) },
		grant: func(l *Lease, changed *lines) {
			if brokersRefuse(l) {
				changed.add("By default the brokers refuse a session of %v. They allow 6 s "+
					"(group.min.session.timeout.ms) to 30 min (group.max.session.timeout.ms).", l.Lasts)
			}
		},
		paste: func(l *Lease) []string {
			return []string{"session.timeout.ms=" + inMillis(l.Lasts), "heartbeat.interval.ms=" + inMillis(l.Retry),
				"max.poll.interval.ms=" + inMillis(l.MaxSection)}
		},
	}
}

func brokersRefuse(l *Lease) bool { return l.Lasts < 6*time.Second || l.Lasts > 30*time.Minute }
