package scene

import (
	"cmp"
	"math"
	"slices"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// drawStairs draws the staircases, cut at the edges.
func (d *sceneDrawer) drawStairs() {
	for _, s := range d.scene.stairs {
		line := canvas.LineStyle(s.style, 0.85*d.p.Line)
		var points []vg.Point
		for i, step := range s.steps {
			if step.isGap {
				d.strokeStair(line, points)
				points = nil
				continue
			}
			from, to := d.x(step.at), d.end
			if i+1 < len(s.steps) {
				to = d.x(s.steps[i+1].at)
			}
			if to < d.c.Min.X || from > d.end {
				continue
			}
			y := d.y(s.lane, step.y)
			from, to = max(from, d.c.Min.X), min(to, d.end)
			if n := len(points); n > 0 {
				d.labels.markLine(points[n-1], vg.Point{X: from, Y: y})
			}
			points = append(points, vg.Point{X: from, Y: y}, vg.Point{X: to, Y: y})
			d.labels.Cover(canvas.Rect(from, y-line.Width/2, to, y+line.Width/2), chart.MarkCost)
		}
		d.strokeStair(line, points)
	}
}

func (d *sceneDrawer) strokeStair(line draw.LineStyle, points []vg.Point) {
	for len(points) > 1 {
		n := min(2*batch, len(points))
		d.c.StrokeLines(line, points[:n])
		points = points[n-1:]
	}
}

// drawGlyphs draws the marks of events.
func (d *sceneDrawer) drawGlyphs() {
	glyphs := d.scene.glyphs
	looks, members := styled(len(glyphs), func(i int) canvas.Style {
		return d.styleOf(glyphs[i].at.seq, glyphs[i].style)
	})
	for _, onTop := range []bool{false, true} {
		for k, style := range looks {
			if isProminent := d.scene.inPlace && glyphs[members[k][0]].size >= prominent; isProminent != onTop {
				continue
			}
			for _, same := range d.bySize(members[k]) {
				d.shapes(style, same)
			}
		}
	}
}

// bySize divides marks by the radius they have in their lanes, in the order in which the radii first appear.
func (d *sceneDrawer) bySize(which []int32) (groups [][]int32) {
	var radii []vg.Length
	for _, i := range which {
		g := &d.scene.glyphs[i]
		r := d.radius(d.sizeOf(g), g.lane)
		k := slices.IndexFunc(radii, func(o vg.Length) bool { return math.Abs(float64(r-o)) < 1e-6 })
		if k < 0 {
			k = len(radii)
			radii, groups = append(radii, r), append(groups, nil)
		}
		groups[k] = append(groups[k], i)
	}
	return groups
}

// scale returns the size of a glyph against that of the theme.
func (g *glyph) scale() float64 { return cmp.Or(g.size, 1) }

// manyMarks is from how many marks of one style on they are stamped.
const manyMarks = 64

// shapes draws the marks of one style, and of one size, that of the first: many in one path, or stamped.
func (d *sceneDrawer) shapes(style canvas.Style, which []int32) {
	first := &d.scene.glyphs[which[0]]
	radius := d.radius(d.sizeOf(first), first.lane)
	width := strokeOf(d.p, radius)
	d.c.SetColor(style.Color)
	d.c.SetLineDash(nil, 0)
	d.c.SetLineWidth(width)
	paint := d.c.Fill
	if canvas.IsStroked(style.Shape) {
		paint = d.c.Stroke
	}
	var s *canvas.Sprite
	if d.p.Raster != nil && style.Color.A == 0xff && len(which) >= manyMarks {
		s = d.p.Raster.Sprite(style.Shape, radius, width)
	}
	p, n := d.path[:0], 0
	var before vg.Point
	for _, i := range which {
		g := &d.scene.glyphs[i]
		at := vg.Point{X: d.x(g.at), Y: d.y(g.lane, g.y)}
		if at.X < d.c.Min.X || at.X > d.end+d.p.Pixel || n > 0 && d.near(at, before) {
			continue
		}
		before, n = at, n+1
		d.labels.markAt(at, radius)
		if d.measuring() {
			continue
		}
		if s != nil {
			d.p.Raster.Stamp(s, at, style.Color)
			continue
		}
		if p = canvas.ShapePath(style.Shape, p, at, radius); n%batch == 0 {
			paint(p)
			p = p[:0]
		}
	}
	if len(p) > 0 {
		paint(p)
	}
	d.path = p
}

// near reports whether two places fall on the same pixels.
func (d *sceneDrawer) near(a, b vg.Point) bool {
	return d.p.Pixel > 0 && a.Y == b.Y && a.X-b.X < d.p.Pixel/2 && b.X-a.X < d.p.Pixel/2
}

// drawLines draws the lines along the lanes of processes.
func (d *sceneDrawer) drawLines() {
	line := draw.LineStyle{Color: canvas.Mix(d.p.Background, d.p.Muted, 0.6), Width: d.p.Thin}
	if d.scene.inPlace {
		line = draw.LineStyle{Color: canvas.Mix(d.p.Background, d.p.Muted, 0.25), Width: d.p.Thin}
	}
	for i, lane := range d.scene.lanes {
		if lane.line {
			y := d.y(i, lane.middle())
			d.c.StrokeLine2(line, d.c.Min.X, y, d.end, y)
			d.labels.markLine(vg.Point{X: d.c.Min.X, Y: y}, vg.Point{X: d.end, Y: y})
		}
	}
}

// drawMessages draws the arrows of messages. They are finer where their heads would not fit side by side.
func (d *sceneDrawer) drawMessages() {
	q := d.arrowDrawer(d.end)
	fit := vg.Length(len(d.lanes)) * d.c.Size().X / (1.5 * q.length)
	scale := max(0.6, min(1, fit/vg.Length(1+len(d.scene.arrows))))
	q.width, q.length = scale*q.width, scale*q.length
	q.draw(d.scene.arrows)
	d.arrows = q
}

// arrowDrawer returns a drawer of arrows, which cuts them at a right edge.
func (d *sceneDrawer) arrowDrawer(edge vg.Length) *arrowDrawer {
	at := arrowPlaces{x: d.x, y: d.y, room: d.labels.takeApart, mark: d.labels.markLine}
	if d.restyle != nil {
		at.look = d.styleOf
	}
	c := d.c
	c.Max.X = edge
	return newArrowDrawer(d.p, c, at)
}

// eventPlace is where an event stands.
type eventPlace struct {
	at   vg.Point
	lane int
	seq  int
}

// events returns the places of the events that marks and the ends of arrows show.
func (d *sceneDrawer) events() []eventPlace {
	s := d.scene
	var all []eventPlace
	add := func(at place, lane int, y float64) {
		if at.seq != noEvent {
			all = append(all, eventPlace{vg.Point{X: d.x(at), Y: d.y(lane, y)}, lane, at.seq})
		}
	}
	for i := range s.glyphs {
		g := &s.glyphs[i]
		add(g.at, g.lane, g.y)
	}
	for i := range s.arrows {
		a := &s.arrows[i]
		add(a.from, a.fromLane, a.fromY)
		if !a.lost {
			add(a.to, a.toLane, a.toY)
		}
	}
	return all
}

// lostThumb is an arrow that ends in a cross.
func lostThumb(s canvas.Style) func(p *canvas.Renderer, c vg.Canvas, r vg.Rectangle) {
	return func(p *canvas.Renderer, c vg.Canvas, r vg.Rectangle) {
		y, end := (r.Min.Y+r.Max.Y)/2, r.Max.X-p.Mark
		dc := draw.Canvas{Canvas: c, Rectangle: r}
		dc.StrokeLine2(canvas.LineStyle(s, p.Thin), r.Min.X, y, end, y)
		canvas.DrawShape(s.Shape, c, vg.Point{X: end, Y: y}, p.Mark, p.Line, s.Color)
	}
}
