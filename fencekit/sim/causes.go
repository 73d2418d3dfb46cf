package sim

import (
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/trace"
)

// What happened before what, in an exploration with [Space.Causes]. A node's know says, by node, how many of its records the node can
// know of: they happened before whatever it does next. A message carries what its sender knew. These lists are shared with the
// worlds that an execution branches into, so that a change makes a new one.

// place names a record, and those of other nodes that happened before it.
func (f *freeWorld) place(w *world, of NodeID) []trace.Field {
	s := &f.nodes[of]
	if s.know == nil {
		return nil
	}
	s.know = slices.Clone(s.know)
	s.know[of]++
	var after []string
	for i, n := range s.know {
		if n > 0 && NodeID(i) != of {
			after = append(after, fmt.Sprintf("%s#%d", w.nodes[i].name, n))
		}
	}
	fields := []trace.Field{trace.S("id", fmt.Sprintf("%s#%d", w.nodes[of].name, s.know[of]))}
	if after != nil {
		fields = append(fields, trace.S("after", strings.Join(after, ",")))
	}
	return fields
}

// learn takes what the sender of a message knew.
func (s *seenNode) learn(know []int) {
	if know == nil {
		return
	}
	s.know = slices.Clone(s.know)
	for i, n := range know {
		s.know[i] = max(s.know[i], n)
	}
}

// identify fills in the digest of a message, its link, and what its receiver learns by it.
func (p *mail) identify() error {
	is, err := digestOf(p.message)
	m := mixer{d: is}
	m.add(uint64(p.from)<<32 | uint64(p.to))
	for _, n := range p.know {
		m.add(uint64(n))
	}
	p.is = m.d
	return err
}
