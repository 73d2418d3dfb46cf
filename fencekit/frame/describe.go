package frame

import (
	"errors"
	"fmt"
	"slices"
)

// describable are the kinds that Describe takes.
var describable = []Kind{Float, Int, Duration, Bool}

// described are the figures of Describe, in the order of describedFigures.
var described = []struct{ name, meaning string }{
	{"mean", "mean"}, {"sd", "standard deviation (n-1)"}, {"min", "least cell"}, {"p25", "quantile 0.25"},
	{"median", "median"}, {"p75", "quantile 0.75"}, {"max", "greatest cell"},
}

// describedFigures puts the values into another order.
func describedFigures(values []float64) [7]float64 {
	m := momentsOf(values, total(values))
	least, lower, median, upper, greatest := fiveNumbers(values)
	return [...]float64{m.mean, m.sd(), least, lower, median, upper, greatest}
}

// Describe returns summary statistics with one row per named column. If none is named, it describes all numeric,
// duration and bool columns. Each row has the column's name and unit, the numbers of present cells (count) and missing
// cells, and the mean, sd, min, p25, median, p75 and max of the present cells, as floats. An undefined statistic is a
// missing cell.
//
// Durations are given in milliseconds, with the unit "ms". In a bool column true counts as 1 and false as 0, so the
// mean is the fraction of true values; its unit is "share". Because the rows have different units, display formats
// choose the number of digits for each value separately instead of once per column.
//
// It is an error if a name is unknown, is repeated or refers to a string column. All problems are reported together.
func (f Frame) Describe(names ...string) (Frame, error) {
	cols, err := f.describable(names)
	if err != nil {
		return Frame{}, pkg.Errorf("describe: %w", err)
	}
	labels, units := make([]string, len(cols)), make([]string, len(cols))
	counts, gaps := make([]int64, len(cols)), make([]int64, len(cols))
	figures := make([][]float64, len(described))
	for k, i := range cols {
		if err := refuseWeighted(f.cols[i]); err != nil {
			return Frame{}, pkg.Errorf("describe: %w", err)
		}
		values := f.cols[i].presentFloats()
		perUnit := 1.0
		labels[k] = f.cols[i].Name
		units[k], perUnit = f.cols[i].describedUnit()
		counts[k], gaps[k] = int64(len(values)), int64(f.Rows()-len(values))
		for j, figure := range describedFigures(values) {
			figures[j] = append(figures[j], figure/perUnit)
		}
	}
	out := []Column{
		Strings("column", labels), Strings("unit", units),
		Ints("count", counts).WithMeta(Meta{Meaning: "number of present cells"}),
		Ints("missing", gaps).WithMeta(Meta{Meaning: "number of missing cells"}),
	}
	doubts := notesOf(len(cols), func(k int) []Note { return Frame{cols: f.cols[cols[k]:][:1]}.doubts().at(0) })
	for j, figure := range described {
		c := Floats(figure.name, figures[j]).WithMeta(Meta{Meaning: figure.meaning})
		c.mixed, c.notes = true, doubts
		out = append(out, c)
	}
	return Frame{cols: out}, nil
}

// describable returns the positions of the columns that Describe is asked for.
func (f Frame) describable(names []string) ([]int, error) {
	if len(names) == 0 {
		var cols []int
		for i, c := range f.cols {
			if slices.Contains(describable, c.Kind()) {
				cols = append(cols, i)
			}
		}
		return cols, nil
	}
	cols, err := f.keysOf(names)
	errs := []error{err}
	for k, i := range cols {
		if c := f.cols; i >= 0 && !slices.Contains(describable, c[i].Kind()) {
			errs = append(errs, fmt.Errorf("column %q holds %v, not %s%s", names[k], c[i].Kind(), listed(describable),
				c[i].advice(describable)))
		}
	}
	return cols, errors.Join(errs...)
}

// describedUnit returns the unit in which Describe shows a column, and what one of it is in the column's own floats.
func (c Column) describedUnit() (unit string, size float64) {
	switch c.Kind() {
	case Duration:
		return "ms", 1e6
	case Bool:
		return "share", 1
	}
	return c.statedUnit(), 1
}
