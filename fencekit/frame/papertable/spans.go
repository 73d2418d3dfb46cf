package papertable

import (
	"fmt"
	"slices"
	"strings"

	"fence/internal/display"
	"fence/internal/sliceutil"
)

// A span is the heading of a column in two levels: a measure, which its neighbours share, and the value of a parameter.
// A label column has no measure.
type span struct {
	measure, value string
	columns        int // how many share the measure; see [Table.pick]
}

const (
	letterWidth     = 4 // the mean in a heading, in points
	mostSpanLines   = 5
	mostStackedRows = floatLines / 3 // so that they fit one float, even if their cells are wrapped
)

// spanShare returns the width that a column needs, so that the heading of its measure is not too high.
func (t *Table) spanShare(column int) float64 {
	if t.spans == nil || column < t.Labels {
		return 0
	}
	s := t.spans[column]
	return float64(widenHead(s.measure, 1, mostSpanLines)*letterWidth) / float64(s.columns)
}

// measures returns the columns of each measure.
func (t *Table) measures() (groups [][]int) {
	for column := t.Labels; column < len(t.spans); column++ {
		if column == t.Labels || t.spans[column].measure != t.spans[column-1].measure {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], column)
	}
	return groups
}

// spanRow returns the LaTeX for the upper level of the headings, or "".
func (t *Table) spanRow() string {
	cells, rules := make([]string, t.Labels), ""
	for _, columns := range t.measures() {
		width := int(sliceutil.SumOf(columns, t.columnWidth) / letterWidth)
		lines := sliceutil.Map(wrapHead(t.spans[columns[0]].measure, width), display.LaTeX)
		cells = append(cells, fmt.Sprintf(`\multicolumn{%d}{c}{\shortstack{\strut %s}}`, len(columns),
			strings.Join(lines, `\\\strut `)))
		rules += fmt.Sprintf(`\cmidrule(l){%d-%d}`, columns[0]+1, columns[0]+len(columns))
	}
	if rules == "" {
		return ""
	}
	return strings.Join(cells, " & ") + " \\\\\n" + rules + "\n"
}

// stackMeasures returns a table with spans in a narrower form, in which the measures are below each other.
func (t *Table) stackMeasures() *Table {
	values := sliceutil.Distinct(sliceutil.Map(t.spans[t.Labels:], func(s span) string { return s.value }))
	place := indexValues(values)
	tall := &Table{Caption: t.Caption, Label: t.Label, Labels: t.Labels + 1,
		Head:  slices.Concat([]string{"measure"}, t.Head[:t.Labels], values),
		Right: slices.Concat([]bool{false}, t.Right[:t.Labels], slices.Repeat([]bool{true}, len(values)))}
	for _, columns := range t.measures() {
		measure := t.spans[columns[0]].measure
		for _, row := range t.Rows {
			cells := slices.Repeat([]string{missing}, len(values))
			for _, column := range columns {
				cells[place[t.spans[column].value]] = row[column]
			}
			tall.Rows = append(tall.Rows, slices.Concat([]string{measure}, row[:t.Labels], cells))
			measure = ""
		}
	}
	return tall
}
