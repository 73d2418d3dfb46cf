package locks

import (
	"cmp"
	"math"
	"slices"
	"sort"
	"time"

	"fence/fencekit/audit"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/colname"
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

// audited serves all rules and measures of a log. One that is refused has no counters, and one verdict for all rules.
var audited = trace.Once(func(l *trace.Log) *audit.Report {
	r, err := audit.Lease(l)
	if err != nil {
		r.Verdicts = []audit.Verdict{protocol.Unknown("%v", err)}
	}
	return &r
})

func rule(name string) protocol.Rule {
	return protocol.Rule{Name: name, Judge: func(l *trace.Log) audit.Verdict {
		all := audited(l).Verdicts
		v := all[max(0, slices.IndexFunc(all, func(v audit.Verdict) bool { return v.Property == name }))]
		if name == NoUnlocked && v.Outcome == audit.Violated && beginsLate(l, slices.Max(v.Witness)) {
			return protocol.Unknown("the log begins after a writer asked for the lock")
		}
		return v
	}}
}

// violationCounters names the audit's counter of the violations of each rule.
var violationCounters = map[string]string{
	Exclusion: "both_held", NoUnlocked: "unlocked_applied", NoDestroyed: "work_destroyed",
	NoOverwritten: "newer_overwritten", NoLostUpdate: "lost_updates", TokensMonotone: "token_regress",
}

// isOnlyInAddedTime reports whether all violations of a rule fall outside the judged time of a run.
func isOnlyInAddedTime(l *trace.Log, rule string) bool {
	name, isBuiltIn := violationCounters[rule]
	if times := timesOf(l); !isBuiltIn || times.lead == 0 || times.addedWarmUp()+times.coolDown == 0 {
		return false
	}
	before, _ := auditedToJudgedStart(l).Get(name)
	after, _ := auditedToJudgedEnd(l).Get(name)
	return after == before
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
	return protocol.Measure{Name: name, Label: perRun(name), Meaning: meaning, Of: counter(name),
		FirstHalf: counterInFirstHalf(name), Clustered: name != "both_held"} // the others count writes
}

// abortMeasure is the cost of a margin, and refusedMeasure the cost of a fence.
var (
	abortMeasure   = shareOfWrites("abort_pct", "check", "share of the writes that an expiry check aborted")
	refusedMeasure = shareOfWrites("refused_pct", "fence", "share of the writes that the store refused")
)

// shareOfWrites returns a percentage of the writes sent and aborted, which tables have only if the knob is set.
func shareOfWrites(name, knob, meaning string) protocol.Measure {
	counted := colname.Shares[name]
	ratio := func(l *trace.Log) (writes, hundreds float64) {
		return counter(counted)(l), (counter("aborted")(l) + counter("sent")(l)) / 100
	}
	return protocol.Measure{Name: name, Label: "writes " + counted + " (% of all)", OnlyWith: knob,
		Meaning: meaning, Share: true, Clustered: true, Ratio: ratio,
		Of: func(l *trace.Log) float64 {
			writes, hundreds := ratio(l)
			return writes / hundreds
		},
		FirstHalf: func(l *trace.Log) (writes, hundreds float64) {
			writes, _ = counterInFirstHalf(counted)(l)
			aborted, _ := counterInFirstHalf("aborted")(l)
			sent, _ := counterInFirstHalf("sent")(l)
			return writes, (aborted + sent) / 100
		}}
}

// perRun returns the label of a counter that the lease model has too.
func perRun(counter string) string { return colname.InLease(counter) + " per run" }

// counter returns a function that gives a counter of the audit for the measured time of a log.
func counter(name string) func(*trace.Log) float64 {
	return func(l *trace.Log) float64 {
		n, ok := audited(l).Get(name)
		if !ok {
			return math.NaN()
		}
		if n, ok := tallied(l, name); ok {
			return float64(n)
		}
		if n > 0 && leadOf(l) > 0 {
			n = countSinceWarmUp(l, auditedToEnd(l), name)
		}
		return float64(n)
	}
}

// counterInFirstHalf is like counter for [protocol.Measure.FirstHalf].
func counterInFirstHalf(name string) func(*trace.Log) (amount, exposure float64) {
	return func(l *trace.Log) (amount, exposure float64) {
		n, ok := audited(l).Get(name)
		if !ok || leadOf(l) == 0 {
			return math.NaN(), math.NaN()
		}
		if early, ok := tallied(l, firstHalfPrefix+name); ok {
			n = early
		} else if n > 0 {
			n = countSinceWarmUp(l, auditedToMiddle(l), name)
		}
		return float64(n), 0.5
	}
}

// countSinceWarmUp returns the part of a report's counter that comes after the start of the measured time.
func countSinceWarmUp(l *trace.Log, r *audit.Report, name string) int64 {
	before, _ := auditedToStart(l).Get(name)
	after, _ := r.Get(name)
	return after - before
}

// These audit a log up to an instant of its measured time.
var (
	auditedToStart  = auditedUpTo(func(t leadTimes) time.Duration { return t.measuredTime().From })
	auditedToMiddle = auditedUpTo(func(t leadTimes) time.Duration { return middleOf(t.measuredTime()) })
	auditedToEnd    = auditedUpTo(func(t leadTimes) time.Duration { return t.measuredTime().To })
)

// These audit a log up to an end of its judged time.
var (
	auditedToJudgedStart = auditedUpTo(func(t leadTimes) time.Duration { return t.judgedTime().From })
	auditedToJudgedEnd   = auditedUpTo(func(t leadTimes) time.Duration { return t.judgedTime().To })
)

func auditedUpTo(instant func(leadTimes) time.Duration) func(*trace.Log) *audit.Report {
	return trace.Once(func(l *trace.Log) *audit.Report {
		end := instant(timesOf(l))
		n := sort.Search(len(l.Events), func(i int) bool { return l.Events[i].At >= end })
		r, _ := audit.Lease(&trace.Log{Header: l.Header, Events: l.Events[:n]}) // it accepted the whole log
		return &r
	})
}

// sentMessages counts the messages in the measured time of a run.
func sentMessages(r *sim.Result) float64 { return float64(r.SentInWindow) }

// loggedMessages counts those of a log, which has them only with the knob log=messages.
func loggedMessages(l *trace.Log) float64 {
	measured := timesOf(l).measuredTime()
	isCounted := func(e trace.Event) bool { return e.Kind == trace.KindSend && isTraffic(&e) && measured.Contains(e.At) }
	return cmp.Or(protocol.Count(isCounted)(l), math.NaN())
}
