package fencekit

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/lease"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// A baseline selects the row that each row's differences are taken to: the one that differs from it only in having a
// given value of one parameter, or a given posture. The zero value selects the first posture.
type baseline struct {
	axis  coordinate // the zero value for the posture
	value int        // index in the axis, or in the postures
	text  string     // for example "margin 0s"; empty unless the user chose the baseline
}

// of returns the baseline of a row. A baseline is its own baseline.
func (b baseline) of(id rowID) rowID {
	if b.axis.values == 0 {
		return rowID{id.combination, b.value}
	}
	return rowID{b.axis.with(id.combination, b.value), id.index}
}

// parseVersus parses a baseline such as "margin:0s" for the combinations of the given axes.
func parseVersus(text string, axes []Axis, combinations []Experiment) (baseline, error) {
	name, value, _ := strings.Cut(text, ":")
	name, value = strings.TrimSpace(name), strings.TrimSpace(value)
	postures := sliceutil.Map(combinations[0].Postures, func(p lease.Posture) string { return p.Name })
	if name == "" || value == "" {
		example := "posture:" + postures[0]
		if len(axes) > 0 && !strings.HasPrefix(name, "posture") {
			i := max(0, slices.IndexFunc(axes, func(x Axis) bool { return strings.HasPrefix(name, x.Name) }))
			example = axes[i].Name + ":" + strings.TrimSpace(axes[i].Values[0])
		}
		return baseline{}, fmt.Errorf("must name the baseline as PARAMETER:VALUE, such as %s", example)
	}
	if name == "posture" || name == "postures" {
		i := slices.Index(postures, value)
		if i < 0 {
			return baseline{}, notVaried("posture", value, postures)
		}
		return baseline{value: i, text: "posture " + value}, nil
	}
	if name == "seed" || name == seedAxis.Name {
		return baseline{}, errors.New("seeds give independent trials, so they cannot be paired")
	}
	for _, axis := range axes {
		a := axis.parameter()
		if !a.isCalled(name) {
			continue
		}
		if _, err := strconv.ParseFloat(value, 64); err == nil && hyphens(name) == a.Name+"-ms" {
			value += "ms"
		}
		return axisBaseline(axis, coordinateOf(axes, axis.Name), value, combinations)
	}
	varied := append(sliceutil.Map(axes, func(x Axis) string { return x.Name }), "posture")
	hint := usererr.Hint("did you mean %q? ", name, varied)
	return baseline{}, fmt.Errorf("%s is not varied; %sthe baseline must be a value of %s", name, hint,
		strings.Join(varied, " or "))
}

// isCalled reports whether name is the parameter's name or its column's, with hyphens or underscores. A study gives a
// distribution whose values are plain durations a column in milliseconds.
func (a Parameter) isCalled(name string) bool {
	name = hyphens(name)
	return name == a.Name || name == hyphens(a.Column()) || a.Kind == kindDist && name == a.Name+"-ms"
}

func hyphens(name string) string { return strings.ReplaceAll(name, "_", "-") }

// axisBaseline finds a value on an axis. It compares parsed values, so 1s is found as 1000ms.
func axisBaseline(axis Axis, x coordinate, value string, combinations []Experiment) (baseline, error) {
	wanted := combinations[0]
	if err := wanted.assign(axis.Name, value); err != nil {
		return baseline{}, usererr.Bare(err)
	}
	values := make([]string, x.values)
	for i := range values {
		values[i] = axis.cell(&combinations[x.with(0, i)])
	}
	i := slices.Index(values, axis.cell(&wanted))
	if i < 0 {
		return baseline{}, notVaried(axis.Name, value, values)
	}
	return baseline{axis: x, value: i, text: axis.Name + " " + values[i]}, nil
}

// notVaried returns the error for a baseline value that no row has.
func notVaried(name, value string, values []string) error {
	hint := ""
	if name == "posture" { // among numbers, a similar spelling means nothing
		hint = usererr.Hint("did you mean %q? ", value, values)
	}
	if len(values) > 10 {
		values = slices.Concat(values[:5], []string{"…", values[len(values)-1]})
	}
	return fmt.Errorf("no row has %s %s; %sthe values are %s", name, value, hint, strings.Join(values, ", "))
}

// note returns the part of the caption that names the baseline, or "" for the default.
func (b baseline) note() string {
	if b.text == "" {
		return ""
	}
	return "differences are relative to " + b.text + ", on the same seeds"
}

// description says which row a difference is taken to, for the documentation of its column.
func (b baseline) description() string {
	if b.text == "" {
		return defaultBaseline
	}
	return "the row with " + b.text + " that is otherwise the same, on the seeds that both ran"
}
