// Package caveats lists the caveats of a result, for the writers of the commands and of package study. Most caveats are
// stored in the notes of cells. The others depend on the rows that are shown together, and are computed here.
package caveats

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/evidence"
	"fence/internal/experiment/rowinfo"
	"fence/internal/experiment/sweepspec"
	"fence/internal/label"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Of returns the caveats that concern the named columns or the parameters of a result. It ignores unknown names.
func Of(f frame.Frame, shown []string) []evidence.Caveat {
	if f.Notes() == nil {
		return nil
	}
	columns := sliceutil.Where(evidence.Columns(f), func(c frame.Column) bool {
		return isParameter(c) || slices.Contains(shown, c.Name)
	})
	part := frame.Must(frame.New(columns...))
	return slices.Concat(ScaledWork(part.Notes()), evidence.Caveats(part), bounds(f, columns), violations(part))
}

func isParameter(c frame.Column) bool { return c.Role().Kind == frame.RoleParameter }

// ScaledWork returns a caveat if the notes are those of several leases with the default work. A longer lease then seems
// safer than it is.
func ScaledWork(notes []frame.Note) []evidence.Caveat {
	if len(sliceutil.Distinct(evidence.OfKind(notes, evidence.ScaledWork))) < 2 {
		return nil
	}
	return []evidence.Caveat{{Kind: evidence.ScaledWork,
		Fact:   "the default work grows with the lease, so the leases are not compared on equal work",
		Remedy: "to compare leases, set work to a time, such as uniform(390ms,2850ms)"}}
}

// violations returns a caveat about the algorithms that broke a promised rule, since an algorithm can look cheap by
// being wrong.
func violations(f frame.Frame) []evidence.Caveat {
	if evidence.OfKind(f.Notes(), evidence.Violated) == nil {
		return nil
	}
	const mostRules = 2 // more would fill a caption, so the remedy lists them
	broken := quotedRules(f)
	var items []string
	said := "" // the rules of the previous item
	add := func(algorithm string, rows frame.Frame) {
		rules, often := describeViolations(rows)
		if len(broken) > mostRules {
			rules = "the rule " + broken[0] + " or another"
		}
		if rules != said {
			algorithm += " violated " + rules
		}
		said = rules
		items = append(items, algorithm+" "+often+whereViolated(rows))
	}
	if groups, err := f.GroupBy("algorithm"); err != nil {
		add("an algorithm", f)
	} else {
		for _, part := range groups.All() {
			if evidence.OfKind(part.Notes(), evidence.Violated) != nil {
				add(frame.Must(part.Column("algorithm")).Text(0), part)
			}
		}
	}
	ofRules := sliceutil.Where(f.Notes(), func(n frame.Note) bool { return n.Value > 0 })
	facts := append([]string{textutil.Join(items, "and")}, evidence.Texts(ofRules, evidence.Definition)...)
	caveat := evidence.Caveat{Kind: evidence.Violated, Fact: "in this experiment, " + strings.Join(facts, "; ")}
	if len(broken) > mostRules {
		caveat.Remedy = "the violated rules are " + textutil.Join(broken, "and")
	}
	return []evidence.Caveat{caveat}
}

// quotedRules returns the labels of the rules that the rows of a frame broke.
func quotedRules(f frame.Frame) []string {
	notes := f.Notes()
	slices.SortStableFunc(notes, byValue)
	return sliceutil.Map(evidence.Texts(notes, evidence.Rule), func(rule string) string {
		return "“" + label.Rule(rule) + "”"
	})
}

func byValue(a, b frame.Note) int { return cmp.Compare(a.Value, b.Value) }

// whereViolated names the parameter values to which the violations in some rows are confined, or returns "".
func whereViolated(rows frame.Frame) string {
	const mostNamed = 3
	var conditions []string
	for _, c := range sliceutil.Where(evidence.Columns(rows), isParameter) {
		var values []string
		groups := frame.Must(rows.GroupBy(c.Name))
		for _, part := range groups.All() {
			if evidence.OfKind(part.Notes(), evidence.Violated) != nil {
				values = append(values, "“"+sweepspec.Typed(frame.Must(part.Column(c.Name)), 0)+"”")
			}
		}
		if len(values) < groups.Len() && len(values) <= mostNamed {
			conditions = append(conditions, sweepspec.Bare(c.Name)+" "+textutil.Join(values, "or"))
		}
	}
	if conditions == nil {
		return ""
	}
	return " (only with " + textutil.Join(conditions, "and") + ")"
}

// describeViolations says which rules the rows of a frame broke, and how often.
func describeViolations(f frame.Frame) (text, often string) {
	text = "a guaranteed rule"
	if rules := quotedRules(f); len(rules) > 0 {
		text = "the rule " + textutil.Join(rules, "or")
	}
	if worst := slices.MaxFunc(evidence.OfKind(f.Notes(), evidence.Violated), byValue); worst.Value > 0 {
		return text, fmt.Sprintf("in up to %.3g %% of runs", worst.Value)
	}
	if seed, err := f.Column("seed"); err == nil { // each row is a run
		isViolation := func(row int) bool { return evidence.OfKind(seed.Notes(row), evidence.Violated) != nil }
		return text, "in " + textutil.Count(sliceutil.Count(sliceutil.UpTo(f.Rows()), isViolation), "run")
	}
	return text, "in some runs"
}

// bounds returns a caveat about the columns whose true values may lie outside their intervals, for each reason.
func bounds(f frame.Frame, columns []frame.Column) []evidence.Caveat {
	if evidence.OfKind(f.Notes(), evidence.Low, evidence.High) == nil {
		return nil
	}
	var reasons []string
	labels := map[string][]string{} // by reason
	for _, c := range columns {
		lowName, highName := evidence.LimitNames(c)
		low, errLow := f.Column(lowName)
		high, errHigh := f.Column(highName)
		if errLow != nil || errHigh != nil {
			low, high = c, c
		}
		for row := range c.Len() {
			from, to := sweepspec.Number(low, row), sweepspec.Number(high, row)
			widerFrom, widerTo, why := evidence.Widened(from, to, c.Notes(row))
			if !c.Role().Limit && !math.IsNaN(to) && (widerFrom < from || widerTo > to) {
				reasons = append(reasons, why[0])
				labels[why[0]] = append(labels[why[0]], rowinfo.LabelOf(c).Words)
			}
		}
	}
	return sliceutil.Map(sliceutil.Distinct(reasons), func(reason string) evidence.Caveat {
		names := textutil.Few(sliceutil.Distinct(labels[reason]), 2, "and")
		return evidence.Caveat{Kind: evidence.High,
			Fact: "the true " + names + " may be far from the values shown, because " + reason}
	})
}
