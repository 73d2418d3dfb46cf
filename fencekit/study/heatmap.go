package study

import (
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/nb"
	"fence/internal/colname"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots"
)

// Heatmap returns a heat map of the value column over the columns x and y. If other parameters vary, it draws a panel
// for each combination of their values, all with the same colour scale; [Figure.Facet] chooses their arrangement.
func (t Table) Heatmap(x, y, value string) Figure {
	t = t.asking(x, y, value).withNumbers(x).withNumbers(y)
	return Figure{
		kind: "a heat map", can: hasAxes | hasColors | hasFacets | hasNumbers | hasContours, chart: heatmapChart,
		t: t, x: t.axis(x), y: t.axis(y), colors: t.numeric(value),
	}.styled()
}

// Contour draws a labelled line on a heat map where its value equals each of the levels. The lines are interpolated
// between the cells. Among cells without an estimate, they cross those whose upper limit is below the level.
// If a line is drawn, the numbers in the cells are left out unless [Figure.Numbers] asks for them.
func (f Figure) Contour(levels ...any) Figure {
	if len(levels) == 0 {
		fail("Contour: needs at least one level, as in Contour(25)")
	}
	return f.with("Contour", hasContours, func(f *Figure) {
		for _, level := range levels {
			f.contours = add(f.contours, number("Contour", f.colors.column, level))
		}
	})
}

func heatmap(f Figure) (*plots.Figure, error) {
	chart := plots.Heatmap{
		X: f.x.column.Name, Y: f.y.column.Name, Value: f.colors.column.Name,
		Log: f.finish.Color.Log, Contours: f.contours, HideNumbers: f.hidesNumbers(),
		NumbersUnderContours: f.numbers != nil, Styles: f.chartStyles(),
	}
	t, facets := f.heatmapFacets()
	chart.Facets = facets
	made, err := chart.Figure(f.captioned(t))
	if err == nil && chart.Facets.Columns != "" && t.combinations(chart.Facets.Columns) > 1 {
		made.Width = plots.DoubleColumn
	}
	return made, err
}

// mostPanels is the number of facets that package plots can draw.
const mostPanels = 48

// heatmapFacets returns a grid with a panel for each combination of the parameters that vary, and the table with any
// column that the grid needs. Parameters that Facet does not name take the free directions of the grid.
func (f Figure) heatmapFacets() (Table, plots.Facets) {
	t, facets := f.t, f.facets
	others := t.varying(slices.Concat([]string{f.x.column.Name, f.y.column.Name}, f.facetColumns())...)
	if facets == (plots.Facets{}) && len(others) > 1 {
		cells := t.combinations(others[0]) * t.combinations(others[1:]...)
		if cells > mostPanels || cells > 2*t.combinations(others...) { // list the panels instead of leaving gaps
			t, facets.Columns = t.combining(others)
			return t, facets
		}
	}
	for _, direction := range []*string{&facets.Columns, &facets.Rows} {
		if *direction == "" && len(others) > 0 {
			*direction, others = others[0], others[1:]
		}
	}
	if len(others) > 0 {
		t, facets.Rows = t.combining(append([]string{facets.Rows}, others...))
	}
	return t, facets
}

// combining adds a column that names each row's values of several others, and returns its name.
func (t Table) combining(columns []string) (Table, string) {
	name := textutil.Join(sliceutil.Map(columns, colname.Bare), "and")
	names := sliceutil.Map(sliceutil.UpTo(t.f.Rows()), func(i int) string { return t.describe(columns, i) })
	t.f = nb.Must(t.f.With(frame.Strings(name, names)))
	return t, name
}
