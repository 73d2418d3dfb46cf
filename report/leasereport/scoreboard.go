package leasereport

import (
	"html/template"
	"math"

	"fence/fencekit/frame"
	"fence/fencekit/lease"
	"fence/internal/timetext"
)

// scoreboard compares the three protections. All its bars have one scale.
type scoreboard struct {
	Caption template.HTML
	Columns []string
	Rows    []scoreRow
}

type scoreRow struct {
	Name, Meaning string
	Cells         []scoreCell
}

type scoreCell struct {
	Count, Note, Class string
	Percent            float64 // the length of the bar
}

func (r *Report) scoreboard() scoreboard {
	in := &r.intro
	checked := in.atMargin(in.nearest(r.base.Margin))
	outcomes := []outcome{outcomeUnder(in.sweep, lease.Unprotected), checked, outcomeUnder(in.sweep, lease.Fencing)}
	s := scoreboard{Columns: []string{in.harm().column, "Writes stopped", "Unlocked writes applied"}, Rows: []scoreRow{
		{Name: "No protection", Meaning: "The store takes every write."},
		{Name: "Expiry check", Meaning: "The client aborts if its time is up."},
		{Name: "Fencing", Meaning: "The store refuses older tokens."},
	}}
	if r.base.Margin > 0 {
		s.Rows[1].Meaning = "The client aborts with " + timetext.Exact(r.base.Margin) + " or less left."
	}
	if r.base.ReadModifyWrite {
		s.Columns = append(s.Columns, "Lost updates")
	}
	longest := int64(1)
	for _, o := range outcomes {
		longest = max(longest, o.harmful, o.aborted+o.refused, o.lateApplied, o.lost)
	}
	cell := func(n int64, class, note string) scoreCell {
		if n == 0 {
			note = ""
		}
		if n == 0 && class == "harm" {
			class = "safe"
		}
		return scoreCell{frame.Grouped(n), note, class, math.Ceil(1000*float64(n)/float64(longest)) / 10}
	}
	for i, o := range outcomes {
		s.Rows[i].Cells = []scoreCell{
			cell(o.harmful, "harm", ""), cell(o.aborted+o.refused, "check", []string{"", "aborted", "refused"}[i]),
			cell(o.lateApplied, "muted", ""), cell(o.lost, "harm", ""),
		}[:len(s.Columns)]
	}
	runs := frame.Counted(r.experiment().Trials, "simulated trial")
	if checked.attempts == outcomes[0].attempts { // an early release makes way for more attempts
		runs += " with " + frame.Counted(checked.attempts, "write")
	}
	s.Caption = sentence("<b>%s, replayed under each protection.</b>", runs)
	return s
}
