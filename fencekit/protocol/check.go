package protocol

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	"fence/fencekit/audit"
	"fence/fencekit/sim"
	"fence/fencekit/trace"
	"fence/internal/sweep"
)

// Check tests that a family behaves as it is declared, and returns all discrepancies. Every family should pass it. It
// verifies that:
//
//   - each algorithm satisfies its rules in seeded runs with four processes and, unless it is Timed, in all
//     interleavings with three, and the situation that each rule covers does occur;
//   - each rule that an algorithm is declared to break is violated within ten times as many runs, which proves that the
//     rule can detect a fault;
//   - each algorithm survives the faults that it claims to survive, using the same number of seeds;
//   - the formulas agree with the measurements, and the same seed gives the same run;
//   - every rule returns Unknown for an empty log, and none reports a correct algorithm as violated because its log is
//     incomplete.
//
// An algorithm that is declared to break the first rule is not required to satisfy the other rules or its formulas.
func (f *Family) Check(ctx context.Context, seeds int) error {
	if len(f.Rules) == 0 {
		return pkg.Errorf("%s has no rules: a family needs at least one", f.Name)
	}
	var errs []error
	for _, v := range f.Judge(trace.New(trace.Header{}), true) {
		if v.Outcome != audit.Unknown {
			errs = append(errs, pkg.Errorf("%s: for an empty log a rule returns %v: the outcome must be Unknown",
				f.Name, v))
		}
	}
	for i := range f.Algorithms {
		a := &f.Algorithms[i]
		err := errors.Join(f.checkNames(a), f.checkRules(ctx, a, seeds), f.checkFaults(ctx, a, seeds))
		if f.keeps(a, f.Rules[0].Name) {
			err = errors.Join(err, f.checkCosts(ctx, a, seeds))
		}
		if err != nil {
			errs = append(errs, f.wrap(a, err))
		}
	}
	return errors.Join(errs...)
}

// checkNames finds names that stand for nothing, and a twin without a fault.
func (f *Family) checkNames(a *Algorithm) error {
	var errs []error
	for _, name := range slices.Concat(a.Breaks, a.Waives, a.Survives.Waives) {
		if !slices.ContainsFunc(f.Rules, func(r Rule) bool { return r.Name == name }) {
			errs = append(errs, fmt.Errorf("%q in Breaks or Waives must be a rule of the family", name))
		}
	}
	for _, name := range slices.Sorted(maps.Keys(a.Formulas)) {
		if !slices.ContainsFunc(f.Measures, func(m Measure) bool { return m.Name == name }) {
			errs = append(errs, fmt.Errorf("the field Formulas has %q, which must be a measure of the family", name))
		}
	}
	if a.Twin && len(a.Breaks) == 0 {
		errs = append(errs, errors.New("has Twin, but Breaks is empty: an algorithm that is broken on purpose "+
			"must violate at least one rule"))
	}
	return errors.Join(errs...)
}

func (f *Family) checkFaults(ctx context.Context, a *Algorithm, seeds int) error {
	found, err := f.Strain(ctx, a.Name, seeds)
	if found != nil {
		return fmt.Errorf("with %s: %v", found.Setting.Flags(), found.Verdict)
	}
	return err
}

// checkRules compares the rules that an algorithm keeps and breaks with what it is said to.
func (f *Family) checkRules(ctx context.Context, a *Algorithm, seeds int) error {
	verdicts, err := f.verdicts(ctx, a, seeds)
	if err != nil {
		return err
	}
	var errs []error
	for _, r := range f.Rules {
		find := func(o audit.Outcome) int {
			return slices.IndexFunc(verdicts, func(v audit.Verdict) bool { return v.Property == r.Name && v.Outcome == o })
		}
		violated := find(audit.Violated)
		switch {
		case slices.Contains(a.Breaks, r.Name) && violated < 0:
			errs = append(errs, fmt.Errorf("%s: the algorithm is declared to violate this rule, but no run violates it",
				r.Name))
		case !f.keeps(a, r.Name):
		case violated >= 0:
			errs = append(errs, errors.New(verdicts[violated].String()))
		case find(audit.OK) < 0 && a.promises(r.Name):
			errs = append(errs, fmt.Errorf("%s: no run exercised this rule", r.Name))
		}
	}
	return errors.Join(errs...)
}

// verdicts judges an algorithm by runs, by incomplete copies of their logs, and in every order.
func (f *Family) verdicts(ctx context.Context, a *Algorithm, seeds int) ([]audit.Verdict, error) {
	var all []audit.Verdict
	settings := f.checked(a)
	if !a.Timed {
		x, err := f.explored(ctx, a)
		if err != nil {
			return nil, err
		}
		all = x.Verdicts
	}
	for i := 0; i < seeds*len(settings) || i < 10*seeds*len(settings) && !breaksAll(a, all); i++ {
		s := settings[i%len(settings)]
		s.Seed = uint64(i/len(settings) + 1)
		r, err := f.Run(ctx, a.Name, s)
		if err != nil {
			return nil, err
		}
		all = append(all, f.Judge(r.Log, r.Verdict.Outcome == audit.OK)...)
		for _, i := range incomplete {
			for _, v := range f.Judge(i.copy(r.Log), false) {
				if v.Outcome == audit.Violated && f.keeps(a, v.Property) {
					return nil, fmt.Errorf("seed %d, in a log %s: %v", s.Seed, i.what, v)
				}
			}
		}
	}
	return all, nil
}

// breaksAll reports whether an algorithm is seen to break all rules that it is said to break.
func breaksAll(a *Algorithm, verdicts []audit.Verdict) bool {
	return !slices.ContainsFunc(a.Breaks, func(rule string) bool {
		return !slices.ContainsFunc(verdicts, func(v audit.Verdict) bool { return v.Property == rule && v.Outcome == audit.Violated })
	})
}

// explored goes through every order of three processes. The log of a counterexample must show the violation too.
func (f *Family) explored(ctx context.Context, a *Algorithm) (*Exploration, error) {
	x, err := f.Explore(ctx, a.Name, Setting{N: 3, Seed: 1}, ExploreOptions{Twins: true})
	if err != nil {
		return nil, err
	}
	for i, c := range x.Counterexamples {
		if c != nil && f.Judge(c.Log, true)[i].Outcome != audit.Violated {
			return nil, fmt.Errorf("%v, but the counterexample's log does not show the violation", x.Verdicts[i])
		}
	}
	if x.Stopped != "" {
		return nil, fmt.Errorf("the exploration is incomplete: %s", x.Stopped)
	}
	return x, nil
}

// checkCosts compares formulas with what is measured, and a run with itself.
func (f *Family) checkCosts(ctx context.Context, a *Algorithm, seeds int) error {
	rows, err := f.planned(&CostOptions{Algorithms: []string{a.Name}, Settings: Sizes(4), Runs: seeds})
	if err != nil {
		return err
	}
	var unfinished error
	runs := measurement{family: f, runner: f.newRunner(ctx), runs: seeds}
	runs.each = func(run cost) error {
		if run.end.Outcome != audit.OK && unfinished == nil {
			unfinished = fmt.Errorf("seed %d: %s: cannot measure costs: the run did not finish",
				run.setting.Seed, run.end.Sentence)
		}
		return nil
	}
	err = runs.measure(ctx, []*cost{&rows[0]}, sweep.Options{})
	if err := errors.Join(err, unfinished); err != nil {
		return err
	}
	for i, m := range f.Measures {
		const rounding = 1e-9
		says, is := a.formula(m, rows[0].setting), rows[0].interval(m, i, 0.999)
		if says < is.Low-rounding || says > is.High+rounding {
			return fmt.Errorf("%s is %v, but the formula gives %v", m.Name, is, says)
		}
	}
	c, err := f.Config(a.Name, Setting{N: 4, Seed: 1})
	if err != nil {
		return err
	}
	_, _, err = sim.RunTwice(c)
	return err
}
