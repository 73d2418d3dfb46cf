package scene

import (
	"slices"

	"gonum.org/v1/plot/vg"

	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// smallestType returns the least size of the labels in a bar. In a close-up it is 7 pt beside labels of 8 pt.
func (d *sceneDrawer) smallestType() vg.Length {
	if d.scene.closeUp {
		return d.p.LabelSize * 7 / 8
	}
	return 5
}

// fitLowFigure adapts a close-up whose lanes are lower than their natural height. The type shrinks as far as it may,
// and the store keeps the height that its labels then need, because they state the outcome.
func (d *sceneDrawer) fitLowFigure(natural vg.Length) {
	share := d.c.Size().Y / natural
	if !d.scene.closeUp || share >= 0.95 {
		return
	}
	fitted := *d.scene // other drawings share the scene
	fitted.textSize = max(d.smallestType(), share*fitted.textSize)
	d.scene = &fitted
	store := slices.IndexFunc(fitted.lanes, func(l lane) bool { return l.line })
	if store < 0 || len(d.lanes) == 1 {
		return
	}
	all, own := d.c.Size().Y, d.lanes[store].height
	needed := max(own, min(storeHeight*fitted.textSize, all/3))
	top := d.c.Max.Y
	for i := range d.lanes {
		height := d.lanes[i].height * (all - needed) / (all - own)
		if i == store {
			height = needed
		}
		top -= height
		d.lanes[i] = laneBox{top, height}
	}
}

// ranked returns spots for some rectangles, of which earlier ones are better.
func ranked(all ...vg.Rectangle) (spots []chart.Spot) {
	for i, r := range all {
		spots = append(spots, chart.Spot{Rectangle: r, Penalty: 0.1 * float64(i)})
	}
	return spots
}

// spotsOffLine returns the positions of the label of a write: below the line of the store for the main outcome, and
// otherwise above it. No leader is tried, because it would run through the markers beside it.
func (d *sceneDrawer) spotsOffLine(mark vg.Rectangle, size vg.Point, isMain bool) []chart.Spot {
	left := max(d.c.Min.X, min(mark.Max.X+clearance, d.c.Max.X)-size.X)
	under, over := mark.Min.Y-size.Y-2*clearance, (mark.Min.Y+mark.Max.Y)/2+3*clearance
	var above []vg.Rectangle
	for step := range 8 { // the arrow of a slow write comes in from the left
		x := mark.Min.X - 2*clearance - size.X - vg.Length(step)*d.scene.textSize/4
		above = append(above, canvas.RectAt(x, over, size))
	}
	above = slices.Insert(above, 1, canvas.RectAt(mark.Max.X+2*clearance, over, size))
	below := canvas.RectAt(left, under, size)
	if isMain {
		return ranked(append([]vg.Rectangle{below}, above...)...)
	}
	return ranked(append(above, below)...)
}

// spotsOffBar returns the positions of a label in the row above a bar if its lane has one, and otherwise in the row
// below or to its right. A label that lies mostly beside other bars gets a leader.
func (d *sceneDrawer) spotsOffBar(a *anchor, size vg.Point) []chart.Spot {
	bar, em := d.boundsOf(a), d.scene.textSize
	y, edge := bar.Min.Y-size.Y-2*clearance, bar.Min.Y
	if a.high < 1 {
		y, edge = bar.Max.Y+2*clearance, bar.Max.Y
	}
	middle := (bar.Min.X + bar.Max.X) / 2
	all := []vg.Rectangle{canvas.RectAt(middle-size.X/2, y, size)}
	for x := bar.Max.X - size.X; x > bar.Min.X-size.X-em; x -= em / 4 {
		all = append(all, canvas.RectAt(x, y, size))
	}
	spots := ranked(all...)
	for i, s := range spots {
		if shared := min(bar.Max.X, s.Max.X) - max(bar.Min.X, s.Min.X); shared < size.X/2 {
			tip := vg.Point{X: min(max(s.Max.X+em/2, bar.Min.X), middle), Y: edge}
			spots[i].Rectangle = canvas.RectAt(tip.X-em/2-size.X, y, size)
			spots[i].Leader = []vg.Point{{X: tip.X - em/2, Y: y + size.Y/2}, tip}
			spots[i].Penalty += 2
		}
	}
	beside := canvas.RectAt(bar.Max.X+2*clearance, (bar.Min.Y+bar.Max.Y-size.Y)/2, size)
	return append(spots, chart.Spot{Rectangle: beside, Penalty: 1})
}

// spotsOverBar returns the positions of a label above a bar that ends with the tick of its lease.
func (d *sceneDrawer) spotsOverBar(bar vg.Rectangle, size vg.Point) []chart.Spot {
	y := bar.Max.Y + 2*clearance
	return ranked(canvas.RectAt(bar.Max.X-size.X-d.p.Line, y, size), canvas.RectAt(d.c.Min.X, y, size))
}

// spotsOverLease returns the positions of the name of a lease's end. In a second row, a leader continues its tick.
func (d *sceneDrawer) spotsOverLease(a *anchor, size vg.Point) []chart.Spot {
	x, y := d.x(a.from), d.y(a.lane, a.high)+2*clearance
	spots := ranked(canvas.RectAt(x-size.X-d.p.Line, y, size), canvas.RectAt(x+2*d.p.Line, y, size),
		canvas.RectAt(x-size.X-d.p.Line, y+size.Y+clearance, size))
	spots[2].Leader = []vg.Point{{X: x, Y: spots[2].Max.Y - size.Y/4}, {X: x, Y: y + d.p.Line}}
	return spots
}
