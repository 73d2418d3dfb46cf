// Package knobcheck warns about knobs that were set but had no effect, in one run of a protocol family or in a sweep.
// It also passes on a family's warnings about knobs that do not fit each other; see [Review].
//
// A family registers its [Check] here, because a new field of protocol.Family would break unkeyed literals.
package knobcheck

import (
	"context"
	"maps"
	"slices"
	"strings"
	"sync"

	"fence/fencekit/protocol"
	"fence/fencekit/trace"
	"fence/internal/sliceutil"
)

// A Check returns why a knob had no effect in a run, or "" if it may have had one.
type Check func(knob string, run *Run) string

// checks is written only during initialization.
var checks = map[string]Check{}

// Register sets the check for the family with the given name, and for copies of it. Call it from an init function.
func Register(family string, check Check) { checks[family] = check }

// A Run is one run of an algorithm.
type Run struct {
	// Setting holds the evaluated values of all knobs.
	Setting protocol.Setting
	// Changed holds the knobs that differ from the family's defaults, whether the user or a preset changed them.
	Changed map[string]string
	// Log returns the run's log, or nil if the run failed. It may have to simulate the run, so call it last.
	Log func() *trace.Log

	check  Check
	chosen []string // the knobs in Changed that also differ from the algorithm's preset, sorted
	review func() []string
}

// NewRun returns the run that a log header describes. It has no knobs if the header is not one of the family's.
func NewRun(f *protocol.Family, h trace.Header, log func() *trace.Log) *Run {
	name, s, _ := f.Logged(h)
	changed := maps.Clone(s.Knobs)
	for _, k := range f.AllKnobs() {
		if s.Knobs[k.Name] == k.Default {
			delete(changed, k.Name)
		}
	}
	r := &Run{Setting: s, Changed: changed, Log: log, check: checks[f.Name]}
	r.review = func() []string { return append(reviewRun(f, h), assumedInRun(f, h)...) }
	a, err := f.Algorithm(name)
	if err != nil || r.check == nil {
		return r
	}
	for _, knob := range slices.Sorted(maps.Keys(r.Changed)) {
		if a.Preset[knob] != r.Changed[knob] {
			r.chosen = append(r.chosen, knob)
		}
	}
	return r
}

// Warnings returns a line for each knob that the user changed without effect, and those of the family's review.
func (r *Run) Warnings() (lines []string) {
	for _, knob := range r.chosen {
		if why := r.check(knob, r); why != "" {
			lines = append(lines, warning(knob, why))
		}
	}
	return append(lines, r.review()...)
}

func warning(knob string, reasons ...string) string {
	return "warning: " + knob + " had no effect: " + strings.Join(reasons, "; in other rows, ")
}

// InSweep returns a line for each knob that the settings change, and that has no effect in any run of
// [protocol.Family.Costs]. It needs no result, so it also serves a sweep that is cached. It simulates runs only if a
// check asks for their logs, and stops as soon as every knob is known to be used. The lines of the family's
// [Review] come first.
//
// It returns nothing if the options are invalid or ctx is done, since Costs reports both.
func InSweep(ctx context.Context, f *protocol.Family, o protocol.CostOptions) (lines []string) {
	if checks[f.Name] == nil {
		return nil
	}
	s := sweep{f: f, runs: o.Runs, seed: max(o.Seed, 1), reasons: map[string][]string{}, chosen: map[string]bool{}}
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
	lines = append(reviewSweep(f, algorithms, o.Settings, reviewRun),
		reviewSweep(f, algorithms, o.Settings, reviewRates)...)
	lines = append(lines, assumedInSweep(f, algorithms, o.Settings)...)
	for _, algorithm := range algorithms {
		for _, setting := range o.Settings {
			if len(s.reasons) == 0 {
				return lines
			}
			if s.addRow(ctx, algorithm, setting) != nil {
				return nil
			}
		}
	}
	for _, knob := range slices.Sorted(maps.Keys(s.reasons)) {
		if s.chosen[knob] {
			lines = append(lines, warning(knob, s.reasons[knob]...))
		}
	}
	return lines
}

// A sweep holds the state of InSweep.
type sweep struct {
	f       *protocol.Family
	runs    int
	seed    uint64              // of the first run
	reasons map[string][]string // by knob; a knob is deleted when a run uses it
	chosen  map[string]bool     // the knobs that differ from their default and preset in some row
}

// addRow checks the remaining knobs in the runs of one algorithm and setting.
func (s *sweep) addRow(ctx context.Context, algorithm string, setting protocol.Setting) error {
	config, err := s.f.Config(algorithm, setting)
	if err != nil {
		return err
	}
	run := NewRun(s.f, config.Header, nil)
	for _, knob := range run.chosen {
		s.chosen[knob] = true
	}
	for i := range max(s.runs, 1) {
		setting.Seed = s.seed + uint64(i)
		simulated := false
		run.Log = sync.OnceValue(func() *trace.Log {
			simulated = true
			result, err := s.f.Run(ctx, algorithm, setting)
			if err != nil {
				return nil
			}
			return result.Log
		})
		s.addRun(run)
		if !simulated { // the other seeds would give the same answers
			break
		}
	}
	return ctx.Err()
}

func (s *sweep) addRun(run *Run) {
	for _, knob := range slices.Sorted(maps.Keys(s.reasons)) {
		if why := run.check(knob, run); why != "" {
			s.reasons[knob] = sliceutil.Distinct(append(s.reasons[knob], why))
		} else {
			delete(s.reasons, knob)
		}
	}
}
