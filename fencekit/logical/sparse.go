package logical

import (
	"slices"
	"sort"
	"strconv"
	"strings"
)

// Pair is one component of a Sparse: how many events of participant ID are known.
type Pair struct {
	ID      int
	Counter uint64
}

// Sparse is a vector stamp that holds only the components that are not 0, by participant. It cannot be changed: every
// operation gives another. The zero value knows of nothing. Participants need not be known beforehand, and what the
// stamp takes is 16 bytes for each that was heard of, where a Vector takes 8 for each there is.
type Sparse struct{ pairs []Pair } // ascending by ID, counters above 0

// NewSparse returns the stamp of the given components, in any order; of several of one participant the greatest
// counts, and a counter of 0 is that of a participant that is absent.
func NewSparse(pairs ...Pair) Sparse {
	var s Sparse
	for _, p := range pairs {
		s = s.with(p.ID, max(p.Counter, s.Get(p.ID)))
	}
	return s
}

// Pairs returns the components that are not 0, ascending by participant.
func (s Sparse) Pairs() []Pair { return slices.Clone(s.pairs) }

// Len returns how many components are not 0.
func (s Sparse) Len() int { return len(s.pairs) }

// find returns where the component of a participant is or would be.
func (s Sparse) find(id int) int {
	return sort.Search(len(s.pairs), func(i int) bool { return s.pairs[i].ID >= id })
}

// Get returns the component of a participant, 0 if it is absent.
func (s Sparse) Get(id int) uint64 {
	if i := s.find(id); i < len(s.pairs) && s.pairs[i].ID == id {
		return s.pairs[i].Counter
	}
	return 0
}

// Tick returns the stamp with one more event of a participant.
func (s Sparse) Tick(id int) Sparse { return s.with(id, s.Get(id)+1) }

// with returns the stamp with another component of a participant.
func (s Sparse) with(id int, counter uint64) Sparse {
	if counter == 0 {
		return s
	}
	i := s.find(id)
	pairs := make([]Pair, 0, len(s.pairs)+1)
	pairs = append(append(pairs, s.pairs[:i]...), Pair{id, counter})
	if i < len(s.pairs) && s.pairs[i].ID == id {
		i++
	}
	return Sparse{append(pairs, s.pairs[i:]...)}
}

// Join returns the stamp that knows what either of the two knows: the greater of each two components.
func (s Sparse) Join(t Sparse) Sparse {
	pairs := make([]Pair, 0, len(s.pairs)+len(t.pairs))
	a, b := s.pairs, t.pairs
	for len(a) > 0 && len(b) > 0 {
		switch {
		case a[0].ID < b[0].ID:
			pairs, a = append(pairs, a[0]), a[1:]
		case b[0].ID < a[0].ID:
			pairs, b = append(pairs, b[0]), b[1:]
		default:
			pairs = append(pairs, Pair{a[0].ID, max(a[0].Counter, b[0].Counter)})
			a, b = a[1:], b[1:]
		}
	}
	return Sparse{append(append(pairs, a...), b...)}
}

// Receive returns the stamp of the receipt, by participant id, of a message that carries sent: the join, and one more
// event of the participant.
func (s Sparse) Receive(id int, sent Sparse) Sparse { return s.Join(sent).Tick(id) }

// atMost reports whether every component of s is at most that of t.
func (s Sparse) atMost(t Sparse) bool {
	return !slices.ContainsFunc(s.pairs, func(p Pair) bool { return p.Counter > t.Get(p.ID) })
}

// HappenedBefore reports whether every component of s is at most that of t, and one is smaller.
func (s Sparse) HappenedBefore(t Sparse) bool { return s.atMost(t) && !t.atMost(s) }

// Concurrent reports whether each of the two has a component that is greater than the other's.
func (s Sparse) Concurrent(t Sparse) bool { return !s.atMost(t) && !t.atMost(s) }

// Equal reports whether the two have the same components.
func (s Sparse) Equal(t Sparse) bool { return slices.Equal(s.pairs, t.pairs) }

// String returns the components as participant:counter in braces: {0:2,2:1}.
func (s Sparse) String() string { return s.Named(nil) }

// Named returns the components with the names of their participants, by index: {P1:2,P3:1}. A participant beyond the
// names is shown by its number.
func (s Sparse) Named(names []string) string {
	parts := make([]string, len(s.pairs))
	for i, p := range s.pairs {
		name := strconv.Itoa(p.ID)
		if p.ID >= 0 && p.ID < len(names) {
			name = names[p.ID]
		}
		parts[i] = name + ":" + strconv.FormatUint(p.Counter, 10)
	}
	return "{" + strings.Join(parts, ",") + "}"
}

// Vector returns the stamp as a vector of that many components, without those of participants that it has no place for.
func (s Sparse) Vector(width int) Vector {
	v := make(Vector, width)
	for _, p := range s.pairs {
		if p.ID >= 0 && p.ID < width {
			v[p.ID] = p.Counter
		}
	}
	return v
}
