package scene

import (
	"image/color"
	"slices"

	"gonum.org/v1/plot/vg"

	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// write is an arrow from a client to the mark of its write at a resource.
type write struct {
	arrow
	size float64 // of the mark, at which the arrow stops
	rank int     // where arrows are too dense, those of a lower rank are left out first
	// isLate is set in a close-up, where an arrow has its client's colour. In grey, that may be the palest.
	isLate bool
}

// writePitch and guidePitch are the minimum mean distances between arrows and between guides. Closer together, they
// would hide the lanes that they cross.
const writePitch, guidePitch = 5 * vg.Length(1), 8 * vg.Length(1)

// drawWrites draws the arrows of as many ranks as stay legible.
func (d *sceneDrawer) drawWrites() {
	writes := d.scene.writes
	for rank := 0; vg.Length(len(writes))*writePitch > d.c.Size().X; rank++ {
		writes = sliceutil.Where(writes, func(w write) bool { return w.rank > rank })
	}
	scale := max(0.6, min(1, d.c.Size().X/(vg.Length(len(writes))*4*writePitch)))
	arrows := sliceutil.Map(writes, func(w write) arrow {
		w.stop = d.radius(w.size, w.toLane) + d.p.Thin
		if w.isLate && d.p.Grey {
			w.style.Color = d.p.Ink
		}
		return w.arrow
	})
	q := d.arrowDrawer(d.end + d.p.Mark) // a write may arrive at the edge, and needs its whole head
	q.width, q.length, q.plainHeads = scale*1.2*d.p.Thin, scale*2.1*d.p.Mark, true
	q.draw(arrows)
	d.dashed = slices.ContainsFunc(arrows, func(a arrow) bool { return a.style.Dash != nil })
	for _, s := range q.placed { // a label may interrupt an arrow, but not hide its head
		head := canvas.Toward(s.b, s.a, q.length/2/max(q.length, canvas.Norm(s.b.Sub(s.a))))
		d.labels.Cover(canvas.Around(head, 0.4*q.length), chart.MarkCost)
	}
}

// guide is a dotted vertical line from a bar in one lane to a bar in another.
type guide struct {
	at               place
	fromLane, toLane int
	fromY, toY       float64
	color            color.NRGBA
}

// guideCost lets a name cross a guide, but not a repeated value.
const guideCost = 3 * chart.BackdropCost

func (d *sceneDrawer) drawGuides() {
	if vg.Length(len(d.scene.guides))*guidePitch > d.c.Size().X {
		return
	}
	for _, g := range d.scene.guides {
		from := vg.Point{X: d.x(g.at), Y: d.y(g.fromLane, g.fromY)}
		to := vg.Point{X: from.X, Y: d.y(g.toLane, g.toY)}
		style := canvas.Style{Color: g.color, Dash: []vg.Length{1.5, 1.5}}
		d.c.StrokeLines(canvas.LineStyle(style, d.p.Thin), []vg.Point{from, to})
		d.labels.CoverLine(from, to, guideCost)
	}
}
