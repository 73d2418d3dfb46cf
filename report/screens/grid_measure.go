package screens

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/internal/display"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/report/document"
	"fence/report/views"
)

// This file has the screens of a grid that is asked about one measure, a baseline or a precision.

// A measure is a result column of a grid.
type measure struct {
	table
	column string
	axes   []string
}

// measureOf returns the measure that a grid is asked about. Unless a flag names one, it is the damage per trial.
func measureOf(t table, setup Setup) measure {
	return measure{t, cmp.Or(setup.Measure, t.damage.column+"_per_trial"), setup.Axes}
}

// GridMeasure returns the column that [Grid] answers about.
func GridMeasure(f frame.Frame, setup Setup) string {
	t := tableOf(f)
	if setup.Versus || t.Has("precise") {
		return measureOf(t, setup).column
	}
	return cmp.Or(setup.Measure, t.damage.column)
}

// name returns the measure in words, with its unit.
func (m measure) name() string { return m.Label(m.column) }

// estimate returns the value of a row with its 95 % interval. Missing parts are NaN.
func (m measure) estimate(row int) frame.Limits {
	x := m.Frame.Limits(m.column, row)
	x.Estimate = m.Number(m.column, row)
	if m.Has(m.column + "_per_trial_low") {
		low, high := m.limits(m.column, row)
		x.Low, x.High = math.Round(low), math.Round(high)
	}
	return x
}

// estimateCells returns the cells of a value and of its interval.
func estimateCells(x frame.Limits, write func(float64) string) []document.Cell {
	value, interval := "-", ""
	if !math.IsNaN(x.Estimate) {
		value = write(x.Estimate)
	}
	if x == (frame.Limits{}) {
		interval = "exact"
	} else if !math.IsNaN(x.Low + x.High) {
		interval = write(x.Low) + " to " + write(x.High)
	}
	return []document.Cell{{Text: value, Style: display.Bold}, {Text: interval, Style: display.Dim}}
}

// formatThreeDigits writes a number with at least three significant digits, however small it is.
func formatThreeDigits(x float64) string {
	switch {
	case math.IsNaN(x) || math.Abs(x) >= 100:
		return views.Short(x)
	case math.Abs(x) < 0.001:
		return ratetext.Scientific(x)
	}
	return strconv.FormatFloat(x, 'g', 3, 64)
}

// breakInTwo breaks a long heading at the space that is nearest to its middle.
func breakInTwo(head string) string {
	if first, second, found := textutil.CutInHalf(head); found {
		return first + "\n" + second
	}
	return head
}

// screen returns a table with a row for each combination and posture, below the range of the measure.
func (m measure) screen() *document.Brief {
	listing := m.labelListing(m.axes)
	if m.Has("precise") {
		addColumn(listing, document.Column{Head: "trials", Optional: true}, m.RowsWhere(),
			func(i int) document.Cell { return m.cell("trials", i) })
	}
	known := sliceutil.Where(m.RowsWhere(), func(i int) bool { return !math.IsNaN(m.Number(m.column, i)) })
	most := sliceutil.MaxOf(known, func(i int) float64 { return m.Number(m.column, i) })
	listing.Columns = append(listing.Columns, answerColumns(breakInTwo(m.name()), 14)...)
	for i := range listing.Rows {
		bar := document.Bar(m.Number(m.column, i), most, colorOf(m.posture(i)))
		cells := estimateCells(m.estimate(i), formatThreeDigits)
		if m.NoneSeen(m.column, i) != "" {
			cells[0].Text = evidence.NoneSeen
		}
		listing.Rows[i] = slices.Concat(listing.Rows[i], cells, []document.Cell{bar})
	}
	b := &document.Brief{Body: []document.Block{listing}, More: moreRows}
	b.Answer, b.Detail, listing.Keep = m.answer(known)
	return b
}

// answer gives the range of the measure in the first posture in which it is not always zero. It also returns the
// rows at both ends of the range.
func (m measure) answer(known []int) (answer, detail string, ends []int) {
	if known == nil {
		return sentence("no row has an estimate of %q.", m.name()), "", nil
	}
	value := func(i int) float64 { return m.Number(m.column, i) }
	first := slices.IndexFunc(known, func(i int) bool { return value(i) != 0 })
	if first < 0 && slices.ContainsFunc(known, func(i int) bool { return m.NoneSeen(m.column, i) != "" }) {
		return sentence("%s: none seen in any row.", m.name()), "", nil
	}
	if first < 0 {
		return sentence("%q is 0 in every row that has an estimate.", m.name()), "", nil
	}
	posture := m.posture(known[first])
	rows := sliceutil.Where(known, func(i int) bool { return m.Plain("posture", i) == posture.Name })
	byValue := func(i, j int) int { return cmp.Compare(value(i), value(j)) }
	least, most := slices.MinFunc(rows, byValue), slices.MaxFunc(rows, byValue)
	ends = []int{least, most}
	span := strings.Join(sliceutil.Distinct([]string{formatThreeDigits(value(least)), formatThreeDigits(value(most))}),
		" to ")
	answer = sentence("with %s, %s.", posture.Phrase(), m.statement(span))
	switch {
	case value(least) == value(most):
		return answer, "", ends
	case m.estimate(most).Low <= m.estimate(least).High:
		return answer, intervalsOverlap, ends
	}
	return answer, m.describeExtremes(m.axes, least, most), ends
}

// statement says that the measure has some value, as in "newer work is destroyed 3 times per trial".
func (m measure) statement(value string) string {
	if m.column == "abort_pct" {
		return value + " % of the writes are aborted"
	}
	counter, unit, isRate := strings.Cut(m.column, "_per_")
	for _, d := range []damage{destroyed, overwritten, lost} {
		switch {
		case d.column != counter:
		case !isRate:
			return d.happens() + " " + value + " times"
		case unit == "write":
			return d.happens() + " " + value + " times per attempted write"
		case slices.Contains([]string{"trial", "hour", "year"}, unit):
			return d.happens() + " " + value + " times per " + unit
		}
	}
	return fmt.Sprintf("%q is %s", m.name(), value)
}

// versusScreen returns the paired differences to the baseline: of the measure if it has them, or else of the damage.
func (m measure) versusScreen() *document.Brief {
	counter, _, _ := strings.Cut(m.column, "_per_")
	if !m.Has(counter + "_diff") {
		counter = m.damage.column
	}
	rate, head := counter+"_per_trial", m.Label(counter)+"\nper trial"
	if own := strings.TrimSuffix(strings.TrimSuffix(m.column, "_diff"), "_ratio"); m.Has(own + "_diff") {
		counter, rate, head = own, own+"_per_trial", m.Label(own)+"\nper trial"
		if !m.Has(rate) { // it is a rate itself
			rate, head = own, breakInTwo(m.Label(own))
		}
	}
	d := differencesOf(m.View, counter+"_diff")
	listing := m.labelListing(m.axes)
	if rate != "abort_pct" {
		addColumn(listing, document.Column{Head: "aborted", Optional: true}, m.RowsWhere(),
			func(i int) document.Cell { return document.Cell{Text: m.abortShare(i)} })
	}
	addColumn(listing, document.Column{Head: head, Optional: true}, m.RowsWhere(),
		func(i int) document.Cell {
			text := cmp.Or(m.NoneSeen(rate, i), m.OnlyLimits(rate, i), formatThreeDigits(m.Number(rate, i)))
			return document.Cell{Text: text}
		})
	d.addColumns(listing, m.RowsWhere())
	baseline := m.posture(d.baseline).Phrase()
	if d.axis != "posture" {
		baseline = m.setting([]string{d.axis}, d.baseline)
	}
	b := &document.Brief{More: moreRows, Body: []document.Block{listing, document.Glossary(
		fmt.Sprintf("Each row is compared with %s, on the same seeds.", baseline))}}
	b.Answer, b.Detail = d.answer(m.RowsWhere(), m.Label(counter), baseline, "trials")
	return b
}
