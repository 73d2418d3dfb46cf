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
	"fence/internal/lists"
)

// The rules of the family, which are the verdicts of [audit.Lease].
const (
	Exclusion      = "mutual exclusion"
	NoUnlocked     = "no unlocked write applied"
	NoDestroyed    = "no work destroyed"
	NoOverwritten  = "no newer grant's work overwritten"
	NoLostUpdate   = "no lost update"
	TokensMonotone = "tokens monotone"
)

func rule(name string) protocol.Rule {
	return protocol.Rule{Name: name, Judge: func(l *trace.Log) audit.Verdict {
		r, err := audit.Lease(l)
		if err != nil {
			return protocol.Unknown("%v", err)
		}
		v := r.Verdicts[slices.IndexFunc(r.Verdicts, func(v audit.Verdict) bool { return v.Property == name })]
		if name == NoUnlocked && v.Outcome == audit.Violated && beginsLate(l, slices.Max(v.Witness)) {
			return protocol.Unknown("the log begins after a writer asked for the lock")
		}
		return v
	}}
}

// beginsLate reports whether a log has neither a request nor a grant of the author of a write before it.
func beginsLate(l *trace.Log, write int) bool {
	by := l.Events[write].First("by")
	return !slices.ContainsFunc(l.Events[:write], func(e trace.Event) bool {
		return e.Kind == trace.KindRequest && e.Actor == by || e.Kind == trace.KindGrant && e.First("to") == by
	})
}

// measure returns a counter of the audit.
func measure(name, meaning string) protocol.Measure {
	return protocol.Measure{Name: name, Meaning: meaning, Of: func(l *trace.Log) float64 {
		r, _ := audit.Lease(l) // a log that it refuses has no counters
		if n, ok := r.Get(name); ok {
			return float64(n)
		}
		return math.NaN()
	}}
}

// totals are the counters that say how much happened, not what went wrong.
var totals = []string{"grants", "attempts", "sent", "aborted", "refused", "both_held_ms"}

// summary returns the knobs of a run that are not at their defaults, and the audit's counters that are not 0.
func summary(l *trace.Log) []string {
	r, err := audit.Lease(l)
	if err != nil {
		return []string{err.Error()}
	}
	line := func(ofTotals bool) string {
		some := lists.Where(r.Counters, func(c audit.Counter) bool { return c.Value != 0 && slices.Contains(totals, c.Name) == ofTotals })
		words := lists.Map(some, func(c audit.Counter) string { return fmt.Sprintf("%s=%.0f", c.Name, math.Ceil(c.Float())) })
		slices.Sort(words)
		return cmp.Or(strings.Join(words, " "), "all 0")
	}
	return []string{"knobs: " + changed(l.Header), "totals: " + line(true), "counters: " + line(false)}
}

func changed(h trace.Header) string {
	f := protocol.Family{Logs: h.Family, Knobs: knobs()}
	_, s, _ := f.Logged(h) // the log of somebody else has no knobs
	for _, k := range f.AllKnobs() {
		if s.Knobs[k.Name] == cmp.Or(defaults[k.Name], k.Default) {
			delete(s.Knobs, k.Name)
		}
	}
	words := lists.Map(slices.Sorted(maps.Keys(s.Knobs)), func(name string) string { return name + "=" + s.Knobs[name] })
	return cmp.Or(strings.Join(words, " "), "the defaults")
}
