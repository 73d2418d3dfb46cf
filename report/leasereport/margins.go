package leasereport

import (
	"fmt"

	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/views"
)

// This file has the paragraphs about checks and their margins, and about the published text.

func describePauses(v *views.View) string {
	const none, small = 0, 1
	last := v.Rows() - 1
	return textutil.Paragraph("An expiry check cannot help if the client pauses between the check and the write.",
		"Without a margin, "+describeDamage(v, none),
		fmt.Sprintf("A write normally arrives within %s of the check. So with a margin of %[1]s, it arrives "+
			"before the lease ends, unless the client pauses.", marginOf(v, small)),
		"With a margin of "+marginOf(v, small)+", "+describeDamage(v, small),
		fmt.Sprintf("A margin of %s aborted %s %% of the writes, and let %s through.", marginOf(v, last),
			v.Plain("abort_pct", last), formatCount(v.Number("unlocked_applied", last), "unlocked write")))
}

func describeSteps(v *views.View) string {
	fooled := func(margin int) string {
		return formatWrites(v, "margins_cancelled", v.Find("clock", "wall", "margin_ms", margin))
	}
	p := lease.Default()
	return textutil.Paragraph(
		fmt.Sprintf("Clock steps alone caused %s, whatever the margin. In these trials, %s destroyed newer work.",
			formatCount(v.Sum("unlocked_applied"), "unlocked write"), formatCount(v.Sum("work_destroyed"), "write")),
		"But if its clock steps back, a client overestimates the time left on its lease.",
		"A write can then pass the check by mistake.",
		fmt.Sprintf("With a margin of 500 ms, %s passed although less than 500 ms were left.", fooled(500)),
		fmt.Sprintf("With a margin of 100 ms, %s passed by mistake.", fooled(100)),
		fmt.Sprintf("That margin never stops a write, because every client finishes with at least %d ms to spare.",
			(p.Lease-p.Work.Of(p.Lease).Max()).Milliseconds()),
		"With a monotonic clock, "+formatCount(v.Sum("margins_cancelled", "clock", "monotonic"), "write")+
			" passed the check by mistake.")
}

func describeDelay(v *views.View) string {
	u, validated := v.Find("posture", "unprotected"), v.Find("posture", "validated")
	helps := func(i int) bool {
		return i != validated && v.Number("unlocked_applied", i) != v.Number("unlocked_applied", u)
	}
	others := "The check passed all of these writes, because they were sent in time. " +
		"Fencing accepted them too, because the store had seen no newer token."
	if sliceutil.Where(v.RowsWhere(), helps) != nil {
		others = "A check or a fence stopped some of them."
	}
	return textutil.Paragraph("A write that is sent in time can still arrive after its lease has ended.",
		"With network delay alone and no protection, "+describeDamage(v, u), others,
		"With validation at the lock service, "+describeDamage(v, validated),
		fmt.Sprintf("A write counts as unlocked even if no other client has taken the lock yet. "+
			"In %s, two clients both believed that they held the lock.",
			formatCount(v.Number("both_held", u), "case")))
}

func describeDrift(v *views.View) string {
	var slow []string
	absorbed := 0.0
	for i := range v.Rows() {
		switch ppm, margin := v.Number("drift_ppm", i), v.Number("margin_ms", i); {
		case ppm < 0 && margin == 0:
			slow = append(slow, formatWrites(v, "sent_over", i)+" at "+views.Short(-ppm)+" ppm")
		case ppm != 0 && margin > 0:
			absorbed += v.Number("sent_over", i)
		}
	}
	steps := v.RowsWhere("drift_ppm", 0)
	widest := steps[len(steps)-1]
	return textutil.Paragraph("A slow clock lets a write pass the check just after the lease has ended.",
		"Drift is given in parts per million: at 10,000 ppm, a clock is 1 % slow.",
		"Without a margin, the check wrongly passed "+textutil.Join(slow, "and")+".",
		"To prevent this, make the margin longer than the time that the clock loses during one lease.",
		"With such a margin, "+formatCount(absorbed, "write")+" passed the check after the lease had ended.",
		"A fast clock is safe, because the client just aborts earlier. A clock step can be of any size, "+
			"so a small margin hardly helps.",
		fmt.Sprintf("With clock steps and no margin, %s passed the check after the lease had ended. "+
			"With a margin of %s, the count was %s.",
			formatWrites(v, "sent_over", steps[0]), marginOf(v, widest), v.Count("sent_over", widest)))
}

func describeMargin(v *views.View) string {
	at := func(row int) string {
		return fmt.Sprintf("With a margin of %s, the check aborted %s %% of the writes. With that margin, %s",
			marginOf(v, row),
			v.Plain("abort_pct", row), describeDamage(v, row))
	}
	return textutil.Paragraph(at(0), at(v.Rows()-1), describeCosts(v), "Every margin was tested on the same trials.")
}

// describeCosts says how many more aborts the widest margin needs for each destructive write that it prevents.
func describeCosts(v *views.View) string {
	last := v.Rows() - 1
	prevented := v.Number("work_destroyed", 0) - v.Number("work_destroyed", last)
	aborts := v.Number("aborted", last) - v.Number("aborted", 0)
	if prevented <= 0 {
		return "The wider margin cost " + formatCount(aborts, "extra abort") + ", and prevented no damage."
	}
	return "So the wider margin prevented " + formatCount(prevented, "destructive write") + ", at a cost of " +
		formatCount(aborts, "extra abort") + "."
}

// describePublished compares three statements of the published text with the tables.
func (r *Report) describePublished(v *views.View) string {
	sources, delay := r.views["sources"], r.views["delay"]
	u := delay.Find("posture", "unprotected")
	return textutil.Paragraph("This report reruns the experiments of the essay “Fence”.",
		"In one place, the essay says that every kind of fault causes damage.",
		"In another, it says that clock steps cause none.",
		fmt.Sprintf("Here, clock steps alone led to %s, and %s destroyed newer work.",
			formatCount(sources.Sum("unlocked_applied", "sources", "steps"), "unlocked write"),
			formatCount(sources.Sum("work_destroyed", "sources", "steps"), "write")),
		"For network delay alone, the essay reports 20 races, in which two clients held the lock at once.",
		"It also says that 48 trials had a race. Both cannot be true: that would take at least 48 races.",
		"The essay probably means that 48 trials had an unlocked write.",
		fmt.Sprintf("We counted %s, and %s with an unlocked write.", formatCount(delay.Number("both_held", u), "race"),
			formatCount(delay.Number("trials_unlocked_applied", u), "trial")),
		"At the widest margin, the essay finds no destroyed work.",
		"But it ran only 80 trials, which can easily miss so rare an event.",
		fmt.Sprintf("In our %s trials at that margin, newer work was destroyed %s.",
			v.Plain("trials", 0), views.FormatTimes(v.Number("work_destroyed", 0))),
		"The essay does not give the distributions of its faults, so we chose ones that reproduce its results.")
}
