package sim

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"fence/fencekit/trace"
	"fence/internal/testenv"
)

// An exploration against one that is as plain as can be: over random protocols, with states told apart by a text of
// everything in them, and every move made from every one.

// reaction is what a process of a random protocol does in one state on one input.
type reaction struct {
	next      int
	sends     []letter // to whom, and what
	sets      string   // a timer, or ""
	stops     string
	saves     int // 0 is nothing
	isInSpan  bool
	endsASpan bool
}

type letter struct {
	to   NodeID
	what int
}

type parcel struct{ What int }

func (parcel) Type() string { return "parcel" }

// automaton is one process: it looks up what it does in a table.
type automaton struct {
	table func() [][]reaction // by state and input: 0 is a start, then parcels 0 and 1, then timers a and b
	state int
}

func (a *automaton) Start(env *Env) {
	if saved, ok := env.Load("state"); ok {
		a.state = saved.(int) % len(a.table())
	}
	a.react(env, 0)
}

func (a *automaton) Receive(env *Env, _ NodeID, m Message) { a.react(env, 1+m.(parcel).What) }

func (a *automaton) Timeout(env *Env, timer string) {
	a.react(env, 3+strings.Index("ab", timer))
}

func (a *automaton) react(env *Env, input int) {
	r := a.table()[a.state][input]
	a.state = r.next
	if r.stops != "" {
		env.StopTimer(r.stops)
	}
	if r.sets != "" {
		env.SetTimer(r.sets, time.Second)
	}
	if r.saves > 0 {
		env.Save("state", r.saves)
	}
	if r.isInSpan {
		env.Begin("s")
	}
	if r.endsASpan {
		env.End("s")
	}
	for _, l := range r.sends {
		env.Send(l.to, parcel{l.what})
	}
}

// randomTable draws the reactions of one process. States only rise after the start, so that every execution ends.
func randomTable(r *rand.Rand, nodes int) [][]reaction {
	table := make([][]reaction, 2+r.IntN(3))
	timer := func() string { return []string{"", "", "a", "b"}[r.IntN(4)] }
	for state := range table {
		for input := range 5 {
			x := reaction{next: r.IntN(len(table)), stops: timer(), saves: r.IntN(3), isInSpan: r.IntN(9) == 0, endsASpan: r.IntN(6) == 0}
			rises := x.next > state
			if input > 0 {
				x.next = max(x.next, state)
			}
			if input < 3 || rises {
				x.sets = timer()
			}
			for n := r.IntN(3); n > 0 && (input == 0 || rises && n == 1); n-- {
				x.sends = append(x.sends, letter{NodeID(r.IntN(nodes)), r.IntN(2)})
			}
			table[state] = append(table[state], x)
		}
	}
	return table
}

// written is a text of everything in a world that decides what can follow.
func written(w *world) string {
	var b strings.Builder
	for i := range w.nodes {
		n := &w.nodes[i]
		state := -1
		if p, ok := n.process.(*automaton); ok {
			state = p.state
		}
		var timers []string
		for _, t := range n.timers {
			if t.set {
				timers = append(timers, t.name)
			}
		}
		slices.Sort(timers)
		fmt.Fprintf(&b, "%d %v %v %v %v %v; ", state, n.down, timers, n.stable, n.spans, w.free.nodes[i].recorded.d)
	}
	var pool []string
	place := map[string]int{}
	for _, p := range w.free.pool {
		way := fmt.Sprint(p.from, ">", p.to)
		if w.free.space.FIFO {
			way += fmt.Sprint("#", place[way])
			place[fmt.Sprint(p.from, ">", p.to)]++
		}
		pool = append(pool, fmt.Sprint(way, p.message, p.copy > 0))
	}
	slices.Sort(pool)
	fmt.Fprint(&b, pool, w.free.left)
	for _, e := range w.free.seen {
		if w.free.space.compares(e.Kind) {
			fmt.Fprint(&b, " ", e.Actor, e.Kind)
		}
	}
	return b.String()
}

// plainly goes through a space, and returns its states and those in which nothing more can happen, or false beyond a limit.
func plainly(t *testing.T, s *Space, limit int) (states, ends map[string]bool, ok bool) {
	states, ends = map[string]bool{}, map[string]bool{}
	for stack := [][]move{nil}; len(stack) > 0; {
		path := stack[len(stack)-1]
		stack = stack[:len(stack)-1]
		w, err := s.begin()
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range path {
			w.make(m)
		}
		is := written(w)
		if states[is] {
			continue
		}
		if states[is] = true; len(states) > limit {
			return nil, nil, false
		}
		moves, plain := w.moves()
		if plain == 0 {
			ends[is] = true
		}
		for _, m := range moves {
			stack = append(stack, append(slices.Clone(path), m))
		}
	}
	return states, ends, true
}

// slept counts the moves that sleep sets leave after a path, with sets of texts: of the moves asleep there, and by state of those
// that were never made from it.
func slept(t *testing.T, s *Space, path, asleep []move, known map[string]map[string]bool) (moves int64) {
	w, err := s.begin()
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range path {
		w.make(m)
	}
	name := func(m move) string {
		text := fmt.Sprint(m.do, m.node, m.from, m.timer, m.copy > 0)
		if at := w.free.find(m); m.nth > 0 {
			text += fmt.Sprint(w.free.pool[at].message)
		}
		return text
	}
	sleeping := map[string]bool{}
	for _, m := range asleep {
		sleeping[name(m)] = true
	}
	is := written(w)
	before, seen := known[is]
	known[is] = map[string]bool{}
	for n := range sleeping {
		known[is][n] = !seen || before[n]
	}
	all, _ := w.moves()
	for _, m := range slices.Clone(all) {
		if sleeping[name(m)] || seen && !before[name(m)] {
			continue
		}
		still := slices.DeleteFunc(slices.Clone(asleep), func(a move) bool {
			return a.node == m.node || !s.commutes(a) || !s.commutes(m)
		})
		moves += 1 + slept(t, s, append(slices.Clone(path), m), still, known)
		asleep = append(slices.Clone(asleep), m)
	}
	return moves
}

func TestExploreAgainstPlainStates(t *testing.T) {
	testenv.Slow(t)
	spaces := uint64(120)
	switch {
	case testenv.Long():
		spaces = 3000
	case testenv.Short():
		spaces = 40
	}
	done, all, slow := 0, 0, 0
	for seed := range spaces {
		r := rand.New(rand.NewPCG(seed, 1))
		s := Space{FIFO: r.IntN(2) == 0, Crashes: r.IntN(2), Restarts: r.IntN(2), Losses: r.IntN(2), Duplicates: r.IntN(3),
			Timers: [...]int{TimersLast, 0, 1}[r.IntN(3)]}
		compared := [...][]trace.Kind{nil, {trace.KindBegin}, {everyKind}}[seed%3]
		n := 2 + r.IntN(2)
		for i := range n {
			table := randomTable(r, n)
			s.Nodes = append(s.Nodes, Node{Name: fmt.Sprint("P", i), New: func() Process {
				return &automaton{table: func() [][]reaction { return table }}
			}})
		}
		if err := s.check(); err != nil {
			t.Fatal(err)
		}
		s.compared = compared
		states, ends, ok := plainly(t, &s, 1500)
		s.compared = nil // which the properties say
		if !ok {
			continue
		}
		done, all = done+1, all+len(states)
		for _, count := range []bool{false, true} {
			got, gotEnds := map[string]bool{}, map[string]bool{}
			s.Count = count
			s.Properties = []Property{{
				Name:    "seen",
				Always:  func(v *View) error { v.RecordedComparing(compared...); got[written(v.w)] = true; return nil },
				Finally: func(v *View) error { gotEnds[written(v.w)] = true; return nil },
			}}
			x, err := Explore(t.Context(), s)
			if err != nil {
				t.Fatal(err)
			}
			if len(got) != len(states) || len(gotEnds) != len(ends) || x.States != int64(len(states)) {
				t.Errorf("seed %d, count %t: %d states (%d by itself) and %d ends, want %d and %d: %+v",
					seed, count, len(got), x.States, len(gotEnds), len(states), len(ends), s)
			}
			if count || compared != nil || len(states) > 200 { // every move is made, or it takes too long
				continue
			}
			if moves := slept(t, &s, nil, nil, map[string]map[string]bool{}); x.Moves != moves {
				t.Errorf("seed %d: %d moves, want %d", seed, x.Moves, moves)
			}
			slow++
		}
	}
	if done < int(spaces)/3 || all < 40*int(spaces) || slow < int(spaces)/10 {
		t.Errorf("%d spaces of %d states, %d with sleep sets: too few to show anything", done, all, slow)
	}
}
