package sweepspec

import (
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/lease"
	"fence/internal/sliceutil"
)

// Idle says why a parameter decides nothing in any of the experiments, or nothing. One that depends on what a command
// sets by itself is taken to count.
func Idle(a fencekit.Parameter, experiments []fencekit.Experiment, sets []string) string {
	var reasons, deciding []string
	for i := range experiments {
		why, by := a.Idle(&experiments[i].Params)
		if by == "" || slices.Contains(sets, by) {
			return unchecked(a, experiments)
		}
		reasons, deciding = append(reasons, why), append(deciding, by)
	}
	if len(sliceutil.Distinct(reasons)) == 1 {
		return ": " + reasons[0]
	}
	return " at any of the values of " + strings.Join(sliceutil.Distinct(deciding), " and ")
}

// unchecked is like [Idle], for the parameters that act only through the expiry check.
func unchecked(a fencekit.Parameter, experiments []fencekit.Experiment) string {
	onlyForChecks := []string{"margin", "step", "step-every", "drift", "clock"}
	if !slices.Contains(onlyForChecks, a.Name) || slices.ContainsFunc(experiments, MayCheck) {
		return ""
	}
	return ": no posture checks the lease before a write\nadd a posture that does, such as check"
}

// Overridden returns a remark that pause-p has no effect if all experiments have a pause rate, and otherwise nothing.
func Overridden(experiments []fencekit.Experiment) []string {
	if slices.ContainsFunc(experiments, func(e fencekit.Experiment) bool { return e.Params.PauseRate == 0 }) {
		return nil
	}
	return []string{"pause-p has no effect: pause-rate overrides it\nset pause-rate=0 to use pause-p"}
}

// MayCheck reports whether an experiment has a posture with the expiry check, or leaves its postures to a command.
func MayCheck(e fencekit.Experiment) bool {
	return len(e.Postures) == 0 || slices.ContainsFunc(e.Postures, func(p lease.Posture) bool { return p.Check })
}
