package election

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/dist"
	"fence/fencekit/protocol"
	"fence/fencekit/sim"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// ringOf returns the members in the order of the ring that the knob says.
func ringOf(s protocol.Setting) ([]sim.NodeID, error) {
	order := sliceutil.Map(sliceutil.UpTo(s.N), func(i int) sim.NodeID { return sim.NodeID(i) })
	text := s.Text("ring")
	switch text {
	case "":
		return order, nil
	case "random":
		r := dist.NewStream(s.Seed, "ring")
		for i := len(order) - 1; i > 0; i-- {
			j := r.Uint64n(uint64(i + 1))
			order[i], order[j] = order[j], order[i]
		}
		return order, nil
	}
	names := strings.Split(text, ",")
	for i, name := range names {
		var id int
		if _, err := fmt.Sscanf(name, "P%d", &id); err != nil || id < 1 || id > s.N || name != fmt.Sprintf("P%d", id) {
			return nil, usererr.Parameter("ring").Errorf("%q: position %d: %q: must be one of P1 to P%d",
				text, i+1, name, s.N)
		}
		if first := slices.Index(names[:i], name); first >= 0 {
			return nil, usererr.Parameter("ring").Errorf(
				"%q: position %d: %s is already at position %d: ids must be unique", text, i+1, name, first+1)
		}
		order[i] = sim.NodeID(id - 1)
	}
	if len(names) < s.N {
		return nil, usererr.Parameter("ring").Errorf("%q: lists %d of %d processes: must list each exactly once",
			text, len(names), s.N)
	}
	return order, nil
}

// after returns the successors of a process on the ring, itself last.
func after(ring []sim.NodeID, id sim.NodeID) []sim.NodeID {
	at := slices.Index(ring, id) + 1
	return append(slices.Clone(ring[at:]), ring[:at]...)
}
