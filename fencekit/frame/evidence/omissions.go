package evidence

import (
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
)

// An Omission counts the repetitions that a value leaves out. The zero value means that it leaves out none.
type Omission struct {
	Omitted, Total int64
	Noun           string   // "runs", "trials" or "rows"
	Causes         []string // such as "unfinished" or "without a value"
	// MayCount is true if the value may include some of them after all: a measure of failures counts runs that hang.
	MayCount bool
}

// String returns a phrase such as "45 of 60 runs unfinished".
func (o Omission) String() string {
	return frame.Grouped(o.Omitted) + " of " + frame.Grouped(o.Total) + " " + o.Noun + " " + o.why()
}

func (o Omission) why() string { return strings.Join(o.Causes, " or ") }

// Share returns the fraction of the repetitions that are left out.
func (o Omission) Share() float64 { return float64(o.Omitted) / float64(max(o.Total, 1)) }

// IsUnknown reports whether the repetitions have a true value that nobody measured, so that the mean of the others may
// be wrong by any amount. It is false if they have no value on purpose, as with a conditional metric.
func (o Omission) IsUnknown() bool {
	return o.Omitted > 0 && !slices.Equal(o.Causes, []string{valueless}) && !slices.Equal(o.Causes, []string{noLeader})
}

// The reasons for leaving out a repetition.
const (
	unfinished = "unfinished"
	hung       = "hung"
	undecided  = "undecided"
	valueless  = "without a value"
	noLeader   = "without a leader at the fault"
)

// countColumn returns the name of the column that counts the runs that are left out for a reason.
func countColumn(why string) string {
	if why == noLeader {
		return "no_leader_runs"
	}
	return why + "_runs"
}

// Omissions returns, for each row, the repetitions that the mean in a column leaves out.
func Omissions(f frame.Frame, column string) []Omission {
	omissions, _ := omissionsOf(f, column)
	return omissions
}

// OmissionColumns returns the other columns that [Omissions] reads for a column, or nil if that leaves out no
// repetitions. Keep them with the column.
func OmissionColumns(f frame.Frame, column string) (names []string) {
	omissions, sources := omissionsOf(f, column)
	if slices.ContainsFunc(omissions, func(o Omission) bool { return o.Omitted > 0 }) {
		return sources
	}
	c, err := f.Column(column)
	if err != nil {
		return nil
	}
	causes := RunCauses(f)
	for row, why := range causes {
		if c.Missing(row) && why != valueless {
			return slices.DeleteFunc([]string{"ended", "hung", "no_leader", "finished", "observed_s"},
				func(name string) bool { return !f.Has(name) })
		}
	}
	return nil
}

// omissionsOf is like Omissions, and also returns the columns that it read.
func omissionsOf(f frame.Frame, column string) (omissions []Omission, sources []string) {
	omissions = make([]Omission, f.Rows())
	c, err := f.Column(column)
	if err != nil || c.Kind() != frame.Float && c.Kind() != frame.Duration || c.Role().Kind == frame.RoleParameter {
		return omissions, nil
	}
	switch metric := strings.TrimSuffix(column, "_diff"); {
	case f.Has(column+"_count") && f.Has(column+"_missing"):
		present := readCounts(f, column+"_count")
		for row, n := range readCounts(f, column+"_missing") {
			omissions[row] = Omission{Omitted: n, Total: n + present[row], Noun: "rows", Causes: []string{valueless}}
		}
		return withRunCauses(f, column, omissions), slices.Concat([]string{column + "_count", column + "_missing"},
			runColumns(f, column))
	case f.Has(metric+"_trials") && f.Has("trials"):
		present := readCounts(f, metric+"_trials")
		for row, n := range readCounts(f, "trials") {
			omissions[row] = Omission{Omitted: max(0, n-present[row]), Total: n, Noun: "trials",
				Causes: []string{valueless}}
		}
		return omissions, []string{"trials", metric + "_trials"}
	case f.Has("runs") && !strings.HasSuffix(column, "_formula"):
		omissions, sources = countOmittedRuns(f, column)
		if metric == "takeover_s" && f.Has("takeovers") && f.Has("unfinished_takeovers") {
			return withUnfinishedTakeovers(f, omissions), append(sources, "takeovers", "unfinished_takeovers")
		}
	}
	return omissions, sources
}

// withUnfinishedTakeovers marks the rows whose mean counts some takeovers with only a part of their time.
func withUnfinishedTakeovers(f frame.Frame, omissions []Omission) []Omission {
	all := readCounts(f, "takeovers")
	for row, n := range readCounts(f, "unfinished_takeovers") {
		if n > 0 {
			omissions[row] = Omission{Omitted: n, Total: all[row], Noun: "takeovers", Causes: []string{unfinished},
				MayCount: true}
		}
	}
	return omissions
}

// withRunCauses replaces the omissions of a mean over rows by those of the runs, where runs are left out.
func withRunCauses(f frame.Frame, column string, omissions []Omission) []Omission {
	runs, _ := countOmittedRuns(f, column)
	for row, o := range runs {
		// Among single runs, one that is left out has no value. If the mean lacks none, it includes those that hang.
		if o.Omitted > 0 && (omissions[row].Omitted > 0 || omissions[row].Total != o.Total) {
			omissions[row] = o
		}
	}
	return omissions
}

// runColumns returns the columns that countOmittedRuns reads, or nil if the table does not count runs.
func runColumns(f frame.Frame, column string) []string {
	if !f.Has("runs") {
		return nil
	}
	_, sources := countOmittedRuns(f, column)
	return sources
}

// RunCounts returns the columns that count the runs of each row, and those that are unfinished, hung or undecided. For
// a table with a row per run, it computes them. Their sums tell [Omissions] what a summary of those rows leaves out.
// It returns nil if no run is left out.
func RunCounts(f frame.Frame) []frame.Column {
	flags := []string{"ended", "hung", "violated", "no_leader"}
	isEvidence := func(name string) bool { return strings.HasSuffix(name, "_runs") || slices.Contains(flags, name) }
	if !slices.ContainsFunc(f.Columns(), isEvidence) {
		return nil
	}
	var columns []frame.Column
	runs := slices.Repeat([]int64{1}, f.Rows())
	if f.Has("runs") {
		runs = readCounts(f, "runs")
	}
	ended, err := f.Column("ended")
	causes := RunCauses(f)
	isRun := func(row int) bool { return err != nil || !ended.Missing(row) } // other rows may have been appended
	for _, cause := range []struct{ why, flag, cell string }{
		{unfinished, "ended", "false"}, {hung, "hung", "true"}, {undecided, "violated", ""},
		{noLeader, "no_leader", "true"},
	} {
		omitted := readCounts(f, countColumn(cause.why))
		if flag, err := f.Column(cause.flag); err == nil && flag.Kind() == frame.Bool && !f.Has("runs") {
			for row := range omitted {
				isCountedOtherwise := cause.why == unfinished && causes[row] == noLeader
				if flag.Text(row) == cause.cell && isRun(row) && !isCountedOtherwise {
					omitted[row] = 1
				}
			}
		}
		if slices.ContainsFunc(omitted, func(n int64) bool { return n > 0 }) {
			columns = append(columns, frame.Ints(countColumn(cause.why), omitted))
		}
	}
	if columns == nil {
		return nil
	}
	return append([]frame.Column{frame.Ints("runs", runs)}, columns...)
}

// countOmittedRuns is like omissionsOf for the costs of a protocol family.
func countOmittedRuns(f frame.Frame, column string) (omissions []Omission, sources []string) {
	causes := []string{unfinished, hung, noLeader}
	if strings.HasPrefix(column, "violated") { // a run can break a rule before it is cut off
		causes = []string{undecided}
	}
	for _, n := range readCounts(f, "runs") {
		omissions = append(omissions, Omission{Total: n, Noun: "runs"})
	}
	sources = []string{"runs"}
	for _, why := range causes {
		omitted := readCounts(f, countColumn(why))
		for row, n := range omitted {
			if o := &omissions[row]; n > 0 {
				o.Omitted = min(o.Omitted+n, o.Total)
				o.Causes = append(o.Causes, why)
				o.MayCount = o.MayCount || why == hung
			}
		}
		if slices.ContainsFunc(omitted, func(n int64) bool { return n > 0 }) {
			sources = append(sources, countColumn(why))
		}
	}
	return omissions, sources
}

// readCounts returns a column of whole numbers. A cell is 0 if it is missing or not a whole number.
func readCounts(f frame.Frame, name string) []int64 {
	values := make([]int64, f.Rows())
	if c, err := f.Column(name); err == nil && (c.Kind() == frame.Int || c.Kind() == frame.Float) {
		for row, x := range c.Floats() {
			if x == math.Trunc(x) && math.Abs(x) < 1<<63 {
				values[row] = int64(x)
			}
		}
	}
	return values
}

// RunCauses returns, for a table with a row for each run or trial, the reason that each row would have for a missing
// value, such as "unfinished", "hung" or "without a value".
func RunCauses(f frame.Frame) []string {
	causes := slices.Repeat([]string{valueless}, f.Rows())
	mark := func(column, cell, why string) {
		c, err := f.Column(column)
		if err != nil {
			return
		}
		for row := range causes {
			if c.Text(row) == cell {
				causes[row] = why
			}
		}
	}
	mark("hung", "true", hung)
	mark("ended", "false", unfinished)
	mark("no_leader", "true", noLeader)
	if RowNoun(f) == "takeovers" {
		mark("finished", "false", unfinished)
	}
	return causes
}

// CensoredValues returns the values of takeover_s in a table of takeovers, with the time observed for those that did
// not finish. It returns nil for any other column, and if all finished.
func CensoredValues(f frame.Frame, c frame.Column) (atLeast []float64) {
	if c.Name != "takeover_s" || RowNoun(f) != "takeovers" || !slices.Contains(RunCauses(f), unfinished) {
		return nil
	}
	atLeast = c.Floats()
	observed, _ := frame.Col[float64](f, "observed_s")
	for row, why := range RunCauses(f) {
		if why == unfinished && c.Missing(row) {
			atLeast[row] = 0
			if observed != nil && observed[row] > 0 {
				atLeast[row] = observed[row]
			}
		}
	}
	return atLeast
}

// RowNoun returns the plural noun for the rows of a table: "takeovers", "runs", "trials" or "rows".
func RowNoun(f frame.Frame) string {
	seed, _ := f.Column("seed")
	switch {
	case seed.Role().Kind == frame.RoleRun:
		return "takeovers"
	case f.Has("seed") && f.Has("algorithm"):
		return "runs"
	case f.Has("seed"):
		return "trials"
	}
	return "rows"
}
