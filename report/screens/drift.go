package screens

import (
	"cmp"
	"slices"
	"time"

	"fence/fencekit/frame"
	"fence/fencekit/frame/papertable"
	"fence/fencekit/lease"
	"fence/internal/display"
	"fence/internal/sliceutil"
	"fence/internal/timetext"
	"fence/report/document"
	"fence/report/views"
)

// sentOver is the column of the writes that passed the check after their lease had ended.
const sentOver = "sent_over"

// Drift says which clock errors a margin absorbs.
func Drift(f frame.Frame, setup Setup) *document.Brief {
	t := table{View: views.Of(f)}
	ppm := func(i int) float64 { return t.Number("drift_ppm", i) }
	slow := sliceutil.Where(t.RowsWhere(), func(i int) bool { return ppm(i) < 0 })
	slices.SortStableFunc(slow, func(i, j int) int { return cmp.Compare(ppm(j), ppm(i)) })
	steps := t.RowsWhere("drift_ppm", 0)
	steps = []int{steps[0], steps[len(steps)-1]} // no margin, and the widest
	rows := slices.Concat(slow, steps)
	listing := &document.Listing{Columns: append([]document.Column{{Head: "clock", Left: true}, {Head: "margin"}},
		answerColumns("sent with the\nlease over", 20)...), Requested: true}
	stepName, stepLoss := describeSteps(setup.Params)
	for _, i := range rows {
		clock := "slow by " + papertable.Whole(-ppm(i)) + " ppm"
		if t.Number("margin_ms", i) > 0 {
			clock = ""
		} else if ppm(i) == 0 {
			clock = stepName
		}
		listing.Rows = append(listing.Rows, append([]document.Cell{{Text: clock},
			{Text: t.Plain("margin_ms", i) + " ms"}}, t.answerCells(sentOver, i, rows, display.Magenta)...))
	}
	slowest, term := -ppm(slow[len(slow)-1]), setup.Params.Lease
	fast := "A fast clock is safe."
	if slices.ContainsFunc(t.rowsWith(sentOver, t.RowsWhere()), func(i int) bool { return ppm(i) > 0 }) {
		fast = "Fast clocks also let writes pass."
	}
	b := &document.Brief{More: "--all adds results for clocks that run fast, and the number of aborted writes.",
		Body: []document.Block{listing, document.Glossary(
			"The table counts writes that pass the expiry check after the lease has ended.",
			"To stop them, the margin must exceed the time that the clock loses in a lease.",
			sentence("at %s ppm, a clock loses %s during a lease of %s%s.", papertable.Whole(slowest),
				timetext.RoundedUp(time.Duration(float64(term)*slowest/1e6)), timetext.Exact(term), stepLoss),
			fast+" A monotonic clock never steps (--clock monotonic).")}}
	b.Answer, b.Detail = t.driftAnswer(slow, steps)
	return b
}

// describeSteps returns the label of a clock that steps, and a clause on how much time a step loses. The clause is
// empty unless all steps go back and have bounds.
func describeSteps(p *lease.Params) (name, loss string) {
	step := p.Step
	switch {
	case p.Clock != lease.Wall:
		return "monotonic", ""
	case step.HasDirections():
		return "steps", ""
	case step.IsShare() || step.Max() > time.Hour:
		return "steps back", ""
	case step.Min() == step.Max():
		return "steps back", ". A step sets the clock back by " + timetext.Rounded(step.Max())
	}
	return "steps back", ". A step sets the clock back by between " + timetext.Rounded(step.Min()) + " and " +
		timetext.Rounded(step.Max())
}

func (t table) driftAnswer(slow, steps []int) (answer, detail string) {
	passing := t.rowsWith(sentOver, slow)
	hasMargin := func(i int) bool { return t.Number("margin_ms", i) > 0 }
	stepsPass := t.Number(sentOver, steps[1]) > 0
	if stepsPass {
		detail = sentence("with clock steps, a margin of %s still lets %s pass after expiry.",
			timetext.Exact(t.duration("margin_ms", steps[1])),
			frame.Counted(int64(t.Number(sentOver, steps[1])), "write"))
	}
	switch {
	case slices.ContainsFunc(passing, hasMargin):
		return "A small margin does not absorb all clock drift.", detail
	case !slices.ContainsFunc(passing, func(i int) bool { return t.exceeds(sentOver, i, slow[1]) }):
		return t.tooFew("show that a margin absorbs clock drift"), detail
	case stepsPass:
		return "A small margin absorbs clock drift, but not steps.", ""
	case t.Number(sentOver, steps[0]) == 0:
		return "A small margin absorbs clock drift.",
			sentence("clock steps let no write pass in %s, even without a margin.", t.theseTrials())
	}
	return "A small margin absorbs clock drift.",
		sentence("with that margin, steps let no write pass after expiry in %s.", t.theseTrials())
}
