package study

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot"

	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/internal/lists"
	"fence/plots"
)

// Plot draws a column against another, with its intervals if the table has them. Every other parameter that varies gets curves of
// its own; [Figure.By] says which has the colours. Over names, such as algorithms, there are points and no lines.
func (t Table) Plot(x, y string) Figure {
	t = t.present(t.name(y))
	f := Figure{kind: "a plot", t: t, x: axis{column: t.column(x)}, y: axis{column: t.column(y)}, make: curves}
	f.finish.Legend = plots.Inside
	return f
}

// present leaves out the rows in which a column has no number, and says so in the caption.
func (t Table) present(name string) Table {
	c := t.column(name)
	if named(c) {
		fail("%s: is a column of names; must be one of numbers", name)
	}
	keep := lists.Map(lists.UpTo(c.Len()), func(i int) bool { return !math.IsNaN(numberAt(c, i)) })
	missing := lists.Count(keep, func(kept bool) bool { return !kept })
	if missing == 0 {
		return t
	} else if missing == c.Len() {
		fail("%s: no row has a value", name)
	}
	t.f = nb.Must(t.f.Mask(keep))
	return t.noting(fmt.Sprintf("left out: %s without %s", frame.Counted(missing, "row"), name))
}

func named(c frame.Column) bool { return c.Kind() == frame.String || c.Kind() == frame.Bool }

func curves(f Figure) (*plots.Figure, error) {
	t, x, y := f.t, f.x.column.Name, f.y.column.Name
	chart := plots.Curves{X: x, Y: y, Bands: !f.whiskers, LogX: f.x.log, LogY: f.y.log, Finish: f.finish}
	chart.XLabel, chart.Finish.X.Unit = t.label(f.x.column, f.x.label)
	chart.YLabel, chart.Finish.Y.Unit = t.label(f.y.column, f.y.label)
	by := slices.Concat(f.by, t.varying(append([]string{x}, f.by...)...))
	if len(by) > 0 {
		chart.By, chart.AndBy = by[0], by[1:]
	}
	if err := t.checkSeries(by); err != nil {
		return nil, err
	}
	if named(f.x.column) {
		return t.overNames(chart, by)
	}
	others := slices.DeleteFunc(t.f.Columns(), func(name string) bool { return strings.HasPrefix(name, y) && name != x })
	repeated := t.combinations(others) < t.f.Rows() || slices.Contains(t.parameters, "seed") && x != "seed" && !slices.Contains(by, "seed")
	chart.Joined = !f.points && !repeated
	return chart.Figure(t.f)
}

// checkSeries says what to do about more curves than a reader can tell apart.
func (t Table) checkSeries(by []string) error {
	most := len(plots.Paper().Series)
	if len(by) == 0 || max(t.combinations(by[:1]), t.combinations(by[1:])) <= most {
		return nil
	}
	counts := lists.Map(by, func(name string) string {
		return fmt.Sprintf("%s (%d values)", bare(name), t.combinations([]string{name}))
	})
	return fmt.Errorf("study: plot: the rows differ in %s: a plot has %d colours and %[2]d dashes; choose with Where, or draw a Heatmap",
		lists.Said(counts, "and"), most)
}

// overNames draws points over a column of names, those of different series side by side.
func (t Table) overNames(chart plots.Curves, by []string) (*plots.Figure, error) {
	c, y := t.column(chart.X), t.column(chart.Y)
	names, series := valuesOf(c), lists.Map(lists.UpTo(c.Len()), func(i int) string { return t.describe(by, i) })
	all, places, said := lists.Distinct(series), make([]float64, c.Len()), make([]string, c.Len())
	for i := range places {
		aside := (float64(slices.Index(all, series[i])) - float64(len(all)-1)/2) * min(0.15, 0.7/float64(len(all)))
		places[i] = float64(slices.Index(names, c.Text(i))) + aside
		said[i] = fmt.Sprintf("%s: %.3g", strings.TrimSuffix(c.Text(i)+", "+series[i], ", "), numberAt(y, i)/chart.Finish.Y.Unit)
	}
	chart.Finish.X.From, chart.Finish.X.To = -0.5, float64(len(names))-0.5
	for i, name := range names {
		chart.Finish.X.Ticks = append(chart.Finish.X.Ticks, plot.Tick{Value: float64(i), Label: name})
	}
	made, err := chart.Figure(nb.Must(t.f.With(frame.Floats(c.Name, places))))
	if err == nil { // its own words would speak of a course from left to right
		made.Caption = strings.TrimSuffix(chart.YLabel+" by "+bare(c.Name)+". "+t.f.Caption(), ". ") + "."
		made.Alt = chart.YLabel + ". " + strings.Join(said[:min(len(said), 50)], "; ") + "."
	}
	return made, err
}

// describe names the values that columns have in a row.
func (t Table) describe(columns []string, row int) string {
	return strings.Join(lists.Map(columns, func(name string) string {
		if c := t.column(name); c.Kind() != frame.String {
			return bare(name) + " " + written(c, row)
		}
		return t.column(name).Text(row)
	}), ", ")
}

// Heatmap draws a column over two others. If further parameters vary there is a map for each of their values, all with the same colours.
func (t Table) Heatmap(x, y, value string) Figure {
	value = t.name(value)
	return Figure{kind: "a heat map", t: t, x: axis{column: t.column(x)}, y: axis{column: t.column(y)},
		make: func(f Figure) (*plots.Figure, error) { return heatmaps(f, value) }}
}

func heatmaps(f Figure, value string) (*plots.Figure, error) {
	t, chart := f.t, plots.Heatmap{X: f.x.column.Name, Y: f.y.column.Name, Value: value, Log: f.y.log}
	facets := t.varying(chart.X, chart.Y)
	t, chart.XLabel = t.inUnitOf(chart.X, f.x.label)
	t, chart.YLabel = t.inUnitOf(chart.Y, f.y.label)
	t, chart.Label = t.inUnitOf(value, "")
	if facets == nil {
		return chart.Figure(t.f)
	}
	values := t.column(value)
	chart.Shared = lists.Map(lists.UpTo(values.Len()), func(i int) float64 { return numberAt(values, i) })
	var maps []*plots.Figure
	for _, part := range nb.Must(t.f.GroupBy(facets...)).All() {
		chart.Title = Table{f: part}.describe(facets, 0)
		made, err := chart.Figure(part.WithCaption(t.f.Caption()))
		if err != nil {
			return nil, err
		}
		maps = append(maps, made)
	}
	return plots.Panels(2, maps...)
}

// inUnitOf returns the label of a column, and the table with that column in the label's unit.
func (t Table) inUnitOf(name, given string) (Table, string) {
	c := t.column(name)
	label, per := t.label(c, given)
	if per != 1 {
		t.f = nb.Must(t.f.With(frame.ColumnOf(name, lists.UpTo(c.Len()), func(i int) float64 { return numberAt(c, i) / per })))
	}
	return t, label
}
