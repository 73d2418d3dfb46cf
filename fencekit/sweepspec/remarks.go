package sweepspec

import (
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
)

// FindIdle returns a caveat for each given parameter that has no effect in any combination, as a text for
// evidence.AsCaveats. sets names the parameters that the caller will set itself; one that depends on them is not idle.
func (r *Reader) FindIdle(sets []string) (texts []string) {
	experiments := r.Combinations
	for _, a := range fencekit.Parameters() {
		p := &experiments[0].Params
		_, by := a.Idle(p)
		// A file that also has the switch keeps the setting in reserve, as those of --print-params do.
		isForgotten := p.IsFiled(a.Name) && lease.SwitchesFaults(by) && !p.IsFiled(by) && !r.Gives(by)
		if !r.Gives(a.Name) && !isForgotten {
			continue
		}
		if why := explainIdle(a, experiments, sets); why != "" {
			texts = append(texts, a.Name+" has no effect"+why)
		}
	}
	hasNoRate := func(e fencekit.Experiment) bool { return e.Params.PauseRate == 0 }
	if r.Gives("pause-p") && !slices.ContainsFunc(experiments, hasNoRate) {
		texts = append(texts, "pause-p has no effect: pause-rate overrides it\nset pause-rate to 0 to use pause-p")
	}
	return texts
}

// explainIdle returns the reason why a parameter has no effect in any of the experiments, or "" if it may have one.
func explainIdle(a fencekit.Parameter, experiments []fencekit.Experiment, sets []string) string {
	var reasons, deciding []string
	for i := range experiments {
		why, by := a.Idle(&experiments[i].Params)
		if by == "" || slices.Contains(sets, by) {
			return explainUnchecked(a, experiments)
		}
		reasons, deciding = append(reasons, why), append(deciding, by)
	}
	if len(sliceutil.Distinct(reasons)) == 1 {
		return ": " + reasons[0]
	}
	return " at any of the values of " + strings.Join(sliceutil.Distinct(deciding), " and ")
}

// explainUnchecked is like explainIdle, for the parameters that act only through the expiry check.
func explainUnchecked(a fencekit.Parameter, experiments []fencekit.Experiment) string {
	onlyForChecks := []string{"margin", "step", "step-every", "drift", "clock"}
	if !slices.Contains(onlyForChecks, a.Name) || slices.ContainsFunc(experiments, MayCheck) {
		return ""
	}
	return ": no posture checks the lease before a write\nadd a posture that does, such as check"
}

// MayCheck reports whether an experiment has a posture with the expiry check, or leaves its postures to a command.
func MayCheck(e fencekit.Experiment) bool {
	return len(e.Postures) == 0 || slices.ContainsFunc(e.Postures, func(p lease.Posture) bool { return p.Check })
}

// IsIdle reports whether a parameter has no effect in any of the experiments. If something else may read it, only a
// parameter of a fault that is off counts.
func IsIdle(a fencekit.Parameter, experiments []fencekit.Experiment, mayBeRead bool) bool {
	isOn := func(e fencekit.Experiment) bool { _, by := a.Idle(&e.Params); return !lease.SwitchesFaults(by) }
	if a.Name != "clock" && !slices.ContainsFunc(experiments, isOn) {
		return true
	}
	return !mayBeRead && explainIdle(a, experiments, nil) != ""
}
