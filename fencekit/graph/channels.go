package graph

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"fence/internal/lazyregexp"
)

var arrow = lazyregexp.New(`-*>|→`)

// Find returns the place of the node with a name, or -1.
func (g *Graph) Find(name string) int {
	return slices.IndexFunc(g.Nodes, func(n Node) bool { return n.Name == name })
}

// ParseEdge reads A>B, A->B or A→B as an edge between two different nodes.
func (g *Graph) ParseEdge(text string) (Edge, error) {
	names := arrow.Split(text, -1)
	if len(names) != 2 {
		return Edge{}, fmt.Errorf("%.40q is not a channel: must be written FROM->TO", text)
	}
	var ends [2]int
	for i, name := range names {
		if ends[i] = g.Find(strings.TrimSpace(name)); ends[i] < 0 {
			return Edge{}, fmt.Errorf("%.40q is not a channel: there is no process %.40q",
				text, strings.TrimSpace(name))
		}
	}
	if ends[0] == ends[1] {
		return Edge{}, fmt.Errorf("%.40q is not a channel: must connect two different processes", text)
	}
	return Edge{From: ends[0], To: ends[1]}, nil
}

// Connect gives a graph of two nodes or more a ring, which makes it strongly connected, and random edges until it has the number asked
// for or is complete. The function draws a number below n.
func (g *Graph) Connect(edges int, below func(n uint64) uint64) {
	n, has := len(g.Nodes), map[[2]int]bool{}
	for i := range n {
		g.Add(i, (i+1)%n)
	}
	for len(g.Edges) < min(edges, n*(n-1)) {
		from := int(below(uint64(n)))
		to := (from + 2 + int(below(uint64(n-2)))) % n
		if !has[[2]int{from, to}] {
			has[[2]int{from, to}] = true
			g.Add(from, to)
		}
	}
	slices.SortFunc(g.Edges, func(a, b Edge) int { return cmp.Or(a.From-b.From, a.To-b.To) })
}
