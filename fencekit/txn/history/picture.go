package history

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/graph"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// maxDrawn is how many transactions a picture can show with readable labels.
const maxDrawn = 12

// Graphs returns the conflict graph of a log with its cycle marked, or nil if nothing was committed. Of a large history it has
// only the cycle, or the first transactions of the serial order.
func Graphs(l *trace.Log) []*graph.Graph { return Of(l).Conflicts().Graphs() }

// Graphs is the function of that name for a conflict graph.
func (c *Conflicts) Graphs() []*graph.Graph {
	shown := c.committed()
	if shown == nil || len(c.Ops) == 0 {
		return nil
	}
	g := &graph.Graph{Title: "The conflict graph has no cycle", Caption: "An arrow from A to B means that B must " +
		"come after A. A label gives the kind of conflict, then the name of the item. For an item named x3, “wr x3” " +
		"means that B read A's write of x3. “ww x3” means that B overwrote that write. " +
		"“rw x3” means that B overwrote a value that A read."}
	switch v, _ := c.Verdict(); {
	case v.Outcome == audit.Unknown:
		g.Title = "The conflict graph gives no verdict: " + v.Sentence
	case v.Outcome == audit.Violated && c.Cycle == nil:
		g.Title = "There is no cycle, but the history is not serialisable: " + v.Sentence
	case c.Cycle != nil:
		g.Title = "The conflict graph has a cycle, so the history is not serialisable"
	}
	if all := len(shown); all > maxDrawn {
		if shown = c.cycleTxns(); shown == nil {
			shown = c.Order[:maxDrawn]
		}
		g.Title += fmt.Sprintf(" (%d of %d transactions)", len(shown), all)
	}
	node := slices.Repeat([]int{-1}, len(c.Txns))
	for k, t := range shown {
		node[t], g.Nodes = k, append(g.Nodes, graph.Node{Name: c.Txns[t].Name})
	}
	labels := map[[2]int][]string{}
	for k, e := range slices.Concat(c.Cycle, c.Edges) {
		from, to := c.Between(e)
		if from, to = node[from], node[to]; from < 0 || to < 0 {
			continue
		}
		pair, marked := [2]int{from, to}, k < len(c.Cycle)
		if labels[pair] == nil {
			g.Edges = append(g.Edges, graph.Edge{From: from, To: to, Marked: marked})
		}
		labels[pair], g.Nodes[from].Marked = append(labels[pair], c.Label(e)), g.Nodes[from].Marked || marked
	}
	for k, e := range g.Edges {
		g.Edges[k].Label = first(sliceutil.Distinct(labels[[2]int{e.From, e.To}]), 2, ", ")
	}
	return []*graph.Graph{g}
}

func (c *Conflicts) cycleTxns() []int {
	return sliceutil.Map(c.Cycle, func(e Conflict) int { return c.Ops[e.First].Txn })
}

// first joins the first n words, and marks that there are more.
func first(words []string, n int, separator string) string {
	if len(words) > n {
		words = append(words[:n:n], "…")
	}
	return strings.Join(words, separator)
}
