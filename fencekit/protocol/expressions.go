package protocol

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"fence/fencekit/dist"
	"fence/fencekit/frame"
	"fence/fencekit/internal/userparams"
	"fence/internal/expr"
	"fence/internal/usererr"
)

// expressions evaluates the knobs of one setting whose values depend on other knobs, such as renew=lease/3.
type expressions struct {
	knobs     []Knob
	names     []string                  // of the knobs
	processes []string                  // "" for all, then each prefix such as "P2." that has values of its own
	texts     map[string]string         // the values as given, by key: a knob's name, or a name such as P2.lease
	templates map[string]*expr.Template // by key
	// unparsed holds the errors of text values that look like misspelt expressions, by key. They are reported only if
	// the family refuses the value, since a family may give it a meaning of its own.
	unparsed map[string]error
}

// splitKey splits P2.lease into "P2." and "lease". The process is "" for the name of a knob.
func splitKey(key string) (process, knob string) {
	i := strings.IndexByte(key, '.') + 1
	return key[:i], key[i:]
}

// isNumeric reports whether the knob's values are numbers, durations or distributions. Only such a knob takes
// expressions: lose=renew is a choice, although renew is a knob.
func (k Knob) isNumeric() bool {
	if _, ok := expr.Literal(k.Default); ok {
		return true
	}
	if !strings.HasSuffix(k.Default, ")") {
		return false
	}
	_, err := dist.ParseWith(k.Default, nil)
	return err == nil
}

// knob returns the knob with the given name, or the zero Knob.
func (x *expressions) knob(name string) Knob {
	if i := slices.Index(x.names, name); i >= 0 {
		return x.knobs[i]
	}
	return Knob{}
}

// parse records the expressions in the value of a key, which belongs to the knob k.
func (x *expressions) parse(k Knob, key, value string) error {
	if !expr.Contains(value) || !k.isNumeric() {
		return nil
	}
	t, err := expr.ParseTemplate(value, x.names)
	var unknown *expr.NameError
	isNearMiss := errors.As(err, &unknown) && unknown.Nearest != ""
	if function := x.nearestFunction(value); unknown != nil && function != "" {
		unknown.Nearest, isNearMiss = function, true
	}
	isText := k.kind() == text
	switch {
	case err == nil && isText && t.Names() == nil && !isScaledDuration(value):
		// The family may read 3-5 as a range, or 1/3 as a fraction.
	case err == nil:
		x.templates[key] = &t
	case !isNearMiss && !strings.ContainsAny(strings.TrimLeft(value, "+-"), "+-*/"):
		// It is a wrong value rather than a wrong expression.
	case isText:
		x.unparsed[key] = &expr.Error{Name: key, Text: value, Err: err}
	default:
		return &expr.Error{Name: key, Text: value, Err: err}
	}
	return nil
}

// nearestFunction returns the user's function that a value may be a misspelling of, or "". As a whole value, a function
// is likelier than a knob with an equally similar name.
func (x *expressions) nearestFunction(value string) string {
	var names []string
	for _, k := range x.knobs {
		if k.Default == userparams.Dynamic {
			names = append(names, k.Name)
		}
	}
	return frame.Nearest(value, names)
}

// isScaledDuration reports whether a text without names adds, multiplies or divides durations, as 1m/3 does.
func isScaledDuration(text string) bool {
	t, _ := expr.ParseTemplate(text, nil)
	value, err := t.Expand(nil)
	return err == nil && strings.ContainsAny(text, "+*/") && strings.Contains(value, "s")
}

// parseAll checks the value of every knob, and records the expressions among all values. It returns an error for each
// wrong value.
func (x *expressions) parseAll(values map[string]string) (errs []error) {
	x.templates, x.unparsed, x.processes = map[string]*expr.Template{}, map[string]error{}, []string{""}
	for _, k := range x.knobs {
		value := values[k.Name]
		if value == k.Default {
			continue
		}
		if err := x.parse(k, k.Name, value); err != nil {
			errs = append(errs, err)
		} else if err := k.Check(value); err != nil && x.templates[k.Name] == nil {
			errs = append(errs, fmt.Errorf("%s = %q: %w", k.Name, value, err))
		}
	}
	if len(values) == len(x.knobs) {
		return errs
	}
	for _, key := range slices.Sorted(maps.Keys(values)) {
		process, name := splitKey(key)
		if process == "" {
			continue
		}
		x.processes = slices.Compact(append(x.processes, process))
		if err := x.parse(x.knob(name), key, values[key]); err != nil {
			errs = append(errs, err)
		}
	}
	return errs
}

// evaluate replaces the parsed expressions in values by their results. A process with its own lease also gets its own
// value of each knob that depends on the lease.
func (x *expressions) evaluate(values map[string]string) error {
	if len(x.templates) == 0 {
		return nil
	}
	x.texts = maps.Clone(values)
	for _, process := range x.processes {
		if err := x.evaluateFor(process, values); err != nil {
			return err
		}
	}
	return nil
}

// evaluateFor stores the results for one process in values, or those for all processes if process is "".
func (x *expressions) evaluateFor(process string, values map[string]string) error {
	keyOf := func(name string) string {
		if _, own := x.texts[process+name]; own {
			return process + name
		}
		return name
	}
	scope := expr.Scope{Define: func(name string) expr.Definition {
		key := keyOf(name)
		if x.templates[key] != nil && process != "" && !x.knob(name).Each { // all processes share its result
			return expr.Definition{Text: values[name], Deferred: values[name] == x.texts[name]}
		}
		return expr.Definition{Text: x.texts[key], Template: x.templates[key],
			Deferred: x.texts[key] == userparams.Dynamic}
	}}
	for _, k := range x.knobs {
		key := keyOf(k.Name)
		if x.templates[key] == nil || process != "" && !k.Each {
			continue
		}
		value, err := scope.Resolve(k.Name)
		if wrong := (*expr.Error)(nil); errors.As(err, &wrong) {
			return &expr.Error{Name: process + wrong.Name, Text: wrong.Text, Err: wrong.Err}
		}
		if err == nil {
			if err := k.Check(value); err != nil {
				err = fmt.Errorf("is %s, but %w", value, err)
				return &expr.Error{Name: process + k.Name, Text: x.texts[key], Err: err}
			}
		}
		if key == process+k.Name || value != values[k.Name] {
			values[process+k.Name] = value
		}
	}
	return nil
}

// explain improves the error with which a family has refused a value that came from an expression, or that looks like a
// misspelt expression. It finds the knob by [usererr.Parameter].
func (x *expressions) explain(err error, values map[string]string) error {
	for _, key := range slices.Sorted(maps.Keys(x.unparsed)) {
		if usererr.Parameter(key).IsRefusedBy(err) {
			return x.unparsed[key]
		}
	}
	for _, key := range slices.Sorted(maps.Keys(values)) {
		source := key
		if _, own := x.texts[key]; !own {
			_, source = splitKey(key)
		}
		isComputed := x.templates[source] != nil && values[key] != x.texts[source]
		if isComputed && usererr.Parameter(key).IsRefusedBy(err) {
			return fmt.Errorf("%w (from %s = %s)", err, source, x.texts[source])
		}
	}
	return err
}
