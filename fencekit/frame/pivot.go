package frame

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
)

// mostPivoted is the number of new columns above which Pivot takes the column of labels for a mistake.
const mostPivoted = 10_000

// Pivot holds the options of [Frame.Pivot]. A column may appear in only one of the fields.
type Pivot struct {
	Rows    []string // key columns: one row for each distinct key; none gives a single row
	Columns string   // label column: one new column for each distinct cell
	Values  []string // columns whose cells fill the new columns, at least one
}

// Pivot converts a long table to wide form. The result has one row for each distinct key in p.Rows. After the key
// columns, it has one column for each distinct label in p.Columns. Both are in order of first appearance; sort the
// frame first to change that. If no input row has a given key and label, that cell is missing.
//
// A new column is named after its label. With several value columns, the name combines the value column and the label,
// as in wait_ms_15s, and the columns are grouped by value column. A new column keeps the unit and method of its value
// column, and its meaning names the label.
//
// A missing cell in a key is treated like any other value. It is an error if:
//
//   - two rows have the same key and label (summarise them first)
//   - a label is missing or empty, or leads to a duplicate column name
//   - there would be more than 10,000 new columns
//   - the result would have more than ten million cells, of which less than a tenth can be filled
func (f Frame) Pivot(p Pivot) (Frame, error) {
	out, err := f.pivot(p)
	return out, wrap("pivot", err)
}

func (f Frame) pivot(p Pivot) (Frame, error) {
	keys, labels, values, err := f.pivotColumns(p)
	if err != nil {
		return Frame{}, err
	}
	keyOf, keyFirst := codes(keys, f.Rows())
	labelOf, labelFirst := labels.Codes()
	if err := pivotSize(len(keyFirst), len(labelFirst), len(values), f.Rows()); err != nil {
		return Frame{}, err
	}
	names, err := pivotNames(labels, labelFirst)
	if err != nil {
		return Frame{}, err
	}
	at := slices.Repeat([]int{-1}, len(keyFirst)*len(labelFirst))
	by := append(slices.Clip(keys), labels)
	if err := pivotRows(at, keyOf, labelOf, len(keyFirst), by); err != nil {
		return Frame{}, err
	}
	wide := make([][]Column, len(names)) // by label
	for k, label := range names {
		wide[k] = mapped(values, func(c Column) Column {
			return c.gather(at[k*len(keyFirst):(k+1)*len(keyFirst)]).pivoted(labels, label)
		})
		wide[k] = renamed(wide[k], func(name string) string {
			if len(values) == 1 {
				return label
			}
			return name + "_" + label
		})
	}
	cols := Frame{cols: withoutNotes(keys)}.pick(keyFirst).cols
	for i := range values {
		for k := range names {
			cols = append(cols, wide[k][i])
		}
	}
	return f.reshaped(cols)
}

// pivotRows replaces the -1 in at by the row of each label and key, label after label. A second row is an error,
// which writes it by the given columns.
func pivotRows(at []int, keyOf, labelOf []int32, keys int, by []Column) error {
	var taken faults
	for i := range keyOf {
		cell := &at[int(labelOf[i])*keys+int(keyOf[i])]
		if *cell >= 0 {
			taken.add("rows %d and %d both have %v: summarise the duplicates first", *cell, i, keyOfRow{by, i})
			continue
		}
		*cell = i
	}
	return taken.err("duplicate rows for one cell")
}

// pivotColumns finds the columns of a pivot and reports all that is wrong with their names.
func (f Frame) pivotColumns(p Pivot) (keys []Column, labels Column, values []Column, err error) {
	keys, errKeys := f.columnsOf(p.Rows)
	at, errLabels := f.index(p.Columns)
	values, errValues := f.columnsOf(p.Values)
	errs := []error{errKeys, errLabels, errValues}
	if len(p.Values) == 0 {
		errs = append(errs, errors.New("no column is named in Values"))
	}
	for _, name := range p.Values {
		if name == p.Columns || slices.Contains(p.Rows, name) {
			errs = append(errs, fmt.Errorf("column %q is in Values and also in Rows or Columns", name))
		}
	}
	if slices.Contains(p.Rows, p.Columns) {
		errs = append(errs, fmt.Errorf("column %q is in both Rows and Columns", p.Columns))
	}
	if err := errors.Join(errs...); err != nil {
		return nil, Column{}, nil, err
	}
	return keys, f.cols[at], values, nil
}

// pivotSize refuses a pivot by a column that does not hold labels.
func pivotSize(keys, labels, values, rows int) error {
	const cells, factor = 10_000_000, 10
	columns := labels * values
	if columns > mostPivoted {
		return fmt.Errorf("the result would have %s for %s, over the limit of %s; "+
			"check that Columns names the label column",
			Counted(columns, "new column"), Counted(labels, "distinct label"), Grouped(mostPivoted))
	}
	if all := keys * columns; all > cells && all > factor*rows*values {
		return fmt.Errorf("the result is too sparse: %s and %s would produce %s, of which at most %s can be filled",
			Counted(keys, "row"),
			Counted(columns, "new column"), Counted(all, "cell"), Grouped(int64(rows*values)))
	}
	return nil
}

// pivotNames returns the texts of the distinct labels, whose first rows are given.
func pivotNames(labels Column, first []int) ([]string, error) {
	names := make([]string, len(first))
	for k, i := range first {
		names[k] = labels.Text(i)
		if labels.Missing(i) {
			return nil, fmt.Errorf("row %d: the label in column %q is missing: drop or fill it first", i, labels.Name)
		}
		if names[k] == "" {
			return nil, fmt.Errorf("row %d: the label in column %q is empty and cannot be a column name",
				i, labels.Name)
		}
	}
	return names, nil
}

// pivoted says in the label and the meaning of a new column of a pivot which label it is for.
func (c Column) pivoted(labels Column, label string) Column {
	c.label = c.labelAround("", ", "+labels.describeCell(label))
	c.Meta = c.metaWithUnit()
	c.Meta.Meaning = cmp.Or(c.Meta.Meaning, c.Name) + ", where " + labels.Name + " is " + label
	low, high := c.role.Low, c.role.High
	c.role = c.role.moved()
	c.role.Low, c.role.High = low, high // the limits move with it
	return c
}
