package protocol

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// CheckKnobs returns a sentence for each knob that no run of [Family.Costs] uses.
// It needs no result, so it also serves a sweep that is cached. It simulates runs only if the family asks for their
// logs, and stops as soon as every knob is known to be used.
//
// If such a knob asks for a fault, CheckKnobs returns an error instead: the rows would seem to have survived that
// fault.
//
// It returns nothing if the options are invalid or ctx is done, since Costs reports both.
func (f *Family) CheckKnobs(ctx context.Context, o CostOptions) (unused []string, err error) {
	reasons := f.findUnused(ctx, o)
	for _, knob := range slices.Sorted(maps.Keys(reasons)) {
		if f.isFault(knob) {
			err = errors.Join(err, fmt.Errorf("%s has no effect: %s", knob, reasons[knob]))
		} else {
			unused = append(unused, knob+" had no effect: "+reasons[knob])
		}
	}
	return unused, err
}

// UnusedKnobs returns the names of the knobs that [Family.CheckKnobs] reports.
func (f *Family) UnusedKnobs(ctx context.Context, o CostOptions) []string {
	return slices.Sorted(maps.Keys(f.findUnused(ctx, o)))
}

// findUnused returns, for each knob without effect, why it has none.
func (f *Family) findUnused(ctx context.Context, o CostOptions) map[string]string {
	s := knobCheck{f: f, runs: o.Runs, seed: max(o.Seed, 1), reasons: map[string][]string{}, chosen: map[string]bool{}}
	o.Settings = withFiles(o.Settings)
	for _, setting := range o.Settings {
		for _, knob := range slices.Sorted(maps.Keys(setting.Knobs)) {
			s.reasons[knob] = nil
		}
	}
	algorithms := o.Algorithms
	for _, a := range f.Algorithms {
		if o.Algorithms == nil && !a.Twin {
			algorithms = append(algorithms, a.Name)
		}
	}
	for _, algorithm := range algorithms {
		for _, setting := range o.Settings {
			if f.Unused == nil || len(s.reasons) == 0 || s.addRow(ctx, algorithm, setting) != nil {
				return nil
			}
		}
	}
	reasons := map[string]string{}
	for _, knob := range slices.Sorted(maps.Keys(s.reasons)) {
		if s.chosen[knob] {
			reasons[knob] = strings.Join(s.reasons[knob], "; in other rows, ")
		}
	}
	return reasons
}

// isFault reports whether a knob, or one process's value of it, asks for a fault.
func (f *Family) isFault(knob string) bool {
	name := knob[strings.LastIndex(knob, ".")+1:]
	return slices.ContainsFunc(f.Knobs, func(k Knob) bool { return k.Name == name && k.Fault })
}

// evaluateKnobs returns an algorithm, and a setting with the values that all knobs have in its runs.
func (f *Family) evaluateKnobs(algorithm string, s Setting) (*Algorithm, Setting, error) {
	config, err := f.Config(algorithm, s)
	if err != nil {
		return nil, s, err
	}
	_, evaluated, _ := f.Logged(config.Header) // the family has just written the header
	evaluated.files = s.files
	a, err := f.Algorithm(algorithm)
	return a, evaluated, err
}

// A knobCheck holds the state of CheckKnobs.
type knobCheck struct {
	f       *Family
	runs    int
	seed    uint64              // of the first run
	reasons map[string][]string // by knob; a knob is deleted when a run uses it
	chosen  map[string]bool     // the knobs that differ from their default and preset in some row
}

// addRow checks the remaining knobs in the runs of one algorithm and setting.
func (s *knobCheck) addRow(ctx context.Context, algorithm string, setting Setting) error {
	a, evaluated, err := s.f.evaluateKnobs(algorithm, setting)
	if err != nil {
		return err
	}
	declared := s.f.AllKnobs()
	for _, knob := range slices.Sorted(maps.Keys(s.reasons)) {
		value, exists := evaluated.Knobs[knob]
		isDefault := func(k Knob) bool { return k.Name == knob && k.Default == value }
		if exists && value != a.Preset[knob] && !slices.ContainsFunc(declared, isDefault) {
			s.chosen[knob] = true
		}
		if isOverridden(evaluated, knob) && s.f.isFollowed(algorithm, setting, evaluated, knob) {
			delete(s.reasons, knob)
		}
	}
	for i := range max(s.runs, 1) {
		setting.Seed = s.seed + uint64(i)
		var log *trace.Log
		simulated := false
		s.addRun(evaluated, func() *trace.Log {
			if !simulated {
				if result, err := s.f.Run(ctx, algorithm, setting); err == nil {
					log = result.Log
				}
				simulated = true
			}
			return log
		})
		if !simulated { // the other seeds would give the same answers
			break
		}
	}
	return ctx.Err()
}

func (s *knobCheck) addRun(evaluated Setting, log func() *trace.Log) {
	for _, knob := range slices.Sorted(maps.Keys(s.reasons)) {
		if why := s.f.Unused(knob, evaluated, log); why != "" {
			s.reasons[knob] = sliceutil.Distinct(append(s.reasons[knob], why))
		} else {
			delete(s.reasons, knob)
		}
	}
}

// isOverridden reports whether every process has its own value of a knob.
func isOverridden(s Setting, knob string) bool {
	for i := range s.N {
		if s.Knobs[Name(i)+"."+knob] == "" {
			return false
		}
	}
	return s.N > 0
}

// isFollowed reports whether an expression passes a knob on to a value that a process uses, as in P1.lease=2*lease.
// It compares the evaluated setting with that which results without the knob.
func (f *Family) isFollowed(algorithm string, given, evaluated Setting, knob string) bool {
	given.Knobs = maps.Clone(given.Knobs)
	delete(given.Knobs, knob)
	_, without, err := f.evaluateKnobs(algorithm, given)
	for _, name := range slices.Sorted(maps.Keys(evaluated.Knobs)) {
		if err != nil || without.Knobs[name] != evaluated.Knobs[name] && !isOverridden(evaluated, name) {
			return true
		}
	}
	return false
}

// mayUse reports whether a knob can have an effect in a setting, as far as that is known without a run.
func (f *Family) mayUse(knob string, s Setting) bool {
	noLog := func() *trace.Log { return nil }
	return f.Unused == nil || f.Unused(knob, s, noLog) == ""
}
