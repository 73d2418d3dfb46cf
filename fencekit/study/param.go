package study

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"fence/fencekit"
	"fence/fencekit/frame"
	"fence/fencekit/internal/userparams"
	"fence/fencekit/nb"
	"fence/fencekit/sweepspec"
	"fence/internal/expr"
	"fence/internal/input/duration"
	"fence/internal/sliceutil"
)

// Param returns a parameter of your own with its default value, which is a number or a duration with its unit,
// such as 0s. A sweep sets or varies it like any other parameter, and expressions can name it:
//
//	study.With(study.Param("offset", "250ms")).Sweep("offset=0s..1s/250ms", "margin=2*offset")
//
// Your functions read it with the method Float or Duration of their first argument.
func Param(name, value string) Option { return Option{kind: kindParam, name: name, value: value} }

// paramDefaults returns the default of each of the model's parameters, by name.
func (m Model) paramDefaults() map[string]string {
	defaults := map[string]string{}
	for _, o := range m.ofKind(kindParam) {
		defaults[o.name] = o.value
	}
	return defaults
}

// paramsOf returns the values of the model's parameters in an experiment.
func (m Model) paramsOf(e *fencekit.Experiment) map[string]string {
	values := map[string]string{}
	for _, o := range m.ofKind(kindParam) {
		values[o.name] = nb.Must(e.Get(o.name))
	}
	return values
}

// newRow returns the parameters that the user's functions can read in a job of the lease model. It lacks the margin,
// because a job covers several.
func (w *worker) newRow() userparams.Row {
	values := map[string]string{}
	for _, parameter := range fencekit.Parameters() {
		values[parameter.Name] = parameter.Get(&w.job.Params)
	}
	delete(values, "margin")
	maps.Copy(values, w.job.Own)
	return userparams.NewRow(values)
}

// checkParam checks what a parameter needs in any model.
func checkParam(o Option) error {
	if !isKnobName(o.name) {
		return errKnobName
	}
	if _, ok := expr.Literal(o.value); !ok {
		return fmt.Errorf("the default %q must be a number or a duration", o.value)
	}
	return nil
}

// validateInLeaseModel returns an error if an option cannot be used in the lease model.
func (m Model) validateInLeaseModel() error {
	if err := m.validate(); err != nil {
		return err
	}
	if timings := m.ofKind(kindTiming); timings != nil {
		return fmt.Errorf("%s %q: the lease model has no renewals; use SweepFamily(&locks.Family, …), or a Posture",
			kindTiming, timings[0].name)
	}
	taken := slices.Concat(sweepspec.GridNames(), frame.Must(frame.Col[string](fencekit.Columns(), "column")),
		namesOf(m.ofKind(kindMetric)), []string{"precise", "drift_ppm"})
	taken = sliceutil.Map(taken, sweepName)
	for _, o := range m.ofKind(kindParam) {
		if slices.Contains(taken, sweepName(o.name)) {
			return fmt.Errorf("%s %q: sweeps already have a parameter, an argument or a column of that name; "+
				"choose another", o.kind, o.name)
		}
		taken = append(taken, sweepName(o.name))
	}
	return nil
}

// unusedParams returns a remark about each parameter that cannot affect a sweep of the lease model with these
// arguments.
func (m Model) unusedParams(words []string) (remarks []string) {
	params := m.ofKind(kindParam)
	if len(params) < len(m.options) { // a function may read them
		return nil
	}
	for _, o := range params {
		names := func(word string) bool {
			name, values, _ := strings.Cut(word, "=")
			return name != "versus" && strings.Contains(values, o.name)
		}
		if !slices.ContainsFunc(words, names) {
			remark := fmt.Sprintf("Param %q is in no expression, and the model has no function", o.name)
			remarks = append(remarks, remark)
		}
	}
	return remarks
}

var errKnobName = errors.New("a name must be words of letters, digits and _, joined by hyphens, such as max-offset")

// isKnobName reports whether a name can be used in a sweep and in its expressions.
func isKnobName(name string) bool { return knobName.MatchString(name) && !duration.Valid(name) }
