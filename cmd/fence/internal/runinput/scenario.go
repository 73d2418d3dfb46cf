package runinput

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
	"fence/internal/sliceutil"
	"fence/internal/textutil"
)

// scenarioSubject is a scenario as a subject.
type scenarioSubject struct{ s *scenario.Scenario }

// OfScenario returns a scenario as a subject.
func OfScenario(s *scenario.Scenario) Subject { return scenarioSubject{s} }

func (t scenarioSubject) Config() sim.Config { return t.s.Config() }

func (t scenarioSubject) about() About {
	return About{cmp.Or(t.s.Title(), t.s.Name()),
		frame.Counted(len(t.s.Nodes()), "node") + ", " + frame.Counted(len(t.s.Events()), "step"), t.s.Params()}
}

func (t scenarioSubject) Run(_ context.Context, script *sim.Script) (*Run, error) {
	run, err := t.s.Replay(script)
	if err != nil {
		return nil, err
	}
	return t.ran(run, script != nil || t.s.IsTimed()), nil
}

func (t scenarioSubject) ran(run *scenario.Run, timed bool) *Run {
	r := &Run{About: t.about(), Log: run.Log, Result: run.Result, Messages: run.Messages(), Expected: run.Expected,
		Findings: sliceutil.Map(sliceutil.Where(run.Expected, fails), ExpectationText), Verdict: run.Verdict}
	if !timed {
		r.Steps = func(h *causalview.Log) (*steps.Diagram, error) {
			return h.Diagram(r.Title, causalview.OneClock), nil
		}
	}
	return r
}

func (t scenarioSubject) Explore(ctx context.Context, o scenario.ExploreOptions) (*Exploration, error) {
	x, err := t.s.Explore(ctx, o)
	if err != nil {
		return nil, err
	}
	all := &Exploration{About: t.about(), Executions: x.Executions, States: x.States, Deepest: x.Deepest,
		Interleavings: x.Interleavings, Stopped: x.Stopped, Rows: x.Frame}
	for _, e := range x.Expected {
		all.Expected = append(all.Expected, e.Expected)
		var c *Counterexample
		if e.Counterexample != nil {
			c = &Counterexample{e.Counterexample.Moves, e.Counterexample.Script, t.ran(e.Counterexample.Run, false)}
		}
		all.Counterexamples = append(all.Counterexamples, c)
	}
	return all, nil
}

// changed sets what flags change about the scenario.
func (in *Input) changed(s *scenario.Scenario) (*scenario.Scenario, error) {
	type change struct{ name, value string }
	var changes []change
	var errs []error
	for _, text := range in.flags.Delays {
		of, delay, ok := strings.Cut(text, "=")
		switch {
		case !ok || delay == "":
			errs = append(errs, fmt.Errorf("delay = %q: must be MESSAGE=DELAY, such as m1=80ms", text))
		case !slices.Contains(s.Messages(), of):
			errs = append(errs, fmt.Errorf("delay = %q: the scenario has no message %q; must be one of %s", text, of,
				textutil.Few(s.Messages(), 10, "")))
		default:
			changes = append(changes, change{of + ".delay", delay})
		}
	}
	for _, text := range in.flags.Set {
		name, value, ok := strings.Cut(text, "=")
		if !ok {
			errs = append(errs, fmt.Errorf("set = %q: must be NAME=VALUE, such as P2.offset=-3s", text))
			continue
		}
		changes = append(changes, change{name, value})
	}
	for _, flag := range []change{{"seed", in.seed()}, {"until", in.flags.Until}} {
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
