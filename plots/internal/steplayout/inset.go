package steplayout

import (
	"image/color"
	"math"
	"slices"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/graph"
	"fence/internal/sliceutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/chart"
)

// inset is a small graph beside the outcome: its title, and then its nodes on an ellipse. Loops are not drawn.
type inset struct {
	graph  *graph.Graph
	title  Block
	names  []Block
	radius vg.Length // of a node
	area   vg.Point  // the size of the drawing, without the title
	em     vg.Length
}

// mostInsetNodes is how many nodes an inset can show legibly.
const mostInsetNodes = 10

// newInset returns nil if there is no graph, or if it is too large for the width of the figure.
func newInset(p *canvas.Renderer, g *graph.Graph, width vg.Length) *inset {
	if g == nil || len(g.Nodes) == 0 || len(g.Nodes) > mostInsetNodes {
		return nil
	}
	style := p.TextStyle(p.TickSize, p.Ink)
	in := &inset{graph: g, em: p.TickSize, radius: p.TickSize}
	in.title = NewBlock(p.TextStyle(p.LabelSize, p.Ink), 8*p.LabelSize, g.Title)
	for _, node := range g.Nodes {
		name := NewBlock(style, 6*in.em, node.Name)
		in.names = append(in.names, name)
		in.radius = max(in.radius, name.Size.X/2+in.em/3)
	}
	n := vg.Length(len(g.Nodes))
	in.area = vg.Point{X: (6 + 2.5*n) * in.radius, Y: max(4, 2.3*n) * in.radius}
	if isChain(g) {
		in.area = vg.Point{X: (4.5*n - 2) * in.radius, Y: max(2*in.radius+2, in.title.Size.Y)}
	}
	if in.size().X > 0.7*width {
		return nil
	}
	return in
}

// isChain reports whether a graph is a tree in which each node is the parent of the next. It is drawn in one row.
func isChain(g *graph.Graph) bool {
	return g.Layered && len(g.Edges) == len(g.Nodes)-1 &&
		!slices.ContainsFunc(g.Edges, func(e graph.Edge) bool { return e.To != e.From+1 })
}

// size is zero for a nil inset.
func (in *inset) size() vg.Point {
	if in == nil {
		return vg.Point{}
	}
	return vg.Point{X: in.title.Size.X + 3*in.em + in.area.X, Y: in.area.Y}
}

// centres returns the positions of the nodes: in a row or clockwise from the upper left, stretched to fill a box.
func (in *inset) centres(box vg.Rectangle) []vg.Point {
	n := len(in.graph.Nodes)
	points := make([]vg.Point, n)
	for i := range points {
		sin, cos := math.Sincos(2 * math.Pi * (float64(i) - 0.5) / float64(n))
		points[i] = vg.Point{X: vg.Length(sin), Y: vg.Length(cos)}
		if isChain(in.graph) {
			points[i] = vg.Point{X: vg.Length(i)}
		}
	}
	bounds := canvas.EmptyBounds()
	for _, at := range points {
		bounds.Extend(at)
	}
	room := canvas.Grow(box, -in.radius-1, -in.radius-1).Size()
	centres := make([]vg.Point, n)
	for i := range centres {
		offset := points[i].Sub(centre(bounds.Rectangle))
		offset.X *= room.X / max(bounds.Size().X, 1)
		offset.Y *= room.Y / max(bounds.Size().Y, 1)
		centres[i] = centre(box).Add(offset)
	}
	return centres
}

// draw draws the inset with its lower left corner at a point.
func (in *inset) draw(p *canvas.Renderer, c draw.Canvas, corner vg.Point) {
	box := canvas.RectAt(corner.X+in.size().X-in.area.X, corner.Y, in.area)
	titleAt := vg.Point{X: box.Min.X - in.em, Y: centre(box).Y}
	in.title.Write(p, c, p.TextStyle(p.LabelSize, p.Muted), titleAt, canvas.Right)
	ink := func(marked bool) color.NRGBA {
		if marked {
			return p.Roles.Lost.Color
		}
		return p.Ink
	}
	placer, centres := chart.NewPlacer(box), in.centres(box)
	for i, node := range in.graph.Nodes {
		rim := sliceutil.Map(canvas.Circle(float64(in.radius), 48), centres[i].Add)
		c.StrokeLines(draw.LineStyle{Color: ink(node.Marked), Width: p.Thin}, append(rim, rim[0]))
		in.names[i].Write(p, c, p.TextStyle(in.em, p.Ink), centres[i], canvas.Center)
		placer.Cover(canvas.Around(centres[i], in.radius), chart.MarkCost)
	}
	lines := make([]straight, len(in.graph.Edges))
	for i, e := range in.graph.Edges {
		if e.From == e.To {
			continue
		}
		lines[i] = in.edge(e, centres)
		style := draw.LineStyle{Color: ink(e.Marked), Width: 0.75 * p.Line}
		c.StrokeLines(style, []vg.Point{lines[i].from, lines[i].at(1 - p.Mark/lines[i].length())})
		drawHead(c, lines[i], p.Mark, ink(e.Marked))
		placer.CoverLine(lines[i].from, lines[i].to, chart.MarkCost)
	}
	for i, e := range in.graph.Edges {
		if e.From == e.To {
			continue
		}
		style := p.TextStyle(in.em, p.Ink)
		label := NewBlock(style, 8*in.em, e.Label)
		best, _ := placer.Best(in.beside(lines[i], label.Size))
		placer.Take(best)
		label.Write(p, c, style, centre(best.Rectangle), canvas.Center)
	}
}

// edge returns the line of an edge between the rims of its nodes. Opposite edges run side by side.
func (in *inset) edge(e graph.Edge, centres []vg.Point) straight {
	line := straight{centres[e.From], centres[e.To]}
	if slices.ContainsFunc(in.graph.Edges, func(o graph.Edge) bool { return o.From == e.To && o.To == e.From }) {
		aside := line.normal().Scale(in.radius / 2)
		line = straight{line.from.Add(aside), line.to.Add(aside)}
	}
	rim := (in.radius + 1) / line.length()
	return straight{line.at(rim), line.at(1 - rim)}
}

// beside returns the spots for a label along both sides of a line.
func (in *inset) beside(line straight, size vg.Point) (spots []chart.Spot) {
	normal := line.normal()
	for _, share := range []vg.Length{0.5, 0.35, 0.65, 0.2, 0.8} {
		for _, side := range []vg.Length{1, -1} {
			at := line.at(share).Add(normal.Scale(side * (extent(size, normal) + 1)))
			spots = append(spots, chart.Spot{Rectangle: centredAt(at, size)})
		}
	}
	return spots
}
