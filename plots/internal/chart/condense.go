package chart

import (
	"cmp"
	"math"
	"slices"

	"fence/internal/sliceutil"
)

// Condense drops the positions that decide neither the range of an axis nor its ticks. A chart with sliders is drawn
// once for each state, and would read the positions of all states each time. The limits and the scales must be final,
// but the axes may still be shared.
func (c *Chart) Condense() {
	c.X.condense()
	c.Y.condense()
	if c.Colors != nil {
		c.Colors = new(*c.Colors)
		c.Colors.condense()
	}
}

func (a *Axis) condense() {
	// Which of these a logarithmic axis covers depends on its smallest value, which Share may lower.
	isDoubtful := func(low float64) bool { return false }
	if a.Log {
		floor := LeastPositive(a.Values) / 10
		isDoubtful = func(low float64) bool { return low < floor }
	}
	doubtful := sliceutil.Distinct(sliceutil.Where(a.Lows, isDoubtful))
	a.Lows = append(a.decisive(slices.DeleteFunc(slices.Clone(a.Lows), isDoubtful)), doubtful...)
	a.Values = a.decisive(a.Values)
	a.Include = a.decisive(a.Include)
	if a.Log { // likewise, with its largest value
		a.Auxiliary = sliceutil.Distinct(Finite(a.Auxiliary))
	} else {
		a.Auxiliary = a.decisive(a.Auxiliary)
	}
}

// decisive returns the extremes of each class of positions that an axis treats alike, and enough of the others for
// [Axis.tickValues] to know whether they are too many.
func (a Axis) decisive(positions []float64) (kept []float64) {
	type class struct {
		sign            int
		isCut, isFinite bool
	}
	const enough = mostTickGaps + 2
	counts := map[class]int{}
	classOf := func(v float64) class {
		return class{cmp.Compare(v, 0), a.Cuts(v), !math.IsNaN(v) && !math.IsInf(v, 0)}
	}
	sorted := slices.Compact(slices.Sorted(slices.Values(positions)))
	for i, v := range sorted {
		own := classOf(v)
		counts[own]++
		if counts[own] <= enough || i == len(sorted)-1 || classOf(sorted[i+1]) != own {
			kept = append(kept, v)
		}
	}
	return kept
}
