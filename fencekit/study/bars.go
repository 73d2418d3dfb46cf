package study

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/internal/colname"
	"fence/internal/sliceutil"
	"fence/plots"
)

// Bars returns a figure with a bar from zero for each row: its height is column y, and its group is column x. Each
// combination of the other varied parameters gets its own bar in a group; [Figure.By] chooses their order. The bars
// have whiskers if the table has confidence intervals. A row without a value keeps its place, and is marked as in
// [Table.Plot].
func (t Table) Bars(x, y string) Figure {
	f := t.xy(x, y)
	f.kind, f.chart = "bars", barChart
	f.can = hasAxes | hasSeries | hasFacets | hasIntervals | hasNumbers | canStack
	return f.styled()
}

// Stacked puts the bars of each group on top of one another. Stacked bars have no whiskers.
func (f Figure) Stacked() Figure {
	return f.with("Stacked", canStack, func(f *Figure) { f.stacked = true })
}

func bars(f Figure) (*plots.Figure, error) {
	if f.stacked && f.intervals == "whiskers" {
		return nil, errors.New(`study: bars: stacked bars cannot have whiskers, because the intervals of the parts ` +
			`do not add up; remove Stacked or Intervals("whiskers")`)
	}
	x, y := f.x.column.Name, f.y.column.Name
	by := slices.Concat(f.by, f.t.varying(slices.Concat([]string{x}, f.by, f.facetColumns())...))
	if most := len(plots.Paper().Series); f.t.combinations(by...) > most {
		return nil, fmt.Errorf("study: bars: too many bars in a group: the rows differ in %s, but there are only "+
			"%d styles; select rows with Where, or divide them with Facet", f.t.counts(by), most)
	}
	t, err := f.rowsToDraw(x, y, by)
	if err != nil {
		return nil, err
	}
	if keys := slices.Concat([]string{x}, by, f.facetColumns()); t.combinations(keys...) < t.f.Rows() {
		quoted := sliceutil.Map(keys, func(name string) string { return strconv.Quote(colname.Bare(name)) })
		return nil, fmt.Errorf("study: bars: several rows belong to one bar; name the column in which they differ "+
			"with By, or average them first with GroupBy(%s).Mean(%q)", strings.Join(quoted, ", "), colname.Bare(y))
	}
	if f.stacked && slices.Contains(by, "posture") && t.combinations("posture") > 1 {
		t = t.noting("postures are alternatives, so the total height of a stack is not the result of any of them")
	}
	return plots.Bars{
		X: x, Y: y, By: by, Names: f.names, Facets: f.facets, Stacked: f.stacked, HideNumbers: f.hidesNumbers(),
		Styles: f.chartStyles(),
	}.Figure(f.captioned(t, by...))
}
