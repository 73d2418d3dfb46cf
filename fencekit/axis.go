package fencekit

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/frame"
	"fence/internal/expr"
	"fence/internal/input/duration"
	"fence/internal/sliceutil"
)

// Axis is one parameter of a grid and its values, as text. [Range] returns an axis with evenly spaced values.
type Axis struct {
	Name   string   // the name of one of the Parameters, or seed
	Values []string // each may be an expression, as for [Experiment.Set]
	// Rated applies to an axis of the parameter pause or step, whose recordings set the rate of that fault unless the
	// experiment has one. If it is true, they also replace a rate in Params, or one that a parameter file
	// gives for its own fault.
	Rated bool
}

// Column returns the name of the axis's column in the result of [Grid]. This is [Parameter.Column], unless a value is
// an expression. The column then has the parameter's name, and holds the values as text.
func (x Axis) Column() string { return x.parameter().Column() }

// kindText is the kind of an axis that has an expression, or an automatic warm-up, among its values.
const kindText = "text"

// parameter describes the axis's column. A name that is not built in belongs to one of the user's own parameters.
func (x Axis) parameter() Parameter {
	if x.Name == "seed" {
		a := seedAxis
		for _, text := range x.Values {
			if _, err := strconv.ParseInt(strings.TrimSpace(text), 10, 64); err != nil {
				a.Kind = kindText
			}
		}
		return a
	}
	a, err := LookupParameter(x.Name)
	if err == nil {
		isText := func(value string) bool { return a.isComputed(value) || strings.TrimSpace(value) == autoWarmUp }
		if a.Kind != kindDist && slices.ContainsFunc(x.Values, isText) {
			return Parameter{Name: a.Name, label: a.label, Kind: kindText, Meaning: a.Meaning}
		}
		return a
	}
	own := Parameter{Name: x.Name, Kind: kindNumber, Meaning: "your parameter"}
	switch {
	case slices.ContainsFunc(x.Values, expr.Contains):
		own.Kind = kindText
	case slices.ContainsFunc(x.Values, func(text string) bool { return !isNumber(strings.TrimSpace(text)) }):
		own.Kind = kindDuration
	}
	return own
}

// cell returns the axis's value in a combination. An expression keeps its text.
func (x Axis) cell(e *Experiment) string {
	if x.Name == "seed" {
		return e.replicate
	}
	if text, bound := e.bindings.texts[x.Name]; bound {
		return text
	}
	return frame.Must(LookupParameter(x.Name)).cell(&e.Params)
}

// column returns the axis's value in each row's experiment, typed by its kind.
func (x Axis) column(experiments []Experiment, of []rowID) frame.Column {
	a := x.parameter()
	meta := frame.Meta{Unit: a.unit, Meaning: a.Meaning}
	var c frame.Column
	switch a.Kind {
	case kindDuration:
		meta.Unit = "ms"
		c = axisColumn(x, experiments, of, func(cell string) (float64, error) {
			d, err := duration.Parse(cell)
			return milliseconds(float64(d)), err
		})
	case kindNumber:
		c = axisColumn(x, experiments, of, func(cell string) (float64, error) { return strconv.ParseFloat(cell, 64) })
	case kindWhole:
		c = axisColumn(x, experiments, of, func(cell string) (int64, error) { return strconv.ParseInt(cell, 10, 64) })
	case kindYesNo:
		c = axisColumn(x, experiments, of, strconv.ParseBool)
	default:
		c = axisColumn(x, experiments, of, func(cell string) (string, error) { return cell, nil })
	}
	return c.WithMeta(meta).WithLabel(a.label)
}

// axisColumn returns a column with the parsed cell of each row's experiment. It parses once for consecutive rows of the
// same experiment. parse must accept every cell of the axis.
func axisColumn[T frame.Value](x Axis, experiments []Experiment, of []rowID,
	parse func(cell string) (T, error)) frame.Column {
	var value T
	last := -1
	return frame.ColumnOf(x.Column(), of, func(at rowID) T {
		if at.combination != last {
			last = at.combination
			value = frame.Must(parse(x.cell(&experiments[last])))
		}
		return value
	})
}

// spread returns every experiment with every value of the axis.
func (x Axis) spread(experiments []Experiment) ([]Experiment, error) {
	out := make([]Experiment, 0, len(experiments)*len(x.Values))
	var errs []error
	for _, e := range experiments {
		seen := map[string]bool{}
		before := e.Params
		rates := RateParameters(x.Name)
		hasGivenRate := slices.ContainsFunc(rates, e.states) && !HasRecordedRate(&before, x.Name)
		isRated := rates != nil && (x.Rated || !hasGivenRate)
		for _, text := range x.Values {
			if err := e.assign(x.Name, text); err != nil {
				errs = append(errs, err)
			}
			if isRated {
				e.Params.PauseRate = before.PauseRate
				e.Params.StepEvery = before.StepEvery
				if err := e.followRecordings(x.Name, &before); err != nil {
					errs = append(errs, pkg.Errorf("%w", err))
				}
			}
			value := x.cell(&e)
			if seen[value] && errs == nil { // after a parse error, the cell may still hold the previous value
				errs = append(errs, pkg.Errorf("grid: %s %s is named twice", x.Name, value))
			}
			seen[value] = true
			out = append(out, e)
		}
		if errs != nil {
			return nil, errors.Join(errs...)
		}
	}
	return out, nil
}

// at names a combination.
func at(e *Experiment, axes []Axis) string {
	return strings.Join(sliceutil.Map(axes, func(x Axis) string { return x.Name + " " + x.cell(e) }), ", ")
}
