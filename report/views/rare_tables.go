package views

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/papertable"
	"fence/fencekit/lease"
	"fence/internal/colname"
	"fence/internal/ratetext"
	"fence/internal/sliceutil"
	"fence/report/document"
)

// This file has the tables of rare sampling. They show rates and no totals.

const weightedNote = "Brackets show 95 % confidence intervals. If an event is too rare to estimate, " +
	"the table gives only an upper bound."

const (
	leastDecimal = 0.001 // smaller numbers are written with an exponent
	almostAll    = 99.95 // the least percentage that is written as 100
)

// formatWeighted writes a rate with its interval, or only its limits if it has no estimate.
func (v *View) formatWeighted(name string, i int) string {
	x := v.Frame.Limits(name, i)
	write := ratetext.Scientific
	if !strings.HasSuffix(name, "_per_write") && max(math.Abs(x.Low), x.High) >= leastDecimal {
		write = Short
		if strings.HasSuffix(name, "_per_year") {
			write = ratetext.Number
		}
	}
	switch {
	case math.IsNaN(x.High):
		return "-"
	case x.Low == 0 && x.High == 0:
		return "0"
	case name == "abort_pct" && x.Low >= almostAll:
		return "100"
	case !math.IsNaN(x.Estimate):
		return write(x.Estimate) + papertable.Limits(x.Low, x.High, write)
	case x.Low == 0:
		return "at most " + write(ratetext.RoundUp(x.High))
	}
	return strings.TrimSpace(papertable.Limits(ratetext.RoundDown(x.Low), ratetext.RoundUp(x.High), write))
}

// isRuledOut reports whether the posture or the model excludes an event in a row.
func (v *View) isRuledOut(k lease.Counter, i int) bool {
	r := fencekit.ReadRareRate(v.Frame, k, i)
	return r.IsPrevented() || r.IsImpossible()
}

// perWrite shows the rate of a counter per write, or the reason why it has none.
func perWrite(k lease.Counter) figure {
	return figureOf(k.String()+"_per_write", func(v *View, name string, i int) string {
		if v.isRuledOut(k, i) {
			return v.Plain(k.String()+"_basis", i)
		}
		return v.formatWeighted(name, i)
	}).as(colname.InLease(k.String() + "_per_write"))
}

// perYear shows the rate of a counter per year. It follows perWrite, which gives the reason for a dash.
func perYear(k lease.Counter) figure {
	return figureOf(k.String()+"_per_year", func(v *View, name string, i int) string {
		if v.isRuledOut(k, i) && !fencekit.ReadRareRate(v.Frame, k, i).IsBeyondRecording() {
			return "-"
		}
		return v.formatWeighted(name, i)
	}).as("per year")
}

// onlyPerYear is like perYear, for a counter whose rate per write is not shown.
func onlyPerYear(k lease.Counter) figure {
	return figureOf(k.String()+"_per_year", func(v *View, name string, i int) string {
		if r := fencekit.ReadRareRate(v.Frame, k, i); v.isRuledOut(k, i) && !r.IsBeyondRecording() {
			return r.Basis
		}
		return v.formatWeighted(name, i)
	}).as(colname.InLease(k.String()) + " per year")
}

// exampleSeed shows the seed of a run with the event, without commas so that it can be copied.
func exampleSeed(k lease.Counter) figure {
	return figureOf(k.String()+"_seed", func(v *View, _ string, i int) string {
		if r := fencekit.ReadRareRate(v.Frame, k, i); r.HasSeed {
			return strconv.FormatUint(r.Seed, 10)
		}
		return "-"
	}).as("example seed")
}

var abortShare = figureOf("abort_pct", (*View).formatWeighted)

// isPossible reports whether the posture of any row allows an event.
func (v *View) isPossible(k lease.Counter) bool {
	allows := func(i int) bool { return !fencekit.ReadRareRate(v.Frame, k, i).IsPrevented() }
	return slices.ContainsFunc(sliceutil.UpTo(v.Rows()), allows)
}

// rareLegend explains the names of some counters.
func rareLegend(counters []lease.Counter) string {
	return legend(sliceutil.Map(counters, func(k lease.Counter) figure { return plainFigure(k.String()) }))
}

// RareCompare is like [Compare] for rare sampling.
func RareCompare(f frame.Frame) *document.Table {
	v := harmsOf(f)
	counters := append([]lease.Counter{lease.UnlockedApplied}, v.harms...)
	figures := []figure{abortShare.as("writes aborted, %")}
	for _, k := range counters {
		figures = append(figures, perWrite(k), perYear(k).as("  per year"), exampleSeed(k).as("  example seed"))
	}
	others := append(sliceutil.Where([]lease.Counter{lease.Refused}, v.isPossible), lease.BothHeld)
	s := v.tabulateByPosture(append(figures, sliceutil.Map(others, perWrite)...))
	s.Notes, s.Legend = []string{weightedNote}, rareLegend(append(counters, others...))
	return s
}

// RareMargins is like [Margins] for rare sampling.
func RareMargins(f frame.Frame) *document.Table { return RareGrid(f, []string{"margin_ms"}, false) }

// RareGrid is [Grid] and [GridRates] for rare sampling. It shows the worst kind of harm in full, and the others per
// year. If differences is true, it shows the difference of the worst kind to the baseline.
func RareGrid(f frame.Frame, axes []string, differences bool) *document.Table {
	v := harmsOf(f)
	counters := v.sortHarms()
	worst := counters[0]
	figures := []figure{abortShare, perWrite(worst), perYear(worst), exampleSeed(worst)}
	if differences {
		figures = append(figures, figureOf(worst.String()+"_diff", (*View).formatWeighted).as("difference per trial"))
	}
	figures = append(figures, sliceutil.Map(counters[1:], onlyPerYear)...)
	if f.Has("precise") {
		figures = append(figures, plainFigure("trials"), optionalFigure(f, "precise"))
	}
	for _, name := range f.Shown() { // such as the measures of a precision
		listed := func(g figure) bool { return g.name == name }
		if v.floats[name+"_low"] != nil && !slices.ContainsFunc(figures, listed) && !isStandardRate(name) {
			figures = append(figures, figureOf(name, (*View).formatWeighted))
		}
	}
	s := list(strings.Join(axes, " ")+" posture", figures...)(f)
	s.Notes, s.Legend = []string{weightedNote}, rareLegend(counters)
	if differences {
		s.Notes[0] += " A difference is the change per trial, compared with the baseline."
	}
	return s
}

// isStandardRate reports whether a frame of rare sampling displays a column without being asked for it.
func isStandardRate(column string) bool {
	counter := strings.TrimSuffix(strings.TrimSuffix(column, "_per_write"), "_per_year")
	return counter != column && slices.Contains([]string{"work_destroyed", "lost_updates", "same_token"}, counter)
}

// RareTrials is [Trials] with the weight of each trial.
func RareTrials(f frame.Frame) *document.Table {
	s, weights := Trials(f), Of(f).Numbers("weight")
	s.Head = slices.Insert(s.Head, s.Labels, "weight")
	for i := range s.Rows {
		s.Rows[i] = slices.Insert(s.Rows[i], s.Labels, strconv.FormatFloat(weights[i], 'g', 3, 64))
	}
	return s
}
