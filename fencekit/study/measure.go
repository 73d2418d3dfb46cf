package study

import (
	"slices"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/internal/recorded"
	"fence/fencekit/nb"
	"fence/internal/colname"
)

// The functions in this file classify columns by their roles, which survive every operation and file.

// isSum reports whether a column is a total over the trials.
func isSum(c frame.Column) bool { return c.Role().Kind == frame.RoleTotal }

// isDifference reports whether a column is a paired difference to a baseline, or a limit of one.
func isDifference(c frame.Column) bool { return c.Role().Kind == frame.RoleDifference }

// isShare reports whether a column is a percentage of trials, runs or writes.
func isShare(c frame.Column) bool { return c.Role().Kind == frame.RoleShare }

// isEventRate reports whether a column is a number of events per trial, per unit of time or per write.
func isEventRate(c frame.Column) bool { return c.Role().Kind == frame.RoleRate }

// isStatistic reports whether a column is computed from many trials, so that other seeds would give other values.
func isStatistic(c frame.Column) bool { return colname.IsStatistic(c.Role().Kind) && !named(c) }

// isUncertain reports whether a column's values may differ from the true ones. A limit already allows for that.
func isUncertain(c frame.Column) bool { return isStatistic(c) && !c.Role().Limit }

// limitsOf returns the columns that hold the limits of a column, and false if the table lacks one of them.
func (t Table) limitsOf(c frame.Column) (low, high frame.Column, ok bool) {
	lowName, highName := evidence.LimitNames(c)
	if !t.f.Has(lowName) || !t.f.Has(highName) {
		return low, high, false
	}
	low, high = t.column(lowName), t.column(highName)
	return low, high, !named(low) && !named(high)
}

// withLimitsOfSums adds limits to those of the named columns that are sums over the trials. They are the limits of the
// mean per trial, times the trials.
func (t Table) withLimitsOfSums(words ...string) Table {
	for _, word := range words {
		c, err := t.lookup(word)
		if err != nil || !isSum(c) || t.f.Has(c.Name+"_low") || !t.f.Has("trials") {
			continue
		}
		for _, end := range []string{"_low", "_high"} {
			perTrial, err := t.f.Column(c.Name + "_per_trial" + end)
			if err != nil {
				break
			}
			values := perTrial.Floats()
			for row, trials := range t.column("trials").Floats() {
				values[row] *= trials
			}
			limit := frame.Floats(c.Name+end, values)
			limit = limit.WithMeta(frame.Meta{Unit: c.Meta.Unit, Meaning: perTrial.Meta.Meaning + ", times the trials"})
			role := frame.Role{Kind: frame.RoleTotal, Level: perTrial.Role().Level, Limit: true}
			t.f = nb.Must(t.f.With(limit.WithRole(role))).WithNotes(perTrial.Notes, limit.Name)
		}
		if t.f.Has(c.Name + "_high") {
			t.f = recorded.CopyCells(t.f, c.Name, c.Name+"_per_trial")
		}
	}
	return t
}

// isUnequalSum reports whether a column is a sum over the trials, and the rows differ in their number of trials.
func (t Table) isUnequalSum(c frame.Column) bool {
	if !isSum(c) {
		return false
	}
	sizes := map[uint64]bool{} // the notes outlive the column trials
	for row := range c.Len() {
		if _, n := countSeeds(c.Notes(row)); n > 0 {
			sizes[n] = true
		}
	}
	return len(sizes) > 1 || c.Role().Unequal || t.f.Has("trials") && t.combinations("trials") > 1
}

// insteadOfSum says what to use in place of a sum: the corresponding column with an interval, if there is one.
func insteadOfSum(sum string) string {
	if sum == "aborted" || sum == "sent" {
		return "abort_pct"
	}
	columns := nb.Must(frame.Col[string](fencekit.Columns(), "column"))
	for _, name := range []string{sum + "_per_trial", sum + "_pct"} {
		if slices.Contains(columns, name) {
			return name
		}
	}
	return "a column with an interval, or a Metric of your own"
}
