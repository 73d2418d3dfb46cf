package views

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// FormatTimes returns a count as "never", "once", "twice" or "3 times".
func FormatTimes(n float64) string {
	if n < 3 {
		return []string{"never", "once", "twice"}[int(n)]
	}
	return Short(n) + " times"
}

// RepeatsTokens reports whether newer_overwritten differs from work_destroyed. After a failover has repeated tokens, a
// higher token may belong to an older grant, and only newer_overwritten counts the damage.
func (v *View) RepeatsTokens() bool {
	has := v.ints["newer_overwritten"] != nil || v.floats["newer_overwritten"] != nil
	return has && !slices.Equal(v.Numbers("newer_overwritten"), v.Numbers("work_destroyed"))
}

// UnmeasuredAnswer returns a sentence if so many holds outlasted the runs of plain trials that a row has no estimate of
// destroyed work. Otherwise it returns "".
func UnmeasuredAnswer(f frame.Frame) string {
	v := Of(f)
	if v.ints["grants"] == nil || !slices.ContainsFunc(v.floats["work_destroyed_per_trial"], math.IsNaN) {
		return ""
	}
	return "These trials cannot show how often work is destroyed, because too many lock holds are unfinished when " +
		"they end. Use a longer --horizon."
}

// VerdictAnswer returns a sentence that counts the verdicts on some rules or expectations, and names those that do not
// hold. It begins with where, and calls them by noun.
func VerdictAnswer(where, noun string, all []audit.Verdict) string {
	return verdictCounts(where, noun, all, true)
}

// VerdictTally is like [VerdictAnswer], but names no rules.
func VerdictTally(where, noun string, all []audit.Verdict) string {
	return verdictCounts(where, noun, all, false)
}

func verdictCounts(where, noun string, all []audit.Verdict, named bool) string {
	var said []string
	of := " of " + frame.Counted(len(all), noun)
	for _, group := range []struct {
		outcome   audit.Outcome
		one, many string
	}{{audit.Violated, "is violated", "are violated"}, {audit.OK, "holds", "hold"}, {audit.Unknown, "is unknown", "are unknown"}} {
		some := sliceutil.Where(all, func(v audit.Verdict) bool { return v.Outcome == group.outcome })
		if len(some) == 0 {
			continue
		}
		text := fmt.Sprintf("%d%s %s", len(some), of, map[bool]string{true: group.one, false: group.many}[len(some) == 1])
		if named && group.outcome != audit.OK {
			names := sliceutil.Map(some, func(v audit.Verdict) string { return RuleName(v.Property) })
			text += " (" + textutil.Few(names, 3, "") + ")"
		}
		said, of = append(said, text), ""
	}
	return where + ", " + cmp.Or(textutil.Join(said, "and"), "there are no "+noun+"s to check") + "."
}
