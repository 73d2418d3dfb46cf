package screens

import (
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/internal/display"
	"fence/internal/timetext"
	"fence/report/document"
	"fence/report/views"
)

// A Measure is a number that was measured in a single run.
type Measure struct {
	name, label string
	value       float64
}

// MeasureOf returns a family's measure with its value.
func MeasureOf(family string, m protocol.Measure, value float64) Measure {
	return Measure{m.Name, views.MeasureLabel(family, m), value}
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
func (m Measure) String() string { return m.name + " = " + views.Short(m.value) + " (" + m.label + ")" }

func measureListing(measures []Measure) *document.Listing {
	l := &document.Listing{Columns: []document.Column{{}, {Left: true}}}
	for _, m := range measures {
		value := views.Short(m.value)
		if slices.Contains(strings.Split(m.name, "_"), "ms") {
			value = timetext.ShortMillis(m.value)
		}
		l.Rows = append(l.Rows, []document.Cell{{Text: value, Style: display.Bold}, {Text: m.label}})
	}
	return l
}
