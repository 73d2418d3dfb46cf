package views

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/internal/sliceutil"
	"fence/report/document"
)

const hungMeaning = `The column "hung" counts runs in which a process waits forever. ` +
	"Costs and speeds leave those runs out, but counts of failures include them"

// Costs returns the table of a family's measures, each with its formula if it has one. It omits those that are 0 in
// every row. With differences, each is followed by its paired difference to the baseline.
func Costs(f *protocol.Family, rows frame.Frame, differences bool) *document.Table {
	v := Of(rows)
	var figures []figure
	for _, r := range f.Rules {
		if r.Column != "" {
			figures = append(figures, exactFigure(r.Column))
		}
	}
	var meanings []string
	var zeros []protocol.Measure
	if v.hasPositive("violated_pct") {
		figures = append(figures, figureOf("violated", (*View).formatViolated))
		meanings = append(meanings,
			"The column \"violated\" counts the runs that violate a guaranteed rule, out of the runs with a verdict")
	}
	if v.hasPositive("unfinished_runs") {
		figures = append(figures, plainFigure("unfinished_runs").as("unfinished"))
		meanings = append(meanings,
			"The column \"unfinished\" counts the runs that did not end. The means leave those runs out")
	}
	figures = append(figures, v.leaderCounts()...)
	hangs := v.hasPositive("hung_runs")
	if hangs {
		meanings = append(meanings, hungMeaning)
	}
	troubles := len(figures)
	measures := MeasuresIn(f, rows)
	leading := LeadMeasures(f, rows)
	if leading != nil {
		measures = leading
	}
	for _, m := range measures {
		label := v.Label(m.Name) // with its unit, which no cell has
		if !v.hasPositive(m.Name) {
			if slices.Contains(v.floats[m.Name], 0) {
				zeros = append(zeros, m)
			}
			continue
		}
		figures = append(figures, figureOf(m.Name, (*View).formatMean).as(label),
			exactFigure(m.Name+"_formula").as("formula").where(m.Name+"_formula"))
		if m.Over != "" {
			figures = append(figures, plainFigure(m.Over))
		}
		if differences {
			figures = append(figures, figureOf(m.Name+"_diff", (*View).formatShare).as(v.Label(m.Name+"_diff")))
		}
		// A footnote that only repeats its heading, with or without the unit, is omitted.
		if meaning := MeasureLabel(f.Name, m); !strings.HasPrefix(label, meaning) {
			meanings = append(meanings, fmt.Sprintf("The column %q shows %s", label, meaning))
		}
	}
	if leading != nil {
		figures = slices.Concat(figures[troubles:], figures[:troubles])
	}
	if differences {
		meanings = append(meanings, "A difference is the change from the baseline, measured on the same seeds")
	}
	labels := sliceutil.Map(SettingsOf(f, rows), exactFigure)
	if hangs { // as a label, so that each part of a wide table has it
		labels = append(labels, figureOf("hung", (*View).formatHung))
	}
	s := v.table(labels, figures)
	s.Notes = costNotes(f, zeros, leading != nil)
	if meanings != nil {
		s.Legend = strings.Join(meanings, ". ") + "."
	}
	return s
}

// leaderCounts returns the counts of runs without a leader and of unusual takeovers, unless they are 0.
func (v *View) leaderCounts() []figure {
	counts := sliceutil.Where([]string{"no_leader_runs", "waited_takeovers", "unfinished_takeovers"}, v.hasPositive)
	return sliceutil.Map(counts, func(name string) figure { return plainFigure(name).as(v.Label(name)) })
}

// Details shows some columns of a table with a row for each run, takeover or step of time.
func Details(rows frame.Frame, labels, results []string) *document.Table {
	v := Of(rows)
	return v.table(sliceutil.Map(labels, exactFigure), sliceutil.Map(results, func(name string) figure {
		if v.floats[name+"_low"] != nil {
			return figureOf(name, (*View).formatMean).as(v.Label(name))
		}
		if strings.HasSuffix(name, "_s") { // single times are exact, so they keep their milliseconds
			return figureOf(name, (*View).milliseconds).as(v.Label(name))
		}
		return plainFigure(name).as(v.Label(name))
	}))
}

func (v *View) milliseconds(column string, row int) string {
	if seconds := v.Number(column, row); !math.IsNaN(seconds) {
		return strconv.FormatFloat(seconds, 'f', 3, 64)
	}
	return "-"
}

// costNotes returns the notes below a table of costs. leads is true if it measures a long-running leader.
func costNotes(f *protocol.Family, zeros []protocol.Measure, leads bool) []string {
	omitted := "An interval is left out if all runs agree."
	if leads {
		omitted = "An interval is left out if all runs agree, or if only one run has a value."
	} else if slices.ContainsFunc(f.Measures, func(m protocol.Measure) bool { return m.Samples != nil }) {
		omitted = "An interval is left out if all runs agree, or if they are too few for a percentile."
	}
	notes := []string{"Brackets show 95 % confidence intervals. " + omitted + ` The sign "<" marks an upper limit.`}
	if zeros != nil {
		notes = append(notes, "These measures are not shown, because they are 0 in every run:")
	}
	for _, m := range zeros {
		notes = append(notes, "- "+MeasureLabel(f.Name, m))
	}
	if leads {
		notes = append(notes, "For more columns, use --wide, CSV or JSON.")
	}
	return notes
}

// MeasuresIn returns the measures that have a column. Those that need a knob come first, as in the table.
func MeasuresIn(f *protocol.Family, rows frame.Frame) []protocol.Measure {
	names := rows.Columns()
	leads := func(m protocol.Measure) bool { return m.Needs != "" && slices.Contains(names, m.Name) }
	always := func(m protocol.Measure) bool {
		return m.Needs == "" && (m.OnlyWith == "" || slices.Contains(names, m.Name))
	}
	return append(sliceutil.Where(f.Measures, leads), sliceutil.Where(f.Measures, always)...)
}

// LeadMeasures returns the measures to show for a long-running leader, or nil if the table has none. Refused writes are
// among them if there are any, since a store that refuses every write is perfect by all the others.
func LeadMeasures(f *protocol.Family, rows frame.Frame) []protocol.Measure {
	measures := MeasuresIn(f, rows)
	return sliceutil.Where(measures, func(m protocol.Measure) bool {
		isAdded := m.OnlyWith != "" || m.Name == "refused" && Of(rows).hasPositive(m.Name)
		return m.Needs != "" || measures[0].Needs != "" && isAdded
	})
}

func (v *View) formatHung(_ string, i int) string {
	return fmt.Sprintf("%d of %d", v.ints["hung_runs"][i], v.ints["runs"][i])
}

// formatViolated returns how many runs violated a guarantee, out of those with a verdict. A share alone would hide how
// few may tell.
func (v *View) formatViolated(_ string, i int) string {
	told := v.ints["runs"][i] - v.ints["undecided_runs"][i]
	if told == 0 {
		return "-"
	}
	return fmt.Sprintf("%.0f of %d", v.floats["violated_pct"][i]/100*float64(told), told)
}

// SettingsOf returns the names of the columns that identify a row. The first is the algorithm.
func SettingsOf(f *protocol.Family, rows frame.Frame) []string {
	names := rows.Columns()
	first := slices.Index(names, MeasuresIn(f, rows)[0].Name)
	return sliceutil.Where(names[:first], func(name string) bool { return name != "twin" })
}
