package snapshot

import (
	"fmt"
	"strings"

	"fence/fencekit/dist"
	"fence/fencekit/graph"
)

// Generate draws an exercise of 3 to 8 nodes, about half of which have saved, with or without a spurious token.
func Generate(seed uint64, nodes int, spurious bool) (*Exercise, error) {
	const names = "ABCDEFGH"
	if nodes < 3 || nodes > len(names) {
		return nil, pkg.Errorf("exercise: n = %d: must be from 3 to %d", nodes, len(names))
	}
	stream := dist.NewStream(seed, "exercise")
	below := func(n int) int { return int(stream.Uint64n(uint64(n))) }
	oneOf := func(all []int) int { return all[below(len(all))] }
	x := &Exercise{title: fmt.Sprintf("Snapshot exercise %d", seed), net: graph.Of(strings.Split(names[:nodes], "")...), saved: make([]bool, nodes)}
	x.net.Connect(nodes+(nodes+2)/2, stream.Uint64n)
	for range nodes {
		x.states = append(x.states, below(10))
	}
	for range x.net.Edges {
		x.queues = append(x.queues, queue{values: []int{1 + below(9), 1 + below(9)}[:min(2, below(4))], token: noToken})
	}
	putToken := func(c int) { x.queues[c].token = below(len(x.queues[c].values) + 1) }
	save := func(node int) {
		x.saved[node] = true
		for _, c := range x.channels(func(c int) bool { return x.net.Edges[c].From == node }) {
			putToken(c)
		}
	}
	save(x.initiator)
	for range nodes/2 - 1 {
		arrives := oneOf(x.channels(func(c int) bool { return x.queues[c].token != noToken && !x.saved[x.net.Edges[c].To] }))
		x.queues[arrives].token = noToken
		save(x.net.Edges[arrives].To)
	}
	if spurious {
		putToken(oneOf(x.channels(func(c int) bool { return !x.saved[x.net.Edges[c].From] })))
	}
	return x, nil
}
