package snapshot

import (
	"slices"

	"fence/internal/sliceutil"
)

// maxOutcomes is how many outcomes an exercise may have.
const maxOutcomes = 10_000

// Outcome is one way in which the snapshot of an exercise ends.
type Outcome struct {
	Saved    []int   // by node
	Recorded [][]int // by channel
}

// Solution has every outcome of an exercise.
type Solution struct {
	// Outcomes begin with the one that model answers give: where a token races messages on another channel, the token wins.
	Outcomes []Outcome
	x        *Exercise
	races    []int // channels whose messages lose such a race in the first outcome, and win it in another
}

// solver finds outcomes without going through the orders of arrival, of which there are far more.
//
// Nodes send no further numbers, so an outcome is fixed by how many each node takes from each channel before it saves. A first token
// arrives only on a channel from which all were taken. A choice is therefore possible exactly if tokens reach every node over such channels.
type solver struct {
	*Exercise
	roots []int // nodes that have saved
	pace  []int // by node, the slowness of the channels that are delivering when it saves
	taken []int // by channel
	free  []int // channels for which that is a choice
	found [][]int
}

// Solve finds every outcome. Spurious tokens are left out.
func (x *Exercise) Solve() (*Solution, error) {
	s := newSolver(x)
	usual := s.tokensFirst()
	if s.choose(s.free); len(s.found) > maxOutcomes {
		return nil, pkg.Errorf("the exercise has more than %d outcomes: use fewer messages, "+
			"or set speeds that decide the races", maxOutcomes)
	}
	others := slices.DeleteFunc(s.found, func(taken []int) bool { return slices.Equal(taken, usual) })
	races := sliceutil.Where(s.free, func(c int) bool { return usual[c] == 0 })
	return &Solution{sliceutil.Map(slices.Insert(others, 0, usual), x.outcome), x, races}, nil
}

func newSolver(x *Exercise) *solver {
	s := &solver{Exercise: x, pace: make([]int, len(x.saved)), taken: make([]int, len(x.queues))}
	s.roots = sliceutil.Where(sliceutil.UpTo(len(x.saved)), func(node int) bool { return x.saved[node] })
	for slowness := 2; slowness >= -2; slowness-- {
		depth, _ := x.over(func(c int) bool { return x.queues[c].slowness <= slowness }).Search(s.roots...)
		for node := range depth {
			if depth[node] >= 0 {
				s.pace[node] = slowness
			}
		}
	}
	for c, e := range x.net.Edges { // a faster channel is empty by then, and a slower one has not begun
		if !x.saved[e.To] && x.queues[c].slowness <= s.pace[e.To] {
			s.taken[c] = len(x.ahead(c))
		}
		if s.taken[c] > 0 && x.queues[c].slowness == s.pace[e.To] {
			s.free = append(s.free, c)
		}
	}
	return s
}

// firstTokens returns for each node a node that its first token can come from, or -1.
func (s *solver) firstTokens() []int {
	_, parent := s.over(func(c int) bool {
		e := s.net.Edges[c]
		return s.taken[c] == len(s.ahead(c)) && max(s.queues[c].slowness, s.pace[e.From]) <= s.pace[e.To]
	}).Search(s.roots...)
	return parent
}

// tokensFirst lets tokens take a shortest path and win every race.
func (s *solver) tokensFirst() []int {
	parent, taken := s.firstTokens(), slices.Clone(s.taken)
	for _, c := range s.free {
		if e := s.net.Edges[c]; parent[e.To] != e.From {
			taken[c] = 0
		}
	}
	return taken
}

// choose tries every number for each channel. Those not yet chosen count as emptied, so that every branch ends in an outcome.
func (s *solver) choose(free []int) {
	if len(free) == 0 {
		s.found = append(s.found, slices.Clone(s.taken))
		return
	}
	c := free[0]
	all, least := s.taken[c], 0
	if s.taken[c] = 0; slices.Contains(s.firstTokens(), -1) {
		least = all
	}
	for n := least; n <= all && len(s.found) <= maxOutcomes; n++ {
		s.taken[c] = n
		s.choose(free[1:])
	}
}

func (x *Exercise) outcome(taken []int) Outcome {
	o := Outcome{Saved: slices.Clone(x.states)}
	for c, e := range x.net.Edges {
		o.Saved[e.To] += sliceutil.Sum(x.ahead(c)[:taken[c]])
		o.Recorded = append(o.Recorded, x.ahead(c)[taken[c]:])
	}
	return o
}

// Total returns all that is saved and recorded, which is the same in every outcome.
func (o Outcome) Total() int {
	return sliceutil.Sum(o.Saved) + sliceutil.SumOf(o.Recorded, sliceutil.Sum)
}
