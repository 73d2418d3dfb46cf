package plots

import (
	"errors"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"fence/fencekit/graph"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
	"fence/plots/internal/canvas"
	"fence/plots/internal/scene"
)

// The largest graph that can be read on a page.
const (
	mostOnCircle = 26
	mostInLayer  = 16
	mostLayers   = 60
)

// Graph draws a directed graph with its nodes on a circle, or from top to bottom if it is layered. Several become panels of one figure.
// A graph without nodes, or with more than a page holds, is an error.
func Graph(graphs ...*graph.Graph) (*Figure, error) {
	var figures []*Figure
	columns, width := min(3, len(graphs)), vg.Length(0)
	for _, g := range graphs {
		b, err := newGraphBody(g)
		if err != nil {
			return nil, pkg.Errorf("graph: %w", err)
		}
		f := newFigure(b)
		f.Title, f.Caption, f.Alt = canvas.Literal(g.Title), canvas.Literal(g.Caption), graphAlt(g)
		figures, width = append(figures, f), max(width, b.width(f.withKey(false).renderer()))
	}
	columns = max(1, min(columns, int(DoubleColumn/max(width, 1))))
	f, err := Panels(columns, figures...)
	if err != nil {
		return nil, err
	}
	if len(figures) == 1 {
		f = figures[0]
	}
	// The captions are the key to the marks.
	f.notes = sliceutil.Distinct(sliceutil.Map(figures, func(panel *Figure) string { return panel.Caption }))
	f.Width = 0 // the theme's, if the graphs fit into a column
	if width *= vg.Length(columns); width > SingleColumn {
		f.widen(max(width, DoubleColumn))
	}
	return f, nil
}

func graphAlt(g *graph.Graph) string {
	const mostNamed = 30
	if len(g.Edges) > mostNamed {
		return fmt.Sprintf("The graph has %d nodes and %d arrows.", len(g.Nodes), len(g.Edges))
	}
	names := sliceutil.Map(g.Nodes, func(n graph.Node) string { return "“" + n.Name + "”" })
	parts := []string{"The graph has " + counted(len(names), "node") + ", named " + textutil.Join(names, "and")}
	for i, n := range g.Nodes {
		if n.Note != "" {
			parts = append(parts, "Node "+names[i]+" has the note “"+n.Note+"”")
		}
	}
	for _, e := range g.Edges {
		text := "An arrow leads from " + names[e.From] + " to " + names[e.To]
		if e.Label != "" {
			text += ", with the label “" + e.Label + "”"
		}
		parts = append(parts, text)
	}
	if len(g.Edges) == 0 {
		parts = append(parts, "There are no arrows")
	}
	return sentences(parts...)
}

// graphBody is a graph with the order of its nodes.
type graphBody struct {
	nodes  []graph.Node
	edges  []graph.Edge
	layers [][]int // nil on a circle
	widest int     // nodes in a layer
}

func newGraphBody(g *graph.Graph) (*graphBody, error) {
	if g == nil || len(g.Nodes) == 0 {
		return nil, errors.New("there are no nodes to draw")
	}
	b := &graphBody{}
	for _, n := range g.Nodes {
		b.nodes = append(b.nodes, graph.Node{Name: n.Name, Note: canvas.Clip(n.Note, scene.LongestID),
			Marked: n.Marked})
	}
	for _, e := range g.Edges {
		if min(e.From, e.To) < 0 || max(e.From, e.To) >= len(g.Nodes) || e.From == e.To {
			return nil, fmt.Errorf("an edge leads from %d to %d: must connect two of the %d nodes", e.From, e.To, len(g.Nodes))
		}
		b.edges = append(b.edges, e)
	}
	if g.Layered {
		b.layer(g)
	}
	switch {
	case b.layers == nil && len(g.Nodes) > mostOnCircle:
		return nil, fmt.Errorf("%d nodes: at most %d can be drawn", len(g.Nodes), mostOnCircle)
	case b.widest > mostInLayer || len(b.layers) > mostLayers:
		return nil, fmt.Errorf("%d layers of up to %d nodes: at most %d layers of %d nodes can be drawn",
			len(b.layers), b.widest, mostLayers, mostInLayer)
	}
	return b, nil
}

// layer puts each node below its parent, and siblings side by side. A graph with a cycle that no root leads to stays on a circle.
func (b *graphBody) layer(g *graph.Graph) {
	before, next := g.Reversed().Successors(), g.Successors()
	layer := sliceutil.Where(sliceutil.UpTo(len(g.Nodes)), func(i int) bool { return before[i] == nil })
	_, parent := g.Search(layer...)
	if slices.Contains(parent, -1) {
		return
	}
	for layer != nil {
		b.layers, b.widest = append(b.layers, layer), max(b.widest, len(layer))
		var below []int
		for _, from := range layer {
			below = append(below, sliceutil.Where(next[from], func(to int) bool { return parent[to] == from })...)
		}
		layer = below
	}
}

// radii returns those of the ellipse that has room for the words of any node.
func (b *graphBody) radii(p *canvas.Renderer) (r vg.Point) {
	style := p.Bold(p.TickSize, p.Ink)
	for _, n := range b.nodes {
		if r.Y = max(r.Y, p.TickSize); n.Note != "" {
			r.Y = 1.6 * p.TickSize
		}
		r.X = max(r.X, 0.55*max(style.Width(p.ShortName(n.Name, scene.LongestLabel)), style.Width(n.Note))+0.4*r.Y, r.Y)
	}
	return r
}

// width returns what the graph needs.
func (b *graphBody) width(p *canvas.Renderer) vg.Length {
	if b.layers != nil {
		return max(2.3*b.radii(p).X*vg.Length(b.widest)+2*p.Margin(), 9*p.LabelSize)
	}
	return b.radii(p).X * vg.Length(3+1.4*float64(max(6, len(b.nodes))))
}

func (b *graphBody) Height(p *canvas.Renderer, width vg.Length) vg.Length {
	if r := b.radii(p); b.layers != nil || len(b.nodes) < 3 {
		return 3.8 * r.Y * vg.Length(max(1, len(b.layers)))
	}
	return min(0.9*width, 5*p.TickSize*vg.Length(len(b.nodes)))
}

// places returns the centres of the nodes.
func (b *graphBody) places(c draw.Canvas, r vg.Point) []vg.Point {
	at, size, middle := make([]vg.Point, len(b.nodes)), c.Size(), c.Center()
	if b.layers == nil {
		for i := range at {
			sin, cos := math.Sincos(2 * math.Pi * float64(i) / float64(len(at)))
			at[i] = middle.Add(vg.Point{X: -vg.Length(cos) * (min(size.X/2, size.Y+4*r.X) - r.X), Y: vg.Length(sin) * (size.Y/2 - r.Y)})
		}
		return at
	}
	step := vg.Point{X: min(size.X/vg.Length(b.widest), 4*r.X), Y: min(size.Y/vg.Length(len(b.layers)), 3.8*r.Y)}
	for y, layer := range b.layers {
		for x, i := range layer {
			at[i] = vg.Point{X: middle.X + step.X*(vg.Length(x)-vg.Length(len(layer)-1)/2), Y: c.Max.Y - step.Y*(vg.Length(y)+0.5)}
		}
	}
	return at
}
