package plots

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"fence/fencekit/captions"
	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
	"fence/plots/internal/numfmt"
)

// Drift draws a frame of fencekit.Drift: how many writes pass the expiry check although the lease is over. Each slow
// clock, and the clock that steps, has a bar without a margin and one with its largest margin. Fast clocks are drawn
// only if they let a write pass. The zero value suits such a frame.
type Drift struct {
	// Lease is the length of the lease. If it is set, the chart says how much each clock loses in one.
	Lease time.Duration
	// Step is the size of a clock step, as in lease.Params. If it is set, the chart says how large the steps are.
	Step  dist.Dist
	Title string // default "Which clock errors a margin absorbs"

	_ struct{}
}

// Figure returns the chart of a frame. It is an error if the frame has no rows or lacks a column of fencekit.Drift.
func (o Drift) Figure(f frame.Frame) (*Figure, error) {
	t := tableOf("drift", f)
	rates, margins, passed := t.numbers("drift_ppm"), t.numbers(marginColumn), t.totals("sent_over")
	sources := t.texts("sources")
	if err := t.err(); err != nil {
		return nil, err
	}
	clocks := sliceutil.Distinct(rates)
	slices.SortFunc(clocks, func(a, b float64) int { // by the size of the error, and then the steps
		return cmp.Compare(cmp.Or(math.Abs(a), math.Inf(1)), cmp.Or(math.Abs(b), math.Inf(1)))
	})
	panel, fast := barPanel{heads: [3]string{"clock", "margin", "writes"}}, ""
	isHarmless := func(ppm float64) bool {
		return ppm > 0 && !slices.ContainsFunc(sliceutil.UpTo(len(rates)), func(row int) bool {
			return rates[row] > 0 && passed[row].mean > 0
		})
	}
	if slices.ContainsFunc(clocks, isHarmless) && slices.Min(clocks) <= 0 {
		clocks, fast = slices.DeleteFunc(clocks, isHarmless), "Fast clocks let none pass"
	}
	for _, ppm := range clocks {
		for _, source := range sliceutil.Distinct(sources) { // a rate of 0 is also that of the steps
			rows := sliceutil.Where(sliceutil.UpTo(len(rates)), func(row int) bool {
				return rates[row] == ppm && sources[row] == source
			})
			if rows != nil {
				sortBy(rows, margins)
				name, detail := o.clockWords(ppm, source)
				panel.rows = append(panel.rows, marginPair(name, detail, rows, margins, passed)...)
			}
		}
	}
	b := barTable{subtitle: "Writes that pass the expiry check although the lease is over", totals: true}
	b.panels = []barPanel{panel}
	note := sentences(fast, b.intervalNote(t.intervalOf("sent_over")))
	title := cmp.Or(o.Title, "Which clock errors a margin absorbs")
	return rowsFigure(b.body, captions.Of(f), title, b.subject()+", by clock error and margin", note, b.alt()), nil
}

// clockWords returns the name of a clock, and the size of its error.
func (o Drift) clockWords(ppm float64, sources string) (name, detail string) {
	size := numfmt.Full(math.Abs(ppm))
	if ppm == math.Trunc(ppm) {
		size = total(math.Abs(ppm))
	}
	name, does := "slow by "+size+" ppm", "loses "
	switch {
	case ppm == 0 && sources == "pauses,steps":
		return o.stepWords()
	case ppm == 0:
		return "exact", ""
	case ppm > 0:
		name, does = "fast by "+size+" ppm", "gains "
	}
	if o.Lease > 0 {
		detail = does + numfmt.Prose(math.Abs(ppm)*o.Lease.Seconds()/1000) + " ms in a lease"
	}
	return name, detail
}

// stepWords returns the name of the clock that steps, and the size of its steps.
func (o Drift) stepWords() (name, detail string) {
	if o.Step.IsZero() || o.Step.IsShare() {
		return "steps", ""
	}
	name = "steps back"
	if strings.HasPrefix(o.Step.String(), "forward(") {
		name = "steps forward"
	} else if o.Step.HasDirections() {
		name = "steps"
	}
	switch least, most := o.Step.Min(), o.Step.Max(); {
	case least == most:
		return name, "by " + timetext.Exact(least)
	case most < math.MaxInt64:
		return name, "by " + timetext.Exact(least) + " to " + timetext.Exact(most)
	case o.Step.Mean() < math.MaxInt64:
		return name, "by " + numfmt.Prose(o.Step.Mean().Seconds()) + " s on average"
	}
	return name, ""
}

// marginPair returns the bars of one clock at its smallest and its largest margin.
func marginPair(name, detail string, rows []int, margins []float64, passed []barValue) []barRow {
	clock := "If the clock is " + name
	if strings.HasPrefix(name, "steps") {
		clock = "If the clock " + name
	}
	bar := func(row int) barRow {
		margin := timetext.Exact(time.Duration(math.Round(margins[row] * 1e6)))
		when := clock + " and the margin is " + margin
		if margins[row] == 0 {
			margin, when = "none", clock+" and there is no margin"
		}
		return barRow{aside: margin, condition: when, cells: []barCell{{barValue: passed[row], series: "check"}}}
	}
	first, last := bar(rows[0]), bar(rows[len(rows)-1])
	first.name, first.strong, first.ruled = name, true, true
	if len(rows) == 1 {
		return []barRow{first}
	}
	last.name, last.continued = detail, true
	switch before, after := first.cells[0].mean, &last.cells[0]; {
	case before > 0 && after.mean == 0:
		after.remark = "all absorbed"
	case before > 0:
		after.remark = numfmt.Fixed(math.Floor(100*after.mean/before), 0) + " % still pass"
	}
	return []barRow{first, last}
}
