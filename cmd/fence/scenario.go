package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"fence/cmd/fence/internal/causalview"
	"fence/fencekit/frame"
	"fence/fencekit/scenario"
	"fence/fencekit/sim"
	"fence/fencekit/steps"
	"fence/internal/present/views"
	"fence/internal/sliceutil"
)

// scenarioSubject is a scenario as a subject.
type scenarioSubject struct{ s *scenario.Scenario }

func (t scenarioSubject) config() sim.Config { return t.s.Config() }

func (t scenarioSubject) about() subjectIs {
	return subjectIs{cmp.Or(t.s.Title(), t.s.Name()),
		frame.Counted(len(t.s.Nodes()), "node") + ", " + frame.Counted(len(t.s.Events()), "step"), t.s.Params()}
}

func (t scenarioSubject) run(_ context.Context, script *sim.Script) (*ran, error) {
	run, err := t.s.Replay(script)
	if err != nil {
		return nil, err
	}
	return t.ran(run, script != nil || t.s.IsTimed()), nil
}

func (t scenarioSubject) ran(run *scenario.Run, timed bool) *ran {
	r := &ran{subjectIs: t.about(), log: run.Log, result: run.Result, messages: run.Messages(), expected: run.Expected,
		wrong: sliceutil.Map(sliceutil.Where(run.Expected, fails), judged), verdict: run.Verdict}
	if !timed {
		r.steps = func(h *causalview.Log) (*steps.Diagram, error) {
			return h.Diagram(r.title, causalview.OneClock), nil
		}
	}
	return r
}

func (t scenarioSubject) explore(ctx context.Context, o scenario.ExploreOptions) (*explored, error) {
	x, err := t.s.Explore(ctx, o)
	if err != nil {
		return nil, err
	}
	all := &explored{subjectIs: t.about(), executions: x.Executions, states: x.States, deepest: x.Deepest,
		interleavings: x.Interleavings, stopped: x.Stopped, rows: x.Frame}
	for _, e := range x.Expected {
		all.expected = append(all.expected, e.Expected)
		var c *counterexample
		if e.Counterexample != nil {
			c = &counterexample{e.Counterexample.Moves, e.Counterexample.Script, t.ran(e.Counterexample.Run, false)}
		}
		all.counterexamples = append(all.counterexamples, c)
	}
	return all, nil
}

// changed sets what flags change about the scenario.
func (in *input) changed(s *scenario.Scenario) (*scenario.Scenario, error) {
	type change struct{ name, value string }
	var changes []change
	var errs []error
	for _, text := range in.delays {
		of, delay, ok := strings.Cut(text, "=")
		switch {
		case !ok || delay == "":
			errs = append(errs, fmt.Errorf("delay = %q: must be MESSAGE=DELAY, such as m1=80ms", text))
		case !slices.Contains(s.Messages(), of):
			errs = append(errs, fmt.Errorf("delay = %q: the scenario has no message %q; must be one of %s", text, of,
				views.Few(s.Messages(), 10)))
		default:
			changes = append(changes, change{of + ".delay", delay})
		}
	}
	for _, text := range in.set {
		name, value, ok := strings.Cut(text, "=")
		if !ok {
			errs = append(errs, fmt.Errorf("set = %q: must be NAME=VALUE, such as P2.offset=-3s", text))
			continue
		}
		changes = append(changes, change{name, value})
	}
	for _, flag := range []change{{"seed", in.seed}, {"until", in.until}} {
		if in.cmd.Flags().Changed(flag.name) {
			changes = append(changes, flag)
		}
	}
	for _, c := range changes {
		next, err := s.Set(c.name, c.value)
		if err != nil {
			errs = append(errs, err)
			continue
		}
		s = next
	}
	return s, errors.Join(errs...)
}
