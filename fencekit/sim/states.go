package sim

// states keeps what is known of the states that were seen, by their digests. There are millions, and time goes into
// waiting for memory. So they stand in the order in which they were seen, where those that are met again are mostly near
// the end, and the open table that leads to them is small.
type states struct {
	slots  []slot // a power of two
	blocks []*[block]visited
	n      uint32
}

// block is how many states get their room at once, so that none is ever moved.
const block = 1024

// slot leads to a state.
type slot struct {
	part uint32 // of its digest, which needs no further hashing
	nth  uint32 // from 1; 0 if the slot is empty
}

// find returns what is kept of a state, or nil.
func (s *states) find(is digest) *visited {
	if s.n == 0 {
		return nil
	}
	part, last := uint32(is.a), uint32(len(s.slots)-1)
	for at := part & last; s.slots[at].nth > 0; at = (at + 1) & last {
		if o := s.slots[at]; o.part == part && s.nth(o.nth).is == is {
			return s.nth(o.nth)
		}
	}
	return nil
}

// add returns the place of a new state.
func (s *states) add(is digest) *visited {
	if 4*int64(s.n) >= 3*int64(len(s.slots)) {
		old := s.slots
		s.slots = make([]slot, max(block, 2*len(old)))
		for _, o := range old {
			if o.nth > 0 {
				s.put(o)
			}
		}
	}
	if s.n%block == 0 {
		s.blocks = append(s.blocks, new([block]visited))
	}
	s.n++
	s.put(slot{uint32(is.a), s.n})
	v := s.nth(s.n)
	v.is = is
	return v
}

func (s *states) nth(n uint32) *visited { return &s.blocks[(n-1)/block][(n-1)%block] }

// put fills the first empty slot from where find begins to look.
func (s *states) put(o slot) {
	last := uint32(len(s.slots) - 1)
	at := o.part & last
	for s.slots[at].nth > 0 {
		at = (at + 1) & last
	}
	s.slots[at] = o
}
