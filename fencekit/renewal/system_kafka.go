package renewal

import (
	"strings"
	"time"

	"fence/internal/sliceutil"
	"fence/internal/timetext"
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
		behavior: Behavior{
			version: "Kafka's Java client of October 2024", client: "Kafka's Java client",
			// These are request.timeout.ms and retry.backoff.max.ms in ConsumerConfig.
			Requests: Requests{Timeout: 30 * second, Retry: second},
			// The others learn of an expiry with their next heartbeat. onGroupLoaded restarts all sessions.
			Waiting: Woken,
			Service: Service{RefusesOverdue: true, RestartsLeases: true},
			// maybeCompleteJoinElseSchedule waits for every member, which rejoins in its next poll.
			Rebalances: true,
			TakeoverIf: "the group uses the classic protocol, in which a rebalance waits for each consumer's batch",
		},
		longest: 30 * time.Minute, maxSection: longestIntSetting,
		limitName: "the brokers' default group.max.session.timeout.ms, which you can raise",
		needs:     kafkaLimit,
		variants:  []variant{consumerProtocol()},
		jobName:   "batch",
		hazards: []hazard{{applies: dependsOnJob, Risk: Risk{Name: "whole-poll", Severity: MayLose,
			Text:   "The time of a batch must cover a whole poll, by default up to 500 records.",
			Remedy: "For a shorter batch, lower max.poll.records."}}},
		tips: "KafkaJS has no background heartbeats and no max.poll.interval.ms: call heartbeat() within every " +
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
		paste: func(l *Lease) []string {
			return []string{"session.timeout.ms=" + inMillis(l.Lasts), "heartbeat.interval.ms=" + inMillis(l.Retry),
				"max.poll.interval.ms=" + inMillis(l.MaxSection)}
		},
	}
}

func kafkaLimit(l *Lease) outsideLimit {
	if l.Lasts >= 6*time.Second && l.Lasts <= 30*time.Minute {
		return outsideLimit{}
	}
	return outsideLimit{requires: "the brokers allow this session timeout",
		text: "By default the brokers refuse a session of " + timetext.Seconds(l.Lasts) + ". They allow 6 s " +
			"(group.min.session.timeout.ms) to 30 min (group.max.session.timeout.ms)."}
}

// consumerProtocol has the defaults of GroupCoordinatorConfig.java.
func consumerProtocol() variant {
	const session, maxSession, heartbeat = 45 * second, 60 * second, 5 * second
	needed := func(l *Lease) time.Duration { return l.Lasts + max(0, heartbeat-l.Retry) }
	onBrokers := func(l *Lease) []string {
		settings := []string{"group.consumer.session.timeout.ms=" + inMillis(needed(l))}
		if needed(l) > maxSession {
			settings = append(settings, "group.consumer.max.session.timeout.ms="+inMillis(needed(l)))
		}
		return settings
	}
	return variant{
		name: "consumer-protocol", when: "with group.protocol=consumer", mark: "new protocol",
		change: func(s *system) {
			s.grant = func(l *Lease, _ *lines) { l.Lasts, l.Retry = session, heartbeat }
		},
		remedy: func(l *Lease) string {
			return "There, brokers need " + strings.Join(onBrokers(l), " and ") + " instead."
		},
		paste: func(l *Lease) []string {
			if needed(l) <= session {
				return nil
			}
			return sliceutil.Map(onBrokers(l), func(s string) string { return "# consumer protocol's brokers: " + s })
		},
		requires: "the group uses the classic protocol",
		detail: "With group.protocol=consumer, the brokers set a session of 45 s and a heartbeat of 5 s. " +
			"The consumer then refuses session.timeout.ms and heartbeat.interval.ms.",
	}
}
