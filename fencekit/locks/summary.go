package locks

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/input/filename"
	"fence/internal/sliceutil"
)

// totals are the counters that say how much happened, not what went wrong.
var totals = []string{"grants", "attempts", "sent", "aborted", "refused", "both_held_ms"}

// summary returns the knobs of a run that are not at their defaults, the audit's counters that are not 0, and what it
// assumes.
func summary(l *trace.Log) []string {
	r, err := audit.Lease(l)
	if err != nil {
		return []string{err.Error()}
	}
	line := func(ofTotals bool) string {
		some := sliceutil.Where(r.Counters, func(c audit.Counter) bool { return c.Value != 0 && slices.Contains(totals, c.Name) == ofTotals })
		words := sliceutil.Map(some, func(c audit.Counter) string { return fmt.Sprintf("%s=%.0f", c.Name, math.Ceil(c.Float())) })
		slices.Sort(words)
		return cmp.Or(strings.Join(words, " "), "all 0")
	}
	changed, remarks := reviewLog(l)
	settings := filename.RecordedIn(strings.Join(changed, " "))
	lines := []string{"Parameters that differ from the defaults: " + cmp.Or(settings, "none"),
		"Totals for the run: " + line(true), "Other counters of the audit: " + line(false)}
	if leadOf(l) > 0 {
		lines = append(lines, leadSummary(l))
	}
	return append(lines, remarks...)
}

// reviewLog returns the knobs of a run that differ from the defaults, as NAME=VALUE, and the remarks on them.
func reviewLog(l *trace.Log) (changed, remarks []string) {
	f := &protocol.Family{Name: familyName, Logs: l.Header.Family, Knobs: knobs(), Algorithms: presets}
	_, s, _ := f.Logged(l.Header)
	values := maps.Clone(s.Knobs)
	for _, k := range f.AllKnobs() {
		if values[k.Name] == k.Default {
			delete(values, k.Name)
		}
	}
	for _, knob := range slices.Sorted(maps.Keys(values)) {
		changed = append(changed, knob+"="+values[knob])
	}
	for _, text := range assumptions(s) {
		remarks = append(remarks, "note: "+text)
	}
	return changed, remarks
}
