package snapshot

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/fencekit/graph"
	"fence/fencekit/logical"
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// The largest lattice. The number of cuts grows as the number of events to the power of the number of processes.
const (
	maxCuts      = 100_000
	maxProcesses = 32
	maxEvents    = 2000
)

// Lattice has every consistent cut of a log. Each path from the first to the last is an order in which the events could have happened
// (R. Cooper and K. Marzullo, "Consistent Detection of Global Predicates", 1991).
type Lattice struct {
	// Cuts are ordered by their number of events.
	Cuts  []Cut
	steps []graph.Edge // from a cut to one with one more event
	of    *Cuts
}

// Lattice returns all consistent cuts of a small log.
func (c *Cuts) Lattice() (*Lattice, error) {
	if len(c.Processes) > maxProcesses || len(c.log.Events) > maxEvents {
		return nil, pkg.Errorf("lattice: the log has %d processes and %d events: "+
			"the limits are %d processes and %d events",
			len(c.Processes), len(c.log.Events), maxProcesses, maxEvents)
	}
	l, places := &Lattice{Cuts: []Cut{make(Cut, len(c.Processes))}, of: c}, map[[maxProcesses]int16]int{}
	for i := 0; i < len(l.Cuts); i++ {
		cut := l.Cuts[i]
		for p, events := range c.events {
			if cut[p] == len(events) || slices.ContainsFunc(c.causes[events[cut[p]]], func(e int) bool { return !c.has(cut, e) }) {
				continue
			}
			next := slices.Clone(cut)
			next[p]++
			key := next.key()
			if _, known := places[key]; !known {
				places[key], l.Cuts = len(l.Cuts), append(l.Cuts, next)
			}
			l.steps = append(l.steps, graph.Edge{From: i, To: places[key]})
		}
		if len(l.Cuts) > maxCuts {
			return nil, pkg.Errorf("lattice: the log has more than %d consistent cuts: use a shorter log", maxCuts)
		}
	}
	return l, nil
}

func (c Cut) key() (key [maxProcesses]int16) {
	for p, n := range c {
		key[p] = int16(n)
	}
	return key
}

// String returns the numbers of events: 2,0,1.
func (c Cut) String() string { return strings.Join(sliceutil.Map(c, strconv.Itoa), ",") }

// Possibly reports whether a predicate holds in some consistent cut, and returns a smallest one.
func (l *Lattice) Possibly(holds Predicate) (Cut, bool) {
	if i := slices.IndexFunc(l.Cuts, holds); i >= 0 {
		return l.Cuts[i], true
	}
	return nil, false
}

// Definitely reports whether every order of the events passes through a cut in which a predicate holds.
func (l *Lattice) Definitely(holds Predicate) bool {
	met := sliceutil.Map(l.Cuts, holds)
	avoided := make([]bool, len(l.Cuts)) // some order gets here without it
	avoided[0] = !met[0]
	for _, step := range l.steps {
		avoided[step.To] = avoided[step.To] || avoided[step.From] && !met[step.To]
	}
	return !avoided[len(avoided)-1]
}

// Graph returns the lattice with the cuts marked in which a predicate holds; nil marks none.
func (l *Lattice) Graph(holds Predicate) *graph.Graph {
	g := &graph.Graph{Title: fmt.Sprintf("%d consistent cuts of %s", len(l.Cuts), l.names()), Edges: l.steps, Layered: true}
	g.Caption = "Each path from top to bottom is an order in which the events could have happened. " +
		"A cut's label shows how many events of each process it includes."
	if holds != nil {
		g.Caption += " The filled cuts meet the given condition."
	}
	g.Nodes = sliceutil.Map(l.Cuts, func(cut Cut) graph.Node { return graph.Node{Name: cut.String(), Marked: holds != nil && holds(cut)} })
	return g
}

// Frame returns one row: whether a predicate possibly and definitely held, and the first cut in which it does. Without a predicate it has a
// row for each cut.
func (l *Lattice) Frame(holds Predicate) (frame.Frame, error) {
	caption := fmt.Sprintf("%d consistent cuts. Each shows how many events of %s it includes.", len(l.Cuts), l.names())
	if holds == nil {
		f, err := frame.New(frame.ColumnOf("cut", l.Cuts, Cut.String),
			frame.ColumnOf("in_transit", l.Cuts, func(cut Cut) int64 { return int64(len(l.of.inTransit(cut))) }))
		return f.WithCaption(caption), err
	}
	first, possibly := l.Possibly(holds)
	f, err := frame.New(frame.Bools("possibly", []bool{possibly}), frame.Bools("definitely", []bool{l.Definitely(holds)}),
		frame.Ints("holds_in_cuts", []int64{int64(sliceutil.Count(l.Cuts, holds))}), frame.Strings("first_cut", []string{first.String()}))
	return f.WithCaption(caption), err
}

func (l *Lattice) names() string {
	return textutil.Join(sliceutil.Map(l.of.Processes, logical.Chain.String), "and")
}
