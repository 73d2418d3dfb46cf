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
	"fence/internal/experiment/knobcheck"
	"fence/internal/sliceutil"
)

// totals are the counters that say how much happened, not what went wrong.
var totals = []string{"grants", "attempts", "sent", "aborted", "refused", "both_held_ms"}

// summary returns the knobs of a run that are not at their defaults, the audit's counters that are not 0, and warnings.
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
	f := &protocol.Family{Name: familyName, Logs: l.Header.Family, Knobs: knobs(), Algorithms: presets}
	run := knobcheck.NewRun(f, l.Header, func() *trace.Log { return l })
	var words []string
	for _, knob := range slices.Sorted(maps.Keys(run.Changed)) {
		words = append(words, knob+"="+run.Changed[knob])
	}
	changed := cmp.Or(strings.Join(words, " "), "the defaults")
	lines := []string{"knobs: " + changed, "totals: " + line(true), "counters: " + line(false)}
	if leadOf(l) > 0 {
		lines = append(lines, leadSummary(l))
	}
	return append(lines, run.Warnings()...)
}
