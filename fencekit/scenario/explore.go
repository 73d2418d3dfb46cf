package scenario

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"fence/fencekit/audit"
	"fence/fencekit/frame"
	"fence/fencekit/logical"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
)

// ExploreOptions say how far an exploration goes. The zero value is what the scenario says, with the limits of package
// sim.
type ExploreOptions struct {
	// Losses and Crashes are how often a message may be lost and a node may crash in one execution, any of them. 0 is once
	// where the scenario has such a rule or fault, for what that is about, and else never.
	Losses, Crashes int
	// MaxStates and MaxMoves bound the states and the length of an execution; 0 is [sim.DefaultMaxStates] and
	// [sim.DefaultMaxMoves].
	MaxStates int64
	MaxMoves  int
	// Count asks for the number of interleavings, which takes longer.
	Count bool
	// Progress, if there is one, is told from time to time how far it came; it begins anew after each violation.
	Progress func(executions, states int64)

	_ struct{}
}

// Exploration is what the orders of a scenario came to.
type Exploration struct {
	Scenario *Scenario
	Expected []Explored // in the order of the file
	// Executions counts the different executions, from the beginning to where nothing more can happen, and States the
	// different states on the way. Two executions differ if some process did something else or in another order; which of
	// two processes was first makes no difference, and counts for Interleavings alone.
	Executions, States int64
	// Deepest is how many moves the longest execution has.
	Deepest int
	// Interleavings is how many orders of moves there are, if Count asked for it: exact below 2^53. It is 0 if not
	// everything was gone through.
	Interleavings float64
	// Stopped says why not everything was gone through, or is "".
	Stopped string
}

// Explored is one expectation and what became of it in all orders: OK, Violated in some order, or Unknown, at a limit, and
// where its events never happen or it is about times.
type Explored struct {
	Expected
	Counterexample *Counterexample // nil unless it is violated
}

// Counterexample is an execution in which an expectation does not hold.
type Counterexample struct {
	// Moves are what happened, in words, a sentence each, in order.
	Moves []string
	// Script is that execution, a move a millisecond: Scenario.Replay comes to it again.
	Script *sim.Script
	// Run is the replay. Its log is there to be drawn; times in it are numbers of moves.
	Run *Run
}

// Violated reports whether some order violates an expectation.
func (x *Exploration) Violated() bool {
	return slices.ContainsFunc(x.Expected, func(e Explored) bool { return e.Counterexample != nil })
}

// Explore goes through every order in which the scenario's nodes can start, do their steps and receive what was sent,
// and judges what is expected at the end of each, from what the processes recorded. Times are no more than the order
// within a thread: after, at, start, delays, clocks, pauses, holds and until count for nothing. A receipt without a time of
// its own happens as soon as its message has come and its thread has; every other step is a move of its own.
//
// With a rule fifo, which must then be for every message and come before rules that delay, messages from one node to
// another keep their order. What a rule loses for certain is lost; where a rule may lose or double a message, or a
// partition lies in its way, once in an execution such a message is lost, or doubled; and a node crashes once, and restarts
// once, where the faults have that. An execution that ends with a node down counts too.
//
// It is an error if a rule cannot be explored or an option is out of range. A context that is done ends the exploration
// early, with what it has come to.
func (s *Scenario) Explore(ctx context.Context, o ExploreOptions) (*Exploration, error) {
	space, err := s.space(o)
	if err != nil {
		return nil, pkg.Errorf("%s: explore: %w", s.name, err)
	}
	own, err := s.Run()
	if err != nil {
		return nil, err
	}
	e := &exploring{s: s, space: space, columns: own.Order.Chains(), x: &Exploration{Scenario: s}}
	for i := range s.expect {
		x := &s.expect[i]
		v := audit.Verdict{Property: x.text,
			Sentence: "depends on clock times, but an exploration checks only the order of events"}
		e.x.Expected = append(e.x.Expected, Explored{Expected: Expected{x.text, x.line, v}})
		if x.asks != asksClocks {
			e.open = append(e.open, i)
		}
	}
	for more := true; more; {
		if more, err = e.round(ctx); err != nil {
			return nil, pkg.Errorf("%s: explore: %w", s.name, err)
		}
	}
	return e.x, nil
}

// exploring is an exploration while it goes on: in rounds, each of which ends with the first violation.
type exploring struct {
	s       *Scenario
	space   sim.Space
	columns []logical.Chain
	x       *Exploration
	open    []int // expectations that are not known to be violated

	view   *sim.View // of the end that was judged last
	run    *Run
	ends   []int   // by expectation, the ends at which its events had happened
	absent [][]int // by expectation, those of its events that did not happen at some end
	err    error
}

// round explores what is open, and says whether that has to be done again without what was violated.
func (e *exploring) round(ctx context.Context) (again bool, err error) {
	e.ends, e.absent = make([]int, len(e.s.expect)), make([][]int, len(e.s.expect))
	space := e.space
	for _, i := range e.open {
		space.Properties = append(space.Properties, sim.Property{Name: e.s.expect[i].text,
			Finally: func(v *sim.View) error { return e.judge(v, i) }})
	}
	found, err := sim.Explore(ctx, space)
	if err := cmp.Or(err, e.err); err != nil {
		return false, err
	}
	if found.Violated() {
		at := slices.IndexFunc(found.Verdicts, func(v audit.Verdict) bool { return v.Outcome == audit.Violated })
		err := e.violated(e.open[at], found.Counterexample)
		e.open = slices.Delete(e.open, at, at+1)
		return true, err
	}
	x := e.x
	x.Executions, x.States, x.Deepest = found.Executions, found.States, found.Deepest
	x.Interleavings, x.Stopped = found.Interleavings, found.Stopped
	for k, i := range e.open {
		x.Expected[i].Verdict = e.verdict(i, found.Verdicts[k], found.Executions)
	}
	return false, nil
}

// judge says whether an expectation holds at an end. The other expectations ask about the same end.
func (e *exploring) judge(v *sim.View, i int) error {
	if e.view != v {
		e.view, e.run = v, e.ended(v)
	}
	if e.run == nil {
		return nil // the error is kept
	}
	got := e.run.Expected[i].Verdict
	switch got.Outcome {
	case audit.Violated:
		return fmt.Errorf("%s", got.Sentence)
	case audit.OK:
		e.ends[i]++
	default:
		e.lacks(i)
	}
	return nil
}

// lacks notes which events of an expectation did not happen.
func (e *exploring) lacks(i int) {
	for _, at := range []int{e.s.expect[i].a, e.s.expect[i].b} {
		if at >= 0 && e.run.happened[at] < 0 && !slices.Contains(e.absent[i], at) {
			e.absent[i] = append(e.absent[i], at)
		}
	}
}

// lacked says which they are.
func (e *exploring) lacked(i int) string {
	var names []string
	for _, at := range []int{e.s.expect[i].a, e.s.expect[i].b} {
		if slices.Contains(e.absent[i], at) {
			names = append(names, e.s.steps[at].id)
		}
	}
	return strings.Join(names, " or ") + " did not happen"
}

// ended judges all expectations at an end.
func (e *exploring) ended(v *sim.View) *Run {
	r := &Run{Scenario: e.s, columns: e.columns}
	raw := trace.New(trace.Header{Family: Family, Actors: e.s.Nodes()})
	raw.Events = slices.Clone(v.RecordedComparing())
	if err := r.read(raw); err != nil {
		e.err = err
		return nil
	}
	r.judge()
	return r
}

// verdict says of an expectation that no end violates what that means.
func (e *exploring) verdict(i int, v audit.Verdict, executions int64) audit.Verdict {
	ends := int64(e.ends[i])
	switch {
	case e.x.Stopped != "":
		v.Sentence = fmt.Sprintf("%s; it held at the end of %s", e.x.Stopped, frame.Counted(ends, "different execution"))
	case ends == 0:
		v.Outcome, v.Sentence = audit.Unknown, e.lacked(i)+" in any execution"
	case ends < executions:
		v.Sentence = fmt.Sprintf("it holds in %s of %s; in the others, %s", frame.Grouped(ends),
			frame.Counted(executions, "different execution"), e.lacked(i))
	default:
		v.Sentence = "it holds in every execution"
	}
	return v
}

// violated keeps how an expectation is violated.
func (e *exploring) violated(i int, found *sim.Counterexample) error {
	run, err := e.s.Replay(found.Config.Script)
	if err != nil {
		return err
	}
	run.columns = e.columns
	run.Expected = nil
	run.judge()
	got := run.Expected[i].Verdict
	if got.Outcome != audit.Violated {
		return fmt.Errorf("%s: replaying the counterexample's script gives %v instead of a violation",
			e.s.expect[i].text, got)
	}
	got.Sentence = fmt.Sprintf("after %s, %s", frame.Counted(len(found.Moves), "move"), got.Sentence)
	e.x.Expected[i].Verdict = got
	e.x.Expected[i].Counterexample = &Counterexample{Moves: found.Moves, Script: found.Config.Script, Run: run}
	return nil
}

// told words a move. Timers stand for steps, and a message only reaches a mailbox: its step recv may come later.
func (s *Scenario) told(node, what, from string) string {
	if from != "" {
		return what + " from " + from + " arrives at " + node
	}
	for _, x := range s.steps {
		switch {
		case x.id != what || s.nodes[x.node].name != node:
		case x.verb.takes() || len(x.syncs) > 0:
			return node + " is ready for " + what
		default:
			return node + " does " + what
		}
	}
	return fmt.Sprintf("timer %s of %s runs out", what, node)
}

// Frame returns a row an expectation: its line in the file, its text, the outcome, why, and, where it is violated, the moves
// and the script.
func (x *Exploration) Frame() (frame.Frame, error) {
	cells := make([][]string, 5)
	var lines []int64
	for _, e := range x.Expected {
		lines = append(lines, int64(e.Line))
		row := []string{e.Text, e.Verdict.Outcome.String(), e.Verdict.Sentence, "", ""}
		if c := e.Counterexample; c != nil {
			row[3], row[4] = strings.Join(c.Moves, "; "), c.Script.String()
		}
		for i := range cells {
			cells[i] = append(cells[i], row[i])
		}
	}
	return frame.New(frame.Ints("line", lines), frame.Strings("expected", cells[0]), frame.Strings("outcome", cells[1]),
		frame.Strings("why", cells[2]), frame.Strings("moves", cells[3]), frame.Strings("script", cells[4]))
}
