package fencekit

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"fence/fencekit/dist"
	"fence/fencekit/lease"
	"fence/fencekit/recordings"
	"fence/internal/expr"
	"fence/internal/input/duration"
	"fence/internal/sliceutil"
	"fence/internal/usererr"
)

// bindings holds what [lease.Params] cannot: expressions such as margin=lease/3, and the user's own parameters. Copies
// of an experiment share the maps, so they are replaced and never modified.
type bindings struct {
	texts     map[string]string          // by name: each expression, and each value of an own parameter
	templates map[string]*expr.Template  // by name: the parsed expressions
	files     map[string]*recordings.Set // by name: the recordings that the expression names
	own       map[string]string          // the evaluated own parameters
	err       error                      // of the last evaluation
}

// bind records the text of a parameter. The template is nil unless the text is an expression.
func (b *bindings) bind(name, text string, template *expr.Template) {
	b.texts = withEntry(b.texts, name, text)
	b.templates = withEntry(b.templates, name, template)
}

// unbind forgets the text of a parameter.
func (b *bindings) unbind(name string) {
	if _, bound := b.texts[name]; bound {
		b.texts, b.templates = maps.Clone(b.texts), maps.Clone(b.templates)
		delete(b.texts, name)
		delete(b.templates, name)
	}
}

func withEntry[V any](m map[string]V, key string, value V) map[string]V {
	out := map[string]V{}
	maps.Copy(out, m)
	out[key] = value
	return out
}

// mentions reports whether some expression uses the named parameter.
func (b *bindings) mentions(name string) bool {
	for _, key := range slices.Sorted(maps.Keys(b.templates)) {
		if t := b.templates[key]; t != nil && slices.Contains(t.Names(), name) {
			return true
		}
	}
	return false
}

// ownDefaults returns the default of each of the user's own parameters, by name.
func (e *Experiment) ownDefaults() map[string]string {
	if e.user == nil {
		return nil
	}
	return e.user.Params
}

// parameterNames returns the names of the built-in parameters, followed by the user's own.
func (e *Experiment) parameterNames() []string {
	names := sliceutil.Map(parameters, func(a Parameter) string { return a.Name })
	return append(names, slices.Sorted(maps.Keys(e.ownDefaults()))...)
}

// Get returns the value of the named parameter as text. For an expression it returns the result.
func (e *Experiment) Get(name string) (string, error) {
	if value, isOwn := e.bindings.own[name]; isOwn {
		return value, nil
	}
	a, err := lookupSetting(name)
	if err != nil {
		return "", err
	}
	return a.Get(&e.Params), nil
}

// isComputed reports whether text is no literal value of the parameter, and looks like an expression.
func (a Parameter) isComputed(text string) bool {
	isNumeric := a.Kind == kindDuration || a.Kind == kindDist || a.Kind == kindNumber || a.Kind == kindWhole
	if !isNumeric || !expr.Contains(text) || strings.Contains(text, "..") && expr.Files(text) == nil {
		return false
	}
	return a.set(new(lease.Params), strings.TrimSpace(text), nil) != nil
}

// assign gives a parameter a value or an expression. It does not evaluate the expressions.
func (e *Experiment) assign(name, text string) error {
	text = strings.TrimSpace(text)
	if name == "seed" {
		return e.assignSeed(text)
	}
	if name == "sampling" {
		e.keepsSampling = true
		return e.Sampling.UnmarshalText([]byte(text))
	}
	if _, isOwn := e.ownDefaults()[name]; isOwn {
		return e.assignOwn(name, text)
	}
	a, err := lookupSetting(name)
	if err != nil {
		return err
	}
	if a.isComputed(text) {
		template, err := e.parseExpression(name, text)
		if err != nil {
			return err
		}
		if template != nil {
			e.bindings.bind(name, text, template)
			return e.readFiles(a, text)
		}
	}
	e.bindings.unbind(name)
	return a.SetFrom(&e.Params, text, e.files)
}

// readFiles reads the recordings of an expression once, for all its evaluations. Until the first of those, a scaled
// recording has the factor 1, so that its rate is known.
func (e *Experiment) readFiles(a Parameter, text string) error {
	if a.law == nil {
		return nil
	}
	*a.law(&e.Params) = dist.Dist{}
	files := cmp.Or(e.files, recordings.NewSet())
	e.bindings.files = withEntry(e.bindings.files, a.Name, files)
	files.Read([]recordings.Value{{Parameter: a.Name, Text: text}}, openFile)
	for _, call := range expr.Files(text) {
		d, err := files.Parse(recordings.Value{Parameter: a.Name, Text: call})
		if err != nil {
			return parameterError(a.Name, text, err)
		}
		if strings.HasPrefix(text, call) {
			*a.law(&e.Params) = d
		}
	}
	return nil
}

// store sets a parameter to the result of its expression.
func (e *Experiment) store(a Parameter, value string) (err error) {
	if a.law == nil {
		return a.set(&e.Params, value, nil)
	}
	*a.law(&e.Params), err = e.bindings.files[a.Name].Parse(recordings.Value{Parameter: a.Name, Text: value})
	return err
}

func (e *Experiment) assignOwn(name, text string) error {
	template, err := e.parseExpression(name, text)
	if err != nil {
		return err
	}
	if template == nil {
		if text, err = e.checkOwn(name, text); err != nil {
			return parameterError(name, text, err)
		}
	}
	e.bindings.bind(name, text, template)
	return nil
}

// parseExpression returns the expression in text, or nil if text is rather a literal or a wrong value.
func (e *Experiment) parseExpression(name, text string) (*expr.Template, error) {
	if !expr.Contains(text) {
		return nil, nil
	}
	template, err := expr.ParseTemplate(text, e.parameterNames())
	unknown, isUnknown := errors.AsType[*expr.NameError](err)
	computes := strings.ContainsAny(text, "+*/")
	switch {
	case err == nil && (template.Names() != nil || computes): // 2s-5s is more likely meant as a range
		return &template, nil
	case err != nil && (computes || isUnknown && unknown.Nearest != ""):
		return nil, parameterError(name, text, err)
	}
	return nil, nil
}

// checkOwn returns the canonical text of a value of an own parameter. The value must be of the default's kind.
func (e *Experiment) checkOwn(name, text string) (string, error) {
	fallback := e.ownDefaults()[name]
	value, isLiteral := expr.Literal(text)
	if isNumber(fallback) {
		if !isLiteral || !isNumber(text) {
			return text, fmt.Errorf("must be a number, like its default %s", fallback)
		}
		return value.String(), nil
	}
	d, err := duration.Parse(text)
	if err != nil {
		return text, fmt.Errorf("must be a duration, like its default %s", fallback)
	}
	return d.String(), nil
}

func isNumber(text string) bool {
	_, err := strconv.ParseFloat(text, 64)
	return err == nil
}

func parameterError(name, text string, err error) error {
	return pkg.Errorf("%v%s = %q: %w", usererr.Words{Go: "parameter "}, name, text, err)
}

// evaluate stores the results of the expressions in e.Params. It keeps an error for [Experiment.Validate], because a
// later Set may fix it.
func (e *Experiment) evaluate() {
	b := &e.bindings
	b.own, b.err = nil, nil
	if len(b.texts) == 0 {
		return
	}
	scope := expr.Scope{Define: func(name string) expr.Definition {
		if text, bound := b.texts[name]; bound {
			return expr.Definition{Text: text, Template: b.templates[name]}
		}
		text, _ := e.Get(name) // the parser has accepted the name
		return expr.Definition{Text: text}
	}}
	own := map[string]string{}
	for _, name := range slices.Sorted(maps.Keys(b.texts)) {
		value, err := scope.Resolve(name)
		if wrong, ok := errors.AsType[*expr.Error](err); ok {
			b.err = parameterError(wrong.Name, wrong.Text, wrong.Err)
			return
		}
		if a, notBuiltIn := LookupParameter(name); notBuiltIn != nil {
			own[name], err = e.checkOwn(name, value)
		} else {
			err = e.store(a, value)
		}
		if err != nil {
			b.err = parameterError(name, b.texts[name], fmt.Errorf("is %s, but %w", value, err))
			return
		}
	}
	b.own = own
}

// validateParams checks the parameters. An error names the expressions that its values may have come from.
func (e *Experiment) validateParams() error {
	if e.bindings.err != nil {
		return e.bindings.err
	}
	givesRate := e.gives("pause-p") || e.Params.IsFiled("pause-p") || e.Params.PauseP != published().PauseP ||
		e.Params.PauseRate > 0
	if e.lacksRate && !givesRate {
		if err := UseRecordedRate(new(e.Params), "pause"); err != nil {
			return pkg.Errorf("%w", err)
		}
	}
	err := e.Params.Validate()
	if err == nil {
		return e.validateReplay()
	}
	var expressions []string
	for _, name := range slices.Sorted(maps.Keys(e.bindings.templates)) {
		if e.bindings.templates[name] != nil {
			expressions = append(expressions, name+" = "+e.bindings.texts[name])
		}
	}
	if expressions == nil {
		return err
	}
	return errors.Join(sliceutil.Map(usererr.Each(err), func(each error) error {
		return fmt.Errorf("%w (with %s)", each, strings.Join(expressions, ", "))
	})...)
}
