package sweepspec

import (
	"errors"
	"io"
	"maps"
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/fencekit/recordings"
	"fence/internal/expr"
	"fence/internal/sliceutil"
)

// A Reader applies a user's arguments to an experiment of the lease model. The commands pass it their flags and
// [ReadGrid] its words, so that both mean the same.
//
// Call ReadFile first, then Set and Vary in any order, then Resolve, and then Combine. A caller may continue after an
// error of ReadFile or Set, to report all errors at once.
type Reader struct {
	Experiment   fencekit.Experiment
	Axes         []fencekit.Axis       // nil if nothing varies
	Filed        map[string]bool       // the names that the parameter file sets
	Computed     []string              // the parameters that Resolve sets, since they may depend on others
	Combinations []fencekit.Experiment // set by Combine
	Opened       []string              // the files that were read, or taken from the experiment's Files

	values map[string]string // the arguments of Set
}

// ReadFile reads a parameter file, whose values the other arguments override.
func (r *Reader) ReadFile(name string, open fencekit.Opener) (err error) {
	p := &r.Experiment.Params
	before := *p
	r.Filed, err = fencekit.ReadParams(p, name, func(file string) (io.ReadCloser, error) {
		r.Opened = append(r.Opened, file)
		return open(file)
	})
	// The rate of a recording is left to Resolve, because a later argument may replace the recording or give a rate.
	if !r.Filed["pause-rate"] {
		p.PauseRate = before.PauseRate
	}
	if !r.Filed["step-every"] {
		p.StepEvery = before.StepEvery
	}
	if errors.Is(err, fencekit.ErrNoRate) {
		return nil
	}
	return err
}

// files returns the set in which the experiment keeps its recordings.
func (r *Reader) files() *recordings.Set {
	if r.Experiment.Files() == nil {
		r.Experiment.UseFiles(recordings.NewSet())
	}
	return r.Experiment.Files()
}

// readRecordings reads the files that some values of a parameter name, unless the experiment has them already. An error
// in a file is left to the call that needs its values.
func (r *Reader) readRecordings(name string, texts []string, open fencekit.Opener) {
	values := sliceutil.Map(texts, func(text string) recordings.Value {
		return recordings.Value{Parameter: name, Text: strings.TrimSpace(text)}
	})
	opened, _ := r.files().Read(values, open)
	r.Opened = append(r.Opened, opened...)
}

// Set gives a parameter one value, which may be an expression. Its recordings are read from the file system, unless the
// experiment has them already.
func (r *Reader) Set(name, text string) error {
	files := r.files()
	if r.values == nil {
		r.values = map[string]string{}
	}
	r.values[name] = text
	scratch := r.Experiment                                   // a failed attempt may leave a wrong value behind
	if a, err := fencekit.LookupParameter(name); err == nil { // otherwise it may be one of the user's own
		err = a.SetFrom(&scratch.Params, text, files)
		if err == nil {
			r.Experiment = scratch
		}
		if err == nil || !expr.Contains(text) {
			return err
		}
	}
	if err := scratch.Bind(name, text); err != nil {
		return err
	}
	r.Computed = append(r.Computed, name)
	return nil
}

// Vary adds an axis. Combine checks its name and its values.
func (r *Reader) Vary(x fencekit.Axis) {
	r.files() // the combinations that are checked and those that run must share them
	r.Axes = append(r.Axes, x)
}

// Varies reports whether a parameter has an axis.
func (r *Reader) Varies(name string) bool {
	return slices.ContainsFunc(r.Axes, func(x fencekit.Axis) bool { return x.Name == name })
}

// Gives reports whether an argument sets or varies a parameter. The parameter file does not count.
func (r *Reader) Gives(name string) bool {
	_, isSet := r.values[name]
	return isSet || r.Varies(name)
}

// GivesRate reports whether an argument says how often a fault comes. size is the parameter for its size, such as
// pause.
func (r *Reader) GivesRate(size string) bool {
	return slices.ContainsFunc(fencekit.RateParameters(size), r.Gives)
}

// UsesRecordedRate reports whether a recording in the parameter size also sets the rate of its fault. It does unless an
// argument or the parameter file gives a rate. A rate that the file gives for its own fault is dropped if an argument
// replaces that fault.
func (r *Reader) UsesRecordedRate(size string) bool {
	rates := fencekit.RateParameters(size)
	if rates == nil || r.GivesRate(size) {
		return false
	}
	isInFile := slices.ContainsFunc(rates, func(name string) bool { return r.Filed[name] })
	return !isInFile || r.Gives(size) && r.Filed[size]
}

// Resolve sets what depends on several arguments: the faults that run, the values of expressions, and the rates of
// recorded faults.
func (r *Reader) Resolve() error {
	e := &r.Experiment
	given := slices.Sorted(maps.Keys(r.values))
	for i, x := range r.Axes {
		given = append(given, x.Name)
		r.Axes[i].Rated = r.UsesRecordedRate(x.Name)
	}
	e.ChooseSources(given...) // before Bind, which would choose them without knowing whether sources is given
	for _, name := range r.Computed {
		if err := e.Bind(name, r.values[name]); err != nil {
			return err
		}
	}
	for _, source := range lease.Faults() {
		size := source.Parameters[0]
		hasOneSize := (r.Gives(size) || r.Filed[size]) && !r.Varies(size)
		if !hasOneSize || !r.UsesRecordedRate(size) {
			continue
		}
		if err := fencekit.UseRecordedRate(&e.Params, size); err != nil {
			return err
		}
	}
	return nil
}

// Combine makes and validates an experiment for each combination of the axes' values. Without axes there is one.
func (r *Reader) Combine() (err error) {
	if r.Axes == nil {
		r.Combinations = []fencekit.Experiment{r.Experiment}
		return r.Experiment.Validate()
	}
	r.Combinations, err = fencekit.Combinations(r.Experiment, r.Axes)
	return err
}

// Remarks returns what was assumed in reading the recordings of the combinations, without repeats.
func (r *Reader) Remarks() (texts []string) {
	for _, a := range fencekit.Parameters() {
		for i := range r.Combinations {
			texts = append(texts, a.Remarks(&r.Combinations[i].Params)...)
		}
	}
	return sliceutil.Distinct(texts)
}

// AllowUnused lets each combination run alone, although it may have settings of faults that only others simulate.
func (r *Reader) AllowUnused() {
	for i := range r.Combinations {
		r.Combinations[i].Params.AllowUnused()
	}
}
