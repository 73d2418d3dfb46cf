package leasereport

import (
	"fmt"
	"strconv"
	"time"

	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/timetext"
	"fence/report/views"
)

// This file has the paragraphs above the report's tables; margins.go has those about margins. Counts are told in the
// past tense, in which a verb suits any number.

// formatCount returns "no write", "1 write" or "1,036 writes".
func formatCount(n float64, noun string) string {
	if n == 0 {
		return "no " + noun
	}
	return frame.Counted(int64(n), noun)
}

// formatWrites returns a cell as a number of writes.
func formatWrites(v *views.View, column string, row int) string {
	return formatCount(v.Number(column, row), "write")
}

// describeDamage says how many unlocked writes the store applied in a row, and how many destroyed newer work.
func describeDamage(v *views.View, row int) string {
	applied := v.Number("unlocked_applied", row)
	text := "the store applied " + formatCount(applied, "unlocked write")
	if applied == 0 {
		return text + "."
	}
	return text + ", and " + v.Count("work_destroyed", row) + " of them destroyed newer work."
}

// marginOf returns a row's margin, in seconds from one second on.
func marginOf(v *views.View, row int) string {
	ms := v.Number("margin_ms", row)
	if ms > 0 && ms < 1000 {
		return views.Short(ms) + " ms"
	}
	return timetext.Exact(time.Duration(ms * 1e6))
}

func describeCompare(v *views.View) string {
	u, c, f := v.Find("posture", "unprotected"), v.Find("posture", "check"), v.Find("posture", "fencing")
	return textutil.Paragraph(
		"A posture is a way to protect the store. All three postures faced the same faults.",
		"An unlocked write is one that arrives after its lease has ended.",
		"With no protection, "+describeDamage(v, u),
		"With an expiry check, "+describeDamage(v, c),
		fmt.Sprintf("The check aborted %s, which is %s %% of all.", formatWrites(v, "aborted", c),
			v.Plain("abort_pct", c)),
		"With fencing, "+describeDamage(v, f),
		fmt.Sprintf("The fence refused %s. It keeps writes in order, but does not know when a lease ends.",
			formatWrites(v, "refused", f)))
}

func describePostures(v *views.View) string {
	without := func(column string) string {
		rows := sliceutil.Where(v.RowsWhere(), func(i int) bool { return v.Number(column, i) == 0 })
		names := sliceutil.Map(rows, func(i int) string { return strconv.Quote(v.Plain("posture", i)) })
		switch len(names) {
		case 0:
			return "No posture"
		case 1:
			return "Only the posture " + names[0]
		}
		return "The postures " + textutil.Join(names, "and")
	}
	strict, both := v.Find("posture", "strict"), v.Find("posture", "check+fencing")
	return textutil.Paragraph(
		`The posture "strict" is fencing that accepts each token only once.`,
		`With "validated", the store asks the lock service before it applies a write.`,
		without("work_destroyed")+" protected all newer work.",
		without("unlocked_applied")+" stopped every unlocked write.",
		fmt.Sprintf("With both a check and fencing, clients aborted %s %% of the writes, and the store applied %s.",
			v.Plain("abort_pct", both), formatCount(v.Number("unlocked_applied", both), "unlocked write")),
		"Strict fencing refused "+formatWrites(v, "refused", strict)+".", describeRefusals(v, strict))
}

// describeRefusals says how many of a row's refused writes were good ones. It is empty if none was refused.
func describeRefusals(v *views.View, row int) string {
	if v.Number("refused", row) == 0 {
		return ""
	}
	if v.Number("refused_live", row) == 0 {
		return "It refused only writes whose lease had expired."
	}
	return "Of these, " + v.Count("refused_live", row) + " still had a valid lease."
}

func describeSources(v *views.View) string {
	row := func(source string) int { return v.Find("sources", source, "posture", "unprotected") }
	check := v.Find("sources", "pauses", "posture", "check")
	var harmless []string
	for _, s := range [][2]string{{"steps", "with clock steps alone"}, {"drift", "with drift alone"},
		{"none", "without any fault"}} {
		if v.Number("unlocked_applied", row(s[0])) == 0 {
			harmless = append(harmless, s[1])
		}
	}
	others := ""
	if harmless != nil {
		others = "There was no unlocked write in the trials " + textutil.Join(harmless, "or") + "."
	}
	return textutil.Paragraph("We tested each kind of fault separately, starting with no protection.",
		"With pauses alone, "+describeDamage(v, row("pauses")),
		"With network delay alone, "+describeDamage(v, row("delay")), others,
		fmt.Sprintf("With pauses alone, an expiry check aborted %s %% of the writes and let %s through.",
			v.Plain("abort_pct", check), formatCount(v.Number("unlocked_applied", check), "unlocked write")))
}

// describeLeases says what one margin costs at the shortest and at the longest lease.
func describeLeases(v *views.View) string {
	row := func(lease, margin int) int { return v.Find("lease_ms", lease, "margin_ms", margin) }
	none, wide := v.Number("work_destroyed", row(10_000, 0)), v.Number("work_destroyed", row(10_000, 2000))
	damage := "With the lease of 10 s, no write destroyed newer work in these trials, even without a margin."
	if none+wide > 0 {
		damage = fmt.Sprintf("With the lease of 10 s, %s destroyed newer work without a margin, and %s did with a "+
			"margin of 2 s.", formatCount(none, "write"), views.FormatCount(wide))
	}
	return textutil.Paragraph("The larger a margin is relative to the lease, the more writes it aborts.",
		fmt.Sprintf("With a 2 s lease, a 1 s margin aborted %s %% of the writes. With a 10 s lease, it aborted %s %%.",
			v.Plain("abort_pct", row(2000, 1000)), v.Plain("abort_pct", row(10_000, 1000))), damage)
}

func describeFailover(v *views.View) string {
	effects := func(kind, posture string) string {
		row := v.Find("failover", kind, "posture", posture)
		if v.Number("newer_overwritten", row)+v.Number("refused_live", row) == 0 {
			return "protected all newer work, and refused only writes whose lease had expired."
		}
		return fmt.Sprintf("let %s overwrite newer work. It also refused %s whose lease still had time left.",
			formatWrites(v, "newer_overwritten", row), formatWrites(v, "refused_live", row))
	}
	return textutil.Paragraph("In a lossy failover, the lock service forgets its latest tokens, and grants them again.",
		"Fencing then "+effects("lossy", "fencing"), "Strict fencing "+effects("lossy", "strict"),
		"When the service replicated its tokens by consensus, fencing "+effects("consensus", "fencing"),
		`After a lossy failover, the column "work destroyed" misses some of the damage.`,
		"That column uses tokens to decide which work is newer.",
		`Read the column "newer work overwritten" instead.`)
}

func describeStrict(v *views.View) string {
	f, s := v.Find("failover", "none", "posture", "fencing"), v.Find("failover", "none", "posture", "strict")
	return textutil.Paragraph("Strict fencing accepts each token only once, so it refuses a client's second write.",
		fmt.Sprintf("With two writes per lease and no failover, it refused %s of %s writes.", v.Count("refused", s),
			v.Plain("sent", s)),
		describeRefusals(v, s), "Plain fencing refused "+formatWrites(v, "refused", f)+".")
}

func describeControl(v *views.View) string {
	verdict := "Every posture got the same grants and tokens at the same times."
	if differ := v.Sum("seeds_differing") + v.Sum("schedules_differing"); differ > 0 {
		verdict = "The postures did not face the same races: there were " + formatCount(differ, "difference") + "."
	}
	return textutil.Paragraph(
		fmt.Sprintf("To check that the comparison is fair, we reran %s trials with each posture.",
			v.Plain("trials", 0)), verdict,
		fmt.Sprintf("The trials had %s in which two clients believed that they held the lock.",
			formatCount(v.Number("both_held", 0), "race")))
}

func describeScopes(v *views.View) string {
	lost := func(fence, posture string) string {
		return formatCount(v.Number("lost_updates", v.Find("fence", fence, "posture", posture)), "update")
	}
	return textutil.Paragraph("Here each client reads the value when it gets the lock, and later writes it back.",
		fmt.Sprintf("The store lost %s with no protection, and %s with an expiry check.",
			lost("writes", "unprotected"), lost("writes", "check")),
		"When only writes were fenced, the store lost "+lost("writes", "fencing")+".",
		"An old holder's write can arrive just after the new holder has read the value.",
		"The new holder then overwrites that write without having seen it.",
		fmt.Sprintf("With both reads and writes fenced, the store lost %s. "+
			"With strict fencing of reads and writes, it lost %s.",
			lost("reads+writes", "fencing"), lost("reads+writes", "strict")))
}
