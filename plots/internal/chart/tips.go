package chart

import (
	"math"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/plots/internal/canvas"
)

// Tips adds texts that appear when the reader points at a mark. The function receives the data area. It is called only
// for a format that has tips.
func (pl *Plot) Tips(tips func(c draw.Canvas) []canvas.Tip) {
	if all := pl.P.Tips; all != nil {
		pl.Add(Painter(func(c draw.Canvas, _ *plot.Plot) { *all = append(*all, tips(c)...) }))
	}
}

// PointTips adds a tip for each point that lies within the data area. A point whose Y is NaN has its tip at
// the mark of its gap.
func (pl *Plot) PointTips(points []XY, text func(i int) string) {
	pl.Tips(func(c draw.Canvas) (tips []canvas.Tip) {
		for i, at := range Project(&c, pl.Plot, points) {
			isShown := c.Contains(at)
			if math.IsNaN(points[i].Y) {
				at.Y, isShown = gapHeight(pl.P, c), c.ContainsX(at.X)
			}
			if !math.IsNaN(points[i].X) && isShown {
				tips = append(tips, canvas.Tip{Rectangle: vg.Rectangle{Min: at, Max: at}, Text: text(i)})
			}
		}
		return tips
	})
}

// markEmptyState says so in the data area if no row belongs to the state that is drawn.
func (pl *Plot) markEmptyState() {
	if states := pl.chart.Facets.States; states == 0 || pl.chart.State < states {
		return
	}
	pl.Write(func(c draw.Canvas) []Text {
		style, middle := pl.P.TextStyle(pl.P.LabelSize, pl.P.Muted), canvas.Toward(c.Min, c.Max, 0.5)
		return []Text{{Text: "no data", Style: style, At: middle, Align: canvas.Center}}
	})
}
