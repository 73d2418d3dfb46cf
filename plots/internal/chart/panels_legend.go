package chart

import (
	"cmp"
	"slices"

	"gonum.org/v1/plot/vg"

	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
)

// commonLegend returns one legend for some plots, or nil. It does not merge different legends if a plot has NoLegend.
// With OnLines, only the last panels show the names, so all plots must then have the same series.
func (s *sheet) commonLegend(plots []*Plot) Legend {
	common := plots[0].Legend
	if !slices.ContainsFunc(plots, func(pl *Plot) bool { return !pl.Legend.equal(common) }) {
		return common
	}
	series := sliceutil.Where(common, Entry.isSeries)
	for _, pl := range plots {
		place := cmp.Or(s.Legend, pl.legendPlace())
		hasOtherLines := place == OnLines && !Legend(series).equal(sliceutil.Where(pl.Legend, Entry.isSeries))
		if s.p.SeparateLegends || pl.chart == nil || hasOtherLines || place == NoLegend {
			return nil
		}
		common = common.union(pl.Legend)
	}
	return common.pairSamples()
}

func hasLegend(pl *Plot) bool { return pl != nil && len(pl.Legend) > 0 }

// shareLegend takes the legends from the plots, if at least two have one and one legend can replace all.
func (s *sheet) shareLegend() {
	with := sliceutil.Where(s.plots, hasLegend)
	if len(with) >= 2 {
		s.legend = s.commonLegend(with)
	}
	if s.legend == nil {
		return
	}
	for _, pl := range with {
		pl.Legend = nil
	}
	// A specific position wins over Inside. NoLegend comes last: it only leaves the legend to another panel.
	wishes := sliceutil.Map(with, (*Plot).legendPlace)
	specific := sliceutil.Where(wishes, func(l LegendPlace) bool { return l != Inside && l != NoLegend })
	inside := sliceutil.Where(wishes, func(l LegendPlace) bool { return l == Inside })
	s.Legend = cmp.Or(slices.Concat([]LegendPlace{s.Legend}, specific, inside, wishes)...)
}

// shareNestedLegends is like shareLegend for a grid with nested panels or facets, and reports whether it found one
// legend for all. That legend is outside, so it leaves the grid alone if a chart asks for another position.
func (s *sheet) shareNestedLegends(width vg.Length) bool {
	if !slices.Contains(s.plots, nil) || !HasOnlyCharts(s.Panels) || s.p.SeparateLegends {
		return false
	}
	var with []*Plot
	owners := 0
	for _, b := range s.Bodies {
		if own := sliceutil.Where(legendPlots(s.p, b, width), hasLegend); own != nil {
			with = append(with, own...)
			owners++
		}
	}
	isPlaced := func(pl *Plot) bool { return pl.legendPlace() != Inside && !pl.legendPlace().IsOutside() }
	if owners < 2 || slices.ContainsFunc(with, isPlaced) {
		return false
	}
	s.legend = s.commonLegend(with)
	if s.legend == nil {
		return false
	}
	s.Legend = Outside
	for i, b := range s.Bodies {
		if nested, ok := b.(Panels); ok {
			nested.Legend = NoLegend
			s.Bodies[i] = nested
		} else if s.plots[i] != nil {
			s.plots[i].Legend = nil
		} else {
			chartOf(b).Legend = NoLegend // it is the sheet's own copy
		}
	}
	return true
}

// legendPlots returns a plot with the legend of each chart in a body.
func legendPlots(p *canvas.Renderer, b Body, width vg.Length) (plots []*Plot) {
	nested, ok := b.(Panels)
	if !ok {
		return []*Plot{chartOf(b).facetPlot(p, width, 0)}
	}
	for _, inner := range nested.adjustedBodies(p) {
		plots = append(plots, legendPlots(p, inner, width)...)
	}
	return plots
}
