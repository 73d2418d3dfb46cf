// Package graph represents the directed graphs that protocols run on or that are derived from logs, such as channel
// topologies, activation trees and lattices of cuts. Create a [Graph] with [Of]. It includes the labels and captions
// that plots.Graph needs to draw it.
//
// This is not a library of graph algorithms. gonum has one, but it stores edges in maps, whose order would differ from
// run to run.
package graph

import (
	"fmt"
	"slices"
)

// Graph is a directed graph. Nodes are known by their places in Nodes.
type Graph struct {
	Nodes []Node
	Edges []Edge
	// Title says what it shows, and Caption what its words and marks mean.
	Title, Caption string
	// Layered says that edges lead from one layer to the next, as in a tree.
	Layered bool
}

// Node is a node with a note, such as its state. A marked one stands out.
type Node struct {
	Name, Note string
	Marked     bool
}

// Edge leads from one node to another. A marked one stands out.
type Edge struct {
	From, To int
	Label    string
	Marked   bool
}

// Of returns a graph without edges.
func Of(names ...string) *Graph {
	g := &Graph{}
	for _, name := range names {
		g.Nodes = append(g.Nodes, Node{Name: name})
	}
	return g
}

// Add adds an edge.
func (g *Graph) Add(from, to int) { g.Edges = append(g.Edges, Edge{From: from, To: to}) }

// Name returns the name of an edge: A→B.
func (g *Graph) Name(e Edge) string { return g.Nodes[e.From].Name + "→" + g.Nodes[e.To].Name }

// Successors returns for each node where its edges lead, in the order of Edges.
func (g *Graph) Successors() [][]int {
	next := make([][]int, len(g.Nodes))
	for _, e := range g.Edges {
		next[e.From] = append(next[e.From], e.To)
	}
	return next
}

// Reversed returns the same nodes with every edge turned round.
func (g *Graph) Reversed() *Graph {
	r := &Graph{Nodes: g.Nodes}
	for _, e := range g.Edges {
		r.Add(e.To, e.From)
	}
	return r
}

// Search goes through the graph breadth first. It returns for each node how many edges lead to it from the nearest root, and the node
// before it on that path. Both are -1 for a node that is out of reach; a root is its own parent.
func (g *Graph) Search(roots ...int) (depth, parent []int) {
	depth, parent = slices.Repeat([]int{-1}, len(g.Nodes)), slices.Repeat([]int{-1}, len(g.Nodes))
	for _, root := range roots {
		depth[root], parent[root] = 0, root
	}
	next := g.Successors()
	for queue := slices.Clone(roots); len(queue) > 0; queue = queue[1:] {
		for _, to := range next[queue[0]] {
			if depth[to] < 0 {
				depth[to], parent[to], queue = depth[queue[0]]+1, queue[0], append(queue, to)
			}
		}
	}
	return depth, parent
}

// CheckReachable returns an error that names a node to which no path leads from the first one.
func (g *Graph) CheckReachable() error {
	depth, _ := g.Search(0)
	if far := slices.Index(depth, -1); far >= 0 {
		return fmt.Errorf("%s cannot be reached from %s", g.Nodes[far].Name, g.Nodes[0].Name)
	}
	return nil
}

// CheckStronglyConnected returns an error that names two nodes without a path from one to the other.
func (g *Graph) CheckStronglyConnected() error {
	err := g.CheckReachable()
	depth, _ := g.Reversed().Search(0)
	if far := slices.Index(depth, -1); err == nil && far >= 0 {
		err = fmt.Errorf("%s cannot be reached from %s", g.Nodes[0].Name, g.Nodes[far].Name)
	}
	if err != nil {
		return fmt.Errorf("%w: the graph must be strongly connected", err)
	}
	return nil
}
