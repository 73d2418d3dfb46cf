package papertable

import (
	"fmt"
	"slices"
	"strings"

	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// Across returns a table of [FromFrame] with one column for each value in the named label column, and for each other
// column. No two rows may have the same labels. It returns t itself if that has no such label.
func (t *Table) Across(name string) *Table {
	at := slices.Index(t.Names[:t.Labels], name)
	if at < 0 || t.Labels == len(t.Head) {
		return t
	}
	labels := slices.Delete(sliceutil.UpTo(t.Labels), at, at+1)
	values := sliceutil.Distinct(sliceutil.Map(t.Rows, func(row []string) string { return row[at] }))
	labels, implied := t.withoutImplied(labels, at)
	wide := &Table{Caption: textutil.Paragraph(t.Caption, implied), Labels: len(labels), Markup: t.Markup}
	for _, column := range labels {
		wide.addHead(t, column, t.Head[column])
	}
	isSingle := len(t.Head) == t.Labels+1
	if isSingle { // the caption names the measure once, which keeps the columns narrow
		wide.Caption = textutil.Paragraph(textutil.Capitalize(t.Head[t.Labels])+", by "+t.Head[at], wide.Caption)
	} else {
		wide.spans = sliceutil.Map(wide.Head, func(head string) span { return span{value: head} })
	}
	for column := t.Labels; column < len(t.Head); column++ {
		for _, value := range values {
			above := span{measure: t.Head[column], value: value}
			if t.Right[at] { // a number needs the name of its column
				above.measure += ", by " + t.Head[at]
			}
			if t.Right[at] && !slices.Contains(t.Markup, value) {
				value = t.Head[at] + " " + value
			}
			if !isSingle {
				wide.spans = append(wide.spans, above)
				value = t.Head[column] + ", " + value
			}
			wide.addHead(t, column, value)
		}
	}
	place, rowOf := indexValues(values), map[string]int{}
	for _, row := range t.Rows {
		cells := sliceutil.Map(labels, func(column int) string { return row[column] })
		key := fmt.Sprintf("%q", cells)
		if _, known := rowOf[key]; !known {
			rowOf[key] = len(wide.Rows)
			wide.Rows = append(wide.Rows, append(cells, slices.Repeat([]string{"–"}, len(wide.Head)-len(cells))...))
		}
		for k, cell := range row[t.Labels:] {
			wide.Rows[rowOf[key]][len(labels)+k*len(values)+place[row[at]]] = cell
		}
	}
	isEmpty, isEmptyWide := t.emptyColumns(), wide.emptyColumns()
	isKept := func(column int) bool { // one of several measures may not apply to some value
		source := t.Labels + max(0, column-wide.Labels)/max(1, len(values))
		return isSingle || isEmpty[source] || column <= wide.Labels || !isEmptyWide[column]
	}
	return wide.pick(sliceutil.Where(sliceutil.UpTo(len(wide.Head)), isKept))
}

// indexValues returns the index of each value.
func indexValues(values []string) map[string]int {
	index := map[string]int{}
	for i, value := range values {
		index[value] = i
	}
	return index
}

// emptyColumns reports for each column whether all its cells are blank.
func (t *Table) emptyColumns() []bool {
	return sliceutil.Map(sliceutil.UpTo(len(t.Head)), func(column int) bool {
		return !slices.ContainsFunc(t.Rows, func(row []string) bool { return !isBlank(row[column]) })
	})
}

// HasBlanks reports whether a column of numbers has a dash in place of a value.
func (t *Table) HasBlanks() bool {
	return slices.ContainsFunc(t.Rows, func(row []string) bool {
		return slices.ContainsFunc(sliceutil.UpTo(len(row)), func(i int) bool { return t.Right[i] && isBlank(row[i]) })
	})
}

func isBlank(cell string) bool { return cell == "–" || cell == missing }

// withoutImplied removes the label columns whose cells follow from those of the column at, because each would give
// every value its own rows. It returns a sentence that states them.
func (t *Table) withoutImplied(labels []int, at int) (kept []int, sentence string) {
	var clauses []string
	for _, column := range labels {
		pairs := sliceutil.Distinct(sliceutil.Map(t.Rows, func(row []string) [2]string {
			return [2]string{row[at], row[column]}
		}))
		values := sliceutil.Distinct(sliceutil.Map(pairs, func(pair [2]string) string { return pair[0] }))
		if len(pairs) > len(values) || len(values) == 1 {
			kept = append(kept, column)
			continue
		}
		known := sliceutil.Where(pairs, func(pair [2]string) bool { return !isBlank(pair[1]) })
		items := sliceutil.Map(known, func(pair [2]string) string { return pair[1] + " for " + pair[0] })
		clauses = append(clauses, t.Head[column]+" "+strings.Join(items, ", "))
	}
	return kept, textutil.Capitalize(strings.Join(clauses, "; "))
}

// addHead adds a column heading. The column's other properties are copied from a column of another table.
func (t *Table) addHead(from *Table, column int, head string) {
	t.Head = append(t.Head, head)
	t.Right = append(t.Right, from.Right[column])
	t.Names = append(t.Names, from.Names[column])
	t.meanings = append(t.meanings, from.meanings[column])
}
