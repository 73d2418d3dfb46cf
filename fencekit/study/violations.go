package study

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/internal/experiment/sweepspec"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// notingViolations adds a remark to the caption if runs of a family broke a promised rule, because an algorithm can
// look cheap by being wrong. It adds none if one of the drawn columns already shows violations.
func (t Table) notingViolations(drawn ...frame.Column) Table {
	showsViolations := func(c frame.Column) bool { return strings.HasPrefix(c.Name, "violated") }
	names := sliceutil.Where([]string{"violated_pct", "violated"}, t.has)
	if names == nil || !t.has("algorithm") || slices.ContainsFunc(drawn, showsViolations) {
		return t
	}
	c := t.column(names[0])
	rows := sliceutil.Where(sliceutil.UpTo(c.Len()), func(i int) bool { return hasViolation(c, i) })
	if rows == nil {
		return t
	}
	algorithm := t.column("algorithm")
	items := sliceutil.Map(sliceutil.Distinct(sliceutil.Map(rows, algorithm.Text)), func(name string) string {
		own := sliceutil.Where(rows, func(i int) bool { return algorithm.Text(i) == name })
		broke := name + " broke " + t.brokenRules(name, own)
		if named(c) {
			return broke + " in " + textutil.Count(len(own), "run")
		}
		worst := slices.Max(sliceutil.Map(own, func(i int) float64 { return sweepspec.Number(c, i) }))
		return fmt.Sprintf("%s in up to %.3g %% of runs", broke, worst)
	})
	return t.noting("note that " + textutil.Join(items, "and"))
}

// hasViolation reports whether a column of violations has one in a row.
func hasViolation(c frame.Column, row int) bool {
	return c.Text(row) == "true" || !named(c) && sweepspec.Number(c, row) > 0
}

// brokenRules names the promised rules that an algorithm broke in some rows, if the table still has their columns.
func (t Table) brokenRules(algorithm string, rows []int) string {
	var broken []string
	for _, rule := range t.promised[algorithm] {
		column := "violated_" + textutil.Identifier(rule)
		for _, name := range sliceutil.Where([]string{column, column + "_pct"}, t.has) {
			c := t.column(name)
			if slices.ContainsFunc(rows, func(i int) bool { return hasViolation(c, i) }) {
				broken = append(broken, "“"+rule+"”")
			}
		}
	}
	if broken == nil {
		return "a promised rule"
	}
	return "the rule " + textutil.Join(broken, "or")
}

// promisedRules returns the rules that each algorithm promises. For a twin, these are the rules that it breaks.
func promisedRules(f *protocol.Family) map[string][]string {
	promised := map[string][]string{}
	for _, a := range f.Algorithms {
		for _, rule := range f.Rules {
			if slices.Contains(a.Breaks, rule.Name) == a.Twin && !slices.Contains(a.Waives, rule.Name) {
				promised[a.Name] = append(promised[a.Name], rule.Name)
			}
		}
	}
	return promised
}
