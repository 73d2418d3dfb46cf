package plots

import (
	"math"
	"slices"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/lists"
)

// Costs draws a frame of a protocol family's Costs: what algorithms cost, as points over the lines of their formulas. The zero value
// draws the first measure against the number of processes, or against the knob that varies where that is always the same.
type Costs struct {
	Measure string // default the first that some row has
	X       string // default n, or the first column after it that is not the same in all rows
	LogY    bool
	Title   string // default the measure in words
}

// formulaOf is what the name of a measure's formula adds to its own.
const formulaOf = "_formula"

// Figure returns the chart of a frame. Algorithms that cost the same in all rows are one series, named by the first, and the caption
// says which. Rows without the measure are left out. The legend counts the runs that hang, and a point with such runs has a ring.
// Its errors are those of Curves.
func (o Costs) Figure(f frame.Frame) (*Figure, error) {
	t := tableOf("costs", f)
	names := f.Columns()
	measures := measuresOf(names)
	if o.Measure == "" && len(measures) > 0 {
		o.Measure = measures[max(0, slices.IndexFunc(measures, func(name string) bool {
			return slices.ContainsFunc(t.raw(name), func(x float64) bool { return !math.IsNaN(x) })
		}))]
	}
	at, n := slices.Index(names, o.Measure), slices.Index(names, "n")
	if at < 0 || n < 0 || n > at || !t.has(o.Measure+formulaOf) || !t.has("algorithm") {
		t.fail("measure %q: must be one of the costs of algorithms: %s", o.Measure, strings.Join(measures, ", "))
		return nil, t.err()
	}
	var varied []string // of n and the knobs, which stand between it and the measures
	for _, name := range names[n:slices.Index(names, measures[0])] {
		if len(distinct(t.texts(name))) > 1 {
			varied = append(varied, name)
		}
	}
	if err := t.err(); err != nil {
		return nil, err
	}
	if o.X == "" {
		o.X = append(varied, "n")[0]
	}
	hung := hungRuns(t, o.X, o.Measure)
	said := strings.Join(lists.Map(hung, func(w warning) string { return w.text }), "; ")
	f, err := f.DropMissing(o.Measure)
	if err != nil {
		return nil, err
	}
	if f.Rows() == 0 {
		t.fail("measure %q: no row has it; there is nothing to draw%s", o.Measure, strings.TrimSuffix("; "+said, "; "))
		return nil, t.err()
	}
	series, same := seriesOfCosts(f, o.Measure, slices.DeleteFunc(varied, func(name string) bool { return name == o.X }))
	named, err := f.With(frame.Strings("series", series))
	if err == nil {
		named, err = named.Filter(func(r frame.Row) bool { return r.String("series") != "" })
	}
	if err != nil {
		return nil, err
	}
	t = tableOf("costs", named)
	lined := len(finite(t.raw(o.Measure+formulaOf))) > len(distinct(t.texts("series"))) // a line needs two points
	figure, err := Curves{X: o.X, Y: o.Measure, By: "series", Predicted: o.Measure + formulaOf, LogY: o.LogY, Joined: !lined,
		XLabel: map[bool]string{true: "processes"}[o.X == "n"], Title: o.Title, warnings: hung}.Figure(named)
	if err != nil {
		return nil, err
	}
	if o.Title == "" {
		figure.Title = lists.Capital(inWords(o.Measure))
	}
	what := "Points are counted; there are no formulas to draw"
	if lined {
		what = "Points are counted, lines are formulas"
	}
	figure.Caption = sentences(figure.Caption, what, same, said)
	if slices.ContainsFunc(hung, func(w warning) bool { return w.points != nil }) {
		figure.Caption = sentences(figure.Caption, "Rings mark where runs hang")
	}
	return figure, nil
}

// hungRuns returns a warning for each algorithm with runs that hang.
func hungRuns(t *table, x, measure string) (all []warning) {
	if !t.has("hung_runs") || !t.has("runs") || !t.has(x) {
		return nil
	}
	algorithms, hung, runs, xs, ys := t.texts("algorithm"), t.raw("hung_runs"), t.raw("runs"), t.raw(x), t.raw(measure)
	if t.errs != nil { // as where X is no number, which Curves reports
		return nil
	}
	for _, name := range distinct(algorithms) {
		var w warning
		var some, of float64
		for i := range algorithms {
			if algorithms[i] != name {
				continue
			}
			if some, of = some+hung[i], of+runs[i]; hung[i] > 0 && !math.IsNaN(ys[i]) {
				w.points = append(w.points, xy{xs[i], ys[i]})
			}
		}
		if w.text = name + ": " + short(some) + " of " + short(of) + " runs hang"; some > 0 {
			all = append(all, w)
		}
	}
	return all
}

// measuresOf returns the columns that have a formula beside them.
func measuresOf(names []string) (all []string) {
	for _, name := range names {
		if of, ok := strings.CutSuffix(name, formulaOf); ok {
			all = append(all, of)
		}
	}
	return all
}

func isEmpty(s string) bool { return s == "" }

// seriesOfCosts names the series of each row: the algorithm, and what else varies. An algorithm that costs the same as one before it
// has none, and a sentence says so.
func seriesOfCosts(f frame.Frame, measure string, others []string) (series []string, same string) {
	cells := func(name string) func(row int) string {
		c, _ := f.Column(name) // it was read before
		return c.Text
	}
	algorithm, costs := cells("algorithm"), map[string]string{}
	for i := range f.Rows() {
		costs[algorithm(i)] += cells("n")(i) + ": " + cells(measure)(i) + "; "
	}
	first, notes := map[string]string{}, []string{}
	for i := range f.Rows() {
		name := algorithm(i)
		if first[costs[name]] == "" {
			first[costs[name]] = name
		}
		if as := first[costs[name]]; as != name {
			series = append(series, "")
			notes = append(notes, name+" costs the same as "+as)
			continue
		}
		for _, other := range others {
			name += ", " + strings.ReplaceAll(other, "_", " ") + " " + cells(other)(i)
		}
		if drawn := distinct(slices.DeleteFunc(slices.Clone(series), isEmpty)); len(drawn) == len(Paper().Series) && !slices.Contains(drawn, name) {
			notes, name = append(notes, name+" is not drawn"), ""
		}
		series = append(series, name)
	}
	return series, strings.Join(distinct(notes), "; ")
}
