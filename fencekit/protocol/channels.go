package protocol

import (
	"fmt"
	"math"
	"strings"

	"fence/fencekit/dist"
	"fence/fencekit/graph"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// DensityKnob and GraphKnob are the knobs of a family whose processes communicate over a graph of channels. See
// [Setting.Channels].
var (
	DensityKnob = Knob{Name: "density", Label: "density", Default: "0.5",
		Meaning: "the share of all possible channels that a random graph has; it always has at least a ring"}
	GraphKnob = Knob{Name: "graph", Label: "graph", Default: "random",
		Meaning: "the channel topology: random, ring, complete, or a list of channels such as P1>P2,P2>P1"}
)

// maxChannels is the largest number of channels in a generated graph.
const maxChannels = 100_000

// Channels returns the graph of channels that is specified by the graph and density knobs.
func (s Setting) Channels() (*graph.Graph, error) {
	if s.N < 2 {
		return nil, fmt.Errorf("n = %d: must be 2 or more", s.N)
	}
	if s.Float("density") > 1 {
		return nil, usererr.Parameter("density").Errorf("%s: must be 1 at most", s.Text("density"))
	}
	g := graph.Of(sliceutil.Map(sliceutil.UpTo(s.N), Name)...)
	if density, drawn := map[string]float64{"ring": 0, "complete": 1, "random": s.Float("density")}[s.Text("graph")]; drawn {
		channels, stream := int(math.Round(density*float64(s.N*(s.N-1)))), dist.NewStream(s.Seed, "graph")
		if channels > maxChannels {
			return nil, fmt.Errorf("n = %d at density %v makes %d channels: must be %d at most", s.N, density, channels, maxChannels)
		}
		g.Connect(channels, stream.Uint64n)
		return g, nil
	}
	has := map[graph.Edge]bool{}
	for text := range strings.SplitSeq(s.Text("graph"), ",") {
		e, err := g.ParseEdge(text)
		if err != nil {
			return nil, fmt.Errorf("graph: %w; a graph is random, ring, complete, or channels among P1 to P%d", err, s.N)
		}
		if has[e] {
			return nil, fmt.Errorf("graph: %s is listed twice: must be listed once", g.Name(e))
		}
		has[e], g.Edges = true, append(g.Edges, e)
	}
	return g, nil
}

// Neighbours returns, for each node, the destinations of its outgoing channels.
func Neighbours(g *graph.Graph) [][]sim.NodeID {
	return sliceutil.Map(g.Successors(), func(next []int) []sim.NodeID {
		return sliceutil.Map(next, func(i int) sim.NodeID { return sim.NodeID(i) })
	})
}

// Control is a field for the send event of a control message. An algorithm uses such a message to observe a
// computation; it is not part of the computation itself.
var Control = trace.S("control", "1")

// IsControl reports whether e sends a control message: one that has the [Control] field, or the type marker or barrier.
func IsControl(e trace.Event) bool {
	kind := e.First("type")
	return e.Kind == trace.KindSend && (e.First(Control.Key) == Control.Value || kind == "marker" || kind == "barrier")
}
