package evidence

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/colname"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// mostNamed is the number of values or groups that a caption lists to identify some rows.
const mostNamed = 3

// InRows returns a text, followed by the rows that it concerns unless those are all. If each row is a run, it names the
// settings of those runs, provided that the parameters identify them.
func InRows(f frame.Frame, text string, concerns func(row int) bool) string {
	rows := sliceutil.UpTo(f.Rows())
	marked := sliceutil.Map(rows, concerns)
	if !slices.Contains(marked, false) {
		return text
	}
	parameters := sliceutil.Where(Columns(f), func(c frame.Column) bool { return c.Role().Kind == frame.RoleParameter })
	noun := "row"
	if settings := runsBySetting(f, parameters); settings != nil {
		noun = "setting"
		rows = sliceutil.Map(settings, func(runs []int) int { return runs[0] })
		for _, runs := range settings {
			marked[runs[0]] = slices.ContainsFunc(runs, concerns)
		}
	}
	count := sliceutil.Count(rows, func(row int) bool { return marked[row] })
	if count == len(rows) {
		return text
	}
	counted := frame.Grouped(int64(count)) + " of " + frame.Counted(len(rows), noun)
	return text + " (" + cmp.Or(nameRows(parameters, rows, marked), counted) + ")"
}

// runsBySetting groups the rows of a table of runs by their parameters. It returns nil for other tables, and if a group
// has rows of several sweeps, since those may differ in a setting that has no column.
func runsBySetting(f frame.Frame, parameters []frame.Column) [][]int {
	seed, err := f.Column("seed")
	if err != nil {
		return nil
	}
	settings := GroupRows(sliceutil.UpTo(f.Rows()), parameters...)
	for _, runs := range settings {
		sweeps := cellNotes(seed, runs[0], Sweep)
		for _, row := range runs[1:] {
			if !slices.Equal(cellNotes(seed, row, Sweep), sweeps) {
				return nil
			}
		}
	}
	return settings
}

// GroupRows groups the rows that agree in some columns, in order of first appearance.
func GroupRows(rows []int, columns ...frame.Column) [][]int {
	groups := sliceutil.GroupBy(rows, func(row int) string { return RowKey(columns, row) })
	return slices.SortedFunc(maps.Values(groups), func(a, b []int) int { return a[0] - b[0] })
}

// RowKey returns a text that is equal for the rows that agree in some columns.
func RowKey(columns []frame.Column, row int) string {
	var key []byte
	for _, c := range columns {
		key = strconv.AppendQuote(key, c.Text(row))
	}
	return string(key)
}

// nameRows names the marked rows by the values of one or two parameters. Like the functions below, it returns "" if
// those do not separate them from the other rows, or are too many.
func nameRows(parameters []frame.Column, rows []int, marked []bool) string {
	for _, c := range parameters {
		if text := nameValues(c, rows, marked); text != "" {
			return text
		}
	}
	for _, outer := range parameters {
		for _, inner := range parameters {
			if text := namePairs(outer, inner, rows, marked); text != "" {
				return text
			}
		}
	}
	return ""
}

// namePairs names the marked rows as in "etcd; consul with lease 2 s".
func namePairs(outer, inner frame.Column, rows []int, marked []bool) string {
	var conditions []string
	owners := map[string][]int{} // a row of each group that has the condition
	for _, group := range GroupRows(rows, outer) {
		condition := ""
		switch count := sliceutil.Count(group, func(row int) bool { return marked[row] }); {
		case count == 0:
			continue
		case count < len(group):
			values := nameValues(inner, group, marked)
			if values == "" {
				return ""
			}
			condition = " with " + values
		}
		conditions = sliceutil.Distinct(append(conditions, condition))
		owners[condition] = append(owners[condition], group[0])
		if len(conditions) > mostNamed || len(owners[condition]) > mostNamed || outer.Missing(group[0]) {
			return ""
		}
	}
	name := func(condition string) string { return nameCells(outer, owners[condition], "and") + condition }
	return strings.Join(sliceutil.Map(conditions, name), "; ")
}

// nameValues returns the values, or the range of values, that only the marked rows have.
func nameValues(c frame.Column, rows []int, marked []bool) string {
	var values []int // the first row of each
	for _, group := range GroupRows(rows, c) {
		isMixed := slices.ContainsFunc(group, func(row int) bool { return marked[row] != marked[group[0]] })
		if isMixed || marked[group[0]] && c.Missing(group[0]) {
			return ""
		}
		values = append(values, group[0])
	}
	slices.SortStableFunc(values, func(a, b int) int { return cmp.Compare(c.Float(a), c.Float(b)) })
	own := sliceutil.Where(values, func(row int) bool { return marked[row] })
	if len(own) >= mostNamed && (c.Kind() == frame.Int || c.Kind() == frame.Float) {
		if from := slices.Index(values, own[0]); slices.Equal(own, values[from:from+len(own)]) {
			return nameCells(c, []int{own[0], own[len(own)-1]}, "to")
		}
	}
	if len(own) == 0 || len(own) > mostNamed {
		return ""
	}
	return nameCells(c, own, "and")
}

// nameCells names some cells of a parameter, as in "lease 2 s and 5 s". An algorithm needs no label.
func nameCells(c frame.Column, rows []int, conjunction string) string {
	values := sliceutil.Map(rows, c.Text)
	if c.Name == "algorithm" {
		return textutil.Join(values, conjunction)
	}
	words, labelUnit := colname.Split(cmp.Or(c.Label(), colname.Derived(c.Name)))
	unit := cmp.Or(c.Unit(), labelUnit) // a label may ask for another unit than that of the values
	for i, text := range values {
		switch c.Kind() {
		case frame.String:
			values[i] = "“" + text + "”"
		case frame.Int, frame.Float:
			values[i] = colname.WithUnit(text, unit)
		}
	}
	return words + " " + textutil.Join(values, conjunction)
}
