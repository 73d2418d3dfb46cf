package study

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/internal/experiment/rowinfo"
	"fence/internal/experiment/sweepspec"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/internal/usererr"
)

// Least finds the smallest value of a parameter that meets a condition, for each combination of the other parameters:
//
//	t.Least("margin", "work_destroyed_per_trial<=1e-3").Plot("lease", "margin")
//
// The condition is a column, one of <=, <, >= and >, and a target such as 1e-3, 5% or 250ms. A value meets it only if
// its whole confidence interval does, so the upper limit decides for <= and <, and the lower limit for >= and >. An
// estimate that has lost its interval decides nothing. Any other column without an interval, such as a parameter or
// data of your own, is compared as it is. Least looks only at the values in the table, and does not assume that the
// column rises or falls with the parameter.
//
// A mean that leaves out unfinished or hung runs decides nothing, because those runs may have any value. violated_pct
// decides only if the answer is the same whether or not its undecided runs break a rule. A metric that has no value in
// some trials is judged on the others, and the remark says so.
//
// The target of a counter may be a rate, as in "work_destroyed<=1/year". Least then judges its _per_year column, or
// else its _per_hour column. A row is undecided if faults longer than any in its recording could exceed that rate.
//
// The difference of a baseline to itself counts as 0. Least refuses a sum over the trials, which has no interval, and
// a target that no number of trials can prove, such as a rate of 0.
//
// The result has one row per combination. The column verdict is one of:
//
//   - "reached": the row is that of the smallest value that meets the condition, with all its other columns, which
//     show what that value costs.
//   - "not reached": every value's interval lies entirely on the wrong side of the target.
//   - "undecided": no value meets the condition, but some might with more trials, or if all runs finished.
//
// Unless the verdict is "reached", the parameter and the measures are missing. The parameter gets limits: its _low
// column holds the smallest value that is not ruled out, and its _high column the value found. The column remark names
// the smaller values that are undecided, and any larger ones that miss the target.
//
// Each interval has its own 95 % level. Among many values that lie just beyond the target, one may meet it by chance,
// so confirm an important answer on new trials. Seeds are consecutive: add at least the number of trials to the seed.
func (t Table) Least(parameter, condition string) Table {
	t = t.asking(sweepspec.ColumnOfCondition(condition))
	s := t.newSearch(parameter, condition)
	answers := sliceutil.Map(s.combinations(), s.answer)
	t.look = t.computedLook()
	if t.look.Summary != "" {
		t.look.Summary = s.summary() + ", in " + t.look.Summary
	}
	t.f = s.frame(answers)
	return t.withParameters(s.others)
}

// A verdict says whether a row, or any row of a combination, meets a condition.
type verdict string

const (
	reached    verdict = "reached"
	notReached verdict = "not reached"
	undecided  verdict = "undecided"
)

// A search holds the arguments of [Table.Least].
type search struct {
	t         Table
	parameter frame.Column
	values    []float64 // of the parameter, by row
	others    []string  // the other parameters
	condition sweepspec.Condition
	low, high frame.Column // the limits of the condition's column, or that column itself
	// unbounded is true if the condition's column is an estimate without limits. No row can then be judged.
	unbounded bool
	omissions []rowinfo.Omission // what the condition's column leaves out, by row
}

// A leastAnswer is the result of a search for one combination. Its numbers are rows of the table.
type leastAnswer struct {
	verdict  verdict
	row      int // the row found, or else any row of the combination
	possible int // the row of the smallest value that is not ruled out, or -1
	remark   string
}

func (t Table) newSearch(parameter, condition string) *search {
	s := &search{t: t, parameter: t.column(parameter), condition: must(sweepspec.ParseCondition(t.f, condition))}
	name, measure := s.parameter.Name, s.condition.Column
	if len(t.parameters) > 0 && !slices.Contains(t.parameters, name) {
		fail("Least: %s is not a parameter of the table; the parameters are %s", parameter,
			textutil.Join(sliceutil.Map(t.parameters, sweepspec.Bare), "and"))
	}
	if kind := s.parameter.Kind(); kind == frame.String || kind == frame.Bool {
		fail("Least: %s has no smallest value; the parameter must hold numbers or durations", parameter)
	}
	s.values = sliceutil.Map(sliceutil.UpTo(t.f.Rows()), func(i int) float64 {
		return sweepspec.Number(s.parameter, i)
	})
	s.others = sliceutil.Where(t.parameters, func(other string) bool { return other != name })
	if measure.Role().Kind == frame.RoleWeighted {
		fail("Least: %w", usererr.Weighted(measure.Name))
	}
	_, high, hasLimits := t.limitsOf(measure)
	hasValue := func(row int) bool {
		return !measure.Missing(row) || hasLimits && !high.Missing(row) || t.isBaselineOf(measure, row)
	}
	if t.f.Rows() > 0 && !slices.ContainsFunc(sliceutil.UpTo(t.f.Rows()), hasValue) {
		fail("Least: %s has no value in any row", measure.Name)
	}
	s.low, s.high = measure, measure
	if low, high, ok := t.limitsOf(measure); ok {
		s.low, s.high = low, high
	} else {
		s.checkNotSum()
		s.unbounded = isUncertain(measure)
	}
	s.omissions = make([]rowinfo.Omission, t.f.Rows())
	if s.low.Name != measure.Name || s.unbounded {
		s.checkTarget()
		if measure.Role().Kind != frame.RoleFound {
			s.omissions = rowinfo.Omissions(t.f, measure.Name)
		}
	}
	return s
}

// checkNotSum refuses a sum over the trials, because a sum of 0 in a few trials would pass for proof.
func (s *search) checkNotSum() {
	c := s.condition.Column
	// A CSV file without its .meta.json file has only the names of the columns.
	namedLikeSum := c.Role().Kind == "" && s.t.has(c.Name+"_per_trial_high")
	if !(isSum(c) && isUncertain(c)) && !namedLikeSum {
		return
	}
	fail("Least: %s is a sum over the trials and has no interval; use %s", c.Name, insteadOfSum(c.Name))
}

// checkTarget refuses a target that no interval can meet, however many trials there are.
func (s *search) checkTarget() {
	c := s.condition
	switch {
	case c.IsUpperBound() && c.Target <= 0 && (isEventRate(c.Column) || isShare(c.Column) || s.isRareAmount()):
		fail("Least: no number of trials can show that %s is 0, because its upper limit stays above 0; "+
			"use a positive target, such as %[1]s<=0.01", c.Column.Name)
	case !c.IsUpperBound() && c.Target >= 100 && isShare(c.Column):
		fail("Least: no number of trials can show that %s is 100 %%, because its lower limit stays below that; "+
			"use a smaller target, such as %[1]s>=99", c.Column.Name)
	}
}

// isRareAmount reports whether the condition's column behaves like a rate of events: no upper limit is 0 or less, and
// some row has the estimate 0 with an interval from 0 upwards.
func (s *search) isRareAmount() bool {
	found := false
	for row := range s.values {
		high := sweepspec.Number(s.high, row)
		if high <= 0 {
			return false
		}
		if high > 0 && sweepspec.Number(s.low, row) == 0 && sweepspec.Number(s.condition.Column, row) == 0 {
			found = true
		}
	}
	return found && !isDifference(s.condition.Column)
}

// combinations returns the rows of each combination of the other parameters, sorted by the searched parameter.
func (s *search) combinations() [][]int {
	others := sliceutil.Map(s.others, s.t.column)
	var all [][]int
	index := map[string]int{}
	for row, value := range s.values {
		if math.IsNaN(value) {
			continue
		}
		key := fmt.Sprintf("%q", sliceutil.Map(others, func(c frame.Column) string { return c.Text(row) }))
		if _, ok := index[key]; !ok {
			index[key] = len(all)
			all = append(all, nil)
		}
		all[index[key]] = append(all[index[key]], row)
	}
	if all == nil {
		fail("Least: no row has a value of %s", sweepspec.Bare(s.parameter.Name))
	}
	for _, rows := range all {
		slices.SortFunc(rows, func(a, b int) int { return cmp.Compare(s.values[a], s.values[b]) })
		for k := 1; k < len(rows); k++ {
			if s.values[rows[k]] == s.values[rows[k-1]] {
				fail("Least: several rows have %s %s and agree in all other parameters; name every parameter in "+
					"Read or From, or average repetitions with GroupBy and Mean", sweepspec.Bare(s.parameter.Name),
					sweepspec.Typed(s.parameter, rows[k]))
			}
		}
	}
	return all
}

// judge compares one row's interval with the target. A missing limit decides nothing.
func (s *search) judge(row int) verdict {
	best, worst := sweepspec.Number(s.low, row), sweepspec.Number(s.high, row)
	switch o := s.omissions[row]; {
	case s.t.isBaselineOf(s.condition.Column, row): // its cells are missing
		best, worst = 0, 0
	case s.unbounded:
		return undecided
	case o.Unknown() && s.condition.Column.Name == "violated_pct": // each undecided run may go either way
		best -= float64(100 * o.Share())
		worst += float64(100 * o.Share())
	case o.Unknown():
		return undecided
	}
	if !s.condition.IsUpperBound() {
		best, worst = worst, best
	}
	switch {
	case s.condition.Holds(worst) && s.doubt(row) == "":
		return reached
	case !math.IsNaN(best) && !s.condition.Holds(best):
		return notReached
	}
	return undecided
}

// answer searches the sorted rows of one combination.
func (s *search) answer(rows []int) leastAnswer {
	having := func(v verdict, rows []int) []int {
		return sliceutil.Where(rows, func(row int) bool { return s.judge(row) == v })
	}
	a := leastAnswer{verdict: notReached, row: rows[0], possible: -1}
	var remarks []string
	smaller, larger := rows, []int(nil)
	if k := slices.IndexFunc(rows, func(row int) bool { return s.judge(row) == reached }); k >= 0 {
		a = leastAnswer{verdict: reached, row: rows[k], possible: rows[k]}
		smaller, larger = rows[:k], rows[k+1:]
	}
	open := having(undecided, smaller)
	if open != nil {
		a.possible = open[0]
		remarks = append(remarks, "undecided at "+s.list(open))
	}
	switch {
	case s.unbounded && open != nil:
		remarks = append(remarks, s.condition.Column.Name+" is an estimate without an interval")
	case slices.ContainsFunc(open, func(row int) bool { return s.low.Missing(row) || s.high.Missing(row) }):
		remarks = append(remarks, "a limit of the interval is missing")
	}
	doubts := sliceutil.Where(sliceutil.Map(open, s.doubt), func(doubt string) bool { return doubt != "" })
	remarks = append(remarks, sliceutil.Distinct(doubts)...)
	remarks = append(remarks, s.omissionRemarks(rows[:len(rows)-len(larger)])...)
	if a.verdict == reached && s.t.isBaselineOf(s.condition.Column, a.row) {
		remarks = append(remarks, "this is the baseline, whose difference is 0")
	}
	if missed := having(notReached, larger); missed != nil {
		remarks = append(remarks, "missed again at "+s.list(missed))
	}
	if s.t.incomplete {
		remarks = append(remarks, "the sweep was interrupted")
	}
	if a.verdict == notReached && (open != nil || s.t.incomplete) {
		a.verdict = undecided
	}
	a.remark = strings.Join(remarks, "; ")
	return a
}

// omissionRemarks says which of the sorted rows leave out runs or trials, and how many.
func (s *search) omissionRemarks(rows []int) []string {
	rows = sliceutil.Where(rows, func(row int) bool {
		return s.omissions[row].Omitted > 0 && !s.t.isBaselineOf(s.condition.Column, row)
	})
	if len(rows) > 3 {
		worst := slices.MaxFunc(rows, func(a, b int) int {
			return cmp.Compare(s.omissions[a].Share(), s.omissions[b].Share())
		})
		return []string{"up to " + s.omissions[worst].String() + " at " + s.list(rows)}
	}
	return sliceutil.Map(rows, func(row int) string { return s.omissions[row].String() + " at " + s.list([]int{row}) })
}

// list names the parameter's values in some sorted rows.
func (s *search) list(rows []int) string {
	values := sliceutil.Map(rows, func(row int) string { return sweepspec.Typed(s.parameter, row) })
	if len(values) > 3 {
		return fmt.Sprintf("%d values from %s to %s", len(values), values[0], values[len(values)-1])
	}
	return strings.Join(values, ", ")
}

// frame returns the frame with one row per answer.
func (s *search) frame(answers []leastAnswer) frame.Frame {
	found := nb.Must(s.t.f.Take(sliceutil.Map(answers, func(a leastAnswer) int { return a.row })...))
	open := sliceutil.Map(answers, func(a leastAnswer) bool { return a.verdict != reached })
	column := func(name string) frame.Column { return nb.Must(found.Column(name)) }
	value := column(s.parameter.Name).WithMissing(open).WithRole(frame.Role{Kind: frame.RoleFound})
	low, high := s.limits(answers, value)
	verdicts := frame.ColumnOf(s.t.unusedName("verdict", "least_"), answers,
		func(a leastAnswer) string { return string(a.verdict) })
	verdicts.Meta.Meaning = "whether a value meets the condition: reached, not reached or undecided"
	verdicts = verdicts.WithRole(value.Role())
	remarks := frame.ColumnOf(s.t.unusedName("remark", "least_"), answers,
		func(a leastAnswer) string { return a.remark })
	remarks.Meta.Meaning = "smaller values that are undecided, and larger values that miss the target"

	columns := append(sliceutil.Map(s.others, column), value, low, high, verdicts, remarks)
	first := sliceutil.Map(columns, func(c frame.Column) string { return c.Name })
	for _, name := range found.Columns() {
		if !slices.Contains(first, name) {
			columns = append(columns, asCost(column(name)).WithMissing(open))
		}
	}
	f := nb.Must(frame.New(columns...)).WithCaption(s.caption(answers))

	shown := append(slices.Clone(s.others), value.Name, verdicts.Name, s.condition.Column.Name, s.deciding().Name)
	if s.t.has("abort_pct") { // what a margin costs
		shown = append(shown, "abort_pct")
	} else if len(columns) <= 12 { // a small table of the user's own
		shown = append(shown, f.Columns()[len(first):]...)
	}
	if slices.ContainsFunc(answers, func(a leastAnswer) bool { return a.remark != "" }) {
		shown = append(shown, remarks.Name)
	}
	return nb.Must(f.Front(sliceutil.Distinct(shown)...))
}

// asCost returns a column as it appears beside the value found. The result of an earlier search is then an ordinary
// column.
func asCost(c frame.Column) frame.Column {
	role := c.Role()
	switch {
	case role.Kind != frame.RoleFound:
	case named(c):
		role.Kind = ""
	default:
		role.Kind = frame.RoleEstimate
	}
	return c.WithRole(role)
}

// limits returns the columns that bound the smallest value, given the column of the values found.
func (s *search) limits(answers []leastAnswer, value frame.Column) (low, high frame.Column) {
	possible := nb.Must(s.t.f.Take(sliceutil.Map(answers, func(a leastAnswer) int { return max(a.possible, 0) })...))
	none := sliceutil.Map(answers, func(a leastAnswer) bool { return a.possible < 0 })
	low = nb.Must(possible.Column(value.Name)).WithMissing(none)
	low.Name = value.Name + "_low"
	low.Meta.Meaning = "the smallest " + sweepspec.Bare(value.Name) + " that is not ruled out"
	high = value
	high.Name = value.Name + "_high"
	high.Meta.Meaning = "the smallest " + sweepspec.Bare(value.Name) + " that meets the condition"
	limit := frame.Role{Kind: frame.RoleFound, Limit: true}
	return low.WithRole(limit), high.WithRole(limit)
}

// deciding returns the column that has to meet the target.
func (s *search) deciding() frame.Column {
	if s.condition.IsUpperBound() {
		return s.high
	}
	return s.low
}

// summary says in words what was searched for.
func (s *search) summary() string {
	c, measure := s.condition, rowinfo.Readable(s.condition.Column)
	operator := strings.NewReplacer("<=", "at most", ">=", "at least", "<", "below", ">", "above").Replace(c.Operator)
	return fmt.Sprintf("The smallest %s with %v %s %.6g", rowinfo.LabelOf(s.parameter).Words, measure, operator,
		c.Target/measure.Per)
}

// caption says what was searched for and how often it was not found, before the caption of the table.
func (s *search) caption(answers []leastAnswer) string {
	c := s.condition
	text := fmt.Sprintf("The smallest %s with %s %s %s", sweepspec.Bare(s.parameter.Name), c.Column.Name, c.Operator,
		c.Written)
	switch {
	case s.unbounded:
		text += ", which cannot be judged without an interval"
	case s.deciding().Name == c.Column.Name:
		text += ", judged without an interval"
	case c.IsUpperBound():
		text += ", judged by the upper limit of its interval"
	default:
		text += ", judged by the lower limit of its interval"
	}
	text += verdictCounts(sliceutil.Map(answers, func(a leastAnswer) verdict { return a.verdict }))
	return strings.TrimSuffix(text+". "+textutil.Capitalize(s.t.captionWithoutCounts()), ". ")
}
