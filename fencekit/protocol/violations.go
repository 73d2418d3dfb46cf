package protocol

import (
	"math"
	"slices"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/interval"
	"fence/fencekit/trace"
	"fence/internal/colname"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// promises reports whether the algorithm claims to keep a rule.
func (a *Algorithm) promises(rule string) bool {
	return !slices.Contains(a.Breaks, rule) && !slices.Contains(a.Waives, rule)
}

// answersFor reports whether a rule counts for violated_pct. A twin poses as a right algorithm, so that its fault counts.
func (f *Family) answersFor(a *Algorithm, rule string) bool {
	if a.Twin {
		return slices.Contains(a.Breaks, rule) || f.keeps(a, rule)
	}
	return a.promises(rule)
}

// violations judges the log of a run by each rule, and last by all that the algorithm answers for: 1 is violated, 0 kept,
// and NaN unknown. A run has kept its promises if it came to its end, violated none, and showed that the first
// held. The others need not: most runs give some rule nothing to judge, as where nobody writes. Unless all rules
// are asked for, those without a column stay unknown, except for the rules about waiting: these tell whether the run hangs.
func (f *Family) violations(a *Algorithm, l *trace.Log, all bool) (values []float64, hangs bool) {
	var promised []audit.Outcome
	var verdicts []audit.Verdict
	for _, r := range f.Rules {
		v := audit.Verdict{Outcome: audit.Unknown}
		if all || r.Column != "" || r.Waiting {
			v = r.judge(l, Ended(l))
		}
		isAdded := f.Leadership.IsOnlyInAddedTime
		if v.Outcome == audit.Violated && isAdded != nil && isAdded(l, r.Name) {
			v.Outcome = audit.OK
		}
		verdicts = append(verdicts, v)
		values = append(values, violation(v.Outcome == audit.Violated, v.Outcome == audit.OK))
		if f.answersFor(a, r.Name) {
			promised = append(promised, v.Outcome)
		}
	}
	kept := Ended(l) && len(promised) > 0 && promised[0] == audit.OK
	return append(values, violation(slices.Contains(promised, audit.Violated), kept)), f.Hangs(verdicts)
}

// Hangs reports whether verdicts from [Family.Judge] show that a process waits forever. Such a run has no meaningful
// cost.
func (f *Family) Hangs(verdicts []audit.Verdict) bool {
	return slices.ContainsFunc(sliceutil.UpTo(len(verdicts)), func(i int) bool {
		return f.Rules[i].Waiting && verdicts[i].Outcome == audit.Violated
	})
}

func violation(broken, held bool) float64 {
	switch {
	case broken:
		return 1
	case held:
		return 0
	}
	return math.NaN()
}

// verdictColumn is one of the values of violations, with its place among those of an outcome.
type verdictColumn struct {
	name, label, rule string
	at                int
}

// verdictColumns lists that of all promises, and then those of the rules.
func (f *Family) verdictColumns() []verdictColumn {
	all := []verdictColumn{
		{"violated", "guaranteed rule violated", "a rule that the algorithm guarantees",
			len(f.Measures) + len(f.Rules)},
	}
	for i, r := range f.Rules {
		name := "violated_" + textutil.Identifier(r.Name)
		all = append(all, verdictColumn{name, "“" + label.Rule(r.Name) + "” violated",
			"the rule: " + r.Name, len(f.Measures) + i})
	}
	return all
}

// shares returns the columns that say how many runs went wrong.
func (f *Family) shares(rows []cost, runs int) []frame.Column {
	verdicts := f.verdictColumns()
	undecided := func(r cost) int64 { return int64(runs - r.sums[verdicts[0].at].N) }
	columns := []frame.Column{
		frame.ColumnOf("unfinished_runs", rows, func(r cost) int64 { return int64(runs - r.ended) }).WithMeta(
			frame.Meta{Meaning: "runs that did not end, and are left out of the means"}),
		frame.ColumnOf("undecided_runs", rows, undecided).WithMeta(
			frame.Meta{Meaning: "runs that cannot show whether the guaranteed rules hold; " +
				"violated_pct leaves them out"}),
	}
	for _, v := range verdicts {
		name := v.name + "_pct"
		of := func(end, meaning string, part func(interval.Interval) float64) frame.Column {
			return frame.ColumnOf(name+end, rows, func(r cost) float64 {
				if s := r.sums[v.at]; s.N > 0 {
					return 100 * part(interval.Share(int(s.Sum), s.N, 0.95))
				}
				return math.NaN()
			}).WithMeta(frame.Meta{Unit: "%", Meaning: meaning,
				Method: "share of the decided runs, 95 %: Wilson, or Clopper-Pearson for few events; " +
					"3/n for no events"})
		}
		columns = append(columns, withIntervalRoles(frame.RoleShare, colname.Join(v.label, "% of runs"),
			of("", "runs that violate "+v.rule, func(i interval.Interval) float64 { return i.Estimate }),
			of("_low", "lower 95 % limit of "+name, func(i interval.Interval) float64 { return i.Low }),
			of("_high", "upper 95 % limit of "+name, func(i interval.Interval) float64 { return i.High }))...)
	}
	return columns
}

// ofRuns returns the columns of rows that are one run each.
func (f *Family) ofRuns(runs []cost) []frame.Column {
	columns := []frame.Column{
		frame.ColumnOf("seed", runs, func(r cost) int64 { return int64(r.setting.Seed) }).WithRole(
			frame.Role{Kind: frame.RoleSeed}),
		frame.ColumnOf("ended", runs, func(r cost) bool { return r.end.Outcome == audit.OK }).WithMeta(
			frame.Meta{Meaning: "the run came to its end; one that did not has no measures"}),
	}
	for i, m := range f.Measures {
		hasSeveralEvents := func(r cost) bool { return r.parts[i].Exposure > 1 }
		if m.Over != "" && m.Label != "" && slices.ContainsFunc(runs, hasSeveralEvents) {
			words, unit := colname.Split(m.Label)
			m.Label = colname.Join("per-run mean "+words, unit)
		}
		column := frame.ColumnOf(m.Name, runs, func(r cost) float64 { return r.values[i] }).WithLabel(m.Label)
		columns = append(columns, column.WithMeta(frame.Meta{Unit: m.columnUnit(), Meaning: m.Meaning}))
	}
	for _, v := range f.verdictColumns() {
		unknown := sliceutil.Map(runs, func(r cost) bool { return math.IsNaN(r.values[v.at]) })
		column := frame.ColumnOf(v.name, runs, func(r cost) bool { return r.values[v.at] == 1 }).WithMissing(unknown)
		column = column.WithLabel(v.label)
		columns = append(columns,
			column.WithMeta(frame.Meta{Meaning: "the run violates " + v.rule + "; missing if the verdict is unknown"}))
	}
	for i := 1; i < len(columns); i++ {
		columns[i] = columns[i].WithRole(frame.Role{Kind: frame.RoleSample})
	}
	return columns
}
