package fencekit

import (
	"errors"
	"slices"

	"fence/fencekit/frame"
	"fence/fencekit/frame/evidence"
	"fence/fencekit/lease"
	"fence/internal/input/filename"
	"fence/internal/sliceutil"
)

// The defaults are the essay's experiment. Once the user gives a fault, the experiment is about the user's system
// instead, and this file keeps the defaults from deciding its answer unseen. It refuses those that would make up half
// of a fault, and notes the others for captions.

// faultParameters names the parameters that give the size or the rate of a fault.
var faultParameters = func() (names []string) {
	for _, source := range faultSources {
		names = append(names, source.Parameters...)
	}
	return append(names, "failover-every", "failover-loses")
}()

// noteOwnFaults records what a parameter file has set, and whether the user has a fault of their own. Both must outlast
// [lease.Params.AllowUnused], and the caption of a grid, which forgets the varied parameters.
func (e *Experiment) noteOwnFaults() {
	e.filed = sliceutil.Where(e.parameterNames(), e.isFiled)
	e.hadOwnFault = e.hasOwnFault()
}

// isFiled reports whether a parameter file has set a parameter.
func (e *Experiment) isFiled(name string) bool {
	value, isFiled := e.Params.Filed[name]
	return isFiled && value != lease.AnyValue || slices.Contains(e.filed, name)
}

// hasOwnFault reports whether the user has given the size or the rate of a fault. A file that only repeats the defaults
// gives none.
func (e *Experiment) hasOwnFault() bool {
	isOwn := func(name string) bool { return e.gives(name) || e.isFiled(name) && e.isChanged(name) }
	return e.replay == nil && (e.hadOwnFault || slices.ContainsFunc(faultParameters, isOwn))
}

func (e *Experiment) isChanged(name string) bool {
	return frame.Must(LookupParameter(name)).isChanged(&e.Params)
}

// states reports whether the user has decided a parameter in any way.
func (e *Experiment) states(name string) bool {
	return e.gives(name) || e.isFiled(name) || e.isChanged(name)
}

// HasPace reports whether rates per hour and per year may decide a verdict. They may not if the user has given a fault,
// but no think time.
func (e *Experiment) HasPace() bool { return !e.hasOwnFault() || e.states("think") }

// VariantOf marks e as a variant of the user's experiment, which a program has derived from it. Its results then state
// the same assumptions. What the user has given counts as in a parameter file, so no variant is refused for it.
func (e *Experiment) VariantOf(user *Experiment) {
	e.filed = sliceutil.Where(user.parameterNames(), func(name string) bool {
		return user.gives(name) || user.isFiled(name)
	})
	e.hadOwnFault = user.hasOwnFault()
	e.keepsSampling = user.keepsSampling
}

// AllowAssumed lets the experiment run although a default completes one of its faults, or its default work is too long.
// It is for arguments that were stored before these were refused, and for controls that each move one parameter.
func (e *Experiment) AllowAssumed() { e.allowsAssumed = true }

// checkAssumed returns an error if the user has given half of a fault, or a lease that the default work overruns.
func (e *Experiment) checkAssumed() error {
	if e.replay != nil || e.allowsAssumed {
		return nil
	}
	return errors.Join(e.checkWholeFault("pause", "pause-p"), e.checkWholeFault("step", "step-every"), e.checkWork())
}

// checkWholeFault returns an error if the user has given only the size of a fault, or only its rate. usualRate is the
// parameter by which the essay gives the rate.
func (e *Experiment) checkWholeFault(size, usualRate string) error {
	p := &e.Params
	if why, _ := frame.Must(LookupParameter(size)).Idle(p); why != "" {
		return nil
	}
	rates := RateParameters(size)
	essay := func(name string) string { return name + "=" + frame.Must(LookupParameter(name)).Get(new(published())) }
	hasRate := slices.ContainsFunc(rates, e.states) || HasRecordedRate(p, size)
	hasSize := frame.Must(LookupParameter(size)).law(p).Of(p.Lease).Max() > 0
	if e.gives(size) && hasSize && !hasRate {
		how := "pause-rate, in pauses per second of running time, or pause-p, the probability per attempt"
		if size == "step" {
			how = "step-every, the time between two steps"
		}
		return pkg.Errorf("%s needs a rate: give %s; the essay has %s", size, how, essay(usualRate))
	}
	if i := slices.IndexFunc(rates, e.gives); i >= 0 && !e.states(size) {
		return pkg.Errorf("%s says how often %ss come, but not how large they are: give %s too; the essay has %s",
			rates[i], size, size, essay(size))
	}
	return nil
}

// checkWork returns an error if the default work alone would make writes late, which the user would blame on a fault.
func (e *Experiment) checkWork() error {
	p := &e.Params
	if !slices.ContainsFunc(faultParameters, e.gives) || e.states("work") || p.Work.Max() <= p.Lease {
		return nil
	}
	return pkg.Errorf("the default work can overrun the lease of %v without any fault: give work, the time that a "+
		"client needs under the lock; the essay has work=%v", p.Lease, p.Work)
}

// assumedNotes returns the notes on the workload, and on the other settings that decide the results although no
// argument gave them. The essay's experiment has none.
func (e *Experiment) assumedNotes() (notes []frame.Note) {
	if !e.hasOwnFault() {
		return nil
	}
	p := &e.Params
	for _, a := range parameters {
		if !slices.Contains(evidence.Workload, a.Name) && !e.assumes(a) {
			continue
		}
		value, isExpression := e.bindings.texts[a.Name]
		if !isExpression {
			value = filename.RecordedIn(a.Get(p))
		}
		if a.Kind == kindNumber {
			value = shorter(value)
		}
		notes = append(notes, frame.Note{Kind: evidence.Setting, Text: a.Name + "=" + value})
	}
	if !e.HasPace() {
		notes = append(notes, frame.Note{Kind: evidence.NoPace, Effect: frame.NoteDoubts})
	}
	return notes
}

// assumes reports whether a parameter beside the workload decides the results, although no argument gave it.
func (e *Experiment) assumes(a Parameter) bool {
	p := &e.Params
	if e.gives(a.Name) {
		return false
	}
	why, _ := a.Idle(p)
	switch a.Name {
	case "lease", "writes", "wire-off":
		return why == "" && !a.isChanged(p) // captions have other places for a lease that a file gives
	case "pause-p":
		return why == "" && p.PauseRate == 0
	case "pause-rate":
		return why == "" && p.PauseRate > 0 && !HasRecordedRate(p, "pause")
	case "step-every":
		return why == "" && !HasRecordedRate(p, "step")
	}
	return why == "" && slices.Contains(faultParameters, a.Name)
}
