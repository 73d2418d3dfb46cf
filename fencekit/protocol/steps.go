package protocol

import (
	"context"
	"errors"
	"slices"

	"fence/fencekit/audit"
	"fence/fencekit/sim"
	"fence/fencekit/steps"
	"fence/fencekit/trace"
)

// Steps reruns a counterexample with the processes' explanations enabled, and returns it as a step-by-step diagram. The
// diagram highlights the step that violates the rule, and ends once the violation is certain. For a final rule it
// includes all steps. It never has more than [steps.Most] steps.
func (f *Family) Steps(ctx context.Context, c sim.Config, rule string) (*steps.Diagram, error) {
	c.Log, c.Explain = true, true
	r, err := sim.RunContext(ctx, c)
	if err := errors.Join(err, ctx.Err()); err != nil {
		return nil, err
	}
	d := steps.Of(r.Log)
	plain := Part(r.Log, func(e *trace.Event) bool { return e.Kind != trace.KindSay })
	d.Title = "Violated: " + rule
	if v := f.JudgeBy(rule, plain, true); v.Outcome == audit.Violated && v.Witness != nil {
		d.Stressed, d.Outcome = d.StepOf(slices.Max(v.Witness)), v.Sentence+"."
		// A violation may need steps after its witness, such as the commits of a cycle.
		final := slices.ContainsFunc(f.Rules, func(r Rule) bool { return r.Name == rule && r.Final })
		for n := d.Stressed + 1; !final && n < min(len(d.Steps), steps.Most); n++ {
			sofar := Part(plain, func(e *trace.Event) bool { return d.StepOf(e.Seq) < n })
			if f.JudgeBy(rule, sofar, false).Outcome == audit.Violated {
				d.Cut(n)
			}
		}
	}
	d.Cut(steps.Most)
	return d, nil
}

// Steps returns the run of a failed mark as a diagram, as [Family.Steps] does. Safety and liveness come before other
// rules, such as fairness.
func (m *Marks) Steps(ctx context.Context) (*steps.Diagram, error) {
	for _, x := range m.bySeverity() {
		if x.Log != nil {
			return m.family.Steps(ctx, m.configs[x.Rule], x.Rule)
		}
	}
	return nil, pkg.Errorf("no counterexample to show: marking found none")
}
