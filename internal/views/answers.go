package views

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/scenario"
	"fence/internal/lists"
)

// Each table of an experiment begins with a sentence that answers its question. The sentence says what happened in so many
// runs, and no more: how sure that is stands in the table.

// often writes how often something happened.
func often(n float64) string {
	if n == 1 {
		return "once"
	}
	return Short(n) + " times"
}

// counts says how often something is done in each of some rows, which another column names: "destroyed 586 times under a and
// never under b or c".
func (v *View) counts(done, column string, rows []int, under, by string) string {
	var said, never []string
	for _, i := range rows {
		if n := v.Number(column, i); n > 0 {
			said = append(said, often(n)+" "+fmt.Sprintf(under, v.Plain(by, i)))
		} else {
			never = append(never, v.Plain(by, i))
		}
	}
	if said == nil {
		return "never " + done + " " + fmt.Sprintf(under, lists.Said(never, "or"))
	}
	if never != nil {
		said = append(said, "never "+fmt.Sprintf(under, lists.Said(never, "or")))
	}
	return done + " " + lists.Said(said, "and")
}

func (v *View) inRuns() string { return "In " + frame.Counted(v.ints["trials"][0], "run") }

// CompareAnswer says how much damage each posture lets through, and how many writes it stops.
func CompareAnswer(f frame.Frame) string {
	v := Of(f)
	under := func(done, column string) string { return v.counts(done, column, v.Having(), "under %s", "posture") }
	said := v.inRuns() + ", newer work is " + under("destroyed", "work_destroyed")
	if !slices.Equal(v.Numbers("newer_overwritten"), v.Numbers("work_destroyed")) { // after a failover a higher token may be older
		said = v.inRuns() + ", a newer grant's work is " + under("overwritten", "newer_overwritten")
	}
	if v.Sum("lost_updates") > 0 {
		said += "; an update is " + under("lost", "lost_updates")
	}
	var stops []string
	for i, posture := range v.texts["posture"] {
		if n := v.Number("aborted", i) + v.Number("refused", i); n > 0 {
			stops = append(stops, posture+" stops "+frame.Counted(int64(n), "write"))
		}
	}
	return strings.TrimSuffix(said+"; "+lists.Said(stops, "and"), "; ") + "."
}

// SourcesAnswer says which faults do damage on their own, under the first posture.
func SourcesAnswer(f frame.Frame) string {
	v := Of(f)
	rows := v.Having("posture", v.Plain("posture", 0)) // without faults, each alone, and all
	none, alone := rows[0], rows[1:len(rows)-1]
	said := fmt.Sprintf("%s under %s, newer work is %s", v.inRuns(), v.Plain("posture", 0),
		v.counts("destroyed", "work_destroyed", alone, "with %s alone", "sources"))
	if n := v.Number("work_destroyed", none); n > 0 {
		said += ", but also " + often(n) + " without any fault"
	}
	return said + "; a write without a lease is " + v.counts("applied", "unlocked_applied", alone, "with %s", "sources") + "."
}

// MarginAnswer compares the first margin with the narrowest one that destroys least, under the first posture.
func MarginAnswer(f frame.Frame) string {
	v := Of(f)
	rows := v.Having("posture", v.Plain("posture", 0))
	destroyed, margin := v.Numbers("work_destroyed"), v.Numbers("margin_ms")
	best := slices.MinFunc(rows, func(i, j int) int {
		return cmp.Or(cmp.Compare(destroyed[i], destroyed[j]), cmp.Compare(margin[i], margin[j]))
	})
	at := func(i int) string {
		return fmt.Sprintf("%s ms aborts %s %% of the writes and lets %s destroy newer work", Short(margin[i]),
			v.Plain("abort_pct", i), Some(destroyed[i]))
	}
	said := fmt.Sprintf("%s under %s, a margin of %s", v.inRuns(), v.Plain("posture", 0), at(0))
	switch {
	case len(rows) == 1:
		return said + "."
	case best == 0:
		return said + "; no other margin that was tried does better."
	case destroyed[best] < destroyed[0] && !(v.Number("work_destroyed_diff_high", best) < 0):
		return said + "; one of " + at(best) + ", but so few runs cannot show that this is less damage."
	}
	return said + "; one of " + at(best) + "."
}

// FailoverAnswer says how often lost tokens let old work replace newer, and whether consensus prevents that.
func FailoverAnswer(f frame.Frame) string {
	v := Of(f)
	with := func(kind string) string {
		return v.counts("overwritten", "newer_overwritten", v.Having("failover", kind), "under %s", "posture")
	}
	return fmt.Sprintf("%s, a newer grant's work is %s when failovers lose tokens, and it is %s when they keep them "+
		"by consensus.", v.inRuns(), with("lossy"), with("consensus"))
}

// VerdictAnswer says what became of what a scenario expects, or of the rules of a family. It begins with where that was judged.
func VerdictAnswer(where string, all []scenario.Expected) string {
	noun := "expectation"
	if len(all) > 0 && all[0].Line == 0 { // it stands in no file
		noun = "rule"
	}
	var said []string
	for _, outcome := range []audit.Outcome{audit.Violated, audit.Unknown} {
		some := lists.Where(all, func(e scenario.Expected) bool { return e.Verdict.Outcome == outcome })
		if names := lists.Map(some, func(e scenario.Expected) string { return e.Text }); some != nil {
			said = append(said, fmt.Sprintf("%d of %s %s %s (%s)", len(some), frame.Counted(len(all), noun),
				map[bool]string{true: "is", false: "are"}[len(some) == 1], strings.ToLower(outcome.String()), Few(names, 3)))
		}
	}
	switch {
	case said != nil:
		return where + ", " + lists.Said(said, "and") + "."
	case len(all) == 0:
		return where + ", nothing is expected, so nothing is judged."
	case len(all) == 1:
		return where + ", the one " + noun + " holds."
	}
	return where + ", all " + frame.Counted(len(all), noun) + " hold."
}
