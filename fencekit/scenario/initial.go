package scenario

import (
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"fence/fencekit/trace"
	"fence/internal/textutil"
)

// maxInitial is the largest initial value of a logical clock.
const maxInitial = 1<<32 - 1

// readInitialClocks reads the logical clocks that a node has before its first step.
func (n *node) readInitialClocks(r *reader, t *table) {
	n.lamport = t.whole("lamport", 0, 0, maxInitial)
	if !t.has("vector") {
		return
	}
	written := r.seen(t.get("vector"))
	components := written.Value // as in a quoted "(7, 2)"
	if written.Kind == yaml.SequenceNode {
		for _, item := range r.list(written, "vector", "components", maxNodes) {
			components += "," + r.seen(item).Value
		}
	}
	v, err := parseVector(strings.TrimPrefix(components, ","))
	if err != nil || len(v) == 0 || slices.Max(v) > maxInitial {
		t.bad("vector", "must be a list of whole numbers up to %d, as in [7, 2, 0]", maxInitial)
		return
	}
	n.vector = v
}

// checkInitialVectors reports initial vectors that do not have one component for each sequential process.
func (s *Scenario) checkInitialVectors(r *reader) {
	threaded := slices.ContainsFunc(s.nodes, func(n node) bool { return len(n.threads) > 0 && n.threads[0].name != "" })
	for _, n := range s.nodes {
		switch {
		case n.vector == nil:
		case threaded:
			r.bad(n.line, "vector", "cannot be given in a scenario with threads; must be left out")
		case len(n.vector) != len(s.nodes):
			r.bad(n.line, "vector", "%v must have a component for each process: %s", n.vector,
				textutil.Few(s.Nodes(), mostListed, ""))
		}
	}
}

// noteInitialClocks begins a log with the notes from which package logical reads the initial clocks.
func (s *Scenario) noteInitialClocks(l *trace.Log) {
	for _, n := range s.nodes {
		var fields []trace.Field
		if n.lamport > 0 {
			fields = append(fields, trace.S("initial-lamport", strconv.FormatUint(n.lamport, 10)))
		}
		if n.vector != nil {
			fields = append(fields, trace.S("initial-vector", n.vector.String()))
		}
		if fields != nil {
			l.Add(0, n.name, trace.KindNote, fields...).Clock = n.clock.Offset
		}
	}
}
