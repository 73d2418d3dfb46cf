package screens

import (
	"cmp"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/internal/display"
	"fence/internal/present/document"
	"fence/internal/present/views"
)

// A Measure is a number that was measured in a single run.
type Measure struct {
	name, label string
	value       float64
}

// runLabels describes measures for a single run, by name or by family and name. A measure's own Meaning is written for
// the table of fence costs: it may refer to a formula, to many runs, or to the column before it.
var runLabels = map[string]string{
	"messages_per_entry":     "messages per entry into the critical section",
	"handover_delay":         "message delays from one process leaving to the next one entering",
	"age_ms":                 "time from first sending a version to applying it",
	"most_waiting":           "peak number of versions buffered at one consumer",
	"messages_per_multicast": "messages per multicast, including those from a process to itself",
	"delivery_ms":            "time until the last process has delivered a multicast",
	"election/messages":      "election messages, excluding failure detection and the store",
	"detector_messages":      "failure detection messages: acknowledgements, heartbeats and pings",
	"leaderless_ms":          "time without a leader after the start or the last leader crash",
	"duration_ms":            "time to complete a snapshot",
	"halted_ms":              "total time that the bank's branches pause for a snapshot",
	"control_messages":       "messages sent to detect termination",
	"detection_delay_ms":     "time from termination until it is announced",
	"announcements":          "announcements of termination",
	"error_ms_p50":           "median error of the clock estimates",
	"error_ms_p90":           "90th percentile of the error",
	"error_ms_p99":           "99th percentile of the error",
	"bound_ms_p50":           "median error bound that the algorithm promises",
	"bound_violations":       "estimates and clocks whose error exceeds the promised bound",
	"skew_ms":                "largest gap between two clients' clocks at their last corrections",
	"skipped":                "unusable replies, and rounds without a majority",
	"commits_per_s":          "commits per second",
	"aborts_per_commit":      "aborts per commit, including deadlock victims",
	"wasted_ops_per_commit":  "reads and writes wasted by aborts, per commit",
	"waits_per_commit":       "waits for another transaction, per commit",
	"messages_per_commit":    "messages per commit",
	"deadlocks_per_commit":   "aborts that resolve a deadlock at one site, per commit",
	"timeouts_per_commit":    "aborts after a lock timeout, per commit",
	"cascades_per_commit":    "cascading aborts per commit",
	"in_doubt_ms":            "longest time that a site waits for the decision after voting yes",
	"redundant_aborts":       "aborts for a deadlock that was already resolved",
	"slowest_ms":             "longest time to commit a transaction, including its restarts",
	"applied_anyway":         "requests that timed out but still took effect",
	"unresolved":             "cases that a person must resolve",
}

// MeasureOf returns a family's measure with its value.
func MeasureOf(family string, m protocol.Measure, value float64) Measure {
	return Measure{m.Name, cmp.Or(runLabels[family+"/"+m.Name], runLabels[m.Name], m.Meaning), value}
}

// LeaseMeasures returns the main counters of a lease audit that are not zero.
func LeaseMeasures(counters []audit.Counter) (measures []Measure) {
	for _, m := range []Measure{
		{name: "grants", label: "leases granted"},
		{name: "sent", label: "writes sent"},
		{name: "aborted", label: "writes aborted by the client"},
		{name: "refused", label: "writes refused by the store"},
		{name: "unlocked_applied", label: "writes applied without a valid lease"},
		{name: "newer_overwritten", label: "writes that overwrote newer work"},
		{name: "lost_updates", label: "lost updates"},
		{name: "both_held_ms", label: "time with more than one holder"},
	} {
		i := slices.IndexFunc(counters, func(c audit.Counter) bool { return c.Name == m.name && c.Value != 0 })
		if i >= 0 {
			m.value = counters[i].Float()
			measures = append(measures, m)
		}
	}
	return measures
}

// String returns the measure as a line of the full form.
func (m Measure) String() string { return m.name + " = " + views.Short(m.value) + ": " + m.label }

func measureListing(measures []Measure) *document.Listing {
	l := &document.Listing{Columns: []document.Column{{}, {Left: true}}}
	for _, m := range measures {
		value := views.Short(m.value)
		if slices.Contains(strings.Split(m.name, "_"), "ms") {
			value = fromMillis(m.value)
		}
		l.Rows = append(l.Rows, []document.Cell{{Text: value, Style: display.Bold}, {Text: m.label}})
	}
	return l
}
