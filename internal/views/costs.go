package views

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/protocol"
	"fence/internal/document"
	"fence/internal/lists"
)

// Costs shows the measures that are not the same nothing in every row, each with its formula where there is one.
func Costs(f *protocol.Family, rows frame.Frame) *document.Table {
	v := Of(rows)
	some := func(name string) func(*View) bool {
		return func(*View) bool {
			return slices.ContainsFunc(v.floats[name], func(x float64) bool { return x > 0 })
		}
	}
	var figures []figure
	for _, r := range f.Rules {
		if r.Column != "" {
			figures = append(figures, exact(r.Column))
		}
	}
	var meanings, zeros []string
	if some("violated_pct")(v) {
		figures = append(figures, figure{label: "violated", cell: (*View).violated})
		meanings = append(meanings, "violated: runs that break a rule which the algorithm promises, of those that tell")
	}
	if slices.ContainsFunc(v.ints["unfinished_runs"], func(n int64) bool { return n > 0 }) {
		figures = append(figures, plainly("unfinished", "unfinished_runs"))
		meanings = append(meanings, "unfinished: runs that did not come to their end, and are left out of the means")
	}
	hangs := slices.ContainsFunc(v.ints["hung_runs"], func(n int64) bool { return n > 0 })
	if hangs {
		meanings = append(meanings, "hung: runs that end with somebody waiting for ever; costs and speeds are those of the other runs")
	}
	for _, m := range f.Measures {
		label := strings.ReplaceAll(m.Name, "_", " ") // with its unit, which no cell has
		if !some(m.Name)(v) {
			if slices.Contains(v.floats[m.Name], 0) {
				zeros = append(zeros, label)
			}
			continue
		}
		figures = append(figures, figure{label: label, cell: func(v *View, i int) string { return v.mean(m.Name, i) }},
			figure{label: "formula", cell: exact(m.Name + "_formula").cell, shown: some(m.Name + "_formula")})
		meanings = append(meanings, label+": "+m.Meaning)
	}
	labels := lists.Map(settingsOf(f, rows), exact)
	if hangs { // as a label, so that each part of a wide table has it
		labels = append(labels, figure{label: "hung", cell: (*View).hung})
	}
	s := list(labels, figures...)(rows)
	s.Notes = []string{"In brackets: 95 % intervals over the runs, where these differ."}
	if zeros != nil {
		s.Notes = append(s.Notes, "0 in every run: "+strings.Join(zeros, ", ")+".")
	}
	s.Legend = strings.Join(meanings, ". ") + "."
	return s
}

func (v *View) hung(i int) string {
	return fmt.Sprintf("%d of %d", v.ints["hung_runs"][i], v.ints["runs"][i])
}

// violated says how many runs broke a promise. A share alone would hide how few may tell.
func (v *View) violated(i int) string {
	told := v.ints["runs"][i] - v.ints["undecided_runs"][i]
	if told == 0 {
		return "-"
	}
	return fmt.Sprintf("%.0f of %d", v.floats["violated_pct"][i]/100*float64(told), told)
}

// CostsAnswer says what the first measure that has a value comes to, and whether anything went wrong.
func CostsAnswer(f *protocol.Family, rows frame.Frame) string {
	v, said := Of(rows), "No run has a cost"
	for _, m := range f.Measures {
		if slices.ContainsFunc(v.floats[m.Name], func(x float64) bool { return !math.IsNaN(x) }) {
			said = v.span(m.Name, settingsOf(f, rows)[1:])
			break
		}
	}
	for _, trouble := range [][2]string{{"violated_pct", "violate a rule"}, {"hung_runs", "hang"}, {"unfinished_runs", "do not end"}} {
		if slices.Contains(rows.Columns(), trouble[0]) {
			if some := lists.Where(v.Having(), func(i int) bool { return v.Number(trouble[0], i) > 0 }); some != nil {
				said += "; runs of " + v.algorithms(some) + " " + trouble[1]
			}
		}
	}
	return said + "."
}

// settingsOf names the columns that say what a row is about. The first is the algorithm.
func settingsOf(f *protocol.Family, rows frame.Frame) []string {
	names := rows.Columns()
	return lists.Where(names[:slices.Index(names, f.Measures[0].Name)], func(name string) bool { return name != "twin" })
}

// span says between which algorithms a measure lies with the most processes, and with the last value of each knob.
func (v *View) span(measure string, settings []string) string {
	n, mean := v.Numbers("n"), v.Numbers(measure)
	rows := lists.Where(v.Having(), func(i int) bool { return !math.IsNaN(mean[i]) })
	slices.SortStableFunc(rows, func(i, j int) int { return cmp.Compare(n[i], n[j]) })
	last, with := rows[len(rows)-1], []string{}
	for _, name := range settings {
		with = append(with, name+" = "+v.Plain(name, last))
		rows = lists.Where(rows, func(i int) bool { return v.Plain(name, i) == v.Plain(name, last) })
	}
	at := func(x float64) string {
		same := lists.Where(rows, func(i int) bool { return Short(mean[i]) == Short(x) })
		return Short(x) + " (" + v.algorithms(same) + ")"
	}
	means := lists.Map(rows, func(i int) float64 { return mean[i] })
	is := "is " + at(means[0])
	if least, most := at(slices.Min(means)), at(slices.Max(means)); least != most {
		is = "goes from " + least + " to " + most
	}
	return fmt.Sprintf("With %s, the mean of %s %s", lists.Said(with, "and"), strings.ReplaceAll(measure, "_", " "), is)
}

func (v *View) algorithms(rows []int) string {
	return Few(lists.Distinct(lists.Map(rows, func(i int) string { return v.Plain("algorithm", i) })), 2)
}
