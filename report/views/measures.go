package views

import (
	"cmp"

	"fence/fencekit/protocol"
)

// MeasureLabel describes a measure in one line. Its Meaning is the full definition.
func MeasureLabel(family string, m protocol.Measure) string {
	return cmp.Or(measureLabels[family+"/"+m.Name], measureLabels[m.Name], m.Meaning)
}

// measureLabels is indexed by a measure's name, or by its family and name.
var measureLabels = map[string]string{
	"messages_per_entry":     "how many messages it takes to enter and leave the critical section once",
	"handover_delay":         "the time to pass the lock on, measured in message delays",
	"age_ms":                 "the time from first sending a version to applying it",
	"most_waiting":           "the peak number of versions buffered at one consumer",
	"messages_per_multicast": "messages per multicast, including those from a process to itself",
	"delivery_ms":            "the time until the last process has delivered a multicast",
	"election/messages":      "messages, except those that detect failures or involve the store",
	"detector_messages":      "acknowledgements, heartbeats and pings sent to detect failures",
	"leaderless_ms":          "the time without a leader, from startup or the last leader crash",
	"duration_ms":            "the time to complete a snapshot",
	"halted_ms":              "the total time that the bank's branches pause for a snapshot",
	"control_messages":       "messages sent to detect termination",
	"detection_delay_ms":     "the time from termination until it is announced",
	"announcements":          "announcements of termination",
	"error_ms_p50":           "the median error of the clock estimates",
	"error_ms_p90":           "90th percentile of error",
	"error_ms_p99":           "99th percentile of error",
	"bound_ms_p50":           "the median error bound that the algorithm guarantees",
	"bound_violations":       "estimates and clocks whose error exceeds the guaranteed error bound",
	"skew_ms":                "the largest gap between two clients' clocks at their last corrections",
	"skipped":                "unusable replies, and rounds without a majority",
	"commits_per_s":          "commits per second",
	"aborts_per_commit":      "aborts for any reason, including deadlocks, per commit",
	"wasted_ops_per_commit":  "reads and writes wasted by aborts, per commit",
	"waits_per_commit":       "how often a transaction has to wait, per commit",
	"messages_per_commit":    "messages per commit",
	"deadlocks_per_commit":   "deadlocks per commit, not counting those that span servers",
	"timeouts_per_commit":    "transactions aborted by a lock timeout, per commit",
	"cascades_per_commit":    "cascading aborts per commit",
	"in_doubt_ms":            "the longest time a site waits for the decision after voting yes",
	"redundant_aborts":       "aborts for a deadlock that was already resolved",
	"slowest_ms":             "the longest time to commit a transaction, including its restarts",
	"applied_anyway":         "requests that timed out but still took effect",
	"entry_delay":            "message delays from a request to the entry, without contention",
	"leaderless_pct":         "the percentage of the time with no active leader",
	"takeover_s":             "seconds from the crash of a leader until a new leader starts work",
	"lost_per_hour":          "leases lost per hour by a running leader",
	"overlap_s_per_hour":     "seconds per hour with two leaders",
	"stale_per_hour":         "writes per hour by a replaced leader",
	"renewals_per_hour":      "successful renewals of the lease per hour",
	"clocksync/messages":     "messages per run",
	"unresolved":             "cases that a person must resolve",
}
