package screens

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/colname"
	"fence/internal/display"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/report/document"
	"fence/report/views"
)

// Rare is the screen of compare, margin and grid with rare sampling. It shows the rate of each kind of damage: per
// year, or per write if the user has a fault of their own but no think time.
func Rare(f frame.Frame, answer views.RareAnswer, setup Setup) *document.Brief {
	t := table{View: views.Of(f), damage: damage{column: answer.Harms[0].String()}}
	var b *document.Brief
	switch {
	case setup.Versus:
		b = measureOf(t, setup).versusScreen()
	case setup.Measure != "":
		b = measureOf(t, setup).screen()
	default:
		b = &document.Brief{Answer: answer.Sentences[0], Detail: strings.Join(answer.Sentences[1:], " "),
			Body: t.rareRates(answer, setup.Axes)}
	}
	b.Body = append(b.Body, document.Glossary("The rates are for one lock."))
	b.Ran = cmp.Or(setup.Ran, f.Caption())
	b.More = "--all adds rates per write, and shows how to plot an example."
	if !evidence.HasPace(f) {
		b.More = "--all adds more counters, and shows how to plot an example."
	}
	return b
}

// rareRates returns the table of rates and its glossary. Only the first kind of damage has intervals.
func (t table) rareRates(answer views.RareAnswer, axes []string) []document.Block {
	listing := t.labelListing(axes)
	listing.Keep = []int{answer.Row}
	addColumn(listing, document.Column{Head: "aborted", Optional: true}, t.RowsWhere(),
		func(i int) document.Cell { return document.Cell{Text: t.abortShare(i)} })
	unit := strings.ReplaceAll(fencekit.StatedUnit(t.Frame)[1:], "_", " ")
	var meanings []string
	for n, k := range answer.Harms {
		rates := sliceutil.Map(t.RowsWhere(), func(i int) fencekit.RareRate {
			return fencekit.ReadRareRate(t.Frame, k, i)
		})
		listing.Columns = append(listing.Columns,
			document.Column{Head: breakInTwo(colname.InLease(k.String())) + "\n" + unit})
		if n == 0 {
			listing.Columns = append(listing.Columns, document.Column{Head: "95 %", Optional: true})
		}
		write := ratetext.Number
		isTiny := func(r fencekit.RareRate) bool { return r.Stated().High > 0 && r.Stated().High < 0.001 }
		if slices.ContainsFunc(rates, isTiny) {
			write = ratetext.Scientific
		}
		for i, rate := range rates {
			cells, meaning := statedCells(rate, write)
			if n > 0 {
				cells = []document.Cell{{Text: cells[0].Text}}
			}
			listing.Rows[i] = append(listing.Rows[i], cells...)
			meanings = append(meanings, meaning)
		}
	}
	return []document.Block{listing, document.Glossary(sliceutil.Distinct(meanings)...)}
}

// abortShare returns the percentage of the writes that a row aborts. Without an estimate, it gives the upper limit.
func (t table) abortShare(row int) string {
	x := t.Frame.Limits("abort_pct", row)
	if math.IsNaN(x.Estimate) && x.High > 0 {
		return "<" + views.Short(math.Ceil(x.High)) + " %"
	}
	return percent(x.Estimate)
}

// statedCells returns a rate and its interval. If a word takes their place, it also explains the word.
func statedCells(r fencekit.RareRate, write func(float64) string) (cells []document.Cell, meaning string) {
	rate := r.Stated()
	text := "-"
	switch {
	case r.IsPrevented():
		text = "prevented"
	case r.IsImpossible() && !r.IsBeyondRecording():
		text, meaning = "impossible", `"Impossible" holds only for the faults in the model.`
	case r.IsFirm():
		return estimateCells(rate, write), ""
	case rate.Low > 0:
		text = write(ratetext.RoundDown(rate.Low)) + " to " + write(ratetext.RoundUp(rate.High))
		meaning = "A range is a 95 % interval that is too wide for an estimate."
	case r.IsKnown():
		text = "at most " + write(ratetext.RoundUp(rate.High))
		meaning = `"At most" marks a 95 % upper bound, for events that were too rare to estimate.`
	}
	return []document.Cell{{Text: text, Style: display.Bold}, {}}, meaning
}
