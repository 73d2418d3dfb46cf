package plots_test

import (
	"bytes"
	"context"
	"fmt"
	"testing"

	"fence/data"
	"fence/fencekit/graph"
	"fence/fencekit/protocol"
	"fence/fencekit/snapshot"
	"fence/fencekit/termination"
	"fence/plots"
)

func init() {
	gallery = append(gallery, drawn{"graph", examGraph}, drawn{"graph-trees", activationTrees}, drawn{"lanes-snapshot", cutOfASnapshot})
}

func examGraph() (*plots.Figure, error) {
	x, err := snapshot.ReadExercise(bytes.NewReader(data.Exam), "exam")
	if err != nil {
		return nil, err
	}
	return plots.Graph(x.Graph())
}

func activationTrees() (*plots.Figure, error) {
	run, err := termination.Family.Run(context.Background(), "dijkstra-scholten", protocol.Setting{N: 7, Seed: 1})
	if err != nil {
		return nil, err
	}
	return plots.Graph(termination.Trees(run.Log)[1:4]...)
}

func cutOfASnapshot() (*plots.Figure, error) {
	run, err := snapshot.Family.Run(context.Background(), "chandy-lamport", protocol.Setting{N: 3, Seed: 1}.With("transfers", "1"))
	if err != nil {
		return nil, err
	}
	lanes, err := plots.NewLanes(snapshot.Family.Drawn(run.Log))
	if err != nil {
		return nil, err
	}
	return lanes.Figure()
}

func ExampleGraph() {
	g := graph.Of("A", "B")
	g.Edges = []graph.Edge{{From: 0, To: 1, Label: "5, 3"}, {From: 1, To: 0}}
	figure, _ := plots.Graph(g)
	fmt.Println(figure.Alt)
	// Output: The graph has 2 nodes, named “A” and “B”. An arrow leads from “A” to “B”, with the label “5, 3”. An arrow leads from “B” to “A”.
}

func TestGraphsThatCannotBeDrawn(t *testing.T) {
	loose := graph.Of("A")
	loose.Add(0, 1)
	for want, g := range map[string]*graph.Graph{"no nodes": graph.Of(),
		"at most 26": graph.Of(make([]string, 27)...), "from 0 to 1": loose} {
		_, err := plots.Graph(g)
		mustFail(t, err, want)
	}
}
